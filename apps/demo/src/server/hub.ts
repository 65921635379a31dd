/**
 * Sends news of the cluster to every open page: a new `ClusterView` at most every 150 ms, and rows
 * in batches. A slow page loses rows and is told how many, so the memory stays bounded.
 */
import {
  type ClusterView,
  type ExchangeRow,
  type FeedMessages,
  type MeetingView,
  pairName,
  type WriteView,
} from "./feed.js";

/** The page shows no more rows than this. */
export const BACKLOG_ROWS_MAX = 1_000;
const RECENT_ROWS_MAX = 300;
const RECENT_WRITES_MAX = 20;
const VIEW_EVERY_MS = 150;
/** The server keeps a socket and a backlog for each page. */
export const PAGES_MAX = 16;

export type FeedMessage = {
  [Name in keyof FeedMessages]: { readonly event: Name; readonly data: FeedMessages[Name] };
}[keyof FeedMessages];

/** The messages that wait for one page. */
export class Backlog {
  #view: ClusterView | undefined;
  #rows: ExchangeRow[] = [];
  #dropped = 0;
  readonly #writes = new Map<number, WriteView>();
  readonly #meetings = new Map<string, MeetingView>();
  #wake: (() => void) | undefined;

  /** A newer state of the cluster, of a write or of a meeting replaces the older one. */
  add({ event, data }: FeedMessage): void {
    if (event === "cluster") this.#view = data;
    else if (event === "meeting") this.#meetings.set(pairName(data), data);
    else if (event === "write") {
      const [oldest] = this.#writes.set(data.number, data).keys();
      if (this.#writes.size > RECENT_WRITES_MAX && oldest !== undefined) this.#writes.delete(oldest);
    } else {
      this.#rows.push(...data.rows);
      const lost = this.#rows.splice(0, Math.max(0, this.#rows.length - BACKLOG_ROWS_MAX));
      this.#dropped += data.dropped + lost.length;
    }
    this.wake();
  }

  /** A backlog for a page that opens now. It has missed no rows, so it counts none as lost. */
  forNewPage(): Backlog {
    const page = new Backlog();
    for (const data of this.#meetings.values()) page.add({ event: "meeting", data });
    for (const data of this.#writes.values()) page.add({ event: "write", data });
    page.#rows = this.#rows.slice(-RECENT_ROWS_MAX);
    return page;
  }

  /** Returns all waiting messages in the order to send them, and forgets them. */
  take(): FeedMessage[] {
    const messages: FeedMessage[] = [];
    if (this.#view !== undefined) messages.push({ event: "cluster", data: this.#view });
    for (const meeting of this.#meetings.values()) messages.push({ event: "meeting", data: meeting });
    for (const write of this.#writes.values()) messages.push({ event: "write", data: write });
    if (this.#rows.length > 0 || this.#dropped > 0)
      messages.push({ event: "rows", data: { rows: this.#rows, dropped: this.#dropped } });
    this.#view = undefined;
    this.#meetings.clear();
    this.#writes.clear();
    this.#rows = [];
    this.#dropped = 0;
    return messages;
  }

  /** Resolves when a message waits, or after the timeout. */
  async wait(timeoutMs: number): Promise<void> {
    const waiting = this.#rows.length + this.#dropped + this.#writes.size + this.#meetings.size;
    if (this.#view !== undefined || waiting > 0) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
    this.#wake = undefined;
  }

  /** Ends `wait`, because the page is gone. */
  wake(): void {
    this.#wake?.();
  }
}

export class Hub {
  readonly #view: () => ClusterView;
  readonly #pages = new Set<Backlog>();
  /** It gets what the pages get, and nobody takes from it. */
  readonly #recent = new Backlog();
  /** What the pages saw last. An idle cluster stays the same, and costs the pages nothing. */
  #shown = "";
  #timer: NodeJS.Timeout | undefined;
  #nextRow = 1;

  constructor(view: () => ClusterView) {
    this.#view = view;
  }

  /** @returns a backlog with the current state, or undefined when too many pages are open. */
  open(): Backlog | undefined {
    if (this.#pages.size >= PAGES_MAX) return undefined;
    const page = this.#recent.forNewPage();
    page.add({ event: "cluster", data: this.#view() });
    this.#pages.add(page);
    return page;
  }

  close(page: Backlog): void {
    this.#pages.delete(page);
    page.wake();
  }

  /** Sends a new `ClusterView` to every page soon. */
  changed(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const view = this.#view();
      const shown = JSON.stringify(view);
      if (shown === this.#shown) return;
      this.#shown = shown;
      this.send({ event: "cluster", data: view });
    }, VIEW_EVERY_MS);
  }

  addRows(rows: readonly Omit<ExchangeRow, "number">[], dropped: number): void {
    if (rows.length === 0 && dropped === 0) return;
    const numbered = rows.map((row) => ({ number: this.#nextRow++, ...row }));
    this.send({ event: "rows", data: { rows: numbered, dropped } });
  }

  send(message: FeedMessage): void {
    for (const backlog of [this.#recent, ...this.#pages]) backlog.add(message);
  }

  end(): void {
    clearTimeout(this.#timer);
    for (const page of this.#pages) page.wake();
    this.#pages.clear();
  }
}
