/**
 * A priority queue of items that become due at a time, as a binary heap. Items with the same time
 * leave in the order in which they were added, so that runs can be repeated.
 */

interface Due<T> {
  readonly dueMs: number;
  readonly order: number;
  readonly item: T;
}

export class DueQueue<T> {
  // Invariant: #heap[i] comes no later than #heap[2i + 1] and #heap[2i + 2].
  readonly #heap: Due<T>[] = [];
  #nextOrder = 0;

  /** When the first item is due. */
  get nextDueMs(): number | undefined {
    return this.#heap[0]?.dueMs;
  }

  push(dueMs: number, item: T): void {
    const due = { dueMs, order: this.#nextOrder++, item };
    let at = this.#heap.length;
    this.#heap.push(due);
    while (at > 0) {
      const parentAt = (at - 1) >> 1;
      const parent = this.#heap[parentAt];
      if (parent === undefined || comesFirst(parent, due)) break;
      this.#heap[at] = parent;
      at = parentAt;
    }
    this.#heap[at] = due;
  }

  /** Removes and returns the first item, if it is due. */
  popDue(nowMs: number): { readonly dueMs: number; readonly item: T } | undefined {
    const first = this.#heap[0];
    if (first === undefined || first.dueMs > nowMs) return undefined;
    const last = this.#heap.pop();
    if (last !== undefined && last !== first) this.#sink(last);
    return first;
  }

  /** Makes items due no later than `dueMs`. They keep their order. */
  hasten(dueMs: number, isChosen: (item: T) => boolean): void {
    const all = this.#heap.splice(0).sort((a, b) => (comesFirst(a, b) ? -1 : 1));
    for (const due of all) this.push(isChosen(due.item) ? Math.min(dueMs, due.dueMs) : due.dueMs, due.item);
  }

  /** Moves `due` from the root down to its place. */
  #sink(due: Due<T>): void {
    let at = 0;
    for (;;) {
      const leftAt = 2 * at + 1;
      const left = this.#heap[leftAt];
      if (left === undefined) break;
      const right = this.#heap[leftAt + 1];
      const rightIsFirst = right !== undefined && comesFirst(right, left);
      const child = rightIsFirst ? right : left;
      if (comesFirst(due, child)) break;
      this.#heap[at] = child;
      at = rightIsFirst ? leftAt + 1 : leftAt;
    }
    this.#heap[at] = due;
  }
}

function comesFirst(a: Due<unknown>, b: Due<unknown>): boolean {
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);
}
