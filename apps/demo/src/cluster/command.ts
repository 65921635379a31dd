/** Runs the command `sealane` of this repository, as an operator or an auditor would. */
import { fork } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

const MAIN = join(dirname(createRequire(import.meta.url).resolve("@sealane/cli/package.json")), "dist", "main.js");
/** The built script, even when a test runs this file from its source. */
const END_WITH_PARENT = new URL("../../dist/cluster/end-with-parent.js", import.meta.url).href;
/** No command of the demo needs that long, even on a busy machine. */
const RUN_MS_MAX = 600_000;
const OUTPUT_CHARS_MAX = 16_384;

export interface RunningCommand {
  /** What it has printed so far. */
  readonly output: { readonly stdout: string; readonly stderr: string };
  readonly ended: Promise<void>;
  hasEnded(): boolean;
  /** Resolves when the process is gone. */
  stop(): Promise<void>;
}

/** @param signal - It kills the process. */
export function startCommand(args: readonly string[], cwd: string, signal: AbortSignal): RunningCommand {
  // The user's own settings are meant for another service.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^SEALANE_|_proxy$/i.test(name)));
  const child = fork(MAIN, args, {
    cwd,
    env,
    signal,
    execArgv: ["--import", END_WITH_PARENT],
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    timeout: RUN_MS_MAX,
    killSignal: "SIGKILL",
  });
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) {
    child[name]?.setEncoding("utf8").on("data", (text: string) => {
      output[name] = (output[name] + text).slice(-OUTPUT_CHARS_MAX);
    });
  }
  child.on("error", (error) => (output.stderr += `${error.message}\n`));
  let hasEnded = false;
  const ended = new Promise((resolve) => child.once("close", resolve)).then(() => {
    hasEnded = true;
  });
  const stop = () => {
    child.kill("SIGKILL");
    return ended;
  };
  return { output, ended, hasEnded: () => hasEnded, stop };
}
