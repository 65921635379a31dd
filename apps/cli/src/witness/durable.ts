/** Writes files and directories so that they outlast a loss of power. */
import { mkdir, open, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { nodeDisk } from "@sealane/ledger/files";
import { errorCode } from "../cli-error.js";
import { isDirectory } from "../ledger/directory.js";

/**
 * Writes or replaces a file in one step. A crash may leave `part-<name>`, which the next attempt
 * replaces.
 */
export async function writeDurably(path: string, content: string | Uint8Array, mode = 0o666): Promise<void> {
  const part = join(dirname(path), `part-${basename(path)}`);
  await rm(part, { force: true });
  const file = await open(part, "wx", mode);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
  await nodeDisk.rename(part, path);
  await nodeDisk.syncDirectory(dirname(path));
}

/** Makes a directory and its parents. `mode` is only for the last one. */
export async function makeDurably(path: string, mode = 0o777): Promise<void> {
  if (await isDirectory(path)) return;
  if (dirname(path) !== path) await makeDurably(dirname(path));
  await mkdir(path, mode).catch(async (error: unknown) => {
    if (!(await isDirectory(path))) throw error;
  });
  await nodeDisk.syncDirectory(dirname(path));
}

/** For `catch`: a missing file is no error. */
export function unlessMissing(error: unknown): undefined {
  if (errorCode(error) === "ENOENT") return undefined;
  throw error;
}
