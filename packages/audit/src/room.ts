/**
 * Frees the room of expired events while an expiry runs. PostgreSQL writes the rest of each event
 * as a new row, and those rows can take the place of the old ones only after a vacuum.
 */

import { errorCode } from "@sealane/wire";
import { type Database, queryWithin } from "./database.js";
import { QUERY_CANCELED } from "./steps.js";

/** A vacuum reads the whole index of the ids. So it is due only after a share of the log. */
const VACUUMS_MAX = 32;
const VACUUM_EVENTS_MIN = 2_000;
const TABLES = ["events", "index_terms", "index_lists"].map((name) => `sealane_audit.${name}`);
/** To shorten a file, it would take a lock that stops the writers. */
const VACUUM = `vacuum (skip_locked, truncate false) ${TABLES.join(", ")}`;

/** After how many expired events a log of this length needs the next vacuum. */
export function eventsPerVacuum(numbered: number): number {
  return Math.max(VACUUM_EVENTS_MIN, Math.ceil(numbered / VACUUMS_MAX));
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
