/**
 * Takes the node's snapshots (docs/spec/ledger.md §10.3).
 *
 * A snapshot holds the state at a committed signature that ends a chunk. The next one is due after
 * `snapshotEvery` entries, or fewer large ones, if the ledger has grown enough for the size of the
 * state (`SnapshotSpacing`). The same state gives the same bytes, so every node takes its own.
 * The primary writes the digest of its snapshot to the ledger, as evidence. A node keeps its own
 * snapshot if it has the same digest, and drops it otherwise.
 *
 * A node works on one snapshot at a time. It captures the state when the signature commits, encodes
 * one piece at a time, and gives the pieces to the host. It waits until the host has written a
 * piece before it makes the next one, so a slow disk costs no memory. When the evidence is
 * committed, the host completes the file.
 *
 * The node reports failures to observers and in `GET /node/state`. If the disk refuses a snapshot,
 * the node still computes the digest, since the other nodes need the evidence. If a state does not
 * fit into a snapshot, the node waits for twice as many entries before each new attempt.
 */
import { LedgerError } from "@sealane/ledger";
import { FLAG_CHUNK_ENDS_AFTER, type LedgerEntry } from "@sealane/ledger/append";
import type { SnapshotDigest } from "@sealane/ledger/snapshot";
import { concatBytes, hex, type Seqno, seqno, type TxId } from "@sealane/wire";
import type { SnapshotProblem } from "../../base/events.js";
import { SINGLE } from "../../base/tables.js";
import type { LogState } from "../state/log-state.js";
import { snapshotEvidences } from "../state/tables.js";
import type { LogListeners } from "./log-output.js";
import type { SnapshotSteps } from "./snapshot-steps.js";

type Phase =
  | { readonly type: "idle" }
  | { readonly type: "encoding"; readonly seqno: Seqno; readonly steps: SnapshotSteps }
  /** The ledger has no evidence yet. */
  | ({ readonly type: "encoded" } & SnapshotDigest)
  /** The ledger has the evidence, but it is not committed. */
  | ({ readonly type: "evident"; readonly evidence: TxId } & SnapshotDigest)
  /** The evidence is committed. The host has not completed the file yet. */
  | { readonly type: "proven"; readonly seqno: Seqno };

const IDLE: Phase = { type: "idle" };

/** A step takes about this long. */
const STEP_MS = 1;
/**
 * Gathered writes make turns long and few. With one step in each, the ledger could grow by many
 * times the state before its snapshot is done. So this much growth earns a step, rest or not.
 */
const GROWTH_BYTES_PER_STEP = 32 * 1024;
const TURN_STEPS_MAX = 8;

/** This many bytes of ledger count as much as an entry, because one entry can hold many writes. */
export const BYTES_PER_ENTRY = 4_096;
/**
 * A program that opens a large folder for a few writes would begin a snapshot each time, and never
 * finish it. So a node with such a state ends no chunk for a snapshot in its first entries. A
 * smaller state takes few steps, which have no rests between them.
 */
const LARGE_STATE_BYTES = 1024 * 1024;
const FIRST_ENTRIES = 64;

type State = Pick<LogState, "store" | "isWorthSnapshot" | "bytesSinceSnapshot" | "housekeeping">;

/** An uncommitted signature that ends a chunk. */
interface ChunkEnd {
  readonly seqno: Seqno;
  /** `bytesSinceSnapshot` there. */
  readonly bytes: number;
}

export class Snapshots {
  readonly #state: State;
  readonly #firstDue: number;
  /** The least number of entries between two snapshots; `Infinity` for no snapshots. */
  readonly #every: number;
  readonly #listeners: LogListeners;
  #phase: Phase = IDLE;
  #isLarge = false;
  #nextStepMs = 0;
  #owedSteps = 0;
  /** `bytesSinceSnapshot` in the last turn. */
  #seenBytes = 0;
  /** Whether the host is writing a piece. */
  #isStoring = false;
  /** Whether the host failed to write the file. The node then still computes the digest. */
  #isLost = false;
  /** Ascending. Those that came too soon for a snapshot are left out. */
  #chunkEnds: ChunkEnd[] = [];
  /** How many attempts in a row have failed. */
  #failures = 0;
  /** The first seqno at which the next attempt may begin. */
  #notBefore = 0;
  /** Whether the next snapshot ignores the distance from the last one. */
  #isUrgent = false;
  #last: Seqno;
  #problem: SnapshotProblem | undefined;

