/**
 * Runs searches that need a few committed entries, one after the other, from memory or from the
 * host's files. Anyone may start one. So only a few run at the same time, and each turn does a
 * small part. The host is not trusted: an entry must open with the ledger secret, and must be the
 * transaction that was committed at its seqno.
 */
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { isSignatureEntry } from "@sealane/ledger/append";
import { seqno } from "@sealane/wire";
import { overloaded, RequestError } from "../../../base/errors.js";
import { type Answer, type Answering, refusal } from "../../../base/request.js";
import type { QueueState } from "../../../base/vitals.js";
import type { EntryReads } from "../../log/entry-reads.js";
import type { HistoryLog } from "./histories.js";

/** At most this many searches are open. Further ones are refused. */
export const SEARCHES_MAX = 256;
/** At most this many run at the same time, the oldest first. Each has at most one open read. */
const ACTIVE_MAX = 2;
const READ_BYTES_MAX = 256 * 1024;
/** All searches together get this many entries in one turn. Each may cost a signature. */
export const FOUND_PER_TURN_MAX = 8;
/** A turn also ends with the entry that exceeds this many bytes, because its tree is hashed. */
const BYTES_PER_TURN_MAX = 32 * 1024;

/** The entry at a seqno, or the first signature from there on. */
export interface Wanted {
  readonly type: "entry" | "signature";
  readonly at: number;
}
/** It gets undefined for an entry that this node cannot read. A `LedgerError` means the same. */
export type Search = Generator<Wanted, Answer, DecodedEntry | undefined>;

interface Pending {
  readonly search: Search;
  readonly answer: Answering;
  readonly deadlineMs: number;
  /** Undefined before the first step. */
  wanted: Wanted | undefined;
  /** What the host has read from `wanted.at` on. Empty if it could not. */
  read: readonly Uint8Array[] | "reading" | undefined;
}

export class Searches {
  readonly #log: HistoryLog;
  readonly #entryReads: EntryReads;
  readonly #pending = new Set<Pending>();
  /** This includes the reads of searches whose deadline has passed. */
  #reads = 0;
  #hasWork = false;

  constructor(log: HistoryLog, entryReads: EntryReads) {
    this.#log = log;
    this.#entryReads = entryReads;
  }

  get queue(): QueueState {
    return { name: "proofs", length: this.#pending.size, limit: SEARCHES_MAX };
  }

  get waitUntilMs(): number {
    if (this.#hasWork) return 0;
    return this.#pending.size === 0
      ? Number.POSITIVE_INFINITY
      : Math.min(...[...this.#pending].map((p) => p.deadlineMs));
  }

  /** @throws RequestError `overloaded`. */
  handleRequest(search: Search, answer: Answering, deadlineMs: number): void {
    if (this.#pending.size >= SEARCHES_MAX) throw overloaded("Too many proofs are being made.");
    this.#pending.add({ search, answer, deadlineMs, wanted: undefined, read: undefined });
    this.#hasWork = true;
  }

  handleTick(nowMs: number): void {
    for (const pending of this.#pending) if (pending.deadlineMs <= nowMs) this.#answer(pending, TOO_LATE);
  }

  /** Does the work of one turn. */
  handleFlush(): void {
    if (!this.#hasWork) return;
    let [found, bytes, waiting] = [0, 0, 0];
    for (const pending of this.#pending) {
      while (this.#pending.has(pending)) {
        if (found >= FOUND_PER_TURN_MAX || bytes > BYTES_PER_TURN_MAX) return; // the next turn continues
        const entry = pending.wanted && this.#find(pending, pending.wanted);
        if (entry === "later") break;
        found += 1;
        bytes += entry?.length ?? 0;
        this.#step(pending, entry);
      }
      if (this.#pending.has(pending) && ++waiting >= ACTIVE_MAX) break;
    }
    this.#hasWork = false;
  }

  /** @returns undefined if this node cannot read the entry. */
  #find(pending: Pending, { type, at: from }: Wanted): Uint8Array | "later" | undefined {
    const { read } = pending;
    const through = type === "entry" ? from : this.#log.replica.commitSeqno;
    if (read === "reading") return "later";
    pending.read = undefined;
    if (read?.length === 0) return undefined;
    for (let at = from; at <= through; at++) {
      const bytes = read?.[at - from] ?? this.#log.state.entryAt(seqno(at));
      if (bytes !== undefined && type === "signature" && !isSignatureEntry(bytes)) continue;
      pending.wanted = { type, at };
      if (bytes !== undefined) return bytes;
      if (this.#reads < ACTIVE_MAX) this.#read(pending, at, through);
      return "later";
    }
    return undefined;
  }

  #read(pending: Pending, from: number, through: number): void {
    pending.read = "reading";
    this.#reads += 1;
    this.#entryReads.read({ from: seqno(from), through: seqno(through), bytesMax: READ_BYTES_MAX }, (entries) => {
      pending.read = entries;
      this.#reads -= 1;
      this.#hasWork = true;
    });
  }

  #step(pending: Pending, bytes: Uint8Array | undefined): void {
    try {
      const entry = bytes && this.#log.state.secrets.decode(bytes);
      const isRight = entry?.seqno === pending.wanted?.at && entry && this.#log.replica.status(entry) === "committed";
      const step = pending.search.next(isRight ? entry : undefined);
      if (step.done === true) this.#answer(pending, step.value);
      else pending.wanted = step.value;
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      this.#answer(pending, NOT_HELD);
    }
  }

  #answer(pending: Pending, answer: Answer): void {
    this.#pending.delete(pending);
    this.#hasWork = true; // another search may run now
    pending.answer(answer);
  }
}

const TOO_LATE = refusal(new RequestError("timeout", "This node could not make the proof in time. Ask again."));
export const NOT_HELD = refusal(
  new RequestError("not-held", "This node cannot read the entries for this proof. Ask another node."),
);
