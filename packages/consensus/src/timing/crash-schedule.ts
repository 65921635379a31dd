/**
 * When a backup stands for election while it has evidence that its primary has crashed
 * (docs/spec/consensus.md §9.10).
 *
 * All backups get the evidence at almost the same moment, so each has its own turn. A request can
 * fail because a voter has no evidence yet, so it is repeated. The pauses double, because the
 * evidence may be wrong, or the network and the disks may be slower than the pauses.
 */

/**
 * A heartbeat is divided into this many turns. One turn is enough for a pre-vote and its answer.
 */
const TURNS_PER_HEARTBEAT = 5;
/** An election gets this many turns, because the candidate and its voters wait for their disks. */
const ELECTION_TURNS = 10;

export class CrashSchedule {
  readonly #turnMs: number;
  #dueMs = Number.POSITIVE_INFINITY;
  /** This node's place among the backups, from 0. */
  #place = 0;
  /** The pause between two requests. It has a turn for each backup. */
  #pauseMs = 0;
  /** How long the next election may take. */
  #electionMs = 0;

  constructor(heartbeatMs: number) {
    this.#turnMs = Math.ceil(heartbeatMs / TURNS_PER_HEARTBEAT);
  }

  /** When this node should stand for election. `Infinity` without evidence. */
  get dueMs(): number {
    return this.#dueMs;
  }

  get hasEvidence(): boolean {
    return this.#dueMs !== Number.POSITIVE_INFINITY;
  }

  /** @param fromMs - When the turn of the first backup begins. */
  begin(fromMs: number, place: number, backups: number): void {
    this.#place = place;
    this.#pauseMs = Math.max(1, backups) * this.#turnMs;
    this.#electionMs = ELECTION_TURNS * this.#turnMs;
    this.#dueMs = fromMs + place * this.#turnMs;
  }

  /** Call this when the service has a primary again. */
  end(): void {
    this.#dueMs = Number.POSITIVE_INFINITY;
  }

  /** This node has used its turn. */
  handleAsked(nowMs: number): void {
    if (!this.hasEvidence) return;
    this.#dueMs = nowMs + this.#pauseMs;
    this.#pauseMs *= 2;
  }

  /** This node has granted a pre-vote, so an election may be about to begin. */
  handleGranted(nowMs: number): void {
    this.#leaveTime(nowMs);
  }

  /** An election has begun. If its votes are split, the backups again take turns. */
  handleElection(nowMs: number): void {
    if (!this.hasEvidence) return;
    this.#leaveTime(nowMs);
    this.#electionMs *= 2;
  }

  #leaveTime(nowMs: number): void {
    this.#dueMs = Math.max(this.#dueMs, nowMs + this.#electionMs + this.#place * this.#turnMs);
  }
}
