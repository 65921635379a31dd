/**
 * The entries on their way to one peer (docs/spec/consensus.md §7.7). Only a replica with the
 * option `inFlightBytesMax` has windows.
 *
 * A window is streaming or probing, like a follower's progress in etcd's raft. While it streams,
 * entries leave without waiting for an answer, until the window is full. After a NACK it probes:
 * only heartbeats leave, until the peer has confirmed where its log ends. So the NACKs of all the
 * messages that followed a lost one cause one repetition, and not one each.
 *
 * A peer may refuse the same entries each time. The window then pauses before each repetition, and
 * the pause doubles.
 */
import type { Seqno } from "@sealane/wire";

/**
 * The window pauses only after this many refusals at one seqno. Lost messages can explain fewer.
 */
const REFUSALS_MIN = 3;
/** A peer that accepts entries again waits for at most this many heartbeats. */
const PAUSE_HEARTBEATS_MAX = 64;

/**
 * The peer has refused one of the entries in `(after, through]`, and this counts how often it did
 * so in a row.
 */
interface Refusals {
  readonly after: Seqno;
  readonly through: Seqno;
  readonly count: number;
}

interface Flight {
  /** The last entry of the message. */
  readonly seqno: Seqno;
  readonly bytes: number;
}

export class SendWindow {
  /** The messages without an ACK, oldest first. */
  #flights: Flight[] = [];
  /** Invariant: the sum of the bytes in `#flights`. */
  #bytes = 0;
  /** The last entry that was sent before the current probe began. */
  #interruptedAt: Seqno | undefined;
  /** Where the last probe began. */
  #probedAt: Seqno | undefined;
  #refusals: Refusals | undefined;
  /** No entry leaves for this many heartbeats. */
  #pauseHeartbeats = 0;
  /** The token of the open `load` output. A failed load waits for the next heartbeat. */
  load: number | "failed" | undefined;

  get bytes(): number {
    return this.#bytes;
  }

  /** Undefined while streaming. */
  get interruptedAt(): Seqno | undefined {
    return this.#interruptedAt;
  }

  /** Whether entries may leave, if there is room. */
  get isStreaming(): boolean {
    return this.#interruptedAt === undefined && this.#pauseHeartbeats === 0;
  }

  /** The last entry before those that the peer keeps refusing. */
  get refusesAfter(): Seqno | undefined {
    return this.#refusals !== undefined && this.#refusals.count >= REFUSALS_MIN ? this.#refusals.after : undefined;
  }

  handleHeartbeat(): void {
    if (this.load === "failed") this.load = undefined;
    if (this.#pauseHeartbeats > 0) this.#pauseHeartbeats -= 1;
  }

  handleSent(seqno: Seqno, bytes: number): void {
    this.#flights.push({ seqno, bytes });
    this.#bytes += bytes;
  }

  handleAcknowledged(seqno: Seqno): void {
    const open = this.#flights.findIndex((flight) => flight.seqno > seqno);
    for (const { bytes } of this.#flights.splice(0, open < 0 ? this.#flights.length : open)) this.#bytes -= bytes;
    if (this.#refusals === undefined || seqno < this.#refusals.through) return;
    this.#refusals = undefined;
    this.#pauseHeartbeats = 0;
  }

  /**
   * Begins to probe, or moves the probe.
   * @param sent - The last entry that was sent before the NACK.
   * @returns whether to ask at once. A second probe of the same place waits for the heartbeat, so
   * that a peer which always refuses an entry causes no busy loop.
   */
  probe(at: Seqno, sent: Seqno): boolean {
    if (this.#interruptedAt === undefined && this.#bytes > 0 && sent > at) this.#countRefusal(at, sent);
    this.#interruptedAt ??= sent;
    const isNew = at !== this.#probedAt;
    this.#probedAt = at;
    return isNew;
  }

  /** Streams again, and still expects ACKs for the messages on their way. */
  resume(): void {
    this.#interruptedAt = undefined;
  }

  /** Streams again. The messages that were on their way are lost. */
  restart(): void {
    this.resume();
    this.#flights = [];
    this.#bytes = 0;
  }

  #countRefusal(after: Seqno, through: Seqno): void {
    const count = this.#refusals?.after === after ? this.#refusals.count + 1 : 1;
    this.#refusals = { after, through, count };
    this.#pauseHeartbeats = count < REFUSALS_MIN ? 0 : Math.min(2 ** (count - 1), PAUSE_HEARTBEATS_MAX);
  }
}
