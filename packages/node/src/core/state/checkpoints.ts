/**
 * Decides when the page file gets a checkpoint, and writes it in steps (docs/spec/node.md §4.4). A
 * start replays the entries after the last checkpoint, so this bounds the time of a start.
 *
 * The unit of _work_ is what a replay needs for one changed key, which is some microseconds.
 *
 * Nothing waits for a checkpoint, so the host calls `handleTurn` after the outputs of a turn. If it
 * returns a seqno, the host makes the ledger durable up to there, then the page file, and calls
 * `handleSynced`.
 */
import type { Store } from "@sealane/kv";
import type { CacheState, CheckpointSteps } from "@sealane/kv/internal";
import { LedgerError } from "@sealane/ledger";
import { type Seqno, seqno, type WriteSet } from "@sealane/wire";
import { unlessThrown } from "../../base/errors.js";
import type { Housekeeping } from "./housekeeping.js";

const SIGNATURE_WORK = 8;
const BYTES_PER_WORK = 2_048;
const PAGE_WORK = 2;
/** Loading this many bytes of a snapshot is one unit. */
const SNAPSHOT_BYTES_PER_WORK = 256;

/** A busy node writes a checkpoint after this much work. Its replay takes about half a second. */
const DUE_WORK = 32_768;
/**
 * While the state fits the cache, only checkpoints write pages. So that writes hardly suffer, one
 * begins this long after the last for each of its pages. That is some 40 times the cost of a page.
 */
const SPACING_MS_PER_PAGE = 1;
/** A start after a crash replays what a node has written in this time. */
const SPACING_MS_MAX = 30_000;
/** A state that is larger than the cache writes its pages anyway. It waits for this many. */
const DUE_PAGES = 2_048;
/** A node that is idle or stops writes one after this much. A smaller replay takes less time. */
const WORTHWHILE_WORK = 1_024;
/** A ledger with less work than this needs no page file. */
const FIRST_WORK = 4_096;
/** A replay with a smaller cache is slower, so all these numbers shrink with it. */
const FULL_CACHE_BYTES = 8 * 1024 * 1024;

const IDLE_MS = 1_000;
const RETRY_MS = 10_000;
/** A step takes about this long. */
const STEP_MS = 1;
/** A start after a crash replays what was written meanwhile, so one rest and all have a bound. */
const REST_MS_MAX = 40;
const RESTS_MS_MAX = 30_000;
/** A long turn is followed by the steps that were due meanwhile, but by no more than these. */
const TURN_STEPS_MAX = 8;

interface Running {
  readonly seqno: Seqno;
  readonly steps: CheckpointSteps;
  readonly work: number;
  readonly restMsMax: number;
  restsUntilMs: number;
  /** Undefined while the host syncs. */
  next: { readonly isSynced?: boolean } | undefined;
}

export class Checkpoints {
  readonly #store: Store;
  readonly #paged: NonNullable<Store["paged"]>;
  readonly #housekeeping: Housekeeping;
  readonly #carriedAt: (at: Seqno) => Uint8Array;
  readonly #scale: number;
  #running: Running | undefined;
  /** The seqno of the last checkpoint, or of the snapshot with which the state began. */
  #last: Seqno;
  /** The work of the entries since the last checkpoint began. */
  #work: number;
  #seen = { work: 0, atMs: 0 };
  #notBeforeMs = 0;
  /** When the last checkpoint began, or else the first turn. */
  #beganMs: number | undefined;

  /** @param carriedAt - Returns what the checkpoint at the last committed entry carries. */
  constructor(
    store: Store,
    paged: NonNullable<Store["paged"]>,
    housekeeping: Housekeeping,
    carriedAt: (at: Seqno) => Uint8Array,
  ) {
    this.#store = store;
    this.#paged = paged;
    this.#housekeeping = housekeeping;
    this.#carriedAt = carriedAt;
    this.#scale = Math.min(1, paged.cache.bytesMax / FULL_CACHE_BYTES);
    this.#work = paged.hasCheckpoint ? 0 : store.latestBytes / SNAPSHOT_BYTES_PER_WORK;
    // A start compares the entry of its checkpoint, and the ledger may lack that of a snapshot.
    this.#last = paged.hasNewIndexes ? seqno(0) : store.committedSeqno;
  }

  get cache(): CacheState {
    return this.#paged.cache;
  }

  /** Whether a checkpoint would save a start more time than it takes. */
  get isWorthwhile(): boolean {
    const { hasCheckpoint, hasNewIndexes, replacedPages } = this.#paged;
    const least = this.#scale * (hasCheckpoint ? WORTHWHILE_WORK : FIRST_WORK);
    return this.#hasNews && (hasNewIndexes || this.#work + PAGE_WORK * replacedPages >= least);
  }

