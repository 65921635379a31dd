/** What a restore needs to know of all erasures and expiries: three bits for each event. */
import type { Span } from "@sealane/receipt/audit";
import { fieldsOf, fromUtf8, utf8 } from "@sealane/wire";
import { NumberSet } from "../events/number-set.js";
import { Decisions } from "./undone.js";

/** It keeps no notice of an erasure or expiry, because their spans grow with the log. */
export class DecisionsAndRemoved extends Decisions {
  override lacksRemovals = true;
  /** The events that have lost content, and those among them that have also lost their row. */
  readonly removed: NumberSet;
  readonly rowless: NumberSet;
  /** Those that have lost their row to an erasure. */
  readonly erased: NumberSet;
  readonly #last: number;

  /** It answers only for the events up to the number `last`. */
  constructor(last: number) {
    super();
    this.removed = new NumberSet(last);
    this.rowless = new NumberSet(last);
    this.erased = new NumberSet(last);
    this.#last = last;
  }

  override add(value: Uint8Array | undefined, arrived: number): void {
    const batch = new Decisions();
    batch.add(value, arrived);
    for (const { what, number, events, kept, isErasure = what === "erase" } of batch.all) {
      this.recorded = Math.max(this.recorded, number);
      if (!isRemoval(what)) continue;
      const withRow = new Set(this.#numbersIn(kept));
      for (const each of this.#numbersIn(events)) {
        this.removed.add(each);
        if (withRow.has(each)) continue;
        this.rowless.add(each);
        if (isErasure) this.erased.add(each);
      }
    }
    if (batch.all.every(({ what }) => isRemoval(what))) return;
    const all: unknown[] = JSON.parse(fromUtf8(value ?? new Uint8Array())); // `Notices` has found a list.
    super.add(utf8(JSON.stringify(all.filter((each) => !isRemoval(fieldsOf(each).what)))), arrived);
  }

  *#numbersIn(spans: readonly Span[]): Generator<number> {
    for (const [first, last] of spans)
      for (let number = Math.max(1, first); number <= Math.min(last, this.#last); number++) yield number;
  }
}

function isRemoval(what: unknown): boolean {
  return what === "erase" || what === "expire";
}
