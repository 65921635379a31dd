/** The faults that wait for the disk of a node to write or sync, and then end the node. */
import type { CrashPoint, Synced } from "../cluster/simulated-disk.js";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import type { PowerLoss } from "../cluster/stored-ledger.js";
import type { DiskFault, PowerCut } from "./fault.js";
import type { FaultCounter } from "./fault-counter.js";
import type { FaultTimers, FaultyWorld } from "./faulty-world.js";

export const NO_LATENCY_MS = [0, 0] as const;

type ArmedFault = PowerCut | (DiskFault & { readonly kind: PowerLoss | "sync-error" | "disk-full" });
/** A fault has ended this node, which must stay down for `forMs`. */
type OnDown = (node: SimulatedNode, forMs: number) => void;

export class ArmedFaults {
  readonly #world: FaultyWorld;
  readonly #timers: FaultTimers;
  readonly #counter: FaultCounter;
  readonly #onDown: OnDown;
  readonly #armed = new Map<SimulatedNode, ArmedFault>();

  constructor(world: FaultyWorld, timers: FaultTimers, counter: FaultCounter, onDown: OnDown) {
    this.#world = world;
    this.#timers = timers;
    this.#counter = counter;
    this.#onDown = onDown;
  }

  /** The number of nodes for which a fault waits. */
  get size(): number {
    return this.#armed.size;
  }

  cutPower(fault: PowerCut): void {
    const nodes = fault.nodes.flatMap((place) => this.#world.places[place] ?? []).filter(({ isUp }) => isUp);
    for (const [index, node] of nodes.entries()) {
      this.arm(node, fault, fault.withinMs);
      if (fault.what === "vote" && index > 0) continue;
      const { disk } = node;
      disk.latencyMs = [fault.syncMs, fault.syncMs];
      if (fault.afterMs === 0) disk.armed = crashPoint(node, fault);
      else disk.onSynced = (synced) => this.#cutLater(node, fault, synced);
    }
  }

  /** The fault waits for at most `forMs`. The caller prepares the disk. */
  arm(node: SimulatedNode, fault: ArmedFault, forMs: number): void {
    this.disarm(node);
    this.#armed.set(node, fault);
    node.onDownfall = () => {
      const armed = this.#armed.get(node);
      if (armed === undefined) throw new Error("a disk fails only because of a fault");
      this.#trigger(node, armed);
    };
    this.#timers.after(forMs, () => this.#end(node, fault));
  }

  /** Ends the fault that waits for this node, if there is one. */
  disarm(node: SimulatedNode): void {
    const fault = this.#armed.get(node);
    if (fault !== undefined) this.#end(node, fault);
  }

  healAll(): void {
    for (const [node, fault] of this.#armed) this.#end(node, fault);
  }

  #cutLater(node: SimulatedNode, fault: PowerCut, { entries, votedFor }: Synced): void {
    const isWanted = fault.what === "entries" ? entries : votedFor !== undefined && votedFor !== node.id;
    if (!isWanted) return;
    this.#timers.after(fault.afterMs, () => {
      if (this.#armed.get(node) === fault) this.#trigger(node, fault);
    });
  }

  /** The moment that a fault waited for has come. A power cut hits all its nodes. */
  #trigger(node: SimulatedNode, fault: ArmedFault): void {
    this.#counter.count(fault);
    const hit =
      fault.kind === "power-cut" ? [...this.#armed].filter(([, armed]) => armed === fault) : [[node] as const];
    for (const [each] of hit) {
      this.#end(each, fault);
      // This has no effect on a node that is already down.
      each.kill(fault.kind === "power-cut" ? fault.leaves : undefined);
      this.#onDown(each, fault.forMs);
    }
  }

  #end(node: SimulatedNode, fault: ArmedFault): void {
    if (this.#armed.get(node) !== fault) return;
    this.#armed.delete(node);
    node.disk.armed = undefined;
    node.disk.onSynced = undefined;
    node.disk.failsToWrite = false;
    if (fault.kind === "power-cut") node.disk.latencyMs = NO_LATENCY_MS;
  }
}

function crashPoint(node: SimulatedNode, { what, leaves }: PowerCut): CrashPoint {
  return what === "vote" ? { at: "vote", self: node.id, how: leaves } : { at: "sync", how: leaves };
}
