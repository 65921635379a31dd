/** Creates a random list of faults: what goes wrong, where, when and for how long. */
import type { SeededRandom } from "../random.js";
import type { Fault, FaultKind, PowerCut, TimedFault } from "./fault.js";

export interface PlanOptions {
  readonly random: SeededRandom;
  /** The number of nodes at the start. Faults hit the places from 0 to `nodes - 1`. */
  readonly nodes: number;
  /** All faults start within this virtual time. */
  readonly durationMs: number;
  /** Default: `FAULT_KINDS`. */
  readonly kinds?: readonly FaultKind[];
  /** The average number of faults in ten virtual seconds. Default 8. */
  readonly intensity?: number;
  /**
   * Adds an upgrade of each node at a random time, and again for some of them, which then go back.
   * Default: no upgrades.
   */
  readonly upgrades?: boolean;
  /** The largest error of a drifting clock. 0.1 allows rates from 0.9 to 1.1. Default 0.5. */
  readonly clockDriftMax?: number;
}

const INTENSITY_DEFAULT = 8;
const CLOCK_DRIFT_MAX_DEFAULT = 0.5;
const INTENSITY_UNIT_MS = 10_000;
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

/**
 * Creates a random list of faults, ordered by time. `Cluster.inject` skips those that the service
 * could not survive.
 * @throws {RangeError} when there is no kind, no node or no time.
 * @example
 * cluster.schedule(planFaults({ random: new SeededRandom(7), nodes: 3, durationMs: 60_000 }));
 */
export function planFaults(options: PlanOptions): TimedFault[] {
  const { random, nodes, durationMs, kinds = FAULT_KINDS, intensity = INTENSITY_DEFAULT } = options;
  const { clockDriftMax = CLOCK_DRIFT_MAX_DEFAULT } = options;
  if (kinds.length === 0 || nodes < 1 || !(durationMs > 0))
    throw new RangeError("a plan needs kinds, nodes and a duration");
  const count = Math.max(1, Math.round((durationMs / INTENSITY_UNIT_MS) * intensity));
  const possible = kinds.filter((kind) => nodes > 1 || !NEEDS_TWO.has(kind));
  if (possible.length === 0) return [];
  const mayDuel = kinds.includes("kill") && kinds.includes("bridge-partition");
  const faults = Array.from({ length: count }, (): TimedFault[] => {
    const atMs = random.below(durationMs);
    const kind = random.pick(possible);
    const dice = { random, nodes, clockDriftMax, node: random.below(nodes), forMs: drawMs(random, 200, 6_000) };
    const fault = { kind, ...DRAW[kind](dice) } as Fault;
    return mayDuel && fault.kind === "power-cut" && fault.what === "vote"
      ? duelFor(fault, atMs, random, nodes)
      : [{ atMs, fault }];
  }).flat();
  if (options.upgrades === true) faults.push(...drawUpgrades(options));
  return faults.sort((a, b) => a.atMs - b.atMs);
}

function drawUpgrades({ random, nodes, durationMs }: PlanOptions): TimedFault[] {
  return Array.from({ length: nodes }, (_, node) =>
    Array.from({ length: random.pick([1, 1, 3]) }, () => ({
      atMs: random.below(durationMs),
      fault: { kind: "upgrade", node } as const,
    })),
  ).flat();
}

const NEEDS_TWO: ReadonlySet<FaultKind> = new Set<FaultKind>([
  "partition",
  "one-way-partition",
  "asymmetric-partition",
  "bridge-partition",
  "flapping",
  "broken-link",
  "stolen-key-requests",
  "stolen-key-views",
]);

/**
 * Adds faults that make a lost vote matter. All nodes restart, and a partition splits them so that
 * only the voter reaches both sides. Each side can elect a primary with the voter's vote, but both
 * must never do so in the same view. The voter restarts last, so that it does not become a
 * candidate.
 */
