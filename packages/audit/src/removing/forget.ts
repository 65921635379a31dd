/** Takes the content out of events, and lets those of a certain age expire. */

import { DEPTH } from "@sealane/receipt/audit";
import { errorCode } from "@sealane/wire";
import { lastBefore } from "../checking/compare.js";
import { AuditError, misuse } from "../errors.js";
import { type Stored, seal } from "../events/event.js";
import { indexAll } from "../events/indexer.js";
import { search } from "../events/search.js";
import { type Found, numberedIn, storedAt } from "../events/stored.js";
import { readKept, summarize } from "../events/versions.js";
import { type Facts, factsSql, HAS_CONTENT, oldColumnsOf, TABLE_ID } from "../inference/claims.js";
import { readCover, readHolds, type StoredHold } from "../inference/person-holds.js";
import { readIndexedKinds } from "../inference/searchable.js";
import { flush } from "../ledger/relay.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { groupsOf, type Note, type OpenLog, signed, spansOf } from "../log.js";
import { NEW_HOLD } from "../sql/forgetting.js";
import { LIST } from "../sql/indexing.js";
import { type DryRun, type TableCount, Tally } from "./removal.js";
import { eventsPerVacuum, pack } from "./room.js";

export interface ExpireOptions extends Note, DryRun {
  readonly before: Date;
  /** Gets the result for each table. */
  readonly onReport?: (report: ExpiryReport) => void;
}

export interface Expiry {
  /** Events that have lost their content now, and old ones that a hold has kept. */
  readonly expired: number;
  readonly held: number;
}

export interface ExpiryReport {
  readonly tables: readonly TableCount[];
  /** The old events that a hold has kept whole. */
  readonly heldIn: readonly TableCount[];
  /** The old events that keep their row, because the table still had it at that time. */
  readonly rowsKeptIn: readonly TableCount[];
}

/**
 * The rows that the tables had at that time stay, without who wrote them and what was there before.
 * So the log can still be compared with the tables, and can prove them at any later date.
 */
export async function expire(log: OpenLog, now: Date, options: ExpireOptions): Promise<Expiry> {
  const { query } = log;
  const { before, dryRun, onReport } = options;
  if (before > now)
    throw misuse(new RangeError(`that time is in the future. The service's time is ${now.toISOString()}`));
  const last = await lastBefore(log, before);
  const [kinds, holds] = [await readIndexedKinds(log), await readHolds(query)];
  const kept = await readKept(log, before, last);
  const covers = await readCover(log, kinds, holds);
  const [expired, held, rows] = [new Tally(kinds), new Tally(kinds), new Tally(kinds)];
  const sql = {
    // Only a hold of a person reads more than the table.
    columns: `e.depth, ${holds.some(({ person }) => person !== null) ? factsSql(kinds) : `${TABLE_ID} as "tableId"`}`,
    where: `e.notice is null and ${HAS_CONTENT} and (e.at < $3::timestamptz) is not false`,
    clues: { lists: [...Object.values(LIST), ...kinds.tables.keys()] },
  };
  const notice = { what: "expire", facts: { before: before.toISOString() }, note: options, holds };
  const values = [before.toISOString(), oldColumnsOf(kinds)];
  const unvacuumedMax = eventsPerVacuum(await numberedIn(query));
  let unvacuumed = 0;
  for await (const found of search<Facts & { depth: number | null }>(query, last, sql, ...values)) {
    const free: Found[] = [];
    for (const event of found) {
      const isDue = event.depth === null || !kept.has(event.number);
      if (isDue && holds.some((hold) => covers(hold, event))) {
        held.add(event.tableId);
        continue;
      }
      if (kept.has(event.number)) rows.add(event.tableId);
      if (!isDue) continue;
      expired.add(event.tableId);
      free.push(event);
    }
    for (const group of dryRun === true ? [] : groupsOf(free, BATCH_EVENTS_MAX)) {
      await strip(log, group, ({ number, after }) => after !== null && kept.has(number), notice);
      unvacuumed += group.length;
      if (unvacuumed < unvacuumedMax) continue;
      await log.vacuum();
      unvacuumed = 0;
    }
  }
  await indexAll(log);
  if (dryRun !== true) {
    await summarize(log, before, last);
    await pack(log, last);
  }
  onReport?.({ tables: expired.counts, heldIn: held.counts, rowsKeptIn: rows.counts });
  return { expired: expired.sum, held: held.sum };
}

interface Decision {
  readonly what: string;
  readonly facts: object;
  readonly note: Note;
  /** The holds that the caller has respected. */
  readonly holds: readonly StoredHold[];
}

/**
 * Each group of events loses its content in one transaction with its notice.
 * @param notice - It is absent if the ledger already has that decision.
 * @throws {AuditError} `held` if a hold has begun meanwhile.
 */
export async function strip(
  log: OpenLog,
  found: readonly Found[],
  keepsRow: (event: Stored) => boolean,
  notice?: Decision,
): Promise<void> {
  const { query, signal } = log;
  const sql = `select strip($1::json, $2, $3::jsonb, $4, $5) ${notice === undefined ? "" : "from require_holds($6::jsonb)"}`;
  for await (const events of storedAt(query, found)) {
    signal.throwIfAborted();
    const stripped = events
      .toSorted((a, b) => a.number - b.number)
      .map((event) => {
        const depth = keepsRow(event) ? DEPTH.row : DEPTH.head;
        return { id: event.id, number: event.number, depth, seed: seal(event)?.seeds[depth] ?? null };
      });
    const numbers = (depth: number) =>
      spansOf(stripped.filter((each) => each.depth >= depth).map(({ number }) => number));
    const facts = { ...notice?.facts, events: numbers(DEPTH.head), kept: numbers(DEPTH.row) };
    await query(sql, stripped, notice?.what ?? null, facts, ...signed(notice?.note ?? {}), notice?.holds ?? null).catch(
      (cause: unknown) => {
        if (errorCode(cause) !== NEW_HOLD) throw cause;
        const what = "a hold has begun meanwhile, and nothing was removed since then. Run this again for the rest";
        throw new AuditError("held", what, { cause });
      },
    );
    // Until the ledger has the notice, a check takes these events for removed ones.
    if (notice !== undefined) await flush(log, signal);
  }
}