  /** Whether even a busy node should write one, unless the last one is too recent. */
  get isDue(): boolean {
    const { fitsCache, replacedPages } = this.#paged;
    if (!this.#hasNews) return false;
    if (!fitsCache && replacedPages >= this.#scale * DUE_PAGES) return true;
    return this.#work >= this.#scale * DUE_WORK;
  }

  /** When `handleTurn` has something to do, even if nothing else happens. */
  get dueMs(): number {
    const running = this.#running;
    if (running !== undefined) return running.next === undefined ? Number.POSITIVE_INFINITY : running.restsUntilMs;
    return this.isWorthwhile ? Math.max(this.#notBeforeMs, this.#seen.atMs + IDLE_MS) : Number.POSITIVE_INFINITY;
  }

  /** @param isEvidence - The entries before a snapshot may be archived, and a start needs one. */
  handleAppend(writeSet: WriteSet, bytes: number, isSignature: boolean, isEvidence: boolean): void {
    let work = bytes / BYTES_PER_WORK + (isSignature ? SIGNATURE_WORK : 0);
    for (const { writes, removes } of writeSet) work += writes.length + removes.length;
    this.#work += work + (isEvidence && this.#paged.hasCheckpoint ? WORTHWHILE_WORK : 0);
  }

  /** @returns a seqno if the host must sync now. */
  handleTurn(nowMs: number): Seqno | undefined {
    if (this.#work !== this.#seen.work) this.#seen = { work: this.#work, atMs: nowMs };
    this.#beganMs ??= nowMs;
    const mayBegin = this.#running === undefined && nowMs >= this.#notBeforeMs;
    if (mayBegin && (this.dueMs <= nowMs || (nowMs >= this.#beganMs + this.#spacingMs && this.isDue)))
      this.#begin(nowMs);
    const running = this.#running;
    if (running?.next === undefined || nowMs < running.restsUntilMs) return undefined;
    const restMs = Math.min(running.restMsMax, this.#housekeeping.restMs("checkpoint", STEP_MS, nowMs));
    const owed = Math.floor((nowMs - running.restsUntilMs) / running.restMsMax);
    running.restsUntilMs = nowMs + Math.ceil(restMs);
    return this.#step(Math.min(TURN_STEPS_MAX, 1 + owed), nowMs);
  }

  /**
   * Does all that is possible without a sync, for a node that starts or stops. Call it again after
   * each sync, until it returns undefined. The file then has a checkpoint, if one is worthwhile.
   */
  hurry(nowMs: number): Seqno | undefined {
    const wanted = this.#step(Number.POSITIVE_INFINITY, nowMs);
    if (this.#running !== undefined || !this.isWorthwhile || nowMs < this.#notBeforeMs) return wanted;
    this.#begin(nowMs);
    return this.#step(Number.POSITIVE_INFINITY, nowMs);
  }

  handleSynced(isSynced: boolean): void {
    if (this.#running !== undefined) this.#running.next = { isSynced };
  }

  get #hasNews(): boolean {
    return this.#store.committedSeqno > this.#last;
  }

  get #spacingMs(): number {
    const { fitsCache, unwrittenPages } = this.#paged;
    return fitsCache ? Math.min(SPACING_MS_MAX, SPACING_MS_PER_PAGE * unwrittenPages) : 0;
  }

  #begin(nowMs: number): void {
    const at = this.#store.committedSeqno;
    // A ledger with too many views for a snapshot gets no checkpoint either.
    const carried = unlessThrown(LedgerError, () => this.#carriedAt(at));
    if (carried === undefined) {
      this.#notBeforeMs = nowMs + RETRY_MS;
      return;
    }
    const restMsMax = Math.min(REST_MS_MAX, RESTS_MS_MAX / (1 + this.#paged.checkpointSteps));
    const steps = this.#paged.checkpoint(at, carried);
    this.#running = { seqno: at, steps, work: this.#work, restMsMax, restsUntilMs: nowMs, next: {} };
    this.#work = 0;
    this.#beganMs = nowMs;
  }

  #step(count: number, nowMs: number): Seqno | undefined {
    const running = this.#running;
    for (let left = count; left >= 1 && running?.next !== undefined; left--) {
      const step = running.steps.next(running.next.isSynced);
      const wantsSync = step.value === "sync" || (step.value === "early-sync" && Number.isFinite(count));
      running.next = wantsSync || step.done === true ? undefined : {};
      if (wantsSync) return running.seqno;
      if (step.done !== true) continue;
      this.#running = undefined;
      this.#notBeforeMs = step.value ? 0 : nowMs + RETRY_MS;
      if (step.value) this.#last = running.seqno;
      else this.#work += running.work;
    }
    return undefined;
  }
}
