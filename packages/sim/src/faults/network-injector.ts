/** Causes faults between nodes, and combines all active ones into one setting of the network. */
import type { FaultCounts, NetworkFaults } from "@sealane/transport";
import type { NodeId } from "@sealane/wire";
import type { BrokenLink, NetworkFault } from "./fault.js";
import type { FaultCounter } from "./fault-counter.js";
import type { FaultTimers, FaultyWorld } from "./faulty-world.js";

interface Active {
  /** The network's counter for this fault when the fault started. */
  readonly before: number;
  /** False while a flapping link works. */
  isCut: boolean;
}

type Cut = readonly [from: NodeId, to: NodeId];

export class NetworkInjector {
  readonly #world: FaultyWorld;
  readonly #timers: FaultTimers;
  readonly #counter: FaultCounter;
  readonly #active = new Map<NetworkFault, Active>();
  #cuts = new Map<string, Cut>();

  constructor(world: FaultyWorld, timers: FaultTimers, counter: FaultCounter) {
    this.#world = world;
    this.#timers = timers;
    this.#counter = counter;
    world.network.setFaults(world.calm);
  }

  disturb(fault: NetworkFault): void {
    this.#active.set(fault, { before: countOf(fault, this.#world.network.counts), isCut: true });
    this.refresh();
    this.#timers.after(fault.forMs, () => this.#end(fault));
    if (fault.kind === "flapping") this.#flap(fault);
    if (fault.kind === "broken-link" && fault.how !== "silent") this.#reset(fault);
  }

  /** Counts the active faults that have had an effect so far. */
  countActive(): void {
    for (const [fault, active] of this.#active) this.#count(fault, active);
  }

  healAll(): void {
    for (const fault of this.#active.keys()) this.#end(fault);
  }

  /** Must be called when the node at a place has changed. */
  refresh(): void {
    const { network, calm, places } = this.#world;
    network.setFaults([...this.#active.keys()].reduce(add, calm));
    const ids = places.map(({ id }) => id);
    const cuts = new Map<string, Cut>();
    for (const [fault, { isCut }] of this.#active) {
      if (!isCut) continue;
      for (const cut of cutsOf(fault, ids)) cuts.set(cut.join(" "), cut);
    }
    for (const [key, [from, to]] of this.#cuts) if (!cuts.has(key)) network.heal(from, to, "one-way");
    for (const [key, [from, to]] of cuts) if (!this.#cuts.has(key)) network.cut(from, to, "one-way");
    this.#cuts = cuts;
  }

  #end(fault: NetworkFault): void {
    const active = this.#active.get(fault);
    if (active === undefined) return;
    this.#active.delete(fault);
    this.refresh();
    this.#count(fault, active);
  }

  #count(fault: NetworkFault, { before }: Active): void {
    if (countOf(fault, this.#world.network.counts) > before) this.#counter.countOnce(fault);
  }

  /** Cuts and heals a link in turn, until the fault ends. */
  #flap(fault: Extract<NetworkFault, { kind: "flapping" }>): void {
    this.#timers.after(Math.max(1, fault.periodMs / 2), () => {
      const active = this.#active.get(fault);
      if (active === undefined) return;
      active.isCut = !active.isCut;
      this.refresh();
      this.#flap(fault);
    });
  }

  /** Resets the connection of a broken link again and again, until the fault ends. */
  #reset(fault: BrokenLink): void {
    const { network, places } = this.#world;
    const a = places[fault.a]?.id;
    const b = places[fault.b]?.id;
    if (!this.#active.has(fault) || a === undefined || b === undefined) return;
    const redial = fault.how === "refusing" ? "refused" : "accepted";
    network.reset(a, b, redial);
    if (!fault.isOneWay) network.reset(b, a, redial);
    this.#timers.after(Math.max(1, fault.everyMs), () => this.#reset(fault));
  }
}

/** If two faults have the same kind, the worse one counts. */
function add(sum: NetworkFaults, fault: NetworkFault): NetworkFaults {
  switch (fault.kind) {
    case "loss":
      return { ...sum, loss: Math.max(sum.loss, fault.probability) };
    case "duplication":
      return { ...sum, duplicate: Math.max(sum.duplicate, fault.probability) };
    case "connection-reset":
      return { ...sum, reset: Math.max(sum.reset, fault.probability) };
    case "reordering":
      return {
        ...sum,
        reorder: Math.max(sum.reorder, fault.probability),
        reorderMs: Math.max(sum.reorderMs, fault.byMs),
      };
    case "delay":
      return { ...sum, delayMs: [Math.max(sum.delayMs[0], fault.minMs), Math.max(sum.delayMs[1], fault.maxMs)] };
    case "bandwidth":
      return { ...sum, bytesPerMs: Math.min(sum.bytesPerMs, fault.bytesPerMs) };
    case "partition":
    case "one-way-partition":
    case "asymmetric-partition":
    case "bridge-partition":
    case "flapping":
    case "broken-link":
      return sum;
    default:
      return fault satisfies never;
  }
}

function cutsOf(fault: NetworkFault, places: readonly NodeId[]): Cut[] {
  const cuts: Cut[] = [];
  for (const [a, from] of places.entries()) {
    for (const [b, to] of places.entries()) if (a !== b && separates(fault, a, b)) cuts.push([from, to]);
  }
  return cuts;
}

/** Whether no frames pass from place `a` to place `b`. */
function separates(fault: NetworkFault, a: number, b: number): boolean {
  switch (fault.kind) {
    case "partition":
      return fault.side.includes(a) !== fault.side.includes(b);
    case "one-way-partition":
      return fault.side.includes(a) && !fault.side.includes(b);
    case "asymmetric-partition":
      return fault.deaf[b]?.includes(a) ?? false;
    case "bridge-partition":
      return a !== fault.bridge && b !== fault.bridge && fault.side.includes(a) !== fault.side.includes(b);
    case "flapping":
      return (a === fault.a && b === fault.b) || (a === fault.b && b === fault.a);
    case "broken-link":
      if (fault.how === "resetting") return false;
      return (a === fault.a && b === fault.b) || (!fault.isOneWay && a === fault.b && b === fault.a);
    default:
      return false;
  }
}

/** The network's counter for the effects of each kind of fault. A delay affects every frame. */
const COUNTERS: Readonly<Record<NetworkFault["kind"], keyof FaultCounts>> = {
  loss: "lost",
  duplication: "duplicated",
  "connection-reset": "reset",
  reordering: "reordered",
  bandwidth: "throttled",
  delay: "carried",
  partition: "cut",
  "one-way-partition": "cut",
  "asymmetric-partition": "cut",
  "bridge-partition": "cut",
  flapping: "cut",
  "broken-link": "reset",
};

function countOf(fault: NetworkFault, counts: Readonly<FaultCounts>): number {
  return fault.kind === "broken-link" && fault.how === "silent" ? counts.cut : counts[COUNTERS[fault.kind]];
}
