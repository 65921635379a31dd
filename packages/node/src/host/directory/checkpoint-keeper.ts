/** Syncs the page file when the core's checkpoints ask for it. No write waits for that. */
import type { Checkpoints } from "../../core/state/checkpoints.js";
import type { NodePages } from "./page-storage.js";

/** How often the keeper looks whether a slow disk has the entries of a checkpoint, in ms. */
const LOOK_MS = 20;
/** A replay runs at least this long between two checkpoints. */
const REPLAY_MS_MIN = 1_000;
/** It also runs at least this many times as long as the last checkpoint took. */
const REPLAY_FACTOR = 9;

export class CheckpointKeeper {
  readonly #checkpoints: Checkpoints;
  readonly #pages: NodePages;
  readonly #onSynced: () => void;
  /** The ledger must be durable up to here before the next sync. */
  #wanted: number | undefined;
  #syncing: Promise<void> | undefined;
  #overdueMs: number;

  /** @param onSynced - Must bring another turn. */
  constructor(checkpoints: Checkpoints, pages: NodePages, onSynced: () => void = () => {}) {
    this.#checkpoints = checkpoints;
    this.#pages = pages;
    this.#onSynced = onSynced;
    this.#overdueMs = pages.clock.nowMs() + REPLAY_MS_MIN;
  }

  /**
   * @param durable - The last committed entry that the node's disk has.
   * @returns when it needs the next turn.
   */
  handleTurn(durable: number, atMs: number): number {
    this.#wanted ??= this.#checkpoints.handleTurn(atMs);
    if (this.#wanted === undefined) return this.#checkpoints.dueMs;
    if (this.#wanted > durable) return atMs + LOOK_MS;
    this.#sync();
    return Number.POSITIVE_INFINITY;
  }

  /** Whether a replay should call `finish`, so that a stop would not lose its work. */
  get isOverdue(): boolean {
    return this.#checkpoints.isWorthwhile && this.#pages.clock.nowMs() >= this.#overdueMs;
  }

  /** Writes a checkpoint now, if that is worthwhile. The disk must have all committed entries. */
  async finish(): Promise<void> {
    const { nowMs } = this.#pages.clock;
    const beganMs = nowMs();
    for (;;) {
      await this.settled();
      this.#wanted ??= this.#checkpoints.hurry(nowMs());
      if (this.#wanted === undefined) break;
      this.#sync();
    }
    this.#overdueMs = nowMs() + Math.max(REPLAY_MS_MIN, REPLAY_FACTOR * (nowMs() - beganMs));
  }

  /** Resolves when no sync uses the file. */
  async settled(): Promise<void> {
    await this.#syncing;
  }

  #sync(): void {
    this.#wanted = undefined;
    this.#syncing = this.#pages.sync().then((isSynced) => {
      this.#checkpoints.handleSynced(isSynced);
      this.#onSynced();
    });
  }
}
