/** Runs a command as a whole process, which ends with it. */
import { NODE_V8_FLAG } from "@sealane/node/defaults";
import { run } from "./cli.js";
import { EXIT_FAILURE } from "./cli-error.js";
import type { Io } from "./io.js";
import { withoutKeys } from "./paths.js";
import { sentenceOf } from "./sentence.js";

export async function runProcess(io: Io): Promise<void> {
  const argv = process.argv.slice(2);
  const guard = (error: unknown): void => {
    io.warnLine(`sealane: ${withoutKeys(sentenceOf(error), argv, io.env)}`);
    process.exit(EXIT_FAILURE);
  };
  process.on("uncaughtException", guard); // Node sends unhandled rejections here too
  process.exitCode = await run(argv, {
    ...io,
    tuneForNode,
    leaveUncaughtErrors: () => process.off("uncaughtException", guard),
  });
  // Exit even if something is still open, such as stdin. An application may have written too.
  process.stdout.write("", () => process.exit());
}

async function tuneForNode(): Promise<void> {
  const isChosen = process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag));
  if (isChosen || "bun" in process.versions || "deno" in process.versions) return;
  (await import("node:v8")).setFlagsFromString(NODE_V8_FLAG);
}
