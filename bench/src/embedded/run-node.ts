/** Runs a program as a user would, in a project in which the packages are installed. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** @returns how long the process has lived, and what it has printed. */
export async function runNode(project: string, args: readonly string[]): Promise<{ ms: number; stdout: string }> {
  const beganMs = performance.now();
  // A variable such as NODE_EXTRA_CA_CERTS can triple the time of an empty program.
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: project, env: {} });
  return { ms: performance.now() - beganMs, stdout };
}
