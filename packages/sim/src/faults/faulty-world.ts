/** The parts of a running cluster that faults change. */
import type { NetworkFaults, ResettableNetwork } from "@sealane/transport";
import type { Joining } from "../cluster/joining.js";
import type { Roster } from "../cluster/roster.js";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import type { SeededRandom } from "../random.js";
import type { Timeline } from "./timeline.js";

export interface FaultyWorld {
  readonly network: ResettableNetwork;
  /** The settings of a network without faults. */
  readonly calm: NetworkFaults;
  readonly random: SeededRandom;
  readonly timeline: Timeline;
  readonly roster: Roster;
  readonly places: readonly SimulatedNode[];
  readonly nowMs: number;
  /**
   * Installs the program from before an upgrade on a node, or the one from after it. The node uses
   * it from its next start on.
   * @returns false when that is impossible.
   */
  change(node: SimulatedNode): boolean;
  /** Whether a node that was told to leave has said that another one is the primary. */
  hasLeft(node: SimulatedNode): boolean;
  /** Lets a new node join at a place. */
  join(place: number): Joining;
  /** Whether a node loses its keys when its process ends. */
  readonly isAttested: boolean;
  /** Starts a new node on the machine of an attested one that has stopped. */
  bringBack(old: SimulatedNode): Joining;
  /** Removes a node from the service. */
  remove(node: SimulatedNode, whenRetired: () => void): void;
}

/** Timers that end faults. `healAll` cancels them. */
export class FaultTimers {
  readonly #world: Pick<FaultyWorld, "timeline" | "nowMs">;
  /** `healAll` increases this number. Timers with a lower number do nothing. */
  #generation = 0;

  constructor(world: Pick<FaultyWorld, "timeline" | "nowMs">) {
    this.#world = world;
  }

  /** Calls back after a delay. */
  after(ms: number, end: () => void): void {
    const generation = this.#generation;
    this.#world.timeline.at(this.#world.nowMs + ms, () => {
      if (generation === this.#generation) end();
    });
  }

  healAll(): void {
    this.#generation++;
  }
}
