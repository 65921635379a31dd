/**
 * The entries on their way to one peer (docs/spec/consensus.md §7.7). Only a replica with the
 * option `inFlightBytesMax` has windows.
 *
 * A window is streaming or probing, like a follower's progress in etcd's raft. While it streams,
 * entries leave without waiting for an answer, until the window is full. After a NACK it probes:
 * only heartbeats leave, until the peer has confirmed where its log ends. So the NACKs of all the
 * messages that followed a lost one cause one repetition, and not one each.
 */
import type { Seqno } from "@sealane/wire";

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
  /** While probing: the last entry that was sent before. */
  #interruptedAt: Seqno | undefined;
  /** Where the last probe began. */
  #probedAt: Seqno | undefined;
  /** The token of the open `load` output. A failed load waits for the next heartbeat. */
  load: number | "failed" | undefined;

  get bytes(): number {
    return this.#bytes;
  }

  /** Undefined while streaming. */
  get interruptedAt(): Seqno | undefined {
    return this.#interruptedAt;
  }

  handleSent(seqno: Seqno, bytes: number): void {
    this.#flights.push({ seqno, bytes });
    this.#bytes += bytes;
  }

  handleAcknowledged(seqno: Seqno): void {
    const open = this.#flights.findIndex((flight) => flight.seqno > seqno);
    for (const { bytes } of this.#flights.splice(0, open < 0 ? this.#flights.length : open)) this.#bytes -= bytes;
  }

  /**
   * Begins to probe, or moves the probe.
   * @param sent - The last entry that was sent before the NACK.
   * @returns whether to ask at once. A second probe of the same place waits for the heartbeat, so
   * that a peer which always refuses an entry causes no busy loop.
   */
  probe(at: Seqno, sent: Seqno): boolean {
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
}
