/** Runs a command as a whole process, which ends with it. */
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
    tuneForNode: async () => (await import("@sealane/node/heap")).tuneHeap(),
    leaveUncaughtErrors: () => process.off("uncaughtException", guard),
  });
  // Exit even if something is still open, such as stdin. An application may have written too.
  process.stdout.write("", () => process.exit());
}
