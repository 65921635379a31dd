/**
 * The disk of a simulated node. As in a real node, one worker writes the core's decisions in
 * batches and syncs each batch. Tests can make the disk slow, fail, or lose power at the worst
 * moment.
 *
 * A real node keeps its view, vote and commit seqno in a small file that it replaces as a whole, so
 * power failures cannot damage them here.
 */
import type { HardState, KeptSecret, Output } from "@sealane/node/core";
import { type NodeId, type Seqno, seqno, type View, view } from "@sealane/wire";
import type { SeededRandom } from "../random.js";
import { type Opened, type PowerLoss, StoredLedger } from "./stored-ledger.js";

export type DiskOutput = Extract<Output, { type: "append" | "truncate" | "secrets" | "persist" | "commit" | "bind" }>;

/**
 * When power fails:
 * - `write`: before the disk writes a batch with entries.
 * - `sync`: when a batch with entries is written but not synced.
 * - `vote`: when a batch with a vote for a node other than `self` is written but not synced.
 */
export type CrashPoint =
  | { readonly at: "write" | "sync"; readonly how: PowerLoss }
  | { readonly at: "vote"; readonly self: NodeId; readonly how: PowerLoss };

/** What a batch has made durable. */
export interface Synced {
  readonly entries: boolean;
  /** The node that got a new vote. */
  readonly votedFor: NodeId | undefined;
}

export type FlushResult =
  | { readonly type: "idle" }
  | { readonly type: "durable"; readonly token: number | undefined; readonly boundTo: number | undefined }
  | { readonly type: "failed" }
  | { readonly type: "power-lost"; readonly how: PowerLoss };

interface Batch {
  token?: number | undefined;
  hardState?: HardState | undefined;
  secrets?: readonly KeptSecret[];
  needs?: HardState["needs"];
  /** This batch must also store the commit seqno. */
  storesCommit: boolean;
}

/** A node normally stores the commit seqno at most once in this time. */
const COMMIT_EVERY_MS = 1_000;
const EMPTY: HardState = { view: view(0), votedFor: undefined, commitSeqno: seqno(0) };
const IDLE: FlushResult = { type: "idle" };

export class SimulatedDisk {
  readonly ledger: StoredLedger;
  readonly #random: SeededRandom;
  #hardState = EMPTY;
  #secrets: readonly KeptSecret[] | undefined;

  /** What the worker writes next. */
  #queued: Batch | undefined;
  /** What the worker writes now, with the number of ledger changes in it. */
  #batch: Batch = { storesCommit: false };
  #writing = 0;
  #doneMs = Number.POSITIVE_INFINITY;
  /** The highest commit seqno that the core reported, and its value when the batch started. */
  #commitSeqno = seqno(0);
  #batchCommitSeqno = seqno(0);
  #commitStoredMs = 0;

  /** How long a sync takes. */
  latencyMs: readonly [min: number, max: number] = [0, 0];
  /** The next batch that reaches this point ends in a power failure. */
  armed: CrashPoint | undefined;
  /** Called after each sync, before the node hears about it. */
  onSynced: ((synced: Synced) => void) | undefined;
  failsToWrite = false;
  failsToRead = false;

  constructor(random: SeededRandom) {
    this.#random = random;
    this.ledger = new StoredLedger(random);
  }

  /** @deprecated Use `ledger.firstSeqno`. */
  get firstSeqno(): Seqno {
    return this.ledger.firstSeqno;
  }

  /** @deprecated Use `ledger.lastSeqno`. */
  get lastSeqno(): Seqno {
    return this.ledger.lastSeqno;
  }

  /** @deprecated Use `ledger.syncedSeqno`. */
  get syncedSeqno(): Seqno {
    return this.ledger.syncedSeqno;
  }

  /** @deprecated Use `ledger.entries`. */
  get entries(): readonly Uint8Array[] {
    return this.ledger.entries;
  }

  /** The view, the vote and the commit seqno on the disk. */
  get hardState(): HardState {
    return this.#hardState;
  }

  /** The ledger secrets on the disk; undefined until they have changed once. */
  get secrets(): readonly KeptSecret[] | undefined {
    return this.#secrets;
  }

  /** When the current sync ends; `Infinity` when there is none. */
  get dueMs(): number {
    return this.#doneMs;
  }

  handle(output: DiskOutput): void {
    this.#queued ??= { storesCommit: false };
    switch (output.type) {
      case "append":
        this.ledger.append(output.entries);
        break;
      case "truncate":
        this.ledger.truncate(output.to);
        break;
      case "secrets":
        this.#queued.secrets = output.secrets;
        break;
      case "persist":
        this.#queued.token = output.token;
        this.#queued.hardState = output.hardState ?? this.#queued.hardState;
        break;
      case "bind":
        this.#queued.needs = output.needs;
        break;
      case "commit":
        this.#commitSeqno = seqno(Math.max(this.#commitSeqno, output.seqno));
        this.#queued.storesCommit ||= output.reconfigures;
        break;
      default:
        output satisfies never;
    }
  }

  /** @returns as many entries as fit in `bytesMax`, but at least one; none when reads fail. */
  read(range: Extract<Output, { type: "read" }>): readonly Uint8Array[] {
    return this.failsToRead ? [] : entriesIn(this.ledger.firstSeqno, this.ledger.entries, range);
  }

