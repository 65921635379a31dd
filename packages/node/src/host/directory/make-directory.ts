import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { isDirectory } from "@sealane/ledger/files";
import { errorCode } from "@sealane/wire";

/**
 * Makes a directory and its parents, one level at a time. In Node 20 a recursive `mkdir` never
 * returns if a parent, such as `/proc`, allows no new directories.
 * @throws the error of the operating system. A directory that exists is not an error.
 */
export async function makeDirectory(path: string): Promise<void> {
  try {
    await mkdir(path);
  } catch (error) {
    if (await isDirectory(path)) return;
    if (errorCode(error) !== "ENOENT") throw error;
    // If the parent exists now, another call may have just made it. So this tries once more.
    if (!(await isDirectory(dirname(path)))) await makeDirectory(dirname(path));
    await mkdir(path).catch(async (again: unknown) => {
      if (!(await isDirectory(path))) throw again;
    });
  }
}
