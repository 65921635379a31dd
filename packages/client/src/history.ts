/**
 * Reads committed history page by page. It requests the next page only when the caller needs it, so
 * it never stores more than one. Every node can answer every page, because committed entries never
 * change.
 */
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import {
  type EntriesPage,
  type KeyHistoryPage,
  parsePosition,
  READ_AFTER,
  type RecordsHistoryPage,
  type TxStatus,
} from "@sealane/wire/api";
import type { Headers } from "@sealane/wire/session";
import type { CallOptions } from "./call-options.js";
import { ClientError, malformed } from "./errors.js";
import { throwIfAborted } from "./waits.js";

export interface RangeOptions extends CallOptions {
  /**
   * The first seqno, in the ledger as it is now. Default 1. To continue an earlier call, use
   * `after`, because a restore gives the seqnos of lost entries to new ones.
   */
  readonly from?: number | undefined;
  /**
   * Continues after an item. Give its cursor, which is the field `position`, or else its `txId`. If
   * the ledger lacks that item, the call fails with `conflict`. After a restore, the error's `txId`
   * is the last one that was kept.
   */
  readonly after?: string | undefined;
  /**
   * Called if `from` lies after a restore or a recovery, with the last transaction that it kept. If
   * you got `from` before that restore, the call skips changes.
   */
  readonly onRecovery?: ((txId: string) => void) | undefined;
  /**
   * Whether each item has a cursor in its field `position`. Unlike a `txId`, a cursor that a
   * restore has lost is never used again.
   */
  readonly positions?: boolean | undefined;
  /**
   * The last seqno. If it is not committed yet, the call waits for it. Default: the last committed
   * entry when the call starts.
   */
  readonly to?: number | undefined;
  /**
   * How the service finds the default of `to`. With `linearizable`, the default, it needs a
   * majority of the nodes. With `serializable`, the range ends where one node knows it to end, so
   * the newest entries may be missing.
   */
  readonly consistency?: "linearizable" | "serializable" | undefined;
  /** Whether to start with the newest item. */
  readonly newestFirst?: boolean | undefined;
  /**
   * Whether to continue with new items as they are committed, until `signal` ends the call. To
   * continue later, pass the last item's `position` as `after`. Do not combine it with `to` or
   * `newestFirst`.
   */
  readonly watch?: boolean | undefined;
  /** The most items in one page, 1 to 1,000. Default 100. */
  readonly pageSize?: number | undefined;
}

/** A committed change of a record. */
export type RecordChange = KeyHistoryPage["changes"][number];

export interface ChangesOptions extends RangeOptions {
  /** Only changes of records whose keys begin with this text. */
  readonly prefix?: string | undefined;
}

/** What a committed transaction has done to records. */
export type RecordsChange = RecordsHistoryPage["transactions"][number];

type Page = Pick<EntriesPage, "from" | "to" | "next" | "position" | "recoveredAfter">;
type Item = { readonly txId: string; readonly position?: string };

export interface Book<P> {
  /** Requests one page. Each page has its own time limit. */
  page(path: string, headers: Headers): Promise<P>;
  /** Yields pages as they are written, until the node or the connection ends that. */
  watch(path: string, headers: Headers): AsyncGenerator<P, void, undefined>;
  status(txId: string): Promise<TxStatus>;
}

/** How far a call has read. Each request names that position, and the node checks it. */
class Bookmark {
  readonly #options: RangeOptions;
  #position: string | undefined;
  /** The caller's position, until a node has checked it. */
  #unchecked: TxId | undefined;
  /** The first seqno after the caller's position. */
  readonly first: number | undefined;

  /** @throws {ClientError} `malformed`. */
  constructor(options: RangeOptions) {
    this.#options = options;
    this.#position = options.after;
    this.#unchecked = txIdAfter(options);
    this.first = this.#unchecked && this.#unchecked.seqno + 1;
  }

