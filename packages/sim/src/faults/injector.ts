/**
 * Causes faults in a running cluster, ends them in time, and counts those that had an effect. This
 * class passes each fault to the injector for its kind.
 */
import type { Fault, FaultKind, NetworkFault, WireFault } from "./fault.js";
import { FaultCounter } from "./fault-counter.js";
import { FaultTimers, type FaultyWorld } from "./faulty-world.js";
import { NetworkInjector } from "./network-injector.js";
import { NodeInjector } from "./node-injector.js";
import { WireAdversary } from "./wire-adversary.js";

export class FaultInjector {
  readonly #timers: FaultTimers;
  readonly #counter = new FaultCounter();
  readonly #network: NetworkInjector;
  readonly #adversary: WireAdversary;
  readonly #nodes: NodeInjector;

  constructor(world: FaultyWorld) {
    this.#timers = new FaultTimers(world);
    this.#network = new NetworkInjector(world, this.#timers, this.#counter);
    this.#adversary = new WireAdversary(world, this.#timers, this.#counter);
    this.#nodes = new NodeInjector(world, this.#timers, this.#counter);
  }

  get reached(): ReadonlyMap<FaultKind, number> {
    this.#network.countActive();
    return this.#counter.reached;
  }

  /** Must be called when the node at a place has changed. */
  refresh(): void {
    this.#network.refresh();
  }

  inject(fault: Fault): void {
    if (fault.kind === "add-node") this.#nodes.addNode(fault);
    else if (fault.kind === "power-cut") this.#nodes.cutPower(fault);
    else if ("node" in fault) this.#nodes.disturb(fault);
    // Each fault is copied, because the same object can occur twice and both must end separately.
    else if (isOnWire(fault)) this.#adversary.attack({ ...fault });
    else this.#network.disturb({ ...fault });
  }

  healAll(): void {
    this.#timers.healAll();
    this.#network.healAll();
    this.#adversary.healAll();
    this.#nodes.healAll();
  }
}

function isOnWire(fault: NetworkFault | WireFault): fault is WireFault {
  return fault.kind.startsWith("wire-");
}
