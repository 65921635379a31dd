/**
 * Decides where the primary ends chunks (docs/spec/ledger.md §1.3). All nodes follow the flags in
 * the entries, so a new primary continues the count of the old one. The decision at a signature
 * counts only the entries before it, because the size of the signature entry is not known yet.
 */
import { CHUNK_BYTES_MAX, FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE } from "../limits.js";

/** `totalBytes` after the last committed entry, and at the start of its chunk. */
export interface CommittedBytes {
  readonly total: number;
  readonly beforeChunk: number;
}

export class ChunkPolicy {
  readonly #chunkBytes: number;
  /** The size of all entries since this object was made. Only differences matter. */
  #totalBytes: number;
  /**
   * Where chunks ended. A flag of entry `seqno` ended the chunk, when `#totalBytes` was `total`.
   * The first element is the start or the last committed end.
   */
  #ends: { readonly seqno: number; readonly total: number }[];
  /** The sizes of the entries after `#sizesAfter`. A rollback subtracts them. */
  #sizes: number[] = [];
  #sizesAfter: number;

  /** @param start - The seqno before the first entry. */
  constructor(chunkBytes: number, start = 0, bytes: CommittedBytes = { total: 0, beforeChunk: 0 }) {
    if (!Number.isSafeInteger(chunkBytes) || chunkBytes < 1 || chunkBytes > CHUNK_BYTES_MAX) {
      throw new RangeError(`chunkBytes must be from 1 to ${CHUNK_BYTES_MAX}, not ${chunkBytes}`);
    }
    this.#chunkBytes = chunkBytes;
    this.#totalBytes = bytes.total;
    this.#ends = [{ seqno: start, total: bytes.beforeChunk }];
    this.#sizesAfter = start;
  }

  /** Only the difference between two values means something. */
  get totalBytes(): number {
    return this.#totalBytes;
  }

  get committedBytes(): CommittedBytes {
    const total = this.#sizes.reduce((left, bytes) => left - bytes, this.#totalBytes);
    return { total, beforeChunk: this.#ends[0]?.total ?? 0 };
  }

  /** Whether the next signature should have the flag "chunk ends after me". */
  shouldEndChunk(): boolean {
    return this.#totalBytes - (this.#ends.at(-1)?.total ?? 0) >= this.#chunkBytes;
  }

  append(seqno: number, bytes: number, flags: number): void {
    if ((flags & FLAG_CHUNK_ENDS_BEFORE) !== 0) this.#ends.push({ seqno, total: this.#totalBytes });
    this.#totalBytes += bytes;
    this.#sizes.push(bytes);
    if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0) this.#ends.push({ seqno, total: this.#totalBytes });
  }

  rollback(seqno: number): void {
    for (const bytes of this.#sizes.splice(seqno - this.#sizesAfter)) this.#totalBytes -= bytes;
    // A rollback never goes below the first end.
    while (this.#ends.length > 1 && (this.#ends.at(-1)?.seqno ?? 0) > seqno) this.#ends.pop();
  }

  compact(seqno: number): void {
    this.#sizes.splice(0, seqno - this.#sizesAfter);
    this.#sizesAfter = seqno;
    const committed = this.#ends.findLastIndex((end) => end.seqno <= seqno);
    if (committed > 0) this.#ends.splice(0, committed);
  }
}
