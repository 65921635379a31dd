/**
 * Brings the digests of events into the ledger. It keeps no state: it asks the ledger how far the
 * log goes, and the database for what follows. It may be killed at any time, and several may run.
 */

import { setTimeout as delay } from "node:timers/promises";
import { type Client, ClientError } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import type { Query } from "./database.js";
import { BATCH_ERASED_MAX, BATCH_EVENTS_MAX } from "./limits.js";

const POLL_MS = 500;
const RETRY_MS_MAX = 30_000;
/** Stands for an event that was deleted before it was sent. No event has this digest. */
const NO_DIGEST = Buffer.alloc(32).toString("base64");

export interface Log {
  readonly name: string;
  readonly query: Query;
  readonly ledger: Client;
}

/** Returns once the ledger has every event that was committed before the call. */
export async function flush({ name: log, query, ledger }: Log, signal: AbortSignal): Promise<void> {
  // The first batch may be one that got its numbers before this call.
  for (let isFirst = true; ; isFirst = false) {
    const count = await countOf({ name: log, ledger }, signal);
    const sql = "select * from sealane_audit.take($1)";
    const rows = await query<{ digest: string | null; erased: string | null }>(sql, count);
    if (rows.length === 0) return;
    const body = { first: count + 1, digests: [] as string[], erased: [] as number[] };
    for (const row of rows) {
      const erased: number[] = JSON.parse(row.erased ?? "[]");
      if (body.erased.length + erased.length > BATCH_ERASED_MAX) break;
      body.digests.push(row.digest ?? NO_DIGEST);
      body.erased.push(...erased);
    }
    try {
      await ledger.call("POST /audit/logs/:log", { params: { log }, body, signal });
    } catch (error) {
      if (error instanceof ClientError && error.code === "conflict") continue; // another relay was faster
      throw error;
    }
    if (!isFirst && body.digests.length === rows.length && rows.length < BATCH_EVENTS_MAX) return;
  }
}

/** Relays until `signal` aborts. After a failure it reports the error, waits and tries again. */
export async function keepRelaying(log: Log, signal: AbortSignal, onError: (error: unknown) => void): Promise<void> {
  for (let pauseMs = POLL_MS; !signal.aborted; ) {
    try {
      await flush(log, signal);
      pauseMs = POLL_MS;
    } catch (error) {
      if (signal.aborted) return;
      onError(error);
      pauseMs = Math.min(2 * pauseMs, RETRY_MS_MAX);
    }
    await delay(pauseMs, undefined, { signal }).catch(() => {});
  }
}

/** How many events the ledger has. */
export async function countOf({ name: log, ledger }: Omit<Log, "query">, signal: AbortSignal): Promise<number> {
  const { count } = fieldsOf(await ledger.call("GET /audit/logs/:log", { params: { log }, signal }));
  if (typeof count === "number" && Number.isSafeInteger(count) && count >= 0) return count;
  throw new TypeError("the service does not run the application of audit logs");
}
