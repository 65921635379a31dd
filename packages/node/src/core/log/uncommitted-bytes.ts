/**
 * Counts the bytes of uncommitted entries. A primary must keep these in memory, so they need a
 * bound. Commits and roll-backs always end at a signature, so the sum at each signature is all that
 * must be remembered.
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { QueueState } from "../../base/vitals.js";

/**
 * Enough for some seconds of writes at full speed. Beyond it the primary asks clients to try again
 * later.
 */
export const UNCOMMITTED_BYTES_MAX = 64 * 1024 * 1024;

interface Mark {
  readonly seqno: Seqno;
  readonly total: number;
}

export class UncommittedBytes {
  #total = 0;
  #committed = 0;
  /** The sum at each uncommitted signature. Invariant: both fields ascend. */
  #marks: Mark[] = [];

  get queue(): QueueState {
    return { name: "uncommitted_bytes", length: this.#total - this.#committed, limit: UNCOMMITTED_BYTES_MAX };
  }

  get isFull(): boolean {
    return this.#total - this.#committed >= UNCOMMITTED_BYTES_MAX;
  }

  handleAppend(entry: { readonly seqno: Seqno; readonly bytes: Uint8Array; readonly isSignature: boolean }): void {
    this.#total += entry.bytes.length;
    if (entry.isSignature) this.#marks.push({ seqno: entry.seqno, total: this.#total });
  }

  handleCommit(seqno: Seqno): void {
    this.#committed = this.#marks.findLast((mark) => mark.seqno <= seqno)?.total ?? this.#committed;
    this.#marks = this.#marks.filter((mark) => mark.seqno > seqno);
  }

  /** The last uncommitted signature; 0 when there is none. */
  get lastSignature(): Seqno {
    return this.#marks.at(-1)?.seqno ?? seqno(0);
  }

  handleRollback(to: Seqno): void {
    this.#marks = this.#marks.filter((mark) => mark.seqno <= to);
    this.#total = this.#marks.at(-1)?.total ?? this.#committed;
  }
}
