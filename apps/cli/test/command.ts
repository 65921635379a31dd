/** Runs the command as a process. */

import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { SEALANE } from "@sealane/test-support/programs";

export const MAIN = SEALANE;

/**
 * What the command gets of the environment. The last two let the tests search its output for keys.
 */
const INHERITED = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => ["PATH", "NODE_OPTIONS", "SEALANE_WATCH"].includes(name)),
);

/** A process that runs longer is killed, and its test fails. */
const RUN_MS_MAX = 600_000;

export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** The content of stdin. */
  readonly input?: string;
  /** Leaves stdin open after `input`. */
  readonly keepStdinOpen?: boolean;
  /** Closes the reading end of stdout at once. */
  readonly closeStdout?: boolean;
}

/**
 * Starts the command.
 * @param within - A program that runs it, with its arguments.
 */
export function launch(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  within: readonly string[] = [],
): ChildProcess {
  const [program = process.execPath, ...rest] = [...within, process.execPath, MAIN, ...args];
  return spawn(program, rest, { env: { ...INHERITED, ...env } });
}

export interface StartedNode {
  readonly process: ChildProcess;
  readonly end: Promise<Finished>;
  readonly nodeId: string;
  readonly apiUrl: string;
  readonly monitorUrl: string | null;
  readonly phase: string;
  readonly resumed: boolean;
  readonly memberKey: string | null;
}

/**
 * Waits for the line of JSON that a node prints.
 * @param process - A node with the flag `--json`.
 * @param runMsMax - The node is killed when it runs longer.
 */
export async function started(process: ChildProcess, runMsMax?: number): Promise<StartedNode> {
  const end = finished(process, runMsMax);
  if (process.stdout === null) throw new Error("its stdout is a pipe");
  const lines = createInterface({ input: process.stdout })[Symbol.asyncIterator]();
  const { value, done } = await lines.next();
  if (done === true) throw new Error(`the node ended: ${(await end).stderr}`);
  // its documented line
  return { ...(JSON.parse(value) as Omit<StartedNode, "process" | "end">), process, end };
}

export async function sealane(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
  const child = launch(args, options.env);
  if (options.closeStdout === true) child.stdout?.destroy();
  child.stdin?.on("error", () => {}); // the command may end before it has read everything
  child.stdin?.write(options.input ?? "");
  if (options.keepStdinOpen !== true) child.stdin?.end();
  const end = await finished(child);
  // Whether a command has to wait depends on how busy the machine is.
  return { ...end, stderr: end.stderr.replace(/^sealane: waiting for .*\n/gm, "") };
}

export async function finished(child: ChildProcess, runMsMax = RUN_MS_MAX): Promise<Finished> {
  let stdout = "";
  let stderr = "";
  child.stdout?.on("data", (chunk) => {
    stdout += String(chunk);
  });
  child.stderr?.on("data", (chunk) => {
    stderr += String(chunk);
  });
  const timer = setTimeout(() => child.kill("SIGKILL"), runMsMax);
  const code = await new Promise<number | null>((resolve) => {
    child.on("close", resolve);
  });
  clearTimeout(timer);
  return { code, stdout, stderr };
}
