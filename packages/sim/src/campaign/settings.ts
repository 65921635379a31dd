/**
 * The settings of a run as plain data, so that a run can be sent to a worker, saved in a file and
 * repeated.
 */
import { type CryptoSuite, nobleSuite } from "@sealane/crypto";
import { z } from "zod";
import { FAULT_KINDS, OPTIONAL_KINDS } from "../faults/plan.js";
import { SeededRandom } from "../random.js";
import { registersSubject } from "../simulation/registers-subject.js";
import { shrink } from "../simulation/shrink.js";
import { type Report, type SimulationOptions, simulate } from "../simulation/simulate.js";
import type { ClientPolicy } from "../workload/client.js";
import type { RegisterInput, RegisterOutput } from "../workload/registers.js";

/**
 * The default suite of the simulation costs no time, but protects nothing. `noble` does real
 * cryptography and repeats exactly. `native` is faster, but its signatures differ from run to run.
 */
export const SUITES = ["simulated", "noble", "native"] as const;
export type SuiteName = (typeof SUITES)[number];

/** The suites that need Node, so the caller brings them. */
export interface MoreSuites {
  readonly native: CryptoSuite;
}

export interface RunSettings extends Omit<SimulationOptions<never, never>, "subject" | "suite" | "policy"> {
  readonly suite?: SuiteName;
  readonly thinkMs?: readonly [min: number, max: number];
}

/** A report as plain data. */
export interface Summary
  extends Pick<Report, "seed" | "traceHash" | "simulatedMs" | "operations" | "committed" | "checks"> {
  readonly settings: RunSettings;
  readonly reached: Readonly<Record<string, number>>;
  readonly violation?: { readonly code: string; readonly message: string; readonly atMs: number };
}

export function runSettings(settings: RunSettings, suites?: MoreSuites): Summary {
  return summaryOf(settings, simulate(optionsOf(settings, suites)));
}

/**
 * Repeats a run that fails, and looks for a smaller one that fails in the same way.
 * @returns undefined when the run passes.
 */
export function shrinkSettings(settings: RunSettings, suites?: MoreSuites): Summary | undefined {
  const options = optionsOf(settings, suites);
  const failed = simulate(options);
  if (failed.violation === undefined) return undefined;
  const { options: smaller, report } = shrink(options, failed);
  const { nodes, clients, durationMs, operationsMax, plan } = smaller;
  const changed = { nodes, clients, durationMs, plan, ...(operationsMax !== undefined && { operationsMax }) };
  return summaryOf({ ...settings, ...changed }, report);
}

function summaryOf(settings: RunSettings, report: Report): Summary {
  const { plan, startupMs, reached, violation, ...counts } = report;
  return {
    settings,
    ...counts,
    reached: Object.fromEntries(reached),
    ...(violation && { violation: { code: violation.code, message: violation.message, atMs: violation.atMs } }),
  };
}

/** In every other run, clients send a write again when they do not know what became of it. */
export function policyOf({ seed, thinkMs }: RunSettings): ClientPolicy {
  return { inDoubt: seed % 2 === 0 ? "give-up" : "repeat-by-id", ...(thinkMs !== undefined && { thinkMs }) };
}

function optionsOf(settings: RunSettings, suites: MoreSuites | undefined) {
  const { suite: name = "simulated", thinkMs, ...rest } = settings;
  const suite = { simulated: undefined, noble: nobleSuite, native: suites?.native }[name];
  if (name === "native" && suite === undefined) throw new TypeError("pass the native suite as the second argument");
  const options: SimulationOptions<RegisterInput, RegisterOutput> = {
    ...rest,
    subject: registersSubject(),
    ...(suite !== undefined && { suite }),
    policy: policyOf(settings),
  };
  return options;
}

const CAMPAIGN_STREAM = 0x63616d70;
/**
 * Of ten runs, three are short with many faults. The others are long with few faults, as in real
 * life.
 */
const DENSE = 3;
/** In this one of the three, nodes also stop in order, and hand their role over first. */
const STOPPING = 2;
/** Every tenth seed uses real cryptography. */
const REAL_EVERY = 10;
const LONG_MS = 3_600_000;

const SNAPSHOTS_STREAM = 0x736e6170;
/** Of ten runs, seven take snapshots. */
const SNAPSHOT_RUNS = 7;
/** Entries from one snapshot to the next. */
const SNAPSHOT_EVERY = [10, 25, 60, 200];
const SESSIONS_STREAM = 0x73657373;
const CACHE_STREAM = 0x63616368;
/** Three of ten runs have page files, with a cache of 16 pages. They take longer. */
const CACHE_RUNS = 3;
const CACHE_BYTES = 64 * 1024;
const SPARES_STREAM = 0x73706172;
/** Four of ten runs have spares. */
const SPARE_RUNS = 4;
/** Shorter than many faults, so that nodes often change places. */
const REPLACE_AFTER_MS = 1_500;

/** The settings that a campaign uses for a seed. A range of seeds covers all kinds of runs. */
export function campaignSettings(seed: number): RunSettings {
  const random = new SeededRandom(seed ^ SNAPSHOTS_STREAM);
  const snapshots = random.below(10) < SNAPSHOT_RUNS ? { snapshotEvery: random.pick(SNAPSHOT_EVERY) } : {};
  const sessions = new SeededRandom(seed ^ SESSIONS_STREAM).chance(0.5);
  const cache = new SeededRandom(seed ^ CACHE_STREAM).below(10) < CACHE_RUNS ? { cacheBytes: CACHE_BYTES } : {};
  return { ...campaignRun(seed), ...snapshots, ...cache, sessions, ...sparesOf(seed) };
}

function sparesOf(seed: number): Pick<RunSettings, "spares" | "replaceAfterMs"> {
  const random = new SeededRandom(seed ^ SPARES_STREAM);
  return random.below(10) < SPARE_RUNS ? { spares: 1 + random.below(2), replaceAfterMs: REPLACE_AFTER_MS } : {};
}

function campaignRun(seed: number): RunSettings {
  const random = new SeededRandom(seed ^ CAMPAIGN_STREAM);
  if (seed % 10 < DENSE) {
    const suite = seed % REAL_EVERY === 0 ? ({ suite: "native" } as const) : {};
    return {
      seed,
      nodes: random.pick([1, 3, 3, 4, 5]),
      clients: 1 + random.upTo(4),
      intensity: 2 + random.upTo(12),
      voting: { preVote: random.chance(0.7), leaderStickiness: random.chance(0.7) },
      ...suite,
      ...(seed % 10 === STOPPING && { kinds: [...FAULT_KINDS, "stop"] }),
    };
  }
  const slow = { electionTimeoutMs: 5_000, heartbeatMs: 500, thinkMs: [2_000, 30_000] } as const;
  return { seed, nodes: random.pick([3, 3, 3, 5]), durationMs: LONG_MS, intensity: 0.3, ...slow };
}

const SavedRun = z.looseObject({
  seed: z.number(),
  plan: z.array(
    z.object({ atMs: z.number(), fault: z.looseObject({ kind: z.enum([...FAULT_KINDS, ...OPTIONAL_KINDS]) }) }),
  ),
});

/**
 * Reads a saved run. It checks only the seed and the kinds of fault, because this tool wrote the
 * file.
 * @returns undefined when the value is not a saved run.
 */
export function parseSettings(value: unknown): RunSettings | undefined {
  return SavedRun.safeParse(value).success ? (value as RunSettings) : undefined;
}
