/** Counts the work of a write on three cores, where times are too noisy to show a small change. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Measure, Section, Verdict } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { RULER_LINES, type RulerLine } from "./lines.js";

const RUN = fileURLToPath(new URL("run.js", import.meta.url));
/** V8 then compiles and collects at the same moments in each run. */
const PREDICTABLE = ["--predictable", "--hash-seed=1", "--random-seed=1"];
const CACHEGRIND = ["--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"];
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
  const { stderr } = await run("valgrind", [...CACHEGRIND, process.execPath, ...argumentsOf(line, rounds)]);
  return Number(/I +refs: +([\d,]+)/.exec(stderr)?.[1]?.replaceAll(",", ""));
}
