/**
 * Whether this node has recently heard from a primary. With `leaderStickiness` or `readLease`, it
 * then refuses to vote for another node.
 */

export class PrimaryContact {
  /** A backup waits at least this long before it starts an election. No refusal lasts longer. */
  readonly minTimeoutMs: number;
  #heardMs = Number.NEGATIVE_INFINITY;

  constructor(electionTimeoutMs: number) {
    this.minTimeoutMs = electionTimeoutMs - Math.floor(electionTimeoutMs / 2);
  }

  /** The primary of the current view has sent a message. */
  heard(nowMs: number): void {
    this.#heardMs = nowMs;
  }

  /** When the last message stops being recent. */
  get endsMs(): number {
    return this.#heardMs + this.minTimeoutMs;
  }

  isRecent(nowMs: number): boolean {
    return nowMs - this.#heardMs < this.minTimeoutMs;
  }
}
