/**
 * `pnpm conformance:channel` compares version 1 with the recorded exchanges of existing nodes. The
 * exit code is 0 only if everything is as declared.
 */
import { judge } from "./judge.js";
import { report } from "./report.js";
import { readVectors, vectorsFile } from "./vectors.js";

const vectors = readVectors();
if (vectors === undefined) {
  const advice = "Set SEALANE_SHARED to the folder that holds it";
  process.stderr.write(`Nothing was compared: ${vectorsFile()} is missing. ${advice}.\n`);
  process.exitCode = 1;
} else {
  const judgement = judge(vectors);
  process.stdout.write(report(judgement));
  if (judgement.faults.length > 0) process.exitCode = 1;
}
