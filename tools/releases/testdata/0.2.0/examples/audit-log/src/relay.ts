/** Brings events from the database into the ledger, and their proofs back. */
import { setTimeout as delay } from "node:timers/promises";
import type { ApplicationClient } from "@sealane/client";
import { fromUtf8, utf8 } from "@sealane/wire";
import type { auditApp } from "./app.js";

export type AuditLedger = ApplicationClient<typeof auditApp>;

/** A `Pool` or `Client` of `pg` fits, and so does PGlite. */
export interface Database {
  query(sql: string, values?: unknown[]): Promise<{ rows: unknown[] }>;
}

const BATCH = 200;
const PAUSE_MS = 1_000;

/**
 * Sends the oldest events that have no proof yet. After a failure it can simply run again.
 * @returns how many there were.
 */
export async function relay(database: Database, ledger: AuditLedger): Promise<number> {
  const sql = "select id, event from audit_log where receipt is null order by number limit $1";
  const rows = (await database.query(sql, [BATCH])).rows as { id: string; event: string }[];
  const proven = await Promise.all(
    rows.map(async ({ id, event }) => {
      const { txId } = await ledger.call("PUT /events/:id", { params: { id }, body: { event } });
      const { receipt } = await ledger.receipt(txId, { claims: utf8(event) });
      return [id, txId, fromUtf8(receipt)];
    }),
  );
  for (const values of proven) {
    await database.query("update audit_log set tx_id = $2, receipt = $3 where id = $1", values);
  }
  return rows.length;
}

/** Relays until `signal` aborts. One such process for a database is enough, and two do no harm. */
export async function keepRelaying(database: Database, ledger: AuditLedger, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    if ((await relay(database, ledger)) < BATCH) await delay(PAUSE_MS, undefined, { signal }).catch(() => {});
  }
}
