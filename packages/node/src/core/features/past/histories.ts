/**
 * Answers questions about the past. A question goes through committed entries, from memory or from
 * the host's files, until its page is full. If the entries are not committed yet, it waits until
 * its deadline.
 *
 * This takes the node's time. So only a few questions are worked on at the same time, each turn
 * does a small part, and a page ends after a limited number of entries. A watch can wait for ever,
 * so the sender with the most questions makes room for others. The host is not trusted: an
 * entry must open with the ledger secret, and must be the transaction that was committed at its
 * seqno.
 */
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { type Seqno, seqno, utf8 } from "@sealane/wire";
import { overloaded, RequestError, toRequestError } from "../../../base/errors.js";
import { FairPlaces } from "../../../base/fair-places.js";
import { type Answer, type Answering, refusal } from "../../../base/request.js";
import type { QueueState } from "../../../base/vitals.js";
import type { EntryReads } from "../../log/entry-reads.js";
import type { KnownSecrets } from "../../state/known-secrets.js";
import type { LogState } from "../../state/log-state.js";
import type { CommitState, HistoryQuery } from "./history-query.js";
import { HistoryScan, type Page } from "./history-scan.js";

/** At most this many questions are open. */
export const HISTORIES_MAX = 256;
/**
 * At most this many are worked on at the same time, the oldest first. Each keeps the entries of its
 * last read in memory.
 */
const ACTIVE_MAX = 4;
/** All questions together look at this many entries in one turn. It takes less than 1 ms. */
export const ENTRIES_PER_TURN_MAX = 64;
/** A turn also ends with the entry that exceeds this many bytes. */
const BYTES_PER_TURN_MAX = 128 * 1024;

/**
 * Clients that watch all look at the newest entries. So this many decrypted entries are kept, but
 * none of more than `KEPT_BYTES_MAX`.
 */
const KEPT_MAX = ENTRIES_PER_TURN_MAX;
const KEPT_BYTES_MAX = 16 * 1024;

/** The parts of the node's log that questions need. */
export interface HistoryLog {
  readonly replica: CommitState;
  readonly state: Pick<LogState, "entryAt"> & { readonly secrets: Pick<KnownSecrets, "decode"> };
}

interface Pending {
  readonly query: HistoryQuery;
  readonly answer: Answering;
  readonly deadlineMs: number;
  /** Undefined while the entries are not committed. */
  scan: HistoryScan | undefined;
  isReading: boolean;
}

interface Budget {
  entries: number;
  bytes: number;
}

export class Histories {
  readonly #log: HistoryLog;
  readonly #entryReads: EntryReads;
  /**
   * By request id, in order. Deadlines do not always ascend, because some questions have waited for
   * the primary before they came here.
   */
  readonly #pending = new Map<number, Pending>();
  /** The ids in `#pending`. A question whose scan has begun keeps its place. */
  readonly #places = new FairPlaces<number>(HISTORIES_MAX, (id) => this.#pending.get(id)?.scan !== undefined);
  /** Invariant: no deadline in `#pending` is earlier. */
  #dueMs = Number.POSITIVE_INFINITY;
  #hasWork = false;
  /** By seqno, the oldest first. All are committed. */
  readonly #kept = new Map<Seqno, DecodedEntry>();

  constructor(log: HistoryLog, entryReads: EntryReads) {
    this.#log = log;
    this.#entryReads = entryReads;
  }

