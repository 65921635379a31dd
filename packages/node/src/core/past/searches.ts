/**
 * Runs searches through committed entries, from memory or from the host's files. A search is a
 * generator that asks for one entry after the other. If its entries are not committed yet, it waits
 * until its deadline.
 *
 * This takes the node's time. So each sender has only a few searches that run, they take turns, and
 * each turn does a small part. The sender with the most questions makes room for others.
 */

import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { remoteNetwork } from "@sealane/wire";
import { overloaded, RequestError, toRequestError } from "../../base/errors.js";
import { FairPlaces } from "../../base/fair-places.js";
import { type Answer, refusal } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";
import type { WaitingClient } from "../feature.js";
import type { EntryReads } from "../log/entry-reads.js";
import { EntryFinder, type Reading, type SearchLog, type Wanted } from "./entry-finder.js";
import { EntryWindow } from "./entry-window.js";

/** At most this many questions are open. */
export const QUESTIONS_MAX = 256;
/** At most this many searches run. Each keeps its last read and its unfinished answer in memory. */
const RUNNING_MAX = 16;
/** A sender gets a further search only while fewer than this many run. */
const RUNNING_SHARED_MAX = 8;
/** All searches together look at this many entries in one turn. */
export const ENTRIES_PER_TURN_MAX = 64;
/** To make or check a signature counts as this many entries. */
export const SIGNATURE_COST = 8;
/** A page, or a part of a walk, ends after this many bytes of entries. */
const SCANNED_BYTES_MAX = 4 * 1_048_576;

/** A turn also ends with the entry that exceeds `bytesPerTurn`. */
const QUEUES = {
  histories: { runningPerSender: 4, bytesPerTurn: 128 * 1024, startCost: 1, full: "history queries" },
  /** A proof hashes what it reads, and the service signs it. */
  proofs: { runningPerSender: 2, bytesPerTurn: 32 * 1024, startCost: SIGNATURE_COST, full: "requests for proofs" },
} as const;

/** A search waits for something else than an entry. It keeps its place meanwhile. */
interface Pause {
  readonly type: "pause";
  /**
   * It is called again after each commit, and after `wake`.
   * @returns When the pause ends, by the timers' clock. `Infinity` if that is not known yet.
   */
  poll(nowMs: number, wake: () => void): number;
}

/** It gets undefined for an entry that this node cannot read, and may then throw `LedgerError`. */
export type Search<Result = Answer> = Generator<Wanted | Pause, Result, DecodedEntry | undefined>;

export interface Question {
  /** Names the entries in messages to the client. */
  readonly what: string;
  /** @returns undefined while the entries are not committed. @throws RequestError. */
  begin(): Search | undefined;
  /** What a search that cannot continue has found. The client gets the error with the next page. */
  partial?(): Answer | undefined;
}

export type Asker = Omit<WaitingClient, "requireRight">;

interface Pending extends Asker {
  readonly question: Question;
  readonly sender: string;
  readonly deadlineMs: number;
  awaitsCommit: boolean;
}

interface Running extends Reading {
  readonly search: Search;
  /** Undefined before the first step. */
  wanted: Wanted | Pause | undefined;
}

/** Counts the entries that a search has looked at. */
export class Effort {
  #entries: number;
  #bytes: number;

  constructor(entriesMax: number, bytesMax = SCANNED_BYTES_MAX) {
    this.#entries = entriesMax;
    this.#bytes = bytesMax;
  }

  get isSpent(): boolean {
    return this.#entries <= 0 || this.#bytes <= 0;
  }

  count(entry: DecodedEntry | undefined, cost = 1): void {
    this.#entries -= cost;
    this.#bytes -= entry?.bytes.length ?? 0;
  }
}

export class Searches {
  readonly #name: keyof typeof QUEUES;
  readonly #finder: EntryFinder;
  /**
   * By request id, in order. Deadlines do not always ascend, because some questions have waited for
   * the primary before they came here.
   */
  readonly #pending = new Map<number, Pending>();
  /** The search whose turn comes next is the first. */
  readonly #running = new Map<Pending, Running>();
  /** A question whose search runs keeps its place. */
  readonly #places = new FairPlaces<Pending>(QUESTIONS_MAX, (pending) => this.#running.has(pending));
  /** Invariant: no deadline in `#pending` is earlier. */
  #dueMs = Number.POSITIVE_INFINITY;
  /** When the first pause ends. */
  #resumeMs = Number.POSITIVE_INFINITY;
  #hasWork = false;

