/** Measures the disk of a directory. */
import { statfs } from "node:fs/promises";

export interface DiskSpace {
  readonly freeBytes: number;
  readonly sizeBytes: number;
}

interface Blocks {
  readonly bavail: number;
  readonly blocks: number;
  readonly bsize: number;
  readonly frsize?: number;
}

/** A file system that prefers transfers of at most this size counts its blocks in that size too. */
const USUAL_BLOCK_BYTES = 4_096;
const STAT_MS_MAX = 5_000;

/**
 * Linux counts blocks in the unit `frsize`. `bsize` is the best size of a transfer, which is 256
 * times as much on the shared folders of Docker Desktop. Older versions of Node.js show only
 * `bsize`, so the program `stat` is asked once if that is unusual.
 * @returns a function that measures. It throws the error of the operating system.
 * @example
 * const { freeBytes } = await diskMeter("data/node0")();
 */
export function diskMeter(path: string): () => Promise<DiskSpace> {
  return meterWith(statfs, path);
}

/** Tests replace `count`. */
export function meterWith(count: (path: string) => Promise<Blocks>, path: string): () => Promise<DiskSpace> {
  let asked: Promise<number> | undefined;
  return async () => {
    const { bavail, blocks, bsize, frsize } = await count(path);
    if (!frsize && bsize > USUAL_BLOCK_BYTES && process.platform === "linux") asked ??= askForUnit(path, bsize);
    const unit = frsize || ((await asked) ?? bsize);
    return { freeBytes: bavail * unit, sizeBytes: blocks * unit };
  };
}

/** @param bsize - The result on a machine without `stat`. Most file systems have one size. */
async function askForUnit(path: string, bsize: number): Promise<number> {
  const [{ execFile }, { promisify }] = await Promise.all([import("node:child_process"), import("node:util")]);
  return promisify(execFile)("stat", ["-f", "-c", "%S", "--", path], { timeout: STAT_MS_MAX }).then(
    ({ stdout }) => Number(stdout) || bsize,
    () => bsize,
  );
}
