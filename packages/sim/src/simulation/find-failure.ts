/**
 * Tests an application with many seeds. For the first that fails, it finds a smaller failing run.
 */

import { errorMessage } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { OF_CLUSTER } from "../cluster/cluster-options.js";
import { type Model, requireLinearizable } from "../history/linearizability.js";
import type { RunSettings } from "../recording/link.js";
import { record } from "../recording/record.js";
import type { SavedRun } from "../recording/recorded-page.js";
import type { Recording } from "../recording/recording.js";
import { ViolationError } from "../violation.js";
import { shrink } from "./shrink.js";
import { type Report, type SimulationOptions, type Subject, simulate } from "./simulate.js";

export interface FailureSearch<Input, Output, State = unknown>
  extends Omit<SimulationOptions<Input, Output>, "seed" | "subject">,
    Subject<Input, Output> {
  /** Describes the operations. With a model, all answers together must be linearizable. */
  readonly model?: Model<State, Input, Output>;
  /** The number of seeds. Default 10. */
  readonly seeds?: number;
  /** The first seed. Default 1. */
  readonly firstSeed?: number;
  /** The most runs in the search for a smaller failing run. Default 60. */
  readonly shrinkRunsMax?: number;
}

const { seed: _, observer: __, commitTimeoutMs: ___, network: ____, ...OF_NODES } = OF_CLUSTER;
export const OF_SEARCH: Known<FailureSearch<unknown, unknown>> = {
  ...{ ...OF_NODES, users: ANY, workload: ANY, invariant: ANY, judge: ANY, model: ANY },
  ...{ seeds: ANY, firstSeed: ANY, shrinkRunsMax: ANY, kinds: ANY, intensity: ANY, clockDriftMax: ANY },
  ...{
    nodes: ANY,
    spares: ANY,
    durationMs: ANY,
    clients: ANY,
    policy: ANY,
    sessions: ANY,
    plan: ANY,
    operationsMax: ANY,
  },
};

/**
 * Gives a simulation its types. `sealane sim FILE` runs the one that a module exports as its
 * default, and `simulationTest` makes a test of it.
 * @example
 * export default defineSimulation({ app, workload, invariant });
 */
export function defineSimulation<Input, Output, State>(
  simulation: FailureSearch<Input, Output, State>,
): FailureSearch<Input, Output, State> {
  checkOptions("defineSimulation", simulation, OF_SEARCH);
  return simulation;
}

export interface FoundFailure {
  readonly seed: number;
  /** The report of the smallest failing run. */
  readonly report: Report;
  /** The smallest failing run as JSON. Pass it to `findFailure` to repeat the run. */
  readonly saved: string;
  /** Says what went wrong, and after which faults. */
  readonly message: string;
}

const SEEDS = 10;
const SHRINK_RUNS_MAX = 60;

/** The options that are plain data. */
type Saved<Input, Output> = Pick<
  SimulationOptions<Input, Output>,
  "seed" | "nodes" | "clients" | "durationMs" | "operationsMax" | "plan"
>;

/**
 * Runs seeds until one fails. A run fails when one of your checks fails, or a check of the
 * simulation itself.
 * @param saved - Repeats this saved run only.
 * @returns undefined when all runs pass.
 * @example
 * const failure = findFailure({ app, workload, invariant: (committed) => expectBalanced(committed.map(accounts)) });
 * if (failure !== undefined) throw new Error(failure.message);
 */
export function findFailure<Input, Output, State>(
  options: FailureSearch<Input, Output, State>,
  saved?: string,
): FoundFailure | undefined {
  checkOptions("findFailure", options, OF_SEARCH);
  const { seeds = SEEDS, firstSeed = 1, shrinkRunsMax = SHRINK_RUNS_MAX } = options;
  // A search that runs no seed would pass.
  if (!Number.isSafeInteger(firstSeed) || !Number.isSafeInteger(seeds) || seeds < 1)
    throw new RangeError('"firstSeed" must be a whole number, and "seeds" a whole number of at least 1');
  const simulation = { ...options, subject: subjectOf(options) };
  if (saved !== undefined) {
    const settings = JSON.parse(saved) as Saved<Input, Output>; // as `failureOf` wrote it
    const report = simulate({ ...simulation, ...settings });
    return report.violation === undefined ? undefined : failureOf({ ...simulation, ...settings }, report);
  }
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const report = simulate({ ...simulation, seed });
    if (report.violation === undefined) continue;
    const smaller = shrink({ ...simulation, seed }, report, shrinkRunsMax);
    return failureOf(smaller.options, smaller.report);
  }
  return undefined;
}

/** A smallest failing run seldom has more faults. */
const RECORDED_FAULTS_MAX = 8;

/**
 * Records a failed run, and then the same run without each of its faults.
 * @param saved - From the failure.
 */
export function recordFailure<Input, Output, State>(
  options: FailureSearch<Input, Output, State>,
  { saved }: Pick<FoundFailure, "saved">,
): readonly SavedRun[] {
  const settings = JSON.parse(saved) as Saved<Input, Output>; // as `failureOf` wrote it
  const { plan = [] } = settings;
  const smaller = plan.slice(0, RECORDED_FAULTS_MAX).map((fault) => plan.filter((other) => other !== fault));
  return [plan, ...smaller].map((faults) => {
    const run = { ...settings, plan: faults };
    return { settings: run, recording: recordRun(options, run) };
  });
}

/** Records one run. The settings replace those of the simulation. */
export function recordRun<Input, Output, State>(
  options: FailureSearch<Input, Output, State>,
  settings: RunSettings,
): Recording {
  return record({ ...options, subject: subjectOf(options), ...settings });
}

function subjectOf<Input, Output, State>(options: FailureSearch<Input, Output, State>): Subject<Input, Output> {
  const { app, users, workload, invariant, judge, model } = options;
  return {
    app,
    ...(users !== undefined && { users }),
    workload,
    ...(invariant !== undefined && { invariant }),
    judge(committed, operations) {
      if (model !== undefined) requireLinearizable(model, operations);
      try {
        judge?.(committed, operations);
      } catch (cause) {
        if (cause instanceof ViolationError) throw cause;
        throw new ViolationError("application", errorMessage(cause), { cause });
      }
    },
  };
}

function failureOf<Input, Output>(options: SimulationOptions<Input, Output>, report: Report): FoundFailure {
  const { seed, nodes, clients, durationMs, operationsMax } = options;
  const saved = JSON.stringify({ seed, nodes, clients, durationMs, operationsMax, plan: report.plan });
  const { ok, failed, unknown } = report.operations;
  const faults = report.plan.map(({ atMs, fault }) => `  at ${atMs} ms: ${JSON.stringify(fault)}`);
  const message = [
    `seed ${seed}: ${report.violation?.code}: ${report.violation?.message}`,
    faults.length === 0 ? "This happens without any fault," : `This happens after these faults:\n${faults.join("\n")}`,
    `with ${ok + failed + unknown} operations in ${Math.round(report.simulatedMs)} virtual ms.`,
  ].join("\n");
  return { seed, report, saved, message };
}
