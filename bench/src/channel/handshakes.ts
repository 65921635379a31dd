/**
 * Measures handshakes: the cost of the first one and of a reconnect between two nodes, that of two
 * programs, and how long a handshake blocks the event loop.
 */
import type { Identity } from "../contestants/identity.js";
import type { ContestantName } from "../contestants/index.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { ShakerPair } from "./pair.js";
import { measuresOf } from "./streams.js";

const SHAKERS = [
  "sealane",
  "sealane, known certificate",
  "sealane, two programs",
  "TLS",
] as const satisfies readonly ContestantName[];
type Shaker = (typeof SHAKERS)[number];
const COLD = ["sealane, two programs", "TLS"] as const satisfies readonly Shaker[];

export interface HandshakeEffort {
  readonly rounds: number;
  /** The number of handshakes in a row. */
  readonly count: number;
  /** The number of handshakes in which the longest turn is searched. */
  readonly watched: number;
}

export async function benchHandshakes(identities: readonly Identity[], effort: HandshakeEffort): Promise<Section> {
  const pairs = new Map<Shaker, ShakerPair>();
  const pairOf = (name: Shaker): ShakerPair => {
    const pair = pairs.get(name);
    if (pair === undefined) throw new RangeError(`${name} does not take part`);
    return pair;
  };
  try {
    for (const name of SHAKERS) pairs.set(name, await ShakerPair.open(name, identities.slice(0, 2)));
    const cost = await Rounds.run(SHAKERS, effort.rounds, (name) => pairOf(name).shake(effort.count));
    const stall = await Rounds.run(SHAKERS, effort.watched, (name) => pairOf(name).longestTurn());
    const clock = await Rounds.run(SHAKERS, effort.rounds, (name) => timeOf(pairOf(name), effort.count));
    const cold = await Rounds.run(COLD, effort.rounds, (name) => firstShake(name, identities));
    const [what, whatStall] = ["handshake, both sides", "longest turn in a handshake, worse side"];
    return {
      title: "Handshakes",
      measures: [
        ...measuresOf(what, "CPU ms", cost),
        ...measuresOf("handshake, on the clock", "ms", clock),
        ...measuresOf("handshake of new processes, both sides", "CPU ms", cold),
        ...measuresOf(whatStall, "ms", stall),
      ],
      verdicts: [
        verdict("first handshake", "TLS", cost.ratio("sealane", "TLS")),
        verdict("first handshake, on the clock", "TLS", clock.ratio("sealane", "TLS")),
        verdict("reconnect", "TLS", cost.ratio("sealane, known certificate", "TLS")),
        verdict("two programs meet and close", "TLS", cost.ratio("sealane, two programs", "TLS")),
        verdict("the same in new processes", "TLS", cold.ratio("sealane, two programs", "TLS")),
        { what: `${whatStall}, in ms`, contestant: "sealane", result: stall.spread("sealane") },
      ],
      remarks: [],
    };
  } finally {
    for (const pair of pairs.values()) await pair.close();
  }
}

/** @returns ms for each handshake. */
async function timeOf(pair: ShakerPair, count: number): Promise<number> {
  const startMs = performance.now();
  await pair.shake(count);
  return (performance.now() - startMs) / count;
}

/** @returns CPU ms for a handshake whose code runs for the first time. */
async function firstShake(name: Shaker, identities: readonly Identity[]): Promise<number> {
  const pair = await ShakerPair.open(name, identities);
  try {
    return await pair.shake(1);
  } finally {
    await pair.close();
  }
}
