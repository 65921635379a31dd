/**
 * Follows the numbers of each log through the pages of an export or a state (docs/spec/proofs.md
 * §5.11). The ledger proves the keys, and so the numbers. The signer says which keys are events.
 */
import { type EventKey, eventKeyIn, logCoveredBy } from "@sealane/wire/internal";
import { RECORDS_MAP } from "../keys/key-codec.js";
import { type ExportPage, marksEvents, type StatePage } from "./document.js";
import { malformed } from "./errors.js";
import type { Fault, Notes, NumberRange, ProvenChange } from "./facts.js";

/** A time in seconds has ten digits too, and no log is likely to count that far. */
const LOOKALIKE_MAX = 999_999_999;
/** A verifier keeps this many logs, and this many gaps. Each takes less than 1 kB. */
const KEPT_MAX = 100_000;
/** The facts list this many logs, and this many faults. */
const LISTED_MAX = 10;
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

type Run = { first: number; last: number };

/** Whether a reader would take this key for that of an event. */
export function looksLikeEvent(key: Uint8Array): boolean {
  return (eventKeyIn(key)?.number ?? Number.POSITIVE_INFINITY) <= LOOKALIKE_MAX;
}

/** Whether an event is missing, repeated, changed or removed. Such a file is never `proven`. */
export function isBroken({ numbering }: Notes): boolean {
  return numbering?.isMarked === true && numbering.faultCount > 0;
}

export class NumberCheck {
  /** The numbers of each log so far. Invariant: the runs ascend, with a gap between any two. */
  readonly #logs = new Map<string, Run[]>();
  readonly #faults: Fault[] = [];
  readonly #counts = { events: 0, faultCount: 0, lookalikes: 0, unfollowed: 0, afterRestore: 0 };
  #gaps = 0;
  #isMarked = true;

  /** @throws {ReceiptError} `malformed`. */
  add(page: ExportPage | StatePage, changes: readonly ProvenChange[]): void {
    const isMarked = marksEvents(page.format);
    this.#isMarked &&= isMarked;
    for (const { key, value, event } of changes) {
      const found = page.map === RECORDS_MAP ? eventKeyIn(key) : undefined;
      if (found === undefined && event !== undefined) throw malformed("it marks a key that no event can have");
      if (found === undefined || (event === undefined && found.number > LOOKALIKE_MAX)) continue;
      if (isMarked && event === undefined) this.#counts.lookalikes += 1;
      else if (value === undefined) this.#blame("removed", found);
      else {
        if (event === "changed") this.#blame("changed", found);
        // A state has each key once, so it shows a changed event in place of the appended one.
        if (event !== "changed" || "at" in page) this.#follow(found);
      }
    }
  }

  /** @param page - The last one. */
  facts(page: ExportPage | StatePage): Pick<Notes, "numbering"> {
    const { events, faultCount, lookalikes } = this.#counts;
    if (events + faultCount + lookalikes === 0) return {};
    const hasStart = "at" in page || (page.since <= (page.began ?? 0) && page.hasOlder === undefined);
    const given = decoder.decode(page.prefix);
    const prefix = logCoveredBy(given) ?? given;
    const ranges: NumberRange[] = [];
    const gaps: Fault[] = [];
    let gapCount = 0;
    for (const [log, runs] of this.#logs) {
      // A prefix that ends inside the digits leaves out the first numbers.
      let next = hasStart && log.startsWith(prefix) ? 1 : Number.POSITIVE_INFINITY;
      for (const { first, last } of runs) {
        if (next < first && ++gapCount <= LISTED_MAX) gaps.push({ type: "missing", log, first: next, last: first - 1 });
        next = last + 1;
      }
      if (ranges.length < LISTED_MAX) ranges.push({ log, first: runs[0]?.first ?? 0, last: next - 1 });
    }
    const faults = { faults: [...gaps, ...this.#faults].slice(0, LISTED_MAX), faultCount: faultCount + gapCount };
    return { numbering: { isMarked: this.#isMarked, ...this.#counts, logs: this.#logs.size, ranges, ...faults } };
  }

  #follow(key: EventKey): void {
    const { log, number } = key;
    this.#counts.events += 1;
    if (key.mark !== undefined) this.#counts.afterRestore += 1;
    const runs = this.#logs.get(log);
    if (runs === undefined) {
      if (this.#logs.size < KEPT_MAX) this.#logs.set(log, [{ first: number, last: number }]);
      else this.#counts.unfollowed += 1;
      return;
    }
    const at = firstAfter(runs, number);
    const [before, after] = [runs[at - 1], runs[at]];
    if (before !== undefined && number <= before.last) this.#blame("repeated", key);
    else if (before?.last === number - 1 && after?.first === number + 1) {
      before.last = after.last;
      runs.splice(at, 1);
      this.#gaps -= 1;
    } else if (before?.last === number - 1) before.last = number;
    else if (after?.first === number + 1) after.first = number;
    else if (this.#gaps < KEPT_MAX) {
      runs.splice(at, 0, { first: number, last: number });
      this.#gaps += 1;
    } else this.#counts.unfollowed += 1;
  }

  #blame(type: Fault["type"], { log, number }: EventKey): void {
    if (++this.#counts.faultCount <= LISTED_MAX) this.#faults.push({ type, log, first: number, last: number });
  }
}

/** The index of the first run that begins after a number. */
function firstAfter(runs: readonly Run[], number: number): number {
  let [low, high] = [0, runs.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((runs[middle]?.first ?? 0) > number) high = middle;
    else low = middle + 1;
  }
  return low;
}