  get queue(): QueueState {
    return { name: "histories", length: this.#pending.size, limit: HISTORIES_MAX };
  }

  get waitUntilMs(): number {
    if (this.#hasWork) return 0; // the next turn continues
    return this.#pending.size === 0 ? Number.POSITIVE_INFINITY : this.#dueMs;
  }

  /**
   * @param id - The id of the client's request.
   * @param remoteAddress - Of the client.
   * @throws RequestError `not-found` when the transaction was rolled back. Other errors become
   * answers.
   */
  handleRequest(
    id: number,
    query: HistoryQuery,
    answer: Answering,
    deadlineMs: number,
    remoteAddress: string | undefined,
  ): void {
    query.range(this.#log.replica); // throws if the transaction was rolled back
    this.#dueMs = this.#pending.size === 0 ? deadlineMs : Math.min(this.#dueMs, deadlineMs);
    this.#pending.set(id, { query, answer, deadlineMs, scan: undefined, isReading: false });
    this.#hasWork = true;
    const loser = this.#places.take(id, remoteAddress);
    const lost = loser === undefined ? undefined : this.#pending.get(loser);
    if (loser !== undefined && lost !== undefined) this.#answer(loser, lost, TOO_MANY);
  }

  /** The client has gone away. @returns whether it waited for an answer from here. */
  handleGone(id: number): boolean {
    const isOpen = this.#pending.delete(id);
    this.#places.leave(id);
    if (isOpen) this.#hasWork = this.#pending.size > 0;
    return isOpen;
  }

  handleCommit(): void {
    this.#hasWork = this.#pending.size > 0;
  }

  /** Does the work of one turn. */
  handleFlush(): void {
    if (!this.#hasWork) return;
    this.#hasWork = false;
    const budget: Budget = { entries: ENTRIES_PER_TURN_MAX, bytes: BYTES_PER_TURN_MAX };
    let active = 0;
    for (const [id, pending] of this.#pending) {
      if (pending.isReading) active += 1;
      else if (this.#begin(id, pending)) active += this.#advance(id, pending, budget);
      if (budget.entries <= 0 || budget.bytes <= 0) {
        this.#hasWork = true;
        return;
      }
      if (active >= ACTIVE_MAX) return; // until their reads are done
    }
  }

  handleTick(nowMs: number): void {
    if (nowMs < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    for (const [id, pending] of this.#pending) {
      if (pending.deadlineMs > nowMs) {
        this.#dueMs = Math.min(this.#dueMs, pending.deadlineMs);
        continue;
      }
      const { query, scan } = pending;
      if (scan === undefined && query.watchedFrom !== undefined) {
        const at = query.watchedFrom;
        this.#answerPage(id, pending, { items: [], from: at, to: at, next: at });
        continue;
      }
      const why = scan === undefined ? "did not see the commit of" : "could not read";
      this.#settle(id, pending, new RequestError("timeout", `This node ${why} ${query.what} in time. Ask again.`));
      this.#hasWork = this.#pending.size > 0;
    }
  }

  /** @returns whether the question's entries are committed. */
  #begin(id: number, pending: Pending): boolean {
    if (pending.scan !== undefined) return true;
    const { query } = pending;
    try {
      const range = query.range(this.#log.replica);
      if (range === undefined) return false;
      pending.scan = new HistoryScan(range, this.#log.replica.commitSeqno, query.newestFirst, query.itemsMax);
      return true;
    } catch (error) {
      this.#answer(id, pending, refusal(toRequestError(error)));
      return false;
    }
  }

  /**
   * Looks at entries until some must be read from files, or the turn's share is used up.
   * @returns 1 when there is more to do, 0 when the question is answered.
   */
  #advance(id: number, pending: Pending, budget: Budget): number {
    const { scan, query } = pending;
    if (scan === undefined) return 0;
    try {
      for (let at = scan.next; at !== undefined; at = scan.next) {
        const bytes = scan.buffered ?? this.#log.state.entryAt(at);
        if (bytes === undefined) {
          this.#read(id, pending, scan);
          return 1;
        }
        if (budget.entries <= 0 || budget.bytes <= 0) return 1;
        budget.entries -= 1;
        budget.bytes -= bytes.length;
        const entry = this.#open(at, bytes);
        if (entry === undefined) {
          this.#settle(id, pending, notHeld(query.what, undefined));
          return 0;
        }
        scan.step(bytes.length, query.item(entry));
      }
      this.#answerPage(id, pending, scan.page);
    } catch (error) {
      if (error instanceof RequestError) this.#settle(id, pending, error);
      else this.#answer(id, pending, refusal(NOT_SHOWN));
    }
    return 0;
  }

  /**
   * Decrypts an entry and checks that it was committed at this seqno. Files may be damaged, or hold
   * an entry that was rolled back.
   * @returns undefined when it was not.
   */
  #open(at: Seqno, bytes: Uint8Array): DecodedEntry | undefined {
    const kept = this.#kept.get(at);
    if (kept !== undefined) return kept;
    try {
      const entry = this.#log.state.secrets.decode(bytes);
      if (entry.seqno !== at || this.#log.replica.status(entry) !== "committed") return undefined;
      if (bytes.length <= KEPT_BYTES_MAX) this.#keep(entry);
      return entry;
    } catch (error) {
      if (error instanceof LedgerError) return undefined;
      throw error;
    }
  }

  #keep(entry: DecodedEntry): void {
    this.#kept.set(entry.seqno, entry);
    const [oldest] = this.#kept.keys();
    if (this.#kept.size > KEPT_MAX && oldest !== undefined) this.#kept.delete(oldest);
  }

  #read(id: number, pending: Pending, scan: HistoryScan): void {
    const { wanted } = scan;
    pending.isReading = true;
    this.#entryReads.read(wanted, (entries, _nowMs, firstHeld) => {
      pending.isReading = false;
      this.#hasWork = true;
      if (this.#pending.get(id) !== pending) return; // it has ended meanwhile
      if (entries.length > 0) scan.handleRead(wanted.from, entries);
      else this.#settle(id, pending, notHeld(pending.query.what, firstHeld));
    });
  }

  /**
   * Ends a question that cannot continue. The client gets what was found, and the error with the
   * next page. If nothing was found, it gets the error now.
   */
  #settle(id: number, pending: Pending, error: RequestError): void {
    if (pending.scan?.hasMoved === true) this.#answerPage(id, pending, pending.scan.page);
    else this.#answer(id, pending, refusal(error));
  }

  #answerPage(id: number, pending: Pending, page: Page): void {
    const { next, items } = page;
    const { watchedFrom, body } = pending.query;
    if (watchedFrom === undefined || next === null) {
      this.#answer(id, pending, { status: 200, body: utf8(body(page)) });
      return;
    }
    const text = body({ ...page, to: seqno(next - 1) });
    this.#answer(id, pending, { status: 200, body: utf8(text), watch: { next, isEmpty: items.length === 0 } });
  }

  #answer(id: number, pending: Pending, answer: Answer): void {
    this.#places.leave(id);
    if (this.#pending.delete(id)) pending.answer(answer);
  }
}

const TOO_MANY = refusal(overloaded("Too many questions about the past are open."));

/**
 * The application's own code failed on a stored value. The client learns nothing about that value.
 */
const NOT_SHOWN = new RequestError(
  "internal",
  "The application cannot show this history. Tell the application's operator.",
);

function notHeld(what: string, firstHeld: Seqno | undefined): RequestError {
  const from = firstHeld === undefined ? "" : ` It holds entries from ${firstHeld} on.`;
  return new RequestError("not-held", `This node cannot read ${what}.${from} Ask another node.`);
}
