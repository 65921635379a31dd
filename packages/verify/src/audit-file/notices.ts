/**
 * What the ledger says about an audit log in plain text: erasures, expiries, restores, and when
 * each table was watched (docs/spec/audit-log.md §2).
 */
import { fieldsOf, fromUtf8 } from "@sealane/wire";
import { falseFile, strictly } from "./layers.js";

/** The first and the last of some numbers. */
export type Span = readonly [first: number, last: number];

/** Times are in ms since 1970. Only `arrived` is by the ledger's clock. */
export interface Notice {
  /** It is 0 for an erasure of release 0.3.0, which also names nobody. */
  readonly number: number;
  readonly what: string;
  readonly who: string | undefined;
  readonly arrived: number;
  readonly at: number;
  readonly tableId: number | undefined;
  readonly table: string;
  /** The table may have changed without events from this time on. */
  readonly since: number;
  /** Only events of before this time may expire. */
  readonly before: number;
  readonly events: readonly Span[];
  /** Those of `events` that still show their row. */
  readonly kept: readonly Span[];
  readonly problem: unknown;
  readonly isRekeyed: boolean;
  readonly wasDetached: boolean;
  /** Whether equal keys can have several tags from here on. Release 0.4.0 did not say. */
  readonly hasSpellings?: boolean;
  /** It is an `alter` of release 0.4.0, whose `isRekeyed` misses a new type of the key. */
  readonly mayBeRetyped?: true;
  /** It is an `expire` that has erased events whose heads allow no `erase`. */
  readonly isErasure?: true;
  /** The comparison that ends here has found no difference. */
  readonly hasFoundNothing?: true;
}

export type Absence = "erased" | "expired" | "lost" | "missing";

/** A time in which a table may have changed without events. */
export interface Gap {
  readonly table: string;
  readonly since: number;
  /** Undefined if it has not ended. */
  readonly until?: number;
}

/** After each of these, the log has the rows of its table only once it has `settled`. */
const UNSETTLING = ["watch", "alter", "gap", "drop", "detach"];

export class Notices {
  readonly all: Notice[] = [];
  readonly #spans = new Map<string, Spans>();
  /** Events before this number are of version 1. */
  #start = Number.POSITIVE_INFINITY;

  /** Takes a value of `audit.notices` or `audit.erased`. @throws {ReceiptError} `false-proof`. */
  add(value: Uint8Array | undefined, arrived: number): void {
    const json: unknown = value && strictly(() => JSON.parse(fromUtf8(value)));
    if (!Array.isArray(json)) throw falseFile("the ledger has no list of notices here");
    const isOld = json.every((each) => typeof each === "number");
    const notices = isOld ? [{ what: "erase", events: json.map((number) => [number, number]) }] : json;
    for (const notice of notices.map((each) => noticeOf(each, arrived))) {
      this.all.push(notice);
      if (notice.what === "start") this.#start = Math.min(this.#start, notice.number);
      const name = notice.what === "acknowledge" ? `acknowledge ${notice.problem}` : notice.what;
      const spans = this.#spans.get(name) ?? new Spans();
      this.#spans.set(name, spans);
      for (const span of notice.events) spans.add(span, notice);
    }
  }

  /** @param what - An action, or "acknowledge" and a problem. */
  naming(what: string, number: number): Notice | undefined {
    return this.#spans.get(what)?.find(number);
  }

  /**
   * Says why an event has no content. One of version 2 must keep its head, and a notice `erase`
   * counts only if that head allows it.
   * @param head - Its third layer, if that is left.
   * @param removals - Further erasures and expiries.
   */
  fateOf(
    number: number,
    arrived: number,
    head: string | undefined,
    removals?: Notices,
  ): { absent: Absence; by?: Notice | undefined } {
    const isOld = number < this.#start && head === undefined;
    const { erasable = isOld, at } = fieldsOf(head && strictly(() => JSON.parse(head)));
    const erasure = this.naming("erase", number) ?? removals?.naming("erase", number);
    if (erasure !== undefined && erasable === true) return { absent: "erased", by: erasure };
    const expiry = this.naming("expire", number) ?? removals?.naming("expire", number);
    const isDue = expiry !== undefined && (arrived < expiry.before || timeOf(at) < expiry.before);
    if (isDue && (isOld || head !== undefined)) return { absent: expiry.isErasure ? "erased" : "expired", by: expiry };
    const restore = head === undefined ? this.naming("restore", number) : undefined;
    return restore === undefined ? { absent: "missing" } : { absent: "lost", by: restore };
  }

  /**
   * The notices of all tables that have ever had this name.
   * @param untilMs - A restore before this time undoes the notices that it has lost.
   */
  ofTable(name: string, untilMs = 0): Notice[] {
    const isUndone = ({ number }: Notice) => (this.naming("restore", number)?.arrived ?? untilMs) < untilMs;
    const valid = this.all.filter((notice) => notice.tableId !== undefined && !isUndone(notice));
    const ids = new Set(valid.filter(({ table }) => table === name).map(({ tableId }) => tableId));
    return valid.filter(({ tableId }) => ids.has(tableId));
  }

