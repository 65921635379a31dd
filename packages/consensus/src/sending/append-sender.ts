/**
 * Cuts the log into messages for one peer, and remembers what was sent (docs/spec/consensus.md §7).
 */
import { type Seqno, seqno, type View } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import { EntrySizes } from "../log/entry-sizes.js";
import type { Log } from "../log/log.js";
import { BatchSize } from "./batch-size.js";
import type { PeerProgress, Round } from "./peers.js";
import { SendWindow } from "./send-window.js";

/** A load waits until this fraction of the window is free, because many small reads are slow. */
const LOAD_FRACTION_MIN = 1 / 4;

export interface SenderLimits {
  /** Whether only bytes limit a message. Otherwise it also ends after `batch.entries` entries. */
  readonly eagerSend: boolean;
  /** The most bytes of entries in one message. A larger entry travels alone. */
  readonly messageBytesMax: number;
  /**
   * The most bytes of entries sent to a peer but not acknowledged. The last message may exceed it.
   */
  readonly inFlightBytesMax: number;
  /** Without this function, the owner can attach every entry at once. */
  readonly isInMemory?: (seqno: Seqno) => boolean;
}

/** What the owner must read before the next entries can leave. */
export interface Load {
  readonly token: number;
  readonly from: Seqno;
  readonly through: Seqno;
  readonly bytesMax: number;
}

export class AppendSender {
  readonly batch = new BatchSize();
  readonly #log: Log;
  readonly #limits: SenderLimits;
  readonly #windows = new WeakMap<PeerProgress, SendWindow>();
  #lastToken = 0;

  constructor(log: Log, limits: SenderLimits) {
    this.#log = log;
    this.#limits = limits;
  }

  /** Whether peers have windows. If so, the primary must send more after each acknowledgement. */
  get bounded(): boolean {
    return this.#limits.inFlightBytesMax !== Number.POSITIVE_INFINITY;
  }

  /** Undefined unless `bounded`. */
  windowOf(peer: PeerProgress): SendWindow | undefined {
    if (!this.bounded) return undefined;
    const window = this.#windows.get(peer) ?? new SendWindow();
    this.#windows.set(peer, window);
    return window;
  }

  /** Forgets what was on its way to the peer in an earlier view. */
  forget(peer: PeerProgress): void {
    this.#windows.delete(peer);
  }

  /** Whether the entry after the last sent one exists, and may leave now. */
  hasNext(peer: PeerProgress): boolean {
    return peer.sentSeqno < this.#log.lastSeqno && this.#room(peer) > 0 && !this.#needsLoad(seqno(peer.sentSeqno + 1));
  }

  /**
   * Returns the next messages for the peer, with entries from `start` on. If no entry may leave
   * now, it returns one heartbeat.
   */
  burst(peer: PeerProgress, start: Seqno, view: View, round?: Round): readonly AppendEntries[] {
    const { lastSeqno, sizes } = this.#log;
    const messages: AppendEntries[] = [];
    peer.sentSeqno = seqno(start - 1);
    while (this.hasNext(peer)) messages.push(this.#next(peer, sizes, lastSeqno, view, round));
    return messages.length > 0 ? messages : [this.#range(peer, start, peer.sentSeqno, view, round)];
  }

  /** Begins a load, if the peer needs one and has room for it. Each peer has one at a time. */
  beginLoad(peer: PeerProgress): Load | undefined {
    const { lastSeqno, commitSeqno } = this.#log;
    const from = seqno(peer.sentSeqno + 1);
    const window = from > lastSeqno ? undefined : this.windowOf(peer);
    if (window === undefined || window.load !== undefined) return undefined;
    const bytesMax = this.#room(peer);
    if (bytesMax < LOAD_FRACTION_MIN * this.#capacity(window) || !this.#needsLoad(from)) return undefined;
    window.load = ++this.#lastToken;
    // The load may include entries that are in memory now. New writes keep pushing old entries out
    // of memory, so a peer would never catch up if each load stopped there.
    return { token: window.load, from, through: from > commitSeqno ? lastSeqno : commitSeqno, bytesMax };
  }

  /**
   * Returns the messages for entries that the owner has read. There are none if the peer has
   * refused a message meanwhile.
   */
  loaded(peer: PeerProgress, from: Seqno, entryBytes: readonly number[], view: View, round?: Round): AppendEntries[] {
    const last = seqno(from + entryBytes.length - 1);
    if (from !== peer.sentSeqno + 1 || last > this.#log.lastSeqno) return [];
    const sizes = new EntrySizes(last, entryBytes);
    const messages: AppendEntries[] = [];
    while (peer.sentSeqno < last && this.#room(peer) > 0) messages.push(this.#next(peer, sizes, last, view, round));
    return messages;
  }

  /** How many more bytes the window takes. */
  #room(peer: PeerProgress): number {
    const window = this.windowOf(peer);
    if (window === undefined) return Number.POSITIVE_INFINITY;
    return window.isStreaming ? this.#capacity(window) - window.bytes : 0;
  }

  /** A peer that keeps refusing entries gets only as many as fit into one message. */
  #capacity({ refusesAfter }: SendWindow): number {
    const { inFlightBytesMax, messageBytesMax } = this.#limits;
    return refusesAfter === undefined ? inFlightBytesMax : Math.min(inFlightBytesMax, messageBytesMax);
  }

  #needsLoad(at: Seqno): boolean {
    const { isInMemory } = this.#limits;
    return isInMemory !== undefined && !(this.#log.sizes.isKnownAfter(seqno(at - 1)) && isInMemory(at));
  }

  /** Makes the next message, and counts it as sent without waiting for an answer. */
  #next(peer: PeerProgress, sizes: EntrySizes, last: Seqno, view: View, round: Round | undefined): AppendEntries {
    const start = seqno(peer.sentSeqno + 1);
    const end = this.#end(start, sizes, last);
    const bytes = sizes.between(peer.sentSeqno, end);
    // A message of unknown size fills the window.
    this.windowOf(peer)?.handleSent(end, Number.isFinite(bytes) ? bytes : this.#limits.inFlightBytesMax);
    peer.sentSeqno = end;
    return this.#range(peer, start, end, view, round);
  }

  /**
   * The last entry of the message that starts with `start`. All entries of a message have one view,
   * because the header names only one (docs/spec/consensus.md §7.4).
   */
  #end(start: Seqno, sizes: EntrySizes, lastSeqno: Seqno): Seqno {
    const { history } = this.#log;
    const endOfView = history.endOfView(history.viewAt(start));
    const available = endOfView === 0 ? lastSeqno : endOfView;
    const entries = this.#limits.eagerSend ? Number.POSITIVE_INFINITY : this.batch.entries;
    const end = seqno(Math.min(start + entries - 1, available, lastSeqno));
    return end <= start ? end : sizes.fitting(start, end, this.#limits.messageBytesMax);
  }

  #range({ fill }: PeerProgress, start: Seqno, end: Seqno, view: View, round: Round | undefined): AppendEntries {
    const prevSeqno = seqno(start - 1);
    return {
      type: "append-entries",
      seqno: end,
      prevSeqno,
      view,
      prevView: this.#log.viewOf(prevSeqno),
      commitSeqno: this.#log.commitSeqno,
      viewOfSeqno: this.#log.viewOf(end),
      ...(round && { round: round.number }),
      ...(fill && { fill }),
    };
  }
}
