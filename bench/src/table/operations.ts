/** Single writes and reads beside etcd, with a small and with a large state. */
import type { Load, LoadResult } from "../load/load-process.js";
import type { Measure, Section, Verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { type ContestantName, Field } from "../servers/field.js";

type Metric = Exclude<keyof LoadResult, "operations" | "failures" | "p50Ms">;
const METRICS: Readonly<Record<Metric, readonly [name: string, unit: string]>> = {
  serverUs: ["server CPU", "µs"],
  clientUs: ["client CPU", "µs"],
  perSecond: ["throughput", "1/s"],
  p99Ms: ["p99 latency", "ms"],
  worstMs: ["worst latency", "ms"],
  diskBytes: ["written by each node", "B"],
  residentMb: ["memory of each node", "MB"],
};

interface Level {
  readonly operation: "put" | "get";
  readonly inFlight: number;
  /**
   * A large state gets a snapshot only after hundreds of thousands of writes, so short rounds miss
   * it. This level is one long round.
   */
  readonly throughSnapshot?: true;
}

const LEVELS: readonly Level[] = [
  ...[1, 16, 64, 256].map((inFlight): Level => ({ operation: "put", inFlight })),
  ...[1, 64].map((inFlight): Level => ({ operation: "get", inFlight })),
];
const LARGE_LEVELS: readonly Level[] = [...LEVELS, { operation: "put", inFlight: 256, throughSnapshot: true }];

/** The metrics of a level that are also shown as multiples of etcd's. */
function comparedAt(state: "small" | "large", { operation, inFlight }: Level): readonly Metric[] {
  if (state === "large") return inFlight === 256 ? ["p99Ms", "worstMs", "residentMb", "diskBytes"] : [];
  return operation === "put" && inFlight >= 64 ? ["serverUs", "perSecond"] : ["serverUs"];
}

export interface OperationsEffort {
  readonly rounds: number;
  /** The length of each measurement. */
  readonly ms: number;
  /**
   * The number of writes to each service before the first measurement. They let V8 compile the code
   * of the nodes and of the load generators.
   */
  readonly warmUp: number;
  readonly smallKeys: number;
  /** Undefined leaves out the large state. */
  readonly largeKeys?: number;
}

export interface Choice {
  /** Measures only the lines whose name contains this text. */
  readonly only: string;
  /** Where to write CPU profiles, if they are wanted. */
  readonly profile?: string | undefined;
}

export async function* benchOperations(effort: OperationsEffort, { only, profile }: Choice): AsyncGenerator<Section> {
  const states = [
    { state: "small", keys: effort.smallKeys },
    ...(effort.largeKeys === undefined ? [] : [{ state: "large", keys: effort.largeKeys } as const]),
  ] as const;
  const lines = states.map(({ state, keys }) => ({
    state,
    keys,
    levels: (state === "large" ? LARGE_LEVELS : LEVELS)
      .map((level) => ({ ...level, name: nameOf(level, keys) }))
      .filter(({ name }) => name.includes(only)),
  }));
  if (lines.every(({ levels }) => levels.length === 0)) return;

  const field = await Field.open(Math.max(...LEVELS.map(({ inFlight }) => inFlight)));
  try {
    await field.fill(effort.smallKeys);
    const warmUp = { operation: "put", ms: 0, keys: effort.smallKeys } as const;
    for (const name of field.names) {
      await field.run(name, { ...warmUp, inFlight: 64, operations: effort.warmUp });
      // Some code runs only once for each commit, and the writes above have needed few commits.
      await field.run(name, { ...warmUp, inFlight: 1, operations: effort.warmUp / 5 });
    }
    for (const { state, keys, levels } of lines) {
      if (levels.length === 0) continue;
      await field.fill(keys);
      const measures: Measure[] = [];
      const verdicts: Verdict[] = [];
      for (const level of levels) {
        const { operation, inFlight, throughSnapshot, name } = level;
        const load: Load = { operation, inFlight, ms: effort.ms, keys };
        // With one write for each key, the ledger grows by three times the size of the state.
        const rounds = throughSnapshot
          ? Rounds.of(await field.runThroughSnapshot({ ...load, operations: keys }))
          : await Rounds.run(field.names, effort.rounds, (contestant) => field.run(contestant, load));
        measures.push(...measuresOf(name, rounds));
        verdicts.push(...comparedAt(state, level).flatMap((metric) => verdictsOf(name, metric, rounds)));
        if (profile !== undefined) await field.profile(profile, name, load);
      }
      const title = `Single operations, ${keys.toLocaleString("en")} keys`;
      yield { title, measures, verdicts, remarks: [] };
    }
  } finally {
    await field.close();
  }
}

function nameOf({ operation, inFlight, throughSnapshot }: Level, keys: number): string {
  const state = keys < 100_000 ? "" : `, ${keys.toLocaleString("en")} keys`;
  return `${operation === "put" ? "write" : "read"}, ${inFlight} in flight${state}${throughSnapshot ? ", long" : ""}`;
}

function measuresOf(name: string, rounds: Rounds<ContestantName, LoadResult>): Measure[] {
  return Object.entries(METRICS).flatMap(([metric, [column, unit]]) =>
    rounds.names.map((contestant) => ({
      what: `${name}: ${column}`,
      contestant,
      unit,
      value: rounds.spread(contestant, (result) => result[metric as Metric]), // a key of METRICS
    })),
  );
}

function verdictsOf(name: string, metric: Metric, rounds: Rounds<ContestantName, LoadResult>): Verdict[] {
  const of = (result: LoadResult): number => result[metric];
  const worst = (contestant: ContestantName): number => rounds.spread(contestant, of).max;
  const what = `${name}: ${METRICS[metric][0]}`;
  return (["etcd", "etcd (JSON)"] as const)
    .filter((peer) => rounds.names.includes(peer))
    .flatMap((peer) =>
      (["P-384", "P-256"] as const).map((contestant) => ({
        what,
        contestant,
        peer,
        // A pause does not happen in every round, so only the worst of all rounds can be compared.
        result: metric === "worstMs" ? spreadOf([worst(contestant) / worst(peer)]) : rounds.ratio(contestant, peer, of),
      })),
    );
}
