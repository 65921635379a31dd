/**
 * Which view each entry belongs to (docs/spec/consensus.md §4).
 *
 * CCF stores the first seqno of each view, and repeats it for views without entries. Here only
 * views with entries have an element. Otherwise a peer could claim a very high view and fill the
 * memory.
 */
import { type Seqno, seqno, type View, view } from "@sealane/wire";
import { assert } from "../assert.js";
import type { ViewStart } from "../interface.js";

export class ViewHistory {
  /** Invariant: views and seqnos are strictly ascending. */
  #starts: ViewStart[] = [];

  /** @throws {Error} when the list is not ascending. That is a bug in the caller. */
  static from(starts: readonly ViewStart[]): ViewHistory {
    const history = new ViewHistory();
    for (const start of starts) history.update(start.seqno, start.view);
    return history;
  }

  get starts(): readonly ViewStart[] {
    return [...this.#starts];
  }

  /** The highest view that has an entry, or 0. */
  get lastView(): View {
    return this.#starts.at(-1)?.view ?? view(0);
  }

  /**
   * Records that the entries from `first` on belong to `view`. Does nothing if it is not a new
   * view.
   */
  update(first: Seqno, view: View): void {
    const last = this.#starts.at(-1);
    assert(last === undefined || first >= last.seqno, "a view history never moves backwards");
    if (view <= this.lastView) return;
    if (last?.seqno === first) this.#starts.pop(); // the last view has no entries after all
    this.#starts.push({ view, seqno: first });
  }

  /** The view of an entry, or 0 before the first one. */
  viewAt(seqno: Seqno): View {
    return this.#starts[this.#indexAt(seqno)]?.view ?? view(0);
  }

  /** The last entry of a view. It is 0 if the view has none, or if no later view has started. */
  endOfView(view: View): Seqno {
    const index = this.#starts.findIndex((start) => start.view === view);
    const next = index < 0 ? undefined : this.#starts[index + 1];
    return seqno(next === undefined ? 0 : next.seqno - 1);
  }

  /**
   * The first entry in `(after, to]` that does not belong to `view`. Undefined if all of them do.
   */
  firstOutside(view: View, after: Seqno, to: Seqno): Seqno | undefined {
    if (after >= to) return undefined;
    const first = seqno(after + 1);
    if (this.viewAt(first) !== view) return first;
    const end = this.endOfView(view);
    return end === 0 || end >= to ? undefined : seqno(end + 1);
  }

  /** The last entry up to `limit` whose view is not later than `view`. */
  lastUpTo(view: View, limit: Seqno): Seqno {
    const later = this.#starts.find((start) => start.view > view);
    return seqno(Math.min(limit, (later?.seqno ?? limit + 1) - 1));
  }

  /** Forgets all views that start after `to`. */
  rollback(to: Seqno): void {
    this.#starts.length = this.#indexAt(to) + 1;
  }

  /** Index of the last view that starts at or before `seqno`, or -1. */
  #indexAt(seqno: Seqno): number {
    let low = 0;
    let high = this.#starts.length;
    // Most lookups are for the newest view.
    if (seqno >= (this.#starts.at(-1)?.seqno ?? 0)) return high - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#starts[middle]?.seqno ?? 0) <= seqno) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
