/** Sends a write of the page through one node, then asks every node until all have committed it. */

import { setTimeout as delay } from "node:timers/promises";
import { ClientError } from "@sealane/client";
import { writeJson } from "@sealane/wire/api";
import type { Cluster } from "../cluster/cluster.js";
import { sentence } from "../errors.js";
import type { NodeTxStatus, WriteView } from "./feed.js";

const ASK_EVERY_MS = 60;
const FOLLOW_TIMEOUT_MS = 60_000;
/** A node that does not answer within this time counts as unreachable. */
const STATUS_TIMEOUT_MS = 1_000;
/** How many writes are followed at the same time. */
export const FOLLOWED_MAX = 32;

export class Writes {
  readonly #cluster: Cluster;
  readonly #report: (write: WriteView) => void;
  #next = 1;
  #followed = 0;

  constructor(cluster: Cluster, report: (write: WriteView) => void) {
    this.#cluster = cluster;
    this.#report = report;
  }

  /**
   * Starts a write. Each change of its state goes to `report`, including failures.
   * @returns undefined when too many writes are under way.
   */
  start(via: number, key: string, value: unknown): WriteView | undefined {
    if (this.#followed >= FOLLOWED_MAX) return undefined;
    const write: WriteView = {
      number: this.#next++,
      key,
      value: writeJson(value),
      via,
      startedAtMs: Date.now(),
      txId: null,
      state: "sending",
      statuses: this.#cluster.indices.map((node) => ({ node, status: "unknown" })),
      elapsedMs: null,
      error: null,
    };
    this.#followed += 1;
    this.#report(write);
    void this.#follow(write, value, this.#cluster.signal).finally(() => {
      this.#followed -= 1;
    });
    return write;
  }

  async #follow(first: WriteView, value: unknown, signal: AbortSignal): Promise<void> {
    let write = first;
    const update = (change: Partial<WriteView>) => {
      write = { ...write, ...change };
      this.#report(write);
    };
    const elapsedMs = () => Date.now() - first.startedAtMs;
    try {
      const options = { commit: "async", signal, timeoutMs: FOLLOW_TIMEOUT_MS } as const;
      const answer = await this.#cluster.client(first.via).put(first.key, value, options);
      update({ txId: answer.txId, state: "pending" });
      while (elapsedMs() < FOLLOW_TIMEOUT_MS) {
        const statuses = await this.#statuses(answer.txId, signal);
        if (statuses.some(({ status }) => status === "invalid")) {
          const error = "The transaction was rolled back: send it again.";
          update({ statuses, state: "failed", elapsedMs: elapsedMs(), error });
          return;
        }
        const isSafe = statuses.some(({ status }) => status === "committed");
        if (isSafe && write.state === "pending") update({ statuses, state: "committed", elapsedMs: elapsedMs() });
        else if (JSON.stringify(statuses) !== JSON.stringify(write.statuses)) update({ statuses });
        // The write is safe already. The page still shows when the other nodes hear of it.
        const up = statuses.filter(({ node }) => this.#cluster.node(node).process === "up");
        if (isSafe && up.every(({ status }) => status === "committed")) return;
        await delay(ASK_EVERY_MS, undefined, { signal });
      }
      if (write.state === "committed") return;
      update({
        state: "failed",
        elapsedMs: elapsedMs(),
        error: "Still pending: no majority of the nodes has acknowledged it yet.",
      });
    } catch (error) {
      if (signal.aborted) return;
      const retry = error instanceof ClientError && error.retryable ? " It can be sent again." : "";
      update({ state: "failed", elapsedMs: elapsedMs(), error: `${sentence(error)}${retry}` });
    }
  }

  #statuses(txId: string, signal: AbortSignal): Promise<WriteView["statuses"]> {
    const statusAt = async (node: number): Promise<NodeTxStatus> => {
      if (this.#cluster.node(node).process !== "up") return "unreachable";
      try {
        return await this.#cluster.client(node).status(txId, { signal, timeoutMs: STATUS_TIMEOUT_MS });
      } catch {
        return "unreachable";
      }
    };
    return Promise.all(this.#cluster.indices.map(async (node) => ({ node, status: await statusAt(node) })));
  }
}