  /**
   * The notice with which the log began to watch the table that had this name at that time. If none
   * had it then, a table counts that had it earlier or later.
   */
  watchAt(name: string, untilMs: number): Notice | undefined {
    const own = this.ofTable(name, untilMs).filter(({ arrived }) => arrived < untilMs);
    const lastOf = new Map(own.map((notice) => [notice.tableId, notice]));
    const watches = own.filter(({ what }) => what === "watch");
    const named = watches.filter(({ tableId }) => lastOf.get(tableId)?.table === name);
    const living = named.findLast(({ tableId }) => !["drop", "detach"].includes(lastOf.get(tableId)?.what ?? ""));
    return living ?? named.at(-1) ?? watches.at(-1);
  }

  /** Whether the log had every row of that table then. */
  isSettledAt({ table, tableId }: Notice, untilMs: number): boolean {
    const own = this.ofTable(table, untilMs).filter((notice) => notice.tableId === tableId);
    const settled = own.findLastIndex(({ what, arrived }) => what === "settled" && arrived < untilMs);
    return !own
      .slice(settled + 1)
      .some(({ what, arrived, since }) => UNSETTLING.includes(what) && Math.min(arrived, since) < untilMs);
  }

  /** @param table - Default: all. Then a table that was detached before the period is no gap. */
  gapsIn(sinceMs: number, untilMs: number, table?: string): Gap[] {
    const own = table === undefined ? this.all : this.ofTable(table);
    return own.flatMap(({ what, table: name, since, at, arrived, number }): Gap[] => {
      if (since >= untilMs && arrived >= untilMs) return [];
      if (what === "gap") return arrived >= sinceMs ? [{ table: name, since, until: at }] : [];
      if (what !== "detach" || (table === undefined && arrived < sinceMs)) return [];
      const hasEnded = own.some((later) => later.wasDetached && later.table === name && later.number > number);
      return hasEnded ? [] : [{ table: name, since }];
    });
  }
}

/** A notice stays in the ledger for ever, so a damaged one must not spoil every later file. */
function noticeOf(json: unknown, arrived: number): Notice {
  const { number, what, who, at, tableId, table, since, before, events, kept, problem, isRekeyed, wasDetached } =
    fieldsOf(json);
  const { hasSpellings, changed, found, isErasure } = fieldsOf(json);
  return {
    number: typeof number === "number" ? number : 0,
    what: String(what),
    who: typeof who === "string" ? who : undefined,
    arrived,
    at: timeOf(at, arrived),
    tableId: typeof tableId === "number" ? tableId : undefined,
    table: typeof table === "string" ? table : "",
    since: timeOf(since, arrived),
    before: timeOf(before, 0),
    events: spansIn(events),
    kept: spansIn(kept),
    problem,
    isRekeyed: isRekeyed === true,
    wasDetached: wasDetached === true,
    ...(typeof hasSpellings === "boolean" && { hasSpellings }),
    ...(what === "alter" && changed === undefined && { mayBeRetyped: true }),
    ...(isErasure === true && { isErasure }),
    ...(found === 0 && { hasFoundNothing: true }),
  };
}

function spansIn(json: unknown): Span[] {
  const isSpan = (each: unknown): each is Span =>
    Array.isArray(each) && each.length === 2 && each.every(Number.isSafeInteger);
  return Array.isArray(json) ? json.filter(isSpan) : [];
}

function timeOf(json: unknown, otherwise = Number.POSITIVE_INFINITY): number {
  const time = typeof json === "string" ? Date.parse(json) : Number.NaN;
  return Number.isNaN(time) ? otherwise : time;
}

/** Finds a span that has a number. Spans may overlap. */
class Spans {
  readonly #spans: { readonly span: Span; readonly notice: Notice }[] = [];
  /** For each span in order, the index of the one up to it that ends last. */
  #widest: number[] = [];

  add(span: Span, notice: Notice): void {
    this.#spans.push({ span, notice });
  }

  find(number: number): Notice | undefined {
    const spans = this.#spans;
    if (this.#widest.length < spans.length) {
      spans.sort((a, b) => a.span[0] - b.span[0]);
      let widest = 0;
      this.#widest = spans.map(({ span }, index) => {
        if (span[1] > (spans[widest]?.span[1] ?? 0)) widest = index;
        return widest;
      });
    }
    let [low, high] = [0, spans.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((spans[middle]?.span[0] ?? 0) <= number) low = middle + 1;
      else high = middle;
    }
    const found = spans[this.#widest[low - 1] ?? -1];
    return found !== undefined && found.span[1] >= number ? found.notice : undefined;
  }
}
