/** Reads the events of the database beside the digests that the ledger proves. */
import type { ExportPage } from "@sealane/client/proofs";
import { Notices, readBatch } from "@sealane/receipt/audit";
import type { ListedEvent } from "@sealane/verify/internal";
import { equalBytes, utf8 } from "@sealane/wire";
import { isWhole, type Sealed, type Stored, seal } from "../events/event.js";
import { storedFrom, storedWith } from "../events/stored.js";
import { isRemoved } from "../ledger/indexed.js";
import { headOf, type OpenLog } from "../log.js";

export interface Period {
  readonly since: Date;
  readonly until: Date;
  readonly record?: boolean | undefined;
}

/** One event of the ledger. */
export interface Recorded {
  readonly number: number;
  /** When the ledger got it, in ms since 1970. */
  readonly time: number;
  readonly digest: string;
}

export interface Compared extends Recorded {
  /** What the database has with that number. */
  readonly stored: Stored | undefined;
  /** It is there only if it fits the ledger's digest. */
  readonly sealed: Sealed | undefined;
}

/** Yields each page of the ledger's export, and after it each event of this log on that page. */
export async function* recorded(
  { name, proofs, signal }: OpenLog,
  period: Period,
): AsyncGenerator<ExportPage | Recorded> {
  for await (const page of proofs.pages({ ...period, signal, endpoint: "/audit/batches" })) {
    yield page;
    for (const { value, time } of page.changes.filter(({ key }) => equalBytes(key, utf8(name)))) {
      const { first, digests } = readBatch(value);
      for (const [index, digest] of digests.entries()) yield { number: first + index, time, digest };
    }
  }
}

/** Like `recorded`, with what the database has for each event. Its memory is bounded. */
export async function* compare(log: OpenLog, period: Period): AsyncGenerator<ExportPage | Compared> {
  let events: AsyncGenerator<Stored, void> | undefined;
  let next: Stored | undefined;
  for await (const each of recorded(log, period)) {
    if ("page" in each) {
      yield each;
      continue;
    }
    events ??= storedFrom(log.query, each.number, Number.MAX_SAFE_INTEGER - 2 ** 32);
    if (next === undefined || next.number < each.number) next = (await events.next()).value ?? undefined;
    yield compared(each, next?.number === each.number ? next : undefined);
  }
}

/** Like `compare`, for events that the index has listed. It reads no others. */
export async function* compareListed({ query }: OpenLog, listed: readonly ListedEvent[]): AsyncGenerator<Compared> {
  let at = 0;
  for await (const events of storedWith(
    query,
    listed.map(({ number }) => number),
  )) {
    for (const [index, { number, digest, batch }] of listed.slice(at, at + events.length).entries())
      yield compared({ number, digest, time: batch.time }, events[index]);
    at += events.length;
  }
}

function compared(event: Recorded, found: Stored | undefined): Compared {
  const stored = found?.id === null ? undefined : found;
  const sealed = stored && seal(stored);
  return { ...event, stored, sealed: sealed?.digest === event.digest ? sealed : undefined };
}

/** The number of the last event that the ledger got before this time. */
export async function lastBefore(log: OpenLog, since: Date): Promise<number> {
  const { count } = await headOf(log, log.signal);
  const until = await log.proofs.endOfPeriod({ signal: log.signal });
  if (since < until)
    for await (const each of recorded(log, { since, until })) if (!("page" in each)) return each.number - 1;
  return count;
}

/** Adds the notices of the log to `notices`, and yields the pages that prove them. */
export async function* noticePages(
  { name, proofs, signal }: OpenLog,
  period: Omit<Period, "since"> & Partial<Period>,
  notices: Notices,
  endpoint = "/audit/notices",
): AsyncGenerator<string> {
  for await (const { page, changes } of proofs.pages({
    since: new Date(0),
    ...period,
    signal,
    endpoint,
  })) {
    for (const { key, value, time } of changes) if (equalBytes(key, utf8(name))) notices.add(value, time);
    yield page;
  }
}

export async function readNotices(log: OpenLog, until: Date, notices = new Notices()): Promise<Notices> {
  // A restored dump may not know all erasures of release 0.3.0.
  for (const endpoint of ["/audit/erasures", "/audit/notices"])
    for await (const _ of noticePages(log, { until }, notices, endpoint));
  return notices;
}

/** Whether the ledger says that its content is gone, although the database has it. */
export function isBack({ number, stored }: Compared, notices: Notices): boolean {
  return isRemoved(notices, number) && stored !== undefined && isWhole(stored);
}
