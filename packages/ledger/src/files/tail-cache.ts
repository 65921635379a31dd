/**
 * Keeps the last entries in memory for readers that lag only a little. The entries share memory
 * with the ledger's slabs. An old entry can keep a whole slab in memory, so up to one slab more
 * than the limit may be in use.
 */
export class TailCache {
  readonly #bytesMax: number;
  // Invariant: entry #first + i is #entries[#head + i]. Together they have #bytes bytes.
  #entries: Uint8Array[] = [];
  #head = 0;
  #first: number;
  #bytes = 0;

  /** @param next - The seqno of the first entry that will be pushed. */
  constructor(bytesMax: number, next: number) {
    this.#bytesMax = bytesMax;
    this.#first = next;
  }

  /** One more than the last seqno. */
  get #end(): number {
    return this.#first + this.#entries.length - this.#head;
  }

  push(seqno: number, bytes: Uint8Array): void {
    if (this.#bytesMax === 0) return;
    if (seqno !== this.#end) this.clear(seqno);
    this.#entries.push(bytes);
    this.#bytes += bytes.length;
    while (this.#bytes > this.#bytesMax) {
      this.#bytes -= this.#entries[this.#head++]?.length ?? 0;
      this.#first++;
    }
    // Copies the array only when half of it is unused, so `push` takes constant time on average.
    if (2 * this.#head > this.#entries.length) {
      this.#entries = this.#entries.slice(this.#head);
      this.#head = 0;
    }
  }

  /** Removes the entries after `seqno`. */
  truncate(seqno: number): void {
    if (seqno < this.#first) this.clear(seqno + 1);
    while (this.#end > seqno + 1) this.#bytes -= this.#entries.pop()?.length ?? 0;
  }

  /** @param next - The seqno of the next entry. */
  clear(next: number): void {
    this.#entries = [];
    this.#head = 0;
    this.#bytes = 0;
    this.#first = next;
  }

  /**
   * Returns entries from `from` to at most `to`: as many as fit into `bytesMax`, but at least one.
   * `undefined` if one of them is not in the cache.
   */
  read(from: number, to: number, bytesMax: number): Uint8Array[] | undefined {
    if (from < this.#first || from >= this.#end) return undefined;
    const found: Uint8Array[] = [];
    let bytes = 0;
    for (let seqno = from; seqno <= to; seqno++) {
      const entry = this.#entries[this.#head + seqno - this.#first];
      if (entry === undefined) return undefined;
      bytes += entry.length;
      if (found.length > 0 && bytes > bytesMax) break;
      found.push(entry);
    }
    return found;
  }
}
