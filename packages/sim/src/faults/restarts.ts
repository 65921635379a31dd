/**
 * Restarts nodes that are down. A node starts with its own disk if it can. Otherwise a new node
 * replaces it.
 */
import type { Joining } from "../cluster/joining.js";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import { ViolationError } from "../violation.js";
import type { FaultyWorld } from "./faulty-world.js";

/** If a node's disk cannot be read, the next attempt to restart the node comes after this time. */
const RESTART_RETRY_MS = 200;

export class Restarts {
  readonly #world: FaultyWorld;
  /** When each node that is down restarts. */
  readonly #dueMs = new Map<SimulatedNode, number>();

  constructor(world: FaultyWorld) {
    this.#world = world;
  }

  /** Restarts a node after `forMs`, or later if it must stay down for longer. */
  restartAfter(node: SimulatedNode, forMs: number): void {
    const { nowMs, timeline } = this.#world;
    const atMs = Math.max(nowMs + forMs, this.#dueMs.get(node) ?? 0);
    this.#dueMs.set(node, atMs);
    timeline.at(atMs, () => {
      if (this.#dueMs.get(node) === atMs) this.#restart(node);
    });
  }

  /** Cancels the restart of this node. */
  forget(node: SimulatedNode): void {
    this.#dueMs.delete(node);
  }

  /** Restarts all nodes now. */
  healAll(): void {
    for (const node of [...this.#dueMs.keys()]) this.#restart(node);
  }

  #restart(node: SimulatedNode): void {
    const { roster, nowMs } = this.#world;
    this.#dueMs.delete(node);
    if (node.isUp) return;
    if (this.#world.isAttested && !roster.isLost(node)) {
      roster.endDamaged(node);
      roster.lose(node);
      this.#world.bringBack(node).whenActive(() => roster.remove(node));
      return;
    }
    if (!roster.isLost(node)) {
      const outcome = node.restart(nowMs);
      if (outcome === "unreadable") {
        this.restartAfter(node, RESTART_RETRY_MS);
        return;
      }
      const wasDamaged = roster.endDamaged(node);
      if (outcome === "up") return;
      if (!wasDamaged) {
        throw new ViolationError(
          "not-recovered",
          `${node.id} cannot restart (${outcome}), although its disk is intact`,
        );
      }
      roster.lose(node);
    }
    this.#replaceLost(node);
  }

  /**
   * Removes the lost node before or after the new one joins. If the new one joins first, the quorum
   * may be larger for a while.
   */
  #replaceLost(node: SimulatedNode): void {
    const { roster, places, random } = this.#world;
    const join = (): Joining => this.#world.join(places.indexOf(node));
    if (roster.canGrow && random.chance(0.5)) join().whenActive(() => this.#world.remove(node, () => {}));
    else this.#world.remove(node, join);
  }
}
