/** Writes the report of a log, of one table or of one row (docs/spec/audit-log.md §4). */

import { auditFileEnd, auditFilePage, auditFileStart, DEPTH, EVENTS_FORMAT_2, Notices } from "@sealane/receipt/audit";
import { EVENTS_FORMAT_3, Listing, type Noticed, readNoticed } from "@sealane/verify/internal";
import { ANY, FLAG, isDate } from "@sealane/wire/internal";
import {
  type Compared,
  compare,
  compareListed,
  lastBefore,
  noticePages,
  type Period,
  readNotices,
} from "../checking/compare.js";
import { AuditError, misuse, requireDate, requireOptions } from "../errors.js";
import { versionsOf } from "../events/versions.js";
import { fromIndex, pagesOf, removalsOf } from "../ledger/indexed.js";
import type { OpenLog } from "../log.js";
import { type Key, type Subject, tagOf } from "../tables/subject.js";
import { EventLines } from "./event-lines.js";
import { earlierVersionError, HiddenValues } from "./hidden-values.js";
import { namingEvent } from "./naming.js";

export interface ExportOptions {
  /** The period ends before `until`. Default: from the first event until now. */
  readonly since?: Date | undefined;
  readonly until?: Date | undefined;
  /**
   * The service writes into its ledger that no event is missing, so that witnesses can sign that.
   */
  readonly record?: boolean | undefined;
  /** The file has only the events of this table, and with `key` only those of one row. */
  readonly table?: string | undefined;
  readonly key?: Key | undefined;
  /** With `table`, and in place of a period: the file has the rows that the table had then. */
  readonly at?: Date | "now" | undefined;
  /**
   * Lets the file have values that are omitted today, or that its page does not show. Those are
   * dropped columns in a table at a date, and an earlier version of a row. Default: it refuses.
   */
  readonly hiddenValues?: boolean | undefined;
}

/** What a file is about. */
interface Choice {
  readonly scope: { readonly table: string; readonly tag?: string; readonly stateOf?: number };
  readonly since: Date;
  /** For a state: the number of the notice with the columns that it shows. */
  readonly columnsNotice?: number | undefined;
  /** How many layers of the event the file shows. */
  depthOf(event: Compared): number;
}

export function requireExportOptions(options: ExportOptions): void {
  const known = { since: ANY, until: ANY, record: FLAG, table: ANY, key: ANY, at: ANY, hiddenValues: FLAG };
  requireOptions("export", options, known);
  const { since, until, table, key, at } = options;
  for (const [name, time] of Object.entries({ since, until, at: at === "now" ? undefined : at }))
    requireDate(name, time);
  if (since !== undefined && until !== undefined && since >= until)
    throw misuse(new TypeError('"since" must be before "until"'));
  // A variable that nobody has set must not turn the report of one row into that of all.
  for (const name of ["table", "key"] as const)
    if (name in options && options[name] === undefined)
      throw misuse(new TypeError(`"${name}" is undefined. Give a value, or leave it out to export more`));
  if (table === undefined && (key !== undefined || at !== undefined))
    throw misuse(new TypeError('"key" and "at" need "table"'));
  if (at !== undefined && (key ?? since ?? until) !== undefined)
    throw misuse(new TypeError('"at" goes only with "table"'));
}

export async function* exportFile(
  log: OpenLog,
  serviceCertificate: string,
  now: Date,
  options: ExportOptions,
  subject: Subject | undefined,
): AsyncGenerator<string, void> {
  const { record, at } = options;
  const until = isDate(at) ? new Date(at.getTime() + 1) : (options.until ?? now);
  const reading = subject && readNoticed({ log: log.name, table: subject.table, noticed: now.getTime() });
  // Several exports fit together only if their period is over.
  const noticed = reading && until <= now ? await fromIndex(log, reading, record) : undefined;
  const choice =
    subject && (await choose(log, subject, options, until, noticed?.notices ?? (await readNotices(log, now))));
  const period = { since: choice?.since ?? options.since ?? new Date(0), until, record };
  const hidden = options.hiddenValues === true ? undefined : await HiddenValues.of(log, choice?.columnsNotice);
  const events = new EventLines(log, hidden);
  const lines =
    noticed && choice
      ? indexedLines(log, events, period, now, choice, noticed)
      : allLines(log, events, period, now, choice);
  yield auditFileStart(serviceCertificate);
  for await (const line of lines) yield auditFilePage(line);
  if (options.key !== undefined) hidden?.requireKeyShown();
  yield auditFileEnd();
}

