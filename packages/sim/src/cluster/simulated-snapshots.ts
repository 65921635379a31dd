/**
 * The snapshot files of a simulated node. Like a real node, it keeps the two newest snapshots that
 * have a receipt. A file appears as a whole, so a power failure never leaves a part of one.
 *
 * The simulation only marks a file as damaged and leaves its bytes unchanged. The simulation's
 * default crypto suite protects nothing, so it would not notice changed bytes. The tests of the
 * ledger show that a real suite does.
 */
import { LedgerError, LedgerSecrets } from "@sealane/ledger";
import { decodeSnapshot, snapshotBase } from "@sealane/ledger/snapshot";
import { type CoreConfig, type Output, SnapshotState, type StartSnapshot } from "@sealane/node/core";
import { concatBytes, type Seqno } from "@sealane/wire";

type SnapshotOutput = Extract<Output, { type: "snapshot-piece" | "snapshot-dropped" | "snapshot-committed" }>;

/** A snapshot with its receipt. */
export interface SnapshotFile {
  readonly seqno: Seqno;
  readonly bytes: Uint8Array;
  readonly receipt: Uint8Array;
  /** The seqno of the entry that proves it. The name of a real file has that too. */
  readonly evidence?: Seqno;
}

const KEPT = 2;

export class SimulatedSnapshots {
  /** The snapshots that have a receipt, by seqno, oldest first. */
  readonly committed = new Map<Seqno, SnapshotFile>();
  /** The snapshot that the node is writing. */
  #growing: { readonly seqno: Seqno; bytes: Uint8Array } | undefined;
  readonly #damaged = new Set<SnapshotFile>();

  handle(output: SnapshotOutput): void {
    const { seqno } = output;
    if (output.type === "snapshot-piece") {
      const before = this.#growing?.seqno === seqno ? this.#growing.bytes : new Uint8Array(0);
      this.#growing = { seqno, bytes: concatBytes(before, output.bytes) };
      return;
    }
    const growing = this.#growing;
    if (growing?.seqno !== seqno) throw new Error(`the node is not writing a snapshot at ${seqno}`);
    this.#growing = undefined;
    if (output.type === "snapshot-committed")
      this.keep({ ...growing, receipt: output.receipt, evidence: output.evidence });
  }

  /** Keeps this snapshot and the newest other one. */
  keep(file: SnapshotFile): void {
    const files = [...[...this.committed.values()].filter(({ seqno }) => seqno !== file.seqno), file];
    files.sort((a, b) => a.seqno - b.seqno);
    this.committed.clear();
    for (const each of files.slice(-KEPT)) this.committed.set(each.seqno, each);
  }

  /** Deletes the snapshot that the node is writing. */
  discard(): void {
    this.#growing = undefined;
  }

  get oldest(): SnapshotFile | undefined {
    return this.committed.values().next().value;
  }

  get newest(): SnapshotFile | undefined {
    return [...this.committed.values()].at(-1);
  }

  isDamaged(file: SnapshotFile): boolean {
    return this.#damaged.has(file);
  }

  /** Damages the newest file. @returns false when there is no intact file. */
  damageNewest(): boolean {
    const { newest } = this;
    if (newest === undefined || this.#damaged.has(newest)) return false;
    this.#damaged.add(newest);
    return true;
  }

  /** Deletes the newest file. @returns false when there is none. */
  loseNewest(): boolean {
    const { newest } = this;
    return newest !== undefined && this.committed.delete(newest.seqno);
  }

  /**
   * Finds the newest usable snapshot in a range, and counts the newer ones that are unusable.
   * @deprecated `Restart` of `@sealane/node/core` chooses the snapshot.
   */
  find(
    range: { readonly from: number; readonly to: number },
    keys: SnapshotKeys,
  ): { readonly found: StartSnapshot | undefined; readonly unusable: number } {
    let unusable = 0;
    for (const file of [...this.committed.values()].reverse()) {
      if (file.seqno < range.from || file.seqno > range.to) continue;
      const found = this.#damaged.has(file) ? undefined : openSnapshot(file, keys);
      if (found !== undefined) return { found, unusable };
      unusable += 1;
    }
    return { found: undefined, unusable };
  }
}

/** What a node needs to start from a snapshot. */
export type SnapshotKeys = Pick<CoreConfig, "suite" | "app" | "ledgerSecrets" | "pages">;

/** @returns undefined when these secrets do not decrypt the snapshot. */
export function openSnapshot(
  { seqno, bytes }: SnapshotFile,
  { suite, app, ledgerSecrets, pages }: SnapshotKeys,
): StartSnapshot | undefined {
  try {
    const state = new SnapshotState(app.indexedMaps, pages);
    const base = snapshotBase(suite, decodeSnapshot(suite, new LedgerSecrets(ledgerSecrets), bytes, state.take));
    return base.seqno === seqno ? state.end(base) : undefined;
  } catch (error) {
    if (error instanceof LedgerError) return undefined;
    throw error;
  }
}