  get headers(): Headers {
    return { [READ_AFTER]: this.#position ?? "none" };
  }

  /** Moves past a page, and yields its items. */
  async *take<T extends Item>(
    page: Page,
    items: readonly T[],
    book: Book<unknown>,
  ): AsyncGenerator<T, void, undefined> {
    const { newestFirst, positions, watch, onRecovery, signal } = this.#options;
    if (page.recoveredAfter !== undefined && this.#position === undefined) onRecovery?.(page.recoveredAfter);
    // A node of 0.3.0 ignores the header.
    if (page.position === undefined && this.#unchecked !== undefined) {
      const txId = formatTxId(this.#unchecked);
      const status = await book.status(txId);
      // The node of a watch may be behind.
      if (watch === true && items.length === 0 && (status === "unknown" || status === "pending")) return;
      if (status !== "committed") throw neverHad(txId);
    }
    if (!newestFirst || this.#position === this.#options.after) this.#position = page.position ?? this.#position;
    this.#unchecked = undefined;
    for (const item of items) {
      throwIfAborted(signal);
      const { position = item.txId, ...plain } = item;
      yield (positions ? { ...plain, position } : plain) as T; // an item need not have a position
    }
  }
}

/** Reads the option `after`. @throws {ClientError} `malformed`. */
export function txIdAfter({ after, from }: Pick<RangeOptions, "after" | "from">): TxId | undefined {
  if (after === undefined) return undefined;
  if (from !== undefined) throw malformed('give "after" or "from", not both');
  try {
    return parsePosition(after).txId;
  } catch (cause) {
    throw malformed(
      '"after" must be the cursor in the field "position" of an item, or a transaction id such as "2.17"',
      cause,
    );
  }
}

export function neverHad(txId: string): ClientError {
  const advice = "If the service was restored, continue after the last transaction that it has kept";
  return new ClientError("conflict", `this ledger never had the transaction ${txId}. ${advice}`, { retryable: false });
}

/**
 * Yields the items of all pages.
 * @param path - May have a query.
 * @throws {ClientError} `malformed` for invalid options, `bad-answer` when a page does not fit the
 * one before, and all errors of `book`.
 */
export async function* pages<P extends Page, T extends Item>(
  path: string,
  options: RangeOptions,
  book: Book<P>,
  itemsOf: (page: P) => readonly T[],
): AsyncGenerator<T, void, undefined> {
  const { newestFirst = false, pageSize, watch = false, consistency } = options;
  const bookmark = new Bookmark(options);
  let from = bookmark.first ?? whole(options.from, "from") ?? 1;
  let to = whole(options.to, "to");
  if (to !== undefined && from > to) throw malformed(`"from" (${from}) is higher than "to" (${to})`);
  const limit = whole(pageSize, "pageSize");
  if (watch && (newestFirst || to !== undefined))
    throw malformed('"watch" cannot be combined with "to" or "newestFirst"');
  const rest =
    (limit === undefined ? "" : `&limit=${limit}`) +
    (newestFirst ? "&order=descending" : "") +
    (consistency === "serializable" ? "&consistency=serializable" : "");
  const first = path.includes("?") ? "&" : "?";
  if (watch) {
    for (;;) from = yield* watched(`${path}${first}watch=true${rest}`, from, book, itemsOf, bookmark);
  }
  for (;;) {
    const range = `from=${from}${to === undefined ? "" : `&to=${to}`}`;
    const page = await book.page(`${path}${first}${range}${rest}`, bookmark.headers);
    const items = itemsOf(page);
    requireInOrder(page, items, { from, to, newestFirst });
    yield* bookmark.take(page, items, book);
    if (page.next === null) return;
    if (newestFirst) to = page.next;
    else [from, to] = [page.next, page.to];
  }
}

/** @returns the seqno from which to continue. */
async function* watched<P extends Page, T extends Item>(
  path: string,
  start: number,
  book: Book<P>,
  itemsOf: (page: P) => readonly T[],
  bookmark: Bookmark,
): AsyncGenerator<T, number, undefined> {
  let from = start;
  let isFirst = true;
  try {
    for await (const page of book.watch(`${path}&from=${from}`, bookmark.headers)) {
      const items = itemsOf(page);
      const { to, next } = page;
      // The node sends later pages only when they have items. So there may be entries in between.
      if (!isFirst) from = Math.max(from, page.from);
      isFirst = false;
      requireInOrder({ from: page.from, to, next: null }, items, { from, to: undefined, newestFirst: false });
      if (next !== to + 1 || next < from) throw wrongPage();
      yield* bookmark.take(page, items, book);
      from = next;
    }
  } catch (error) {
    // Nothing new was committed in this time.
    if (!(error instanceof ClientError) || error.code !== "timeout") throw error;
  }
  return from;
}

/**
 * Makes sure that a broken node can neither keep the client in a loop nor change the order of
 * items.
 */
export function requireInOrder(
  page: Page,
  items: readonly { readonly txId: string }[],
  asked: { readonly from: number; readonly to: number | undefined; readonly newestFirst: boolean },
): void {
  const { from, to, next } = page;
  const seqnos = items.map(({ txId }): number => parseTxId(txId).seqno);
  const [first, last] = asked.newestFirst
    ? [next === null ? from : next + 1, to]
    : [from, next === null ? to : next - 1];
  const advances = next === null || (asked.newestFirst ? next >= from && next < to : next > from && next <= to);
  const isAsked = from === asked.from && (asked.to === undefined || to === asked.to);
  const inside = seqnos.every((at) => at >= first && at <= last);
  const ordered = seqnos.every((at, index) => {
    const before = seqnos[index - 1];
    return before === undefined || (asked.newestFirst ? at < before : at > before);
  });
  if (isAsked && advances && inside && ordered) return;
  throw wrongPage();
}

function wrongPage(): ClientError {
  const message = "a node sent a page with the wrong range or the wrong order";
  return new ClientError("bad-answer", message, { retryable: false });
}

function whole(value: number | undefined, name: string): number | undefined {
  if (value === undefined || (Number.isSafeInteger(value) && value >= 1)) return value;
  throw malformed(`"${name}" must be a whole number of at least 1`);
}
