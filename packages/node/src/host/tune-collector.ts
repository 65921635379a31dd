/**
 * Sets how often V8 collects its whole heap. A node's heap is small, because the state lies outside
 * of it. So V8 would collect after every 8 MB of new buffers, which is several times a second under
 * long writes, and takes a fifth of the node's processor time.
 */
import { setFlagsFromString } from "node:v8";

/** V8 waits until the heap and the new buffers have twice the size of what it kept last time. */
const FLAG = "--heap-growing-percent=100";

/** This changes the whole process. @returns false if its own options have decided already. */
export function tuneCollector(options: readonly string[] = process.execArgv): boolean {
  if (options.some((option) => /^--heap[-_]growing[-_]percent/.test(option))) return false;
  setFlagsFromString(FLAG);
  return true;
}
