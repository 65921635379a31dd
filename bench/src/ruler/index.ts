/** Counts the work of a write on three cores, where times are too noisy to show a small change. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Measure, Section, Verdict } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { RULER_LINES, type RulerLine } from "./lines.js";

const RUN = fileURLToPath(new URL("run.js", import.meta.url));
/**
 * V8 then compiles and collects at the same moments in each run. It would otherwise size its heap
 * by the clock, and one full collection more changes a count by several percent.
 */
const PREDICTABLE = [
  ...["--predictable", "--hash-seed=1", "--random-seed=1", "--no-incremental-marking"],
  ...["--initial-old-space-size=1024", "--min-semi-space-size=16", "--max-semi-space-size=16"],
];
/** The optimising compiler works once for a function, and not for each write. */
const COMPILER = "v8::internal::compiler::";
const run = promisify(execFile);

export interface RulerOptions {
  readonly only?: readonly string[] | undefined;
  /** It needs Valgrind, and takes a minute or two for each line. */
  readonly instructions?: boolean | undefined;
}

export async function benchRuler({ only = [""], instructions }: RulerOptions): Promise<Section> {
  const measures: Measure[] = [];
  for (const line of RULER_LINES.filter(({ name }) => only.some((text) => name.includes(text)))) {
    const add = (unit: string, total: number): void =>
      void measures.push({
        what: line.name,
        contestant: "sealane",
        unit,
        value: spreadOf([total / line.rounds / line.writes]),
      });
    const { bytes } = JSON.parse((await run(process.execPath, argumentsOf(line, line.rounds))).stdout);
    add("bytes allocated per write", bytes);
    if (instructions !== true) continue;
    const [none = 0, all = 0] = await Promise.all([0, line.rounds].map((rounds) => instructionsOf(line, rounds)));
    add("instructions per write", all - none);
  }
  const verdicts = measures.map(
    ({ what, contestant, unit, value }): Verdict => ({ what: `${what} (${unit})`, contestant, result: value }),
  );
  return { title: "The work of a write on three cores", measures, verdicts, remarks: [] };
}

function argumentsOf({ name, rounds: warmUp, isLukewarm }: RulerLine, rounds: number): string[] {
  return [...PREDICTABLE, ...(isLukewarm ? ["--no-opt", "--no-maglev"] : []), RUN, name, `${warmUp}`, `${rounds}`];
}

async function instructionsOf(line: RulerLine, rounds: number): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), "sealane-ruler-"));
  try {
    const file = join(folder, "counts");
    const cachegrind = ["--tool=cachegrind", "--cache-sim=no", `--cachegrind-out-file=${file}`];
    await run("valgrind", [...cachegrind, process.execPath, ...argumentsOf(line, rounds)]);
    // After `fn=NAME`, each row has the number of a source line and its instructions.
    let [total, isCounted] = [0, true];
    for (const row of (await readFile(file, "utf8")).split("\n")) {
      if (row.startsWith("fn=")) isCounted = !row.includes(COMPILER);
      else if (isCounted) total += Number(/^\d+ (\d+)/.exec(row)?.[1] ?? 0);
    }
    return total;
  } finally {
    await rm(folder, { recursive: true });
  }
}
