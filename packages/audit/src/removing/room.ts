/**
 * Frees the room of expired events while an expiry runs. PostgreSQL writes the rest of each event
 * as a new row, and those rows can take the place of the old ones only after a vacuum. In the end,
 * they move into packs (sql/packing.ts).
 */

import { errorCode } from "@sealane/wire";
import { type Database, queryWithin } from "../database.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import type { OpenLog } from "../log.js";
import { QUERY_CANCELED, stepsOf } from "../tables/steps.js";

/** A vacuum reads the whole index of the ids. So it is due only after a share of the log. */
const VACUUMS_MAX = 32;
const VACUUM_EVENTS_MIN = 2_000;
const TABLES = ["events", "tallies", "index_terms", "index_lists"].map((name) => `sealane_audit.${name}`);
/** To shorten a file, it would take a lock that stops the writers. */
const VACUUM = `vacuum (skip_locked, truncate false) ${TABLES.join(", ")}`;

/** After how many expired events a log of this length needs the next vacuum. */
export function eventsPerVacuum(numbered: number): number {
  return Math.max(VACUUM_EVENTS_MIN, Math.ceil(numbered / VACUUMS_MAX));
}

/** Packs the erased and expired events up to the number `last`, unless they still have a row. */
export async function pack(log: OpenLog, last: number): Promise<void> {
  // An event of a long transaction has a lower id than those before it.
  const sql = `select coalesce(max(id), 0) as top from numbered($1::bigint - ${BATCH_EVENTS_MAX}, $1::bigint)`;
  const [{ top = 0 } = {}] = await log.query<{ top: number }>(sql, last);
  let step: { next: number | null; packed: number } = { next: 0, packed: 0 };
  let packed = 0;
  while (step.next !== null)
    for await (step of stepsOf<typeof step>(log, "pack_step($1::bigint, $2::bigint)", step.next, top))
      packed += step.packed;
  if (packed >= eventsPerVacuum(last)) await log.vacuum();
}

/**
 * It leaves the work to autovacuum after a `statement_timeout`, and on a single connection. There
 * it would abort a transaction that the application has open.
 */
export async function vacuum(database: Database, timeoutMs: number): Promise<void> {
  if (!("idleCount" in database)) return;
  const query = queryWithin(database, timeoutMs);
  await query(VACUUM).catch((error: unknown) => {
    if (errorCode(error) !== QUERY_CANCELED) throw error;
  });
}
