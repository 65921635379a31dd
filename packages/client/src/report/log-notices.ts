/**
 * Lists the notices of erasure that can count for a report. Only their proofs get into the file.
 */
import { BOOK_DIGESTS_MAX, NoticeBook } from "@sealane/verify/internal";
import { parseTxId } from "@sealane/wire";
import { ERASURE_TAG, EVENTS_PAGE_MAX, erasureOf, eventKeyIn, parseEventsPage } from "@sealane/wire/internal";
import type { CallOptions } from "../call-options.js";
import { ClientError } from "../errors.js";
import { explainNoEvents } from "../events.js";
import type { Client } from "../interface.js";

export interface ListedNotice {
  readonly key: string;
  readonly txId: string;
  readonly log: string;
  readonly seqno: number;
}

export class LogNotices {
  readonly book: NoticeBook<ListedNotice> = new NoticeBook();
  readonly #client: Client;
  readonly #call: CallOptions;
  #query: Readonly<Record<string, string | undefined>>;
  #after: string | undefined;

  /** @param since - The start of the report. No earlier notice counts for any of its events. */
  constructor(client: Client, call: CallOptions, since: Date, prefix = "") {
    this.#client = client;
    this.#call = call;
    const logs = prefix.slice(0, prefix.lastIndexOf("/") + 1) || undefined;
    this.#query = { prefix: logs, tag: ERASURE_TAG, since: since.toISOString(), limit: `${EVENTS_PAGE_MAX}` };
  }

  /** Reads the notices that have come since the last call. @throws {ClientError} `too-large`. */
  async catchUp(): Promise<void> {
    for (let hasMore = true; hasMore;) {
      const query = { ...this.#query, after: this.#after };
      const answer = await this.#client.call("GET /events", { ...this.#call, query }).catch(explainNoEvents);
      const { events, next, isUnknownLog } = parseEventsPage(answer);
      if (isUnknownLog) {
        // The prefix of the report covers several logs.
        this.#query = { ...this.#query, prefix: undefined };
        continue;
      }
      for (const { key, value, txId } of events) {
        const [erasure, log] = [erasureOf(value), eventKeyIn(key)?.log];
        if (erasure === undefined || log === undefined) continue;
        if (!this.book.add({ key, txId, log, seqno: parseTxId(txId).seqno }, erasure)) throw tooMany();
      }
      this.#after = next ?? events.at(-1)?.key ?? this.#after;
      hasMore = next !== null;
    }
  }
}

function tooMany(): ClientError {
  const what = `the notices since the start of this report name about ${BOOK_DIGESTS_MAX} digests or more`;
  return new ClientError("too-large", `${what}. Make a report for each log, or leave out "details"`, {
    retryable: false,
  });
}