  /** Ends a sync that is due, or starts the next batch. Call it until it returns `idle`. */
  work(nowMs: number): FlushResult {
    if (this.#doneMs !== Number.POSITIVE_INFINITY) return nowMs >= this.#doneMs ? this.#endSync(nowMs) : IDLE;
    if (this.#queued === undefined) return IDLE;
    this.#batch = this.#queued;
    this.#queued = undefined;
    this.#writing = this.ledger.unsynced;
    if (this.armed?.at === "write" && this.#writing > 0) return this.#losePower(this.armed);
    if (this.failsToWrite && this.#writing > 0) return { type: "failed" };
    this.#batchCommitSeqno = this.#commitSeqno;
    const [minMs, maxMs] = this.latencyMs;
    if (maxMs === 0) return this.#endSync(nowMs);
    this.#doneMs = nowMs + minMs + this.#random.upTo(maxMs - minMs);
    return IDLE;
  }

  /** Power fails. `how` says what is left of the current batch. */
  crash(how: PowerLoss): void {
    this.ledger.crash(how, this.#writing);
    this.#queued = undefined;
    this.#batch = { storesCommit: false };
    this.#writing = 0;
    this.#doneMs = Number.POSITIVE_INFINITY;
    this.#commitSeqno = this.#hardState.commitSeqno;
  }

  /** Opens the ledger like a node that restarts. */
  open(isIntact: (entry: Uint8Array) => boolean): Opened | { readonly type: "unreadable" } {
    return this.failsToRead ? { type: "unreadable" } : this.ledger.open(this.#hardState.commitSeqno, isIntact);
  }

  /**
   * Deletes the ledger, so that the node starts again from a snapshot.
   * @param current - The service's current view.
   */
  startOver(snapshotSeqno: Seqno, current: View): void {
    if (current > this.#hardState.view) this.#hardState = { ...this.#hardState, view: current, votedFor: undefined };
    this.#secrets = undefined; // the service sends the node all secrets again
    this.ledger.startOver(snapshotSeqno);
  }

  /** Fills an empty disk with a ledger that is committed up to its end. */
  fill(first: Seqno, entries: readonly Uint8Array[], lastView: View): void {
    this.ledger.startAfter(seqno(first - 1));
    this.ledger.append(entries.map((bytes, index) => ({ seqno: seqno(first + index), bytes })));
    this.ledger.markSynced(1);
    this.#commitSeqno = this.ledger.lastSeqno;
    this.#hardState = { view: lastView, votedFor: undefined, commitSeqno: this.#commitSeqno };
  }

  /** Keeps the ledger for a new node, which believes nothing else that the disk says. */
  passOn(current: View): void {
    const later = view(Math.max(current, this.#hardState.view));
    this.#hardState = { ...this.#hardState, view: later, votedFor: undefined, commitSeqno: seqno(0) };
    this.#commitSeqno = seqno(0);
    this.#secrets = undefined;
  }

  #endSync(nowMs: number): FlushResult {
    const { armed } = this;
    const votedFor = this.#newVote;
    const hasEntries = this.#writing > 0;
    if (armed?.at === "sync" && hasEntries) return this.#losePower(armed);
    if (armed?.at === "vote" && votedFor !== undefined && votedFor !== armed.self) return this.#losePower(armed);

    const { token, hardState, secrets, needs, storesCommit } = this.#batch;
    this.ledger.markSynced(this.#writing);
    if (hardState !== undefined || storesCommit || nowMs - this.#commitStoredMs >= COMMIT_EVERY_MS) {
      this.#commitStoredMs = nowMs;
      this.#hardState = { ...this.#hardState, ...hardState, commitSeqno: this.#batchCommitSeqno };
    }
    if (needs !== undefined) this.#hardState = { ...this.#hardState, needs };
    this.#secrets = secrets ?? this.#secrets;
    this.#batch = { storesCommit: false };
    this.#writing = 0;
    this.#doneMs = Number.POSITIVE_INFINITY;
    this.onSynced?.({ entries: hasEntries, votedFor });
    return { type: "durable", token, boundTo: needs?.formats };
  }

  #losePower({ how }: CrashPoint): FlushResult {
    this.armed = undefined;
    return { type: "power-lost", how };
  }

  /** The vote in the current batch, unless the disk holds it already. */
  get #newVote(): NodeId | undefined {
    const next = this.#batch.hardState;
    const isStored = next?.view === this.#hardState.view && next.votedFor === this.#hardState.votedFor;
    return isStored ? undefined : next?.votedFor;
  }
}

export type WantedRange = Pick<Extract<Output, { type: "read" }>, "from" | "through" | "bytesMax">;

/** @param first - The seqno of the first of the entries. */
export function entriesIn(first: number, held: readonly Uint8Array[], range: WantedRange): readonly Uint8Array[] {
  const { from, through, bytesMax } = range;
  if (from < first) return [];
  let bytes = 0;
  const entries = held.slice(from - first, through - first + 1);
  const end = entries.findIndex((entry, index) => {
    bytes += entry.length;
    return index > 0 && bytes > bytesMax;
  });
  return end < 0 ? entries : entries.slice(0, end);
}
