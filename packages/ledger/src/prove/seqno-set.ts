/** A set of seqnos in bounded memory. In a very long ledger it also holds their neighbours. */

/** The seqnos of a ledger share at most this many bits, which are 4 MiB. */
const BITS_MAX = 2 ** 25;
/** A block is made when it gets its first bit. */
const BLOCK_BITS = 8_192;

export class SeqnoSet {
  /** How many seqnos share one bit. */
  readonly #width: number;
  readonly #blocks: (Uint8Array | undefined)[] = [];

  /** @param last - The end of the ledger. The set also takes later seqnos. */
  constructor(last: number, bitsMax: number = BITS_MAX) {
    this.#width = Math.max(1, Math.ceil(last / bitsMax));
  }

  add(seqno: number): void {
    const bit = Math.floor(seqno / this.#width);
    const [index, place] = [Math.floor(bit / BLOCK_BITS), bit % BLOCK_BITS];
    const block = this.#blocks[index] ?? new Uint8Array(BLOCK_BITS / 8);
    block[place >> 3] = (block[place >> 3] ?? 0) | (1 << (place & 7));
    this.#blocks[index] = block;
  }

  /** @returns The first member from `seqno` on, or `Infinity`. */
  firstFrom(seqno: number): number {
    const bit = this.#find(Math.floor(seqno / this.#width), 1);
    return bit === undefined ? Number.POSITIVE_INFINITY : Math.max(seqno, bit * this.#width);
  }

  /** @returns The last member before `seqno`, or 0. */
  lastBefore(seqno: number): number {
    const bit = this.#find(Math.min(Math.floor((seqno - 1) / this.#width), this.#bits - 1), -1);
    return bit === undefined ? 0 : Math.min(seqno, (bit + 1) * this.#width) - 1;
  }

  get #bits(): number {
    return this.#blocks.length * BLOCK_BITS;
  }

  #find(from: number, direction: 1 | -1): number | undefined {
    for (let bit = from; bit >= 0 && bit < this.#bits; bit += direction) {
      const place = bit % BLOCK_BITS;
      const byte = this.#blocks[Math.floor(bit / BLOCK_BITS)]?.[place >> 3];
      if (byte === undefined) bit += direction > 0 ? BLOCK_BITS - 1 - place : -place;
      else if (byte === 0) bit += direction > 0 ? 7 - (place & 7) : -(place & 7);
      else if ((byte & (1 << (place & 7))) !== 0) return bit;
    }
    return undefined;
  }
}