function duelFor(fault: PowerCut, atMs: number, random: SeededRandom, nodes: number): TimedFault[] {
  const [voter = 0, ...side] = fault.nodes;
  const lateMs = drawMs(random, 20, 400);
  return [
    { atMs, fault: { kind: "bridge-partition", bridge: voter, side, forMs: fault.withinMs } },
    ...Array.from({ length: nodes }, (_, node) => ({
      atMs,
      fault: { kind: "kill", node, forMs: node === voter ? lateMs : 1 } as const,
    })),
    { atMs: atMs + lateMs + 1, fault },
  ];
}

function drawPowerCut(random: SeededRandom, nodes: number): PowerCut {
  const places = Array.from({ length: nodes }, (_, place) => place);
  random.shuffle(places);
  const what = nodes > 1 && random.chance(0.5) ? "vote" : "entries";
  const quorum = Math.floor(nodes / 2) + 1;
  return {
    kind: "power-cut",
    // To lose a vote, the voter and half of the other nodes lose power. The rest can then ask for
    // the same vote.
    nodes: places.slice(
      0,
      what === "vote" ? 1 + Math.ceil((nodes - 1) / 2) : quorum + random.below(nodes - quorum + 1),
    ),
    what,
    afterMs: random.chance(0.5) ? 0 : drawMs(random, 2, 20),
    syncMs: drawMs(random, 5, what === "vote" ? 50 : 200),
    withinMs: drawMs(random, 1_000, 6_000),
    forMs: what === "vote" ? drawMs(random, 1, 50) : drawMs(random, 10, 3_000),
    leaves: random.pick(["lost-suffix", "lost-suffix", "torn-write", "reordered-writes"]),
  };
}

/** What `DRAW` needs to create a fault. */
interface Dice {
  readonly random: SeededRandom;
  readonly nodes: number;
  readonly clockDriftMax: number;
  /** A random place, and a random duration. */
  readonly node: number;
  readonly forMs: number;
}

/** The fields of a kind of fault. */
type Fields<Kind, F = Fault> = F extends { readonly kind: infer Kinds }
  ? Kind extends Kinds
    ? Omit<F, "kind">
    : never
  : never;

const ofNode = ({ node }: Dice) => ({ node });
const ofNodeFor = ({ node, forMs }: Dice) => ({ node, forMs });
const perFrame =
  (probabilityMax: number) =>
  ({ random, forMs }: Dice) => ({ probability: random.float() * probabilityMax, forMs });
const ofThief = ({ random, node, forMs }: Dice) => ({ node, everyMs: drawMs(random, 10, 500), forMs });
const ofSide = ({ random, nodes, forMs }: Dice) => ({ side: drawSide(random, nodes), forMs });
const atWrite = ({ random, node }: Dice) => ({
  node,
  withinMs: drawMs(random, 200, 4_000),
  forMs: drawMs(random, 10, 3_000),
});
const range = (minMs: number, random: SeededRandom, widthMs: number) => ({
  minMs,
  maxMs: minMs + random.below(widthMs),
});
const sign = (random: SeededRandom) => (random.chance(0.5) ? 1 : -1);
const ofWrongTime = ({ random, node, forMs }: Dice) => ({
  node,
  byMs: sign(random) * drawMs(random, HOUR_MS, 2 * YEAR_MS),
  forMs,
});

