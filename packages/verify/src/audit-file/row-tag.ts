/** Says whether one tag stands for a row during a whole period (docs/spec/audit-log.md §4.2). */
import type { Notice, Notices } from "./notices.js";

const NEVER = Number.POSITIVE_INFINITY;

type Period = { readonly since: number; readonly until: number };

export class RowTag {
  readonly #tag: string;
  readonly #notices: Notices;
  readonly #own: readonly Notice[];
  /** The numbers of its first event, and of its last one if that has left no row. */
  #first = NEVER;
  #end = NEVER;

  /** @param own - The notices of all tables that have had the name. */
  constructor(tag: string, notices: Notices, own: readonly Notice[]) {
    this.#tag = tag;
    this.#notices = notices;
    this.#own = own;
  }

  /** Takes the events in their order. */
  add(number: number, from: unknown, to: unknown, copies: unknown): void {
    if (from !== this.#tag && to !== this.#tag) return;
    this.#first = Math.min(this.#first, number);
    this.#end = to === this.#tag && Number(copies) >= 0 ? NEVER : number;
  }

  /** With another key, or in another table of that name, the same row has another tag. */
  isRekeyed(period: Period): boolean {
    const hasNamesakes = new Set(this.#own.map(({ tableId }) => tableId)).size > 1;
    const names = new Map<unknown, string>();
    return this.#own.some((notice, index) => {
      const isSwap = hasNamesakes && notice.what === "alter" && notice.table !== names.get(notice.tableId);
      names.set(notice.tableId, notice.table);
      if (index > 0 && (notice.what === "watch" || isSwap) && notice.arrived >= period.since) return true;
      if (!notice.isRekeyed && !notice.mayBeRetyped) return false;
      // Both tags get events until the comparison ends, and a restore brings the old one back.
      const end = this.#next(notice, ({ what }) => what === "settled");
      if ((end?.arrived ?? NEVER) < period.since) return false;
      return notice.isRekeyed || !this.#hasSurvived(notice, end, period);
    });
  }

  spellings(since: number): "several" | "unknown" | undefined {
    const lasts = (notice: Notice) =>
      (this.#next(notice, ({ hasSpellings }) => hasSpellings === false)?.arrived ?? NEVER) >= since;
    if (this.#own.some((notice) => notice.hasSpellings && lasts(notice))) return "several";
    const isSilent = ({ what, hasSpellings }: Notice) => what === "watch" && hasSpellings === undefined;
    return this.#own.filter(isSilent).some(lasts) ? "unknown" : undefined;
  }

  /** If a key is printed in a new way, the comparison removes its old tag and adds a new one. */
  #hasSurvived(alter: Notice, end: Notice | undefined, { until }: Period): boolean {
    if (end?.what !== "settled") return false;
    if (end.hasFoundNothing) return true;
    return this.#first < alter.number && (alter.since >= until || (end.arrived < until && this.#end > end.number));
  }

  /** Finds the next notice of that table that fits or ends it, and that no restore has lost. */
  #next({ number, tableId }: Notice, fits: (later: Notice) => boolean): Notice | undefined {
    return this.#own.find(
      (later) =>
        later.number > number &&
        later.tableId === tableId &&
        (fits(later) || later.what === "drop" || later.what === "detach") &&
        this.#notices.naming("restore", later.number) === undefined,
    );
  }
}
