/**
 * Causes faults in a running cluster, ends them in time, and counts those that had an effect. This
 * class causes faults between nodes. `NodeInjector` causes those of single nodes.
 */
import { ActiveNetworkFaults } from "./active-network-faults.js";
import type { BrokenLink, Fault, FaultKind, NetworkFault, WireFault } from "./fault.js";
import { FaultCounter } from "./fault-counter.js";
import { FaultTimers, type FaultyWorld } from "./faulty-world.js";
import { NodeInjector } from "./node-injector.js";
import { WireAdversary } from "./wire-adversary.js";

export class FaultInjector {
  readonly #network: FaultyWorld["network"];
  readonly #timers: FaultTimers;
  readonly #counter = new FaultCounter();
  readonly #networkFaults: ActiveNetworkFaults;
  readonly #adversary: WireAdversary;
  readonly #nodes: NodeInjector;

  constructor(world: FaultyWorld) {
    this.#network = world.network;
    this.#timers = new FaultTimers(world);
    this.#networkFaults = new ActiveNetworkFaults(world.network, world.calm, () => world.places.map(({ id }) => id));
    this.#adversary = new WireAdversary(world.random, (fault) => this.#counter.countOnce(fault));
    this.#nodes = new NodeInjector(world, this.#timers, this.#counter);
  }

  get reached(): ReadonlyMap<FaultKind, number> {
    for (const fault of this.#networkFaults.effective) this.#counter.countOnce(fault);
    return this.#counter.reached;
  }

  /** Must be called when the node at a place has changed. */
  refresh(): void {
    this.#networkFaults.refresh();
  }

  inject(fault: Fault): void {
    if (fault.kind === "add-node") this.#nodes.addNode(fault);
    else if (fault.kind === "power-cut") this.#nodes.cutPower(fault);
    else if ("node" in fault) this.#nodes.disturb(fault);
    // Each fault is copied, because the same object can occur twice and both must end separately.
    else if (isOnWire(fault)) this.#attack({ ...fault });
    else this.#disturb({ ...fault });
  }

  healAll(): void {
    this.#timers.healAll();
    for (const fault of this.#networkFaults.all) this.#end(fault);
    this.#adversary.endAll();
    this.#network.setAdversary(undefined);
    this.#nodes.healAll();
  }

  #disturb(fault: NetworkFault): void {
    this.#networkFaults.begin(fault);
    this.#timers.after(fault.forMs, () => this.#end(fault));
    if (fault.kind === "flapping") this.#flap(fault);
    if (fault.kind === "broken-link" && fault.how !== "silent") this.#reset(fault);
  }

  #reset(fault: BrokenLink): void {
    if (this.#networkFaults.reset(fault)) this.#timers.after(Math.max(1, fault.everyMs), () => this.#reset(fault));
  }

  #end(fault: NetworkFault): void {
    if (this.#networkFaults.end(fault)) this.#counter.countOnce(fault);
  }

  #flap(fault: Extract<NetworkFault, { kind: "flapping" }>): void {
    this.#timers.after(Math.max(1, fault.periodMs / 2), () => {
      if (this.#networkFaults.flap(fault)) this.#flap(fault);
    });
  }

  #attack(fault: WireFault): void {
    this.#adversary.begin(fault);
    this.#network.setAdversary(this.#adversary.handleFrame);
    this.#timers.after(fault.forMs, () => {
      this.#adversary.end(fault);
      if (!this.#adversary.isActive) this.#network.setAdversary(undefined);
    });
  }
}

function isOnWire(fault: NetworkFault | WireFault): fault is WireFault {
  return fault.kind.startsWith("wire-");
}
