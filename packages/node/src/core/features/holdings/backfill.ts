/**
 * Fetches the entries before a node's snapshot, one chunk at a time and the newest first
 * (docs/spec/node.md §8). This decides when, and from which node. The host carries the bytes.
 */
import type { Waiting } from "../../feature.js";
import type { Holdings } from "../../log/holdings.js";
import type { NodeParts } from "../../requests/node-parts.js";

/** One slow chunk must not stop the work for long. */
const REST_MS_MAX = 30_000;
/** The pause after a failure doubles from the first value to the second, in ms. */
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 30_000;

/**
 * Fetch the chunk that ends with entry `last` from the node at this address. Check it with
 * `EarlierChunk` of `@sealane/ledger/backup`, and make it durable. Then hand in `held`, and in any
 * case `past-fetched`.
 */
export interface FetchPastOutput {
  readonly type: "fetch-past";
  readonly last: number;
  readonly apiAddress: string;
}

type Parts = Pick<NodeParts<FetchPastOutput>, "log" | "machine" | "outputs">;

export class Backfill implements Waiting {
  readonly #parts: Parts;
  readonly #holdings: Holdings;
  /** When the open fetch began. */
  #beganMs: number | undefined;
  #restsUntilMs: number | undefined;
  /** Since the last success. */
  #failures = 0;
  /** Each failure makes another node the next to ask. */
  #turn = 0;

  constructor(parts: Parts, holdings: Holdings) {
    this.#parts = parts;
    this.#holdings = holdings;
  }

  get waitUntilMs(): number {
    return this.#restsUntilMs ?? Number.POSITIVE_INFINITY;
  }

  handleTurn(nowMs: number): void {
    if (this.#restsUntilMs !== undefined && nowMs < this.#restsUntilMs) return;
    this.#restsUntilMs = undefined;
    const { own } = this.#holdings;
    if (own?.wants === undefined || this.#beganMs !== undefined) return;
    const { log, machine, outputs } = this.#parts;
    const { wants: last } = own;
    // The check of the chunk needs the first signature after it.
    if (log.replica.commitSeqno <= last || machine.disk !== "ok" || log.standing.isRetired) return;
    // The node takes nothing that its archives have, unless that is on the way to what they lack.
    const holders = this.#holdings.holdersOf(own.first - 1, nowMs);
    // The primary has the most to do, so it comes last.
    const isPrimary = (id: string): number => Number(id === log.replica.primary);
    const holder = [...holders].sort((a, b) => isPrimary(a.id) - isPrimary(b.id))[this.#turn % holders.length];
    if (holder === undefined) return;
    this.#beganMs = nowMs;
    outputs.push({ type: "fetch-past", last, apiAddress: holder.apiAddress });
  }

  handleFetched(hasWorked: boolean, nowMs: number): void {
    const beganMs = this.#beganMs ?? nowMs;
    this.#beganMs = undefined;
    if (hasWorked) {
      this.#failures = 0;
      const restMs = this.#parts.log.state.housekeeping.restMs("fetch", nowMs - beganMs, nowMs);
      if (restMs > 0) this.#restsUntilMs = nowMs + Math.min(REST_MS_MAX, Math.ceil(restMs));
      return;
    }
    this.#restsUntilMs = nowMs + Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** this.#failures);
    this.#failures += 1;
    this.#turn += 1;
  }
}
