/**
 * Makes the decisions of the core durable, in their order. Decisions that arrive during an
 * fdatasync wait for the next one and share it.
 */
import { LedgerError } from "@sealane/ledger";
import type { FileLedger } from "@sealane/ledger/files";
import { errorMessage, type Seqno, seqno } from "@sealane/wire";
import type { Output } from "../../core/output.js";
import type { HardState } from "../../core/state/replay.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";

export type StorageOutput = Extract<
  Output,
  { type: "append" | "truncate" | "secrets" | "persist" | "commit" | "bind" }
>;

export interface StorageHandlers {
  /** Everything up to the `persist` output with this token is durable. */
  onPersisted(token: number): void;
  /** The directory refuses releases that do not know these formats. */
  onBound(formats: number): void;
  /** Writing a group of decisions to the disk took this long. */
  onSynced(durationMs: number): void;
  onFailed(error: NodeError): void;
}

/**
 * A node writes a new commit seqno to `state.json` after this time at the latest, in ms. It also
 * does so whenever the set of nodes changes. A recent commit seqno saves a restarted node some
 * waiting, and tells a backup up to where to copy.
 */
const COMMIT_HINT_MS = 1_000;

export class Storage {
  readonly #ledger: FileLedger;
  readonly #dataDir: DataDir;
  readonly #handlers: StorageHandlers;
  readonly #nowMs: () => number;
  #queue: StorageOutput[] = [];
  #hardState: HardState;
  #hintWrittenMs = 0;
  #hintedSeqno: Seqno;
  #hintTimer: NodeJS.Timeout | undefined;
  #working: Promise<void> | undefined;

  constructor(
    ledger: FileLedger,
    dataDir: DataDir,
    hardState: HardState,
    nowMs: () => number,
    handlers: StorageHandlers,
  ) {
    this.#ledger = ledger;
    this.#dataDir = dataDir;
    this.#hardState = hardState;
    this.#hintedSeqno = hardState.commitSeqno;
    this.#nowMs = nowMs;
    this.#handlers = handlers;
  }

  handle(output: StorageOutput): void {
    this.#queue.push(output);
    this.#begin();
  }

  /** Finishes the queue, writes the commit seqno, and closes the files. */
  async close(): Promise<void> {
    await this.#working;
    clearTimeout(this.#hintTimer);
    try {
      await this.#writeState();
      await this.#ledger.close();
    } catch (cause) {
      await this.#ledger.close().catch(() => {}); // The first error says why.
      throw asStorageError(cause);
    }
  }

  /**
   * Begins after the current turn, so that all its decisions share one fdatasync. `#work` must not
   * end before `#working` is set, or nothing would ever begin again.
   */
  #begin(): void {
    this.#working ??= Promise.resolve().then(() => this.#work());
  }

  async #work(): Promise<void> {
    try {
      while (this.#queue.length > 0 || this.#hintIsDue) {
        const group = this.#queue;
        this.#queue = [];
        if (group.length > 0) await this.#carryOut(group);
        else await this.#writeState();
      }
      // A node that becomes idle has nothing else to write.
      if (this.#hintIsOld) this.#hintTimer ??= setTimeout(() => this.#handleHintTimer(), COMMIT_HINT_MS).unref();
    } catch (cause) {
      this.#handlers.onFailed(asStorageError(cause));
    } finally {
      this.#working = undefined;
    }
  }

  #handleHintTimer(): void {
    this.#hintTimer = undefined;
    this.#begin();
  }

  get #hintIsOld(): boolean {
    return this.#hardState.commitSeqno > this.#hintedSeqno;
  }

  get #hintIsDue(): boolean {
    return this.#hintIsOld && this.#nowMs() - this.#hintWrittenMs >= COMMIT_HINT_MS;
  }

  async #carryOut(group: readonly StorageOutput[]): Promise<void> {
    await this.#dataDir.room.use(() => this.#dataDir.checkLately());
    let token: number | undefined;
    let isUrgent = false;
    let boundTo: number | undefined;
    for (const output of group) {
      switch (output.type) {
        case "append":
          // There is no `await` here if there is room, so the files get entries and `flush`
          // together.
          if (this.#append(output.entries)) break;
          // An empty queue accepts a group of any size. The core limits how much is uncommitted.
          await this.#ledger.flush();
          this.#ledger.append(output.entries);
          break;
        case "truncate":
          this.#ledger.truncate(output.to);
          break;
        case "secrets":
          // Entries that were rolled back must leave the disk before their secret does.
          await this.#ledger.flush();
          await this.#dataDir.writeLedgerSecrets(output.secrets);
          break;
        case "commit":
          this.#ledger.commit(output.seqno);
          this.#hardState = {
            ...this.#hardState,
            commitSeqno: seqno(Math.max(output.seqno, this.#hardState.commitSeqno)),
          };
          isUrgent ||= output.reconfigures;
          break;
        case "persist":
          token = output.token;
          if (output.hardState === undefined) break;
          isUrgent = true;
          this.#hardState = { ...this.#hardState, ...output.hardState, commitSeqno: this.#hardState.commitSeqno };
          break;
        case "bind":
          isUrgent = true;
          this.#hardState = { ...this.#hardState, needs: output.needs };
          boundTo = output.needs.formats;
          break;
        default:
          output satisfies never;
      }
    }
    const startMs = performance.now();
    await this.#ledger.flush();
    this.#handlers.onSynced(performance.now() - startMs);
    if (isUrgent || this.#hintIsDue) await this.#writeState();
    if (token !== undefined) this.#handlers.onPersisted(token);
    if (boundTo !== undefined) this.#handlers.onBound(boundTo);
  }

  /** @returns false if too much already waits to be written. */
  #append(entries: Extract<StorageOutput, { type: "append" }>["entries"]): boolean {
    try {
      this.#ledger.append(entries);
      return true;
    } catch (error) {
      if (error instanceof LedgerError && error.code === "queue-full") return false;
      throw error;
    }
  }

  async #writeState(): Promise<void> {
    this.#hintWrittenMs = this.#nowMs();
    const { commitSeqno } = this.#hardState;
    await this.#dataDir.writeHardState(this.#hardState);
    this.#hintedSeqno = commitSeqno;
  }
}

function asStorageError(cause: unknown): NodeError {
  if (cause instanceof NodeError) return cause;
  const message = `The ledger cannot be written: ${errorMessage(cause)}. Check the disk, then resume the node.`;
  return new NodeError("storage-failed", message, { cause });
}
