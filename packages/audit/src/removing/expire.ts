/** Lets the events of a certain age expire. */

import { lastBefore } from "../checking/compare.js";
import { misuse } from "../errors.js";
import { HAS_CONTENT } from "../events/content.js";
import { indexAll } from "../events/indexer.js";
import { search } from "../events/search.js";
import { type Found, numberedIn } from "../events/stored.js";
import { readKept, summarize } from "../events/versions.js";
import { type Facts, oldColumnsOf } from "../inference/claims.js";
import { readIndexedKinds } from "../inference/searchable.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { groupsOf, type Note, type OpenLog } from "../log.js";
import { LIST } from "../sql/indexing.js";
import { coveredSql, readCover } from "./holds.js";
import { type DryRun, readHolds, type TableCount, Tally } from "./removal.js";
import { eventsPerVacuum, pack } from "./room.js";
import { strip } from "./strip.js";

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
    columns: `e.depth, ${coveredSql(kinds, holds)}`,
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
