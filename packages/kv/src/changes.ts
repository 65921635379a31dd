/** What a transaction has changed in one map. */
import { ascending } from "./key-id.js";

/** Undefined removes the key. */
export type Change = Uint8Array | undefined;

export class Changes {
  readonly #values = new Map<string, Change>();
  /** The ids in ascending order. Undefined until somebody needs them. */
  #order: string[] | undefined;

  get size(): number {
    return this.#values.size;
  }

  has(id: string): boolean {
    return this.#values.has(id);
  }

  get(id: string): Change {
    return this.#values.get(id);
  }

  set(id: string, value: Change): this {
    if (this.#order !== undefined && !this.#values.has(id)) this.#order.splice(this.#indexOf(id), 0, id);
    this.#values.set(id, value);
    return this;
  }

  delete(id: string): void {
    if (this.#values.delete(id)) this.#order?.splice(this.#indexOf(id), 1);
  }

  /** All changes, in any order. */
  [Symbol.iterator](): Iterator<[id: string, change: Change]> {
    return this.#values.entries();
  }

  /** All changed ids, in ascending order. */
  get ids(): readonly string[] {
    this.#order ??= ascending(this.#values.keys());
    return this.#order;
  }

  /**
   * The first changed id from `from` on, or the last one if `reverse` is set; and before `before`.
   */
  next(from: string, before: string | undefined, reverse: boolean): string | undefined {
    const start = this.#indexOf(from);
    const end = before === undefined ? this.size : this.#indexOf(before);
    return start < end ? this.ids[reverse ? end - 1 : start] : undefined;
  }

  /** The number of smaller ids. */
  #indexOf(id: string): number {
    const { ids } = this;
    let low = 0;
    for (let high = ids.length; low < high;) {
      const middle = (low + high) >>> 1;
      if ((ids[middle] ?? "") < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
