/**
 * Copies the values that transactions write. V8 allocates each array of more than 64 bytes outside
 * its heap, which takes ten times as long as to copy it. So short values share a block, as short
 * Buffers do in Node.js. No byte of a block is used twice.
 */
const BLOCK_BYTES = 16 * 1024;
const SHARED_BYTES_MAX = BLOCK_BYTES / 8;

export class Copies {
  #block = new Uint8Array(0);
  #used = 0;

  /** The result keeps its whole block in memory, so nobody should hold it for long. */
  of(bytes: Uint8Array): Uint8Array {
    if (bytes.length > SHARED_BYTES_MAX) return new Uint8Array(bytes);
    if (this.#used + bytes.length > this.#block.length) {
      this.#block = new Uint8Array(BLOCK_BYTES);
      this.#used = 0;
    }
    const start = this.#used;
    this.#used += bytes.length;
    this.#block.set(bytes, start);
    return this.#block.subarray(start, this.#used);
  }
}
