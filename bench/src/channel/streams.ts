/** Measures streams of entries and small encrypted round trips. */
import type { Identity } from "../contestants/identity.js";
import type { ContestantName } from "../contestants/index.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { Pair } from "./pair.js";
import type { RoundTrips, StreamShape } from "./traffic.js";

const MB = 1e6;
const FRAME_1M = 1024 * 1024;
const FRAME_256K = 256 * 1024;
const FRAME_64K = 64 * 1024;
const RECEIVERS = 4;
/** Thousands of small frames let V8 compile the code before the measurement begins. */
const WARM_UP: StreamShape = { submit: "batch", itemBytes: 256, batchBytes: 4096, totalBytes: 64 * MB };

/** "sealane" sends bulks from the listener, and the sink releases them. These differ from it. */
const VARIANTS = ["to the listener", "not released", "encrypted"] as const;
const STREAMERS = ["sealane", ...VARIANTS, "TCP", "TLS", "TLS, simple"] as const satisfies readonly ContestantName[];
type Streamer = (typeof STREAMERS)[number];

/** The size and the number of the rounds. */
export interface Effort {
  readonly rounds: number;
  /** The length of a stream over TLS in MB. `SHARES` has the factors for the others. */
  readonly megabytes: number;
  readonly roundTrips: number;
}

export async function benchStreams(
  identities: readonly Identity[],
  effort: Effort,
  onlyFirst: boolean,
): Promise<Section> {
  const pairs = new Map<Streamer, Pair>();
  // Each worker waits for the exit of this process.
  process.setMaxListeners(process.getMaxListeners() + 2 * STREAMERS.length);
  try {
    for (const name of STREAMERS) pairs.set(name, await warmPair(name, identities.slice(0, 2)));
    const measures: Measure[] = [];
    const verdicts: Verdict[] = [];
    const kinds = streamKinds(effort.megabytes);
    // V8 still compiles during the first ten thousand large frames, so these rounds do not count.
    for (const kind of kinds.slice(0, 1)) await runStreams(pairs, kind, effort.rounds);
    for (const kind of onlyFirst ? kinds.slice(0, 1) : kinds) {
      const rounds = await runStreams(pairs, kind, effort.rounds);
      measures.push(...measuresOf(kind.what, "CPU-s/GB", rounds));
      for (const peer of kind.against) {
        verdicts.push(verdict(kind.what, peer, rounds.ratio("sealane", peer)));
      }
      for (const name of kind.variants ?? []) {
        verdicts.push(verdict(`${kind.what}, ${name}`, "TLS", rounds.ratio(name, "TLS")));
      }
    }
    if (!onlyFirst) {
      const what = "100 B round trip, one flush a turn";
      const trips: RoundTrips = { count: effort.roundTrips, inFlight: 32, itemBytes: 100, flush: "turn" };
      const names = ["sealane", "TCP", "TLS"] as const;
      const rounds = await Rounds.run(names, effort.rounds, (name) => pairOf(pairs, name).roundTrips(trips));
      measures.push(...measuresOf(what, "CPU us", rounds));
      verdicts.push(verdict(what, "TLS", rounds.ratio("sealane", "TLS")));
    }
    return { title: "Streams and round trips", measures, verdicts, remarks: [] };
  } finally {
    for (const pair of pairs.values()) await pair.close();
  }
}

/** One source sends to four sinks, each in a process of its own. */
export async function benchReceivers(identities: readonly Identity[], effort: Effort): Promise<Section> {
  const names = ["sealane", "TCP", "TLS"] as const;
  const pairs = new Map<(typeof names)[number], Pair>();
  try {
    for (const name of names) pairs.set(name, await warmPair(name, identities.slice(0, 1 + RECEIVERS)));
    const what = `${RECEIVERS} receivers, 1 MiB messages`;
    const shape: StreamShape = {
      submit: "batch",
      itemBytes: 256,
      batchBytes: FRAME_1M,
      totalBytes: (2 * effort.megabytes * MB) / RECEIVERS,
    };
    const rounds = await Rounds.run(names, effort.rounds, (name) => pairOf(pairs, name).stream(shape));
    return {
      title: "Several receivers",
      measures: measuresOf(what, "CPU-s/GB", rounds),
      verdicts: [verdict(what, "TLS", rounds.ratio("sealane", "TLS"))],
      remarks: [],
    };
  } finally {
    for (const pair of pairs.values()) await pair.close();
  }
}

async function warmPair(name: ContestantName, identities: readonly Identity[]): Promise<Pair> {
  const pair = await Pair.open(name, identities);
  await pair.stream(name === "TLS, simple" ? { ...WARM_UP, totalBytes: 16 * MB } : WARM_UP);
  return pair;
}

interface StreamKind {
  readonly what: string;
  readonly shape: StreamShape;
  readonly against: readonly Streamer[];
  readonly variants?: readonly Streamer[];
}

function streamKinds(megabytes: number): StreamKind[] {
  const batch = (itemBytes: number, batchBytes: number): StreamShape => ({
    submit: "batch",
    itemBytes,
    batchBytes,
    totalBytes: megabytes * MB,
  });
  const single: StreamShape = { ...batch(256, FRAME_256K), submit: "single" };
  return [
    { what: "1 MiB messages", shape: batch(256, FRAME_1M), against: ["TLS", "TCP"], variants: VARIANTS },
    { what: "256 KiB messages", shape: batch(256, FRAME_256K), against: ["TLS"] },
    { what: "64 KiB messages", shape: batch(256, FRAME_64K), against: ["TLS"] },
    { what: "256 B items, gathered in each turn", shape: single, against: ["TLS, simple"] },
  ];
}

/**
 * The share of the work that a contestant gets. A fast one gets more, so that a short disturbance
 * does not decide its round. A slow one gets less, so that a run ends in time.
 */
const SHARES: Readonly<Record<Streamer, number>> = {
  sealane: 3,
  "to the listener": 2,
  "not released": 2,
  encrypted: 1,
  TCP: 4,
  TLS: 1,
  "TLS, simple": 0.1,
};

function runStreams(
  pairs: ReadonlyMap<Streamer, Pair>,
  { shape, against, variants = [] }: StreamKind,
  rounds: number,
): Promise<Rounds<Streamer>> {
  const names: readonly Streamer[] = ["sealane", ...variants, ...against];
  return Rounds.run(names, rounds, (name) =>
    pairOf(pairs, name).stream({ ...shape, totalBytes: shape.totalBytes * SHARES[name] }),
  );
}

function pairOf<Name extends string>(pairs: ReadonlyMap<Name, Pair>, name: Name): Pair {
  const pair = pairs.get(name);
  if (pair === undefined) throw new RangeError(`${name} does not take part`);
  return pair;
}

export function measuresOf<Name extends string>(what: string, unit: string, rounds: Rounds<Name>): Measure[] {
  return rounds.names.map((contestant) => ({ what, contestant, unit, value: rounds.spread(contestant) }));
}
