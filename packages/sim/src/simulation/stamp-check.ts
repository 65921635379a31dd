/** Compares the ledger's time with the true time (docs/guarantees.md#clocks). */
import type { Reader } from "@sealane/kv";
import { lastTime } from "@sealane/ledger/append";
import { CLOCKS_DIFFER_MS_MAX } from "@sealane/node/core";
import type { NodeId } from "@sealane/wire";
import type { Cluster } from "../cluster/cluster.js";
import { trueTimeOfDay } from "../cluster/node-clock.js";
import type { NodeObserver, ObservedHost } from "../cluster/node-observer.js";
import { short, ViolationError } from "../violation.js";

export interface StampedRun {
  readonly cluster: Cluster;
  committedOf(node: NodeId): Reader | undefined;
}

export class StampCheck implements NodeObserver {
  readonly #run: () => StampedRun;
  /** How far each node's timers were ahead of the simulation at its last turn. */
  readonly #timers = new Map<NodeId, number>();
  /** Timers carry a confirmed time on, so what faults add to them can get into a stamp. */
  #gainedMs = 0;
  #voters = 1;
  /** Once the clocks of a majority were ahead together, nothing is promised. */
  #isExcused = false;

  constructor(run: () => StampedRun) {
    this.#run = run;
  }

  handleStart(): void {}
  handleOutput(): void {}
  handleEnd(): void {}

  /** @throws {ViolationError} `time-ahead`. */
  handleTurn({ id }: ObservedHost): void {
    if (this.#isExcused) return;
    const run = this.#run();
    const { nodes, nowMs } = run.cluster;
    const node = nodes.find((each) => each.id === id);
    if (node?.replication === undefined) return;
    const timersMs = node.clock.read(nowMs) - nowMs;
    this.#gainedMs += Math.max(0, timersMs - (this.#timers.get(id) ?? timersMs));
    this.#timers.set(id, timersMs);
    const { role, configurations } = node.replication;
    if (role === "primary") this.#voters = Math.min(...configurations.map((each) => each.nodes.length));
    this.#isExcused = 2 * nodes.filter(({ clock }) => clock.wrongByMs > 0).length > this.#voters;

    const committed = run.committedOf(id);
    const aheadMs = ((committed && lastTime(committed)) ?? 0) - trueTimeOfDay(nowMs);
    if (this.#isExcused || aheadMs <= CLOCKS_DIFFER_MS_MAX + this.#gainedMs) return;
    const what = `${short(id)} has committed a stamp that is ${aheadMs} ms ahead of the true time`;
    throw new ViolationError("time-ahead", `${what}, although no majority of the clocks was ever ahead`);
  }
}
