/**
 * Memory for long values. V8 collects its whole heap after every few MiB of new arrays, which would
 * take a quarter of a node's time under long writes. So the memory of replaced values is used
 * again.
 */

/** The most free memory. The values that wait for one commit have about that much. */
const FREE_BYTES_MAX = 2 * 1024 * 1024;
/** Lengths are in one class if they differ by less than 9 %. So a value wastes at most that. */
const CLASSES_PER_DOUBLING = 8;

export class ValueMemory {
  readonly #free = new Map<number, ArrayBufferLike[]>();
  #freeBytes = 0;

  get freeBytes(): number {
    return this.#freeBytes;
  }

  copyOf(value: Uint8Array): Uint8Array {
    const memory = this.#free.get(classOf(value.length))?.pop();
    this.#freeBytes -= memory?.byteLength ?? 0;
    if (memory === undefined || memory.byteLength < value.length) return new Uint8Array(value);
    const copy = new Uint8Array(memory, 0, value.length);
    copy.set(value);
    return copy;
  }

  /** @param copy - From `copyOf`. Nobody may read it afterwards. */
  free({ buffer }: Uint8Array): void {
    // What is free may have lengths that nobody writes any more.
    if (this.#freeBytes + buffer.byteLength > FREE_BYTES_MAX) {
      this.#free.clear();
      this.#freeBytes = 0;
    }
    const sizeClass = classOf(buffer.byteLength);
    if (this.#free.get(sizeClass)?.push(buffer) === undefined) this.#free.set(sizeClass, [buffer]);
    this.#freeBytes += buffer.byteLength;
  }
}

function classOf(bytes: number): number {
  return Math.floor(CLASSES_PER_DOUBLING * Math.log2(bytes));
}
