/** Writes the file of `--out`. It appears whole and durable, or not at all. */
import { randomBytes } from "node:crypto";
import { link, lstat, open, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { nodeDisk } from "@sealane/ledger/files";
import { CliError, errorCode } from "../cli-error.js";
import { unlessMissing } from "../witness/durable.js";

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

/** @throws {CliError} if the name is taken, and what `parts` throws. */
export async function writeNewFile(target: NewFile, parts: Iterable<string> | AsyncIterable<string>): Promise<void> {
  const { out, force, mode = 0o666 } = target;
  const part = `${out}.${randomBytes(4).toString("hex")}.part`;
  const file = await open(part, "wx", mode).catch((cause: unknown) => {
    if (errorCode(cause) !== "ENOENT") throw cause;
    throw new CliError(`the directory "${dirname(out)}" of --out does not exist`, { cause });
  });
  try {
    try {
      for await (const text of parts) await file.appendFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    if (force === true) await nodeDisk.rename(part, out);
    else await addName(part, target);
  } finally {
    await rm(part, { force: true });
  }
  await nodeDisk.syncDirectory(dirname(out));
}

/** Unlike a rename, a link fails if somebody has taken the name meanwhile. */
async function addName(part: string, target: NewFile): Promise<void> {
  try {
    await link(part, target.out);
  } catch {
    await requireFree(target);
    await nodeDisk.rename(part, target.out); // FAT and some network drives have no links
  }
}

function taken({ out, force }: NewFile): CliError {
  const or = force === undefined ? "" : ", or replace it with --force";
  return new CliError(`"${out}" already exists. Choose another file with --out${or}`);
}
