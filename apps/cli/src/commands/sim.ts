/** `sealane sim`: runs an application on simulated nodes under faults, seed by seed. */
import type { FailureSearch } from "@sealane/sim";
import { safeLines } from "@sealane/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import { importDefault, importLike } from "../app.js";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import { shell } from "../shell.js";
import { addCommand } from "./command.js";

/** The first seed and the last one. */
type Seeds = readonly [first: number, last: number];

const SEED_END = 2 ** 32;

export function addSim(program: Command, io: Io): void {
  addCommand(program, "sim", {
    summary: "look for bugs in your application with simulated faults",
    description:
      "Run an application on simulated nodes that crash, lose messages and break their disks, while simulated clients use it. The command " +
      "ends at the first seed that breaks a check, and prints the link of a page that shows the moment.",
    example: "sim simulation.js --seeds 1..100",
  })
    .argument("<file>", "a module that exports a simulation as its default")
    .addOption(
      new Option("--seeds <range>", "one seed, or a range. Each one has other faults")
        .argParser(seedRange)
        .default([1, 10], "1..10"),
    )
    .action((file: string, { seeds }: { readonly seeds: Seeds }) => run(io, file, seeds));
}

async function run(io: Io, file: string, [first, last]: Seeds): Promise<void> {
  const simulation = await readSimulation(file);
  const { findFailure } = await importLike(file, "sim", () => import("@sealane/sim"));
  for (let seed = first; seed <= last; seed++) {
    const failure = findFailure({ ...simulation, firstSeed: seed, seeds: 1 });
    if (failure === undefined) {
      await io.printLine(`seed ${seed} passed`);
      continue;
    }
    const { saveFailure } = await importLike(file, "sim/files", () => import("@sealane/sim/files"));
    const { page } = saveFailure(simulation, failure);
    await io.printLine(safeLines(failure.message));
    if (page !== undefined) await io.printLine(`Watch it step by step: ${page}`);
    throw new CliError(`seed ${seed} failed. "sealane sim ${shell.word(file)} --seeds ${seed}" repeats it`);
  }
}

async function readSimulation(file: string): Promise<FailureSearch<unknown, unknown>> {
  const simulation = await importDefault<FailureSearch<unknown, unknown>>(file);
  const { app, workload } = simulation ?? {};
  if (app !== undefined && workload !== undefined) return { ...simulation, app, workload };
  throw new CliError(`${file} exports no simulation. Write: export default defineSimulation({ app, workload, … })`);
}

/** `7` or `1..100`. */
function seedRange(text: string): Seeds {
  const [first = "", last = first] = text.split("..", 2);
  const seeds: Seeds = [Number(first), Number(last)];
  if (/^\d+(\.\.\d+)?$/.test(text) && seeds[0] <= seeds[1] && seeds[1] < SEED_END) return seeds;
  throw new InvalidArgumentError("Expected one or two whole numbers below 2^32, the lower one first, such as 1..100.");
}