  constructor(name: keyof typeof QUEUES, log: SearchLog, entryReads: EntryReads) {
    this.#name = name;
    this.#finder = new EntryFinder(log, entryReads, () => {
      this.#hasWork = true;
    });
  }

  get queue(): QueueState {
    return this.#places.queue(this.#name);
  }

  get waitUntilMs(): number {
    if (this.#pending.size === 0) return Number.POSITIVE_INFINITY;
    return this.#hasWork ? 0 : Math.min(this.#dueMs, this.#resumeMs);
  }

  handleRequest(question: Question, { id, remoteAddress, answer }: Asker, deadlineMs: number): void {
    const sender = remoteNetwork(remoteAddress ?? "");
    const pending = { id, remoteAddress, answer, question, sender, deadlineMs, awaitsCommit: false };
    this.#dueMs = this.#pending.size === 0 ? deadlineMs : Math.min(this.#dueMs, deadlineMs);
    this.#pending.set(id, pending);
    this.#hasWork = true;
    const loser = this.#places.take(pending, remoteAddress);
    if (loser !== undefined) this.#answer(loser, refusal(overloaded(`Too many ${QUEUES[this.#name].full} are open.`)));
  }

  /** The client has gone away. @returns whether it waited for an answer from here. */
  handleGone(id: number): boolean {
    const pending = this.#pending.get(id);
    if (pending !== undefined) this.#end(pending);
    return pending !== undefined;
  }

  handleCommit(): void {
    this.#hasWork = true;
  }

  handleTick(nowMs: number): void {
    if (nowMs < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    for (const pending of this.#pending.values()) {
      if (pending.deadlineMs > nowMs) {
        this.#dueMs = Math.min(this.#dueMs, pending.deadlineMs);
        continue;
      }
      const isWaiting = pending.awaitsCommit || this.#running.get(pending)?.wanted?.type === "pause";
      const why = isWaiting ? "did not see the commit of" : "could not read";
      this.#settle(
        pending,
        new RequestError("timeout", `This node ${why} ${pending.question.what} in time. Ask again.`),
      );
    }
  }

  /** Does the work of one turn. */
  handleFlush(nowMs: number): void {
    if (nowMs >= this.#resumeMs) {
      this.#resumeMs = Number.POSITIVE_INFINITY;
      this.#hasWork = true;
    }
    const budget = new Effort(ENTRIES_PER_TURN_MAX, QUEUES[this.#name].bytesPerTurn);
    // A search that ends lets another one begin.
    while (this.#hasWork && this.#pending.size > 0) {
      this.#hasWork = false;
      this.#beginAll();
      for (const [pending, running] of [...this.#running]) {
        this.#advance(pending, running, budget, nowMs);
        if (!budget.isSpent) continue;
        if (this.#running.delete(pending)) this.#running.set(pending, running);
        this.#hasWork = true;
        return;
      }
    }
  }

  #beginAll(): void {
    for (const pending of this.#pending.values()) {
      if (this.#running.size >= RUNNING_MAX) return;
      if (this.#running.has(pending) || !this.#hasShare(pending.sender)) continue;
      try {
        const search = pending.question.begin();
        pending.awaitsCommit = search === undefined;
        if (search === undefined) continue;
        this.#running.set(pending, { search, window: new EntryWindow(), wanted: undefined });
      } catch (error) {
        this.#answer(pending, refusal(toRequestError(error)));
      }
    }
  }

  #hasShare(sender: string): boolean {
    let own = 0;
    for (const other of this.#running.keys()) if (other.sender === sender) own += 1;
    return own === 0 || (own < QUEUES[this.#name].runningPerSender && this.#running.size < RUNNING_SHARED_MAX);
  }

  /** Continues a search until it ends, or needs a read, or the turn's share is used up. */
  #advance(pending: Pending, running: Running, budget: Effort, nowMs: number): void {
    try {
      while (!budget.isSpent) {
        const { wanted } = running;
        const entry =
          wanted?.type === "pause" ? this.#poll(wanted, nowMs) : wanted && this.#finder.find(running, wanted);
        if (entry === "later") return;
        const cost = wanted?.type === "signature" ? SIGNATURE_COST : 1;
        budget.count(entry, wanted === undefined ? QUEUES[this.#name].startCost : cost);
        const step = running.search.next(entry);
        if (step.done === true) {
          this.#answer(pending, step.value);
          return;
        }
        running.wanted = step.value;
      }
    } catch (error) {
      this.#settle(pending, errorOf(error, pending.question, running.why));
    }
  }

  #poll({ poll }: Pause, nowMs: number): "later" | undefined {
    const endMs = poll(nowMs, () => {
      this.#hasWork = true;
    });
    if (endMs <= nowMs) return undefined;
    this.#resumeMs = Math.min(this.#resumeMs, endMs);
    return "later";
  }

  #settle(pending: Pending, error: RequestError): void {
    const partial = error.code === "internal" ? undefined : pending.question.partial?.();
    this.#answer(pending, partial ?? refusal(error));
  }

  #answer(pending: Pending, answer: Answer): void {
    this.#end(pending);
    pending.answer(answer);
  }

  #end(pending: Pending): void {
    this.#pending.delete(pending.id);
    this.#places.leave(pending);
    if (this.#running.delete(pending)) this.#hasWork = true;
  }
}

/** Gets an entry that the search cannot do without. @throws LedgerError `not-found`. */
export function* needed(at: number, towards = at): Generator<Wanted, DecodedEntry, DecodedEntry | undefined> {
  const entry = yield { type: "entry", at, towards };
  if (entry === undefined) throw unreadable(at);
  return entry;
}

export function* pause(poll: Pause["poll"]): Search<void> {
  yield { type: "pause", poll };
}

export function unreadable(at: number): LedgerError {
  return new LedgerError("not-found", `entry ${at} cannot be read`);
}

function errorOf(error: unknown, { what }: Question, why = " Ask another node."): RequestError {
  if (!(error instanceof LedgerError)) return toRequestError(error);
  if (error.code === "too-large")
    return new RequestError("too-large", `The answer would be too large: ${error.message}. Ask for less.`);
  return new RequestError("not-held", `This node cannot read ${what}.${why}`);
}
