/** Combines all active network faults into one setting of the simulated network. */
import type { FaultCounts, NetworkFaults, ResettableNetwork } from "@sealane/transport";
import type { NodeId } from "@sealane/wire";
import type { BrokenLink, NetworkFault } from "./fault.js";

interface Active {
  readonly fault: NetworkFault;
  /** The network's counter for this fault when the fault started. */
  readonly before: number;
  /** False while a flapping link works. */
  isCut: boolean;
}

type Cut = readonly [from: NodeId, to: NodeId];

export class ActiveNetworkFaults {
  readonly #network: ResettableNetwork;
  readonly #calm: NetworkFaults;
  /** The node at each place. */
  readonly #places: () => readonly NodeId[];
  readonly #active = new Map<NetworkFault, Active>();
  #cuts = new Map<string, Cut>();

  /** @param calm - The network without faults. */
  constructor(network: ResettableNetwork, calm: NetworkFaults, places: () => readonly NodeId[]) {
    this.#network = network;
    this.#calm = calm;
    this.#places = places;
    network.setFaults(calm);
  }

  begin(fault: NetworkFault): void {
    this.#active.set(fault, { fault, before: countOf(fault, this.#network.counts), isCut: true });
    this.refresh();
  }

  /** @returns whether the fault had an effect; undefined when it has ended already. */
  end(fault: NetworkFault): boolean | undefined {
    const active = this.#active.get(fault);
    if (active === undefined) return undefined;
    this.#active.delete(fault);
    this.refresh();
    return hadEffect(active, this.#network.counts);
  }

  /** Cuts or heals a flapping link. @returns false when the fault has ended. */
  flap(fault: NetworkFault): boolean {
    const active = this.#active.get(fault);
    if (active === undefined) return false;
    active.isCut = !active.isCut;
    this.refresh();
    return true;
  }

  /** Resets the connection of a broken link. @returns false when the fault has ended. */
  reset(fault: BrokenLink): boolean {
    const a = this.#places()[fault.a];
    const b = this.#places()[fault.b];
    if (!this.#active.has(fault) || a === undefined || b === undefined) return false;
    const redial = fault.how === "refusing" ? "refused" : "accepted";
    this.#network.reset(a, b, redial);
    if (!fault.isOneWay) this.#network.reset(b, a, redial);
    return true;
  }

  get all(): readonly NetworkFault[] {
    return [...this.#active.keys()];
  }

  /** The active faults that have had an effect. */
  get effective(): readonly NetworkFault[] {
    return [...this.#active.values()]
      .filter((active) => hadEffect(active, this.#network.counts))
      .map(({ fault }) => fault);
  }

  /** Must be called when the node at a place has changed. */
  refresh(): void {
    this.#network.setFaults([...this.#active.values()].reduce((sum, { fault }) => add(sum, fault), this.#calm));
    const cuts = new Map<string, Cut>();
    for (const active of this.#active.values()) {
      if (!active.isCut) continue;
      for (const cut of cutsOf(active.fault, this.#places())) cuts.set(cut.join(" "), cut);
    }
    for (const [key, [from, to]] of this.#cuts) if (!cuts.has(key)) this.#network.heal(from, to, "one-way");
    for (const [key, [from, to]] of cuts) if (!this.#cuts.has(key)) this.#network.cut(from, to, "one-way");
    this.#cuts = cuts;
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

/** The network's counter for the effects of a fault. A delay affects every frame. */
function countOf(fault: NetworkFault, counts: Readonly<FaultCounts>): number {
  switch (fault.kind) {
    case "loss":
      return counts.lost;
    case "duplication":
      return counts.duplicated;
    case "connection-reset":
      return counts.reset;
    case "reordering":
      return counts.reordered;
    case "bandwidth":
      return counts.throttled;
    case "delay":
      return counts.carried;
    case "partition":
    case "one-way-partition":
    case "asymmetric-partition":
    case "bridge-partition":
    case "flapping":
      return counts.cut;
    case "broken-link":
      return fault.how === "silent" ? counts.cut : counts.reset;
    default:
      return fault satisfies never;
  }
}

function hadEffect({ fault, before }: Active, counts: Readonly<FaultCounts>): boolean {
  return countOf(fault, counts) > before;
}
