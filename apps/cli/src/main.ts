#!/usr/bin/env node
/** Runs the `sealane` command as a process. */
import { run } from "./cli.js";
import { EXIT_FAILURE } from "./cli-error.js";
import { processIo } from "./io.js";
import { withoutKeys } from "./paths.js";
import { sentenceOf } from "./sentence.js";

const io = processIo();

process.on("uncaughtException", guard); // Node sends unhandled rejections here too
process.exitCode = await run(process.argv.slice(2), io);
// Exit even if something is still open, such as stdin. An application may have written too.
process.stdout.write("", () => process.exit());

function guard(error: unknown): void {
  io.warnLine(`sealane: ${withoutKeys(sentenceOf(error), process.argv.slice(2), io.env)}`);
  process.exit(EXIT_FAILURE);
}
