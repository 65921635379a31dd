/**
 * Lets asynchronous code run in the time of a simulated cluster. Whenever that code was woken, the
 * cluster waits until the code has nothing more to do.
 */
import { setImmediate } from "node:timers/promises";
import type { Clock } from "@sealane/client";
import type { Cluster } from "../../src/cluster/cluster.js";

export class VirtualTime implements Clock {
  readonly #cluster: Cluster;
  #wasWoken = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  nowMs(): number {
    return this.#cluster.nowMs;
  }

  /** The callback may settle promises. What waits for them continues one virtual ms later. */
  after(ms: number, callback: () => void): () => void {
    let isWanted = true;
    this.#cluster.at(this.nowMs() + ms, () => {
      if (!isWanted) return;
      this.#wasWoken = true;
      this.#cluster.at(this.nowMs() + 1, () => {}); // Otherwise the cluster would skip idle time.
      callback();
    });
    return () => {
      isWanted = false;
    };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  /** Runs the cluster and the asynchronous code for some virtual time. */
  async run(durationMs: number): Promise<void> {
    for (const endMs = this.nowMs() + durationMs; this.nowMs() < endMs;) {
      this.#cluster.until(() => this.#wasWoken || this.nowMs() >= endMs, endMs - this.nowMs());
      if (!this.#wasWoken) return;
      this.#wasWoken = false;
      await setImmediate(); // All promises that can settle do so before this one.
    }
  }
}
