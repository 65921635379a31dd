/**
 * Spaces snapshots by how much was written, so that a large state costs no more than a small one.
 *
 * A snapshot goes through the whole state. So the next one has to wait until the ledger has grown
 * by a multiple of the state's size. All nodes need the same answer, so it depends on the ledger
 * alone: on the size of the state when the evidence of the last snapshot was written, and on the
 * bytes written since.
 */
import { type Seqno, seqno } from "@sealane/wire";

/**
 * How many bytes of ledger come between two snapshots for each byte of state. So snapshots add at
 * most half as much to what a node writes. A node that joins has to read that much ledger.
 */
export const LEDGER_BYTES_PER_STATE_BYTE = 2;
/** Snapshots of a smaller state take no noticeable work. Only `snapshotEvery` spaces them. */
export const SMALL_STATE_BYTES = 128 * 1024;

/** The evidence of a snapshot. */
export interface SpacingMark {
  readonly seqno: Seqno;
  /** The bytes of the ledger up to it, and those from which on the next one is worth its cost. */
  readonly ledgerBytes: number;
  readonly worthFromBytes: number;
}

export class SnapshotSpacing {
  /** Invariant: seqnos ascend, and only the first is committed. */
  #marks: SpacingMark[];

  /**
   * @param stateBytes - The size of the state with which the log begins.
   * @param from - The `committed` mark of a checkpoint.
   */
  constructor(stateBytes: number, from?: SpacingMark) {
    this.#marks = [from ?? { seqno: seqno(0), ledgerBytes: 0, worthFromBytes: growthFor(stateBytes) }];
  }

  get committed(): SpacingMark | undefined {
    return this.#marks[0];
  }

  /** How much the ledger has grown since the last evidence. */
  growth(ledgerBytes: number): number {
    return ledgerBytes - (this.#marks.at(-1)?.ledgerBytes ?? 0);
  }

  /** @param ledgerBytes - The size of all entries so far, as in `isWorthSnapshot`. */
  isWorthSnapshot(ledgerBytes: number): boolean {
    return ledgerBytes >= (this.#marks.at(-1)?.worthFromBytes ?? 0);
  }

  /** The entry at `at` is the evidence of a snapshot. */
  handleEvidence(at: Seqno, ledgerBytes: number, stateBytes: number): void {
    this.#marks.push({ seqno: at, ledgerBytes, worthFromBytes: ledgerBytes + growthFor(stateBytes) });
  }

  handleRollback(to: Seqno): void {
    this.#marks = this.#marks.filter((mark) => mark.seqno <= to);
  }

  handleCommit(to: Seqno): void {
    const committed = this.#marks.findLastIndex((mark) => mark.seqno <= to);
    if (committed > 0) this.#marks.splice(0, committed);
  }
}

function growthFor(stateBytes: number): number {
  return stateBytes <= SMALL_STATE_BYTES ? 0 : LEDGER_BYTES_PER_STATE_BYTE * stateBytes;
}