  /** @param last - The snapshot with which this node started; 0 without one. */
  constructor(state: State, listeners: LogListeners, every: number | undefined, last = seqno(0)) {
    this.#state = state;
    this.#firstDue = state.store.latestBytes > LARGE_STATE_BYTES ? state.store.lastSeqno + FIRST_ENTRIES : 0;
    this.#listeners = listeners;
    this.#every = every ?? Number.POSITIVE_INFINITY;
    this.#last = last;
  }

  /** The newest snapshot of this node, and the problem with the last attempt, if any. */
  get health(): { readonly last: Seqno; readonly problem: SnapshotProblem | null } {
    return { last: this.#last, problem: this.#problem ?? null };
  }

  /** When there is a piece to encode; `Infinity` if time alone does not bring one. */
  get dueMs(): number {
    return this.#phase.type === "encoding" && !this.#isStoring ? this.#nextStepMs : Number.POSITIVE_INFINITY;
  }

  /** A complete snapshot whose evidence the primary must write; undefined when there is none. */
  get wantsEvidence(): SnapshotDigest | undefined {
    return this.#phase.type === "encoded" && !this.#isStoring ? this.#phase : undefined;
  }

  /** Whether the primary should sign even without new entries. */
  get wantsSignature(): boolean {
    return this.#isUrgent && this.#phase.type === "idle" && this.#chunkEnds.length === 0;
  }

  /**
   * Makes one snapshot due now, unless one is under way or this node takes none. A backup gets it
   * only if its primary hurries too.
   */
  hurry(): void {
    this.#isUrgent ||= Number.isFinite(this.#every) && this.#phase.type === "idle";
  }

  /** Whether the signature at `at` should end a chunk, so that a snapshot can be taken there. */
  isDue(at: Seqno): boolean {
    if (this.wantsSignature) return true;
    return (
      this.#phase.type === "idle" &&
      this.#state.isWorthSnapshot &&
      at >= this.#firstDue &&
      this.#isFar({ seqno: at, bytes: this.#state.bytesSinceSnapshot }, "latest") &&
      !this.#chunkEnds.some((end) => this.#isFar(end, "latest"))
    );
  }

  /** Call this when the state has taken the entry. */
  handleAppend({ seqno: at, flags, isSignature }: LedgerEntry): void {
    const endsChunk = isSignature && (flags & FLAG_CHUNK_ENDS_AFTER) !== 0;
    if (!endsChunk || !(this.#isUrgent || this.#state.isWorthSnapshot)) return;
    this.#chunkEnds.push({ seqno: at, bytes: this.#state.bytesSinceSnapshot });
  }

  handleRollback(to: Seqno): void {
    this.#chunkEnds = this.#chunkEnds.filter((end) => end.seqno <= to);
    if (this.#phase.type !== "evident" || this.#phase.evidence.seqno <= to) return;
    const { seqno: at, digest } = this.#phase;
    this.#phase = { type: "encoded", seqno: at, digest };
  }

  /**
   * Removes the next end of a chunk up to `to` from the list, and returns it. Commit exactly up to
   * it, then call `wantsState`.
   */
  takeChunkEnd(to: Seqno): ChunkEnd | undefined {
    const [end] = this.#chunkEnds;
    if (end === undefined || end.seqno > to) return undefined;
    this.#chunkEnds.shift();
    return end;
  }

  /**
   * Whether to capture the committed state at `end`. All nodes decide the same, because they look
   * only at the ledger up to there. One exception is `hurry`. Also, a node that is catching up
   * skips a snapshot if the ledger already has evidence for a newer one.
   */
  wantsState(end: ChunkEnd): boolean {
    if (this.#phase.type !== "idle") return false;
    return (this.#isUrgent || this.#isFar(end, "committed")) && this.#lastIn("latest") <= end.seqno;
  }

  /** @param steps - The first one keeps the committed state, which is at `at`. */
  capture(at: Seqno, steps: SnapshotSteps): void {
    this.#isStoring = false;
    this.#isLost = false;
    this.#isUrgent = false;
    this.#isLarge = this.#state.store.latestBytes > LARGE_STATE_BYTES;
    this.#phase = { type: "encoding", seqno: at, steps };
    this.#step(1);
  }

  /** Does the work of one turn. @param committed - The commit seqno. */
  handleTurn(committed: Seqno, nowMs: number): void {
    const bytes = this.#state.bytesSinceSnapshot;
    const earned = Math.max(0, bytes - this.#seenBytes) / GROWTH_BYTES_PER_STEP;
    this.#seenBytes = bytes;
    this.#owedSteps = this.#phase.type === "encoding" ? Math.min(TURN_STEPS_MAX, this.#owedSteps + earned) : 0;
    if (this.#isStoring) return;
    if (this.dueMs <= nowMs || this.#owedSteps >= 1) {
      if (this.#isLarge)
        this.#nextStepMs = nowMs + Math.ceil(this.#state.housekeeping.restMs("snapshot", STEP_MS, nowMs));
      const count = Math.max(1, Math.floor(this.#owedSteps));
      this.#owedSteps = Math.max(0, this.#owedSteps - count);
      this.#step(count);
    }
    if (this.#phase.type === "encoded" && !this.#isStoring) this.#lookForEvidence(this.#phase);
    if (this.#phase.type !== "evident" || this.#phase.evidence.seqno > committed) return;
    const { seqno: at, evidence } = this.#phase;
    if (this.#isLost) {
      this.#phase = IDLE;
      return;
    }
    this.#phase = { type: "proven", seqno: at };
    this.#listeners.tell({ type: "snapshot-proven", seqno: at, evidence });
  }

  /**
   * Call this when the host has carried out the last output for the snapshot at `at`, or has
   * failed.
   * @param failure - Why the host failed, if it did. It has then removed the file.
   */
  handleStored(at: Seqno, failure: string | undefined): void {
    if (this.#phase.type === "idle" || this.#phase.seqno !== at) return;
    this.#isStoring = false;
    if (failure !== undefined) {
      this.#isLost = true;
      this.#tellFailure(at, "storage-failed", failure);
    }
    if (this.#phase.type !== "proven") return;
    this.#phase = IDLE;
    if (failure !== undefined) return;
    this.#last = at;
    this.#problem = undefined;
  }

  /** Call this when the evidence for the snapshot at `at` is committed, but has no receipt. */
  handleNoReceipt(at: Seqno): void {
    this.#drop(at);
    this.#tellFailure(
      at,
      "no-receipt",
      `The node dropped its snapshot at ${at}, because it could not make a receipt in time. It will take another one.`,
    );
  }

  /** The host gets the pieces of all steps as one. */
  #step(count: number): void {
    if (this.#phase.type !== "encoding") return;
    const { steps, seqno: at } = this.#phase;
    try {
      const pieces: Uint8Array[] = [];
      for (let left = count; left > 0; left--) {
        const step = steps.next();
        if (step.done === true) {
          this.#phase = { type: "encoded", ...step.value };
          this.#failures = 0;
          break;
        }
        if (step.value !== undefined && !this.#isLost) pieces.push(step.value);
      }
      const bytes = pieces.length > 1 ? concatBytes(...pieces) : pieces[0];
      if (bytes === undefined) return;
      this.#isStoring = true;
      this.#listeners.outputs.push({ type: "snapshot-piece", seqno: at, bytes });
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      this.#phase = IDLE; // the host has received nothing yet
      this.#notBefore = at + this.#every * 2 ** this.#failures;
      this.#failures += 1;
      this.#tellFailure(at, error.code, error.message);
    }
  }

  #lookForEvidence({ seqno: at, digest }: SnapshotDigest): void {
    const table = this.#state.store.read("latest").map(snapshotEvidences);
    const found = table.get(SINGLE);
    const evidence = table.versionOf(SINGLE);
    if (found === undefined || evidence === undefined || found.version < at) return;
    if (found.version === at && found.hash === hex(digest)) {
      this.#phase = { type: "evident", seqno: at, digest, evidence };
      return;
    }
    this.#drop(at);
    if (found.version > at) return;
    this.#tellFailure(
      at,
      "differs",
      `The node dropped its snapshot at ${at}, because the ledger has another digest for it. It will take another one.`,
    );
  }

  #drop(at: Seqno): void {
    this.#phase = IDLE;
    if (!this.#isLost) this.#listeners.outputs.push({ type: "snapshot-dropped", seqno: at });
  }

  #tellFailure(at: Seqno, problem: SnapshotProblem, message: string): void {
    this.#problem = problem;
    this.#listeners.outputs.observe?.({ type: "snapshot-failed", seqno: at, problem, message });
  }

  #isFar({ seqno: at, bytes }: ChunkEnd, state: "latest" | "committed"): boolean {
    return at >= this.#notBefore && Math.max(at - this.#lastIn(state), bytes / BYTES_PER_ENTRY) >= this.#every;
  }

  #lastIn(state: "latest" | "committed"): Seqno {
    return this.#state.store.read(state).map(snapshotEvidences).get(SINGLE)?.version ?? seqno(0);
  }
}