/** Format 2 has a line for each event of the period. */
async function* allLines(
  log: OpenLog,
  events: EventLines,
  period: Period,
  now: Date,
  choice: Choice | undefined,
): AsyncGenerator<string> {
  const { until, record } = period;
  yield JSON.stringify({ format: EVENTS_FORMAT_2, log: log.name, ...choice?.scope });
  const notices = new Notices();
  yield* noticePages(log, { until: until > now ? until : now, record }, notices);
  for await (const each of compare(log, period))
    yield "page" in each ? each.page : await events.of(each, choice?.depthOf(each) ?? DEPTH.whole, [notices]);
}

/** Format 3 has only the events that the ledger's index lists. */
async function* indexedLines(
  log: OpenLog,
  events: EventLines,
  { since, until, record }: Period,
  now: Date,
  choice: Choice,
  noticed: Noticed & { readonly pages: readonly string[] },
): AsyncGenerator<string> {
  const scope = {
    log: log.name,
    ...choice.scope,
    since: since.getTime(),
    until: until.getTime(),
    noticed: now.getTime(),
  };
  const naming = await namingEvent(log, scope, noticed);
  if (naming !== undefined && events.hidden !== undefined) throw earlierVersionError();
  const named = naming?.time;
  yield JSON.stringify({ format: EVENTS_FORMAT_3, ...scope, named });
  yield* noticed.pages;
  const listing = new Listing({ ...scope, named }, noticed);
  for (const part of listing.parts) {
    for await (const { page, changes, facts } of pagesOf(log, part, record)) {
      const listed = listing.eventsOn(part, changes, facts !== undefined && part === listing.parts.at(-1));
      const numbers = listed.map(({ number }) => number);
      const { removals, pages } = await removalsOf(log, numbers, now);
      yield* [...pages, page];
      for await (const each of compareListed(log, listed)) {
        const earlier = each.number === naming?.number ? DEPTH.row : 0;
        const depth = each.time === named ? earlier : choice.depthOf(each);
        yield await events.of(each, depth, [noticed.notices, removals]);
      }
    }
  }
}

async function choose(
  log: OpenLog,
  subject: Subject,
  options: ExportOptions,
  until: Date,
  notices: Notices,
): Promise<Choice> {
  const { table } = subject;
  const own = notices.ofTable(table);
  const watch = options.at === undefined ? own[0] : notices.watchAt(table, until.getTime());
  if (watch === undefined || watch.arrived >= until.getTime())
    throw new AuditError("not-watched", `the ledger knew nothing of ${table} before ${until.toISOString()}`);
  const ids = new Set((options.at === undefined ? own : [watch]).map(({ tableId }) => `${tableId}`));
  const since = options.since ?? new Date(watch.arrived);
  const among = (inside: (event: Compared) => number) => (event: Compared) => {
    if (event.number < watch.number) return 0;
    return ids.has(`${event.stored?.tableId}`) ? inside(event) : DEPTH.table;
  };
  if (options.at !== undefined) {
    const versions = await versionsOf(log, watch.tableId ?? 0, await lastBefore(log, until));
    const isShown = ({ number, stored }: Compared) => versions.has(number) || stored?.notice !== null;
    const describing = notices.all.findLast(
      ({ tableId, what, arrived }) =>
        tableId === watch.tableId && (what === "watch" || what === "alter") && arrived < until.getTime(),
    );
    return {
      scope: { table, stateOf: watch.number },
      columnsNotice: describing?.number,
      since,
      depthOf: among((each) => (isShown(each) ? DEPTH.row : DEPTH.tags)),
    };
  }
  if (options.key === undefined) return { scope: { table }, since, depthOf: among(() => DEPTH.whole) };
  const tag = await tagOf(log.query, subject, options.key);
  const isOfRow = ({ stored }: Compared) =>
    stored?.from === tag || stored?.to === tag || (stored?.what === "truncate" && stored.copies === "0");
  // An expiry keeps the last version of a row, and no other event may be left to show the key.
  const depthOf = ({ sealed }: Compared) =>
    options.hiddenValues === true && sealed?.layers.length === DEPTH.row ? DEPTH.row : DEPTH.whole;
  return { scope: { table, tag }, since, depthOf: among((each) => (isOfRow(each) ? depthOf(each) : DEPTH.tags)) };
}
