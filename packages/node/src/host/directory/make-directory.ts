import { mkdir } from "node:fs/promises";

/**
 * Makes a directory and its parents.
 * @throws the error of the operating system. A directory that exists is not an error.
 */
export async function makeDirectory(path: string): Promise<void> {
  await mkdir(path, { recursive: true });
}
