/** Writes the file of `--out`. It appears whole and durable, or not at all. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { link, lstat } from "node:fs/promises";
import { dirname } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { syncNewName } from "@sealane/ledger/files/internal";
import { CliError } from "../cli-error.js";

export interface NewFile {
  readonly out: string;
  /** Whether to replace a file of that name. Undefined if the command has no such flag. */
  readonly force: boolean | undefined;
  readonly mode?: number;
}

/** @throws {CliError} if the name is taken. A command calls this before it starts its work. */
export async function requireFree(target: NewFile): Promise<void> {
  const found = await lstat(target.out).catch(unlessMissing);
  if (found === undefined) return;
  if (!found.isFile()) throw new CliError(`"${target.out}" is not an ordinary file. Choose another one with --out`);
  if (target.force !== true) throw taken(target);
}

/**
 * @param check - Gets the path of the whole draft, and throws if that must not take the name.
 * @throws {CliError} if the name is taken, and what `parts` throws.
 */
export async function writeNewFile(
  target: NewFile,
  parts: Iterable<string> | AsyncIterable<string>,
  check?: (draft: string) => Promise<void>,
): Promise<void> {
  const { out, force, mode } = target;
  if (!existsSync(dirname(out))) throw new CliError(`the directory "${dirname(out)}" of --out does not exist`);
  // Another command may write other content to the same name at the same time.
  const draft = `${out}.${randomBytes(4).toString("hex")}.part`;
  async function rename(): Promise<void> {
    await check?.(draft);
    await (force === true ? nodeDisk.rename(draft, out) : takeName(draft, target));
  }
  await writeAtomically(out, parts, { mode, draft, disk: { ...nodeDisk, rename } });
}

/** Unlike a rename, a link fails if somebody has taken the name meanwhile. */
async function takeName(draft: string, target: NewFile): Promise<void> {
  try {
    await link(draft, target.out);
  } catch {
    await requireFree(target);
    return nodeDisk.rename(draft, target.out); // FAT and some network drives have no links
  }
  await nodeDisk.remove(draft);
  await syncNewName(target.out);
}

function taken({ out, force }: NewFile): CliError {
  const or = force === undefined ? "" : ", or replace it with --force";
  return new CliError(`"${out}" already exists. Choose another file with --out${or}`);
}