/** How to draw each kind of fault. */
const DRAW: { readonly [Kind in FaultKind]: (dice: Dice) => Fields<Kind> } = {
  loss: perFrame(0.5),
  duplication: perFrame(0.5),
  reordering: ({ random, forMs }) => ({ probability: random.float() * 0.5, byMs: drawMs(random, 2, 300), forMs }),
  delay: ({ random, forMs }) => ({ ...range(random.below(100), random, 300), forMs }),
  bandwidth: ({ random, forMs }) => ({ bytesPerMs: drawMs(random, 5, 1_000), forMs }),
  "connection-reset": perFrame(0.1),
  partition: ofSide,
  "one-way-partition": ofSide,
  "asymmetric-partition": ({ random, nodes, forMs }) => ({ deaf: drawDeaf(random, nodes), forMs }),
  "bridge-partition": (dice) => ({ bridge: dice.node, ...ofSide(dice) }),
  flapping: ({ random, nodes, node, forMs }) => ({
    a: node,
    b: (node + 1 + random.below(nodes - 1)) % nodes,
    periodMs: drawMs(random, 20, 2_000),
    forMs,
  }),
  "broken-link": ({ random, nodes, node, forMs }) => ({
    a: node,
    b: (node + 1 + random.below(nodes - 1)) % nodes,
    how: random.pick(["silent", "resetting", "refusing"]),
    isOneWay: random.chance(0.5),
    everyMs: drawMs(random, 20, 2_000),
    forMs,
  }),
  "wire-flip": perFrame(0.3),
  "wire-truncate": perFrame(0.3),
  "wire-replay": perFrame(0.3),
  "wire-reorder": perFrame(0.3),
  "wire-inject": perFrame(0.3),
  "wire-reflect": perFrame(0.3),
  "wire-splice": perFrame(0.3),
  "wire-delay": perFrame(0.3),
  "wire-flood": perFrame(0.3),
  "stolen-key-requests": ofThief,
  "stolen-key-views": ofThief,
  kill: ofNodeFor,
  crash: ofNodeFor,
  stop: ofNodeFor,
  pause: ofNodeFor,
  restart: ofNode,
  upgrade: ofNode,
  "restart-empty": ofNode,
  "slow-start": ({ random, node }) => ({ node, forMs: drawMs(random, 10, 2_000), startMs: drawMs(random, 100, 4_000) }),
  "lost-suffix": atWrite,
  "torn-write": atWrite,
  "reordered-writes": atWrite,
  "bit-rot": ({ random, node, forMs }) => ({ node, at: random.float(), forMs }),
  truncation: ({ random, node, forMs }) => ({ node, bytes: drawMs(random, 1, 20_000), forMs }),
  "snapshot-damage": ofNodeFor,
  "snapshot-lost": ofNodeFor,
  archive: ofNode,
  "read-error": ofNodeFor,
  "sync-error": ofNodeFor,
  "disk-full": ofNodeFor,
  "slow-disk": ({ random, node, forMs }) => ({ node, ...range(drawMs(random, 1, 60), random, 200), forMs }),
  wiped: ofNodeFor,
  "power-cut": ({ random, nodes }) => drawPowerCut(random, nodes),
  "clock-jump": ({ random, node }) => ({ node, byMs: sign(random) * drawMs(random, 10, 60_000) }),
  "clock-drift": ({ random, node, clockDriftMax, forMs }) => ({
    node,
    rate: 1 + clockDriftMax * (2 * random.float() - 1),
    forMs,
  }),
  "clock-stall": ofNodeFor,
  "wrong-time": ofWrongTime,
  "wrong-time-at-start": ofWrongTime,
  "add-node": () => ({}),
  "remove-node": ofNode,
  replace: ofNode,
};

/**
 * A plan has these kinds only if `kinds` names them. Another default would change the plan of every
 * seed, and people keep seeds in their tests and links.
 */
export const OPTIONAL_KINDS: readonly FaultKind[] = ["stop", "wrong-time-at-start", "crash", "broken-link"];

/** What can go wrong in any service. Upgrades come from the option `upgrades`. */
// The type of `DRAW` ensures that its keys are exactly all kinds.
export const FAULT_KINDS: readonly FaultKind[] = (Object.keys(DRAW) as FaultKind[]).filter(
  (kind) => kind !== "upgrade" && !OPTIONAL_KINDS.includes(kind),
);

/** A random duration on a logarithmic scale, so that short and long ones are equally likely. */
function drawMs(random: SeededRandom, minMs: number, maxMs: number): number {
  return Math.round(minMs * (maxMs / minMs) ** random.float());
}

/** At least one node, but not all. */
function drawSide(random: SeededRandom, nodes: number): number[] {
  const places = Array.from({ length: nodes }, (_, place) => place);
  random.shuffle(places);
  return places.slice(0, 1 + random.below(nodes - 1)).sort((a, b) => a - b);
}

function drawDeaf(random: SeededRandom, nodes: number): number[][] {
  const places = Array.from({ length: nodes }, (_, place) => place);
  return places.map((place) => places.filter((other) => other !== place && random.chance(0.4)));
}
