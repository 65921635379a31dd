/** Entry point `@sealane/node/lock`: keeps other processes out of a directory, as a node does. */
import { Occupancy } from "./host/directory/occupancy.js";

export { withShortPath } from "./host/directory/directory-lock.js";

export interface HeldDirectory {
  /**
   * Call this before each write.
   * @throws NodeError `data-dir-taken` if a process on another machine has taken over.
   */
  check(): Promise<void>;
  release(): Promise<void>;
}

/**
 * Holds a directory until it is released or the process ends. Meanwhile the directory has the file
 * `occupant`, and files whose names begin with `lock.` or `occupant.`.
 * @param path - Must exist.
 * @throws NodeError `data-dir-in-use`, or the error of the file system.
 */
export async function holdDirectory(path: string): Promise<HeldDirectory> {
  const occupancy = await Occupancy.begin(path);
  return { check: () => occupancy.check(), release: () => occupancy.end() };
}
