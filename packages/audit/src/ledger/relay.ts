/**
 * Brings the digests of events into the ledger. It keeps no state: it asks the ledger how far the
 * log goes, and the database for what follows. It may be killed at any time, and several may run.
 */

import { setTimeout as delay } from "node:timers/promises";
import { ClientError } from "@sealane/client";
import { DEPTH } from "@sealane/receipt/audit";
import { errorCode, fieldsOf } from "@sealane/wire";
import type { Query } from "../database.js";
import { copyError } from "../errors.js";
import { type Sealed, type Stored, seal } from "../events/event.js";
import { indexAfterBatch } from "../events/indexer.js";
import { storedFrom } from "../events/stored.js";
import { LAYER_CHARS_MAX } from "../limits.js";
import { type Head, headOf, type Log, spansOf } from "../log.js";
import { NOT_THE_LOG } from "../sql/numbering.js";

const RETRY_MS_MAX = 30_000;
/** Stands for an event that was deleted before it was sent. No event has this digest. */
const NO_DIGEST = Buffer.alloc(32).toString("base64");
const WHO_CHARS_MAX = 200;

/** Returns once the ledger has every event that was committed before the call. */
export async function flush(log: Log, signal: AbortSignal): Promise<void> {
  const { name, query, ledger } = log;
  for (;;) {
    const head = await headOf(log, signal);
    const batch = await take(log, head);
    if (batch === undefined) return;
    const body = {
      first: head.count + 1,
      mark: batch.mark,
      erased: [],
      digests: [] as string[],
      notices: [] as object[],
      ...(head.indexedFrom !== undefined && { openings: [] as (string[] | null)[] }),
    };
    for await (const event of storedFrom(query, body.first, batch.last)) {
      const sealed = seal(event);
      body.digests.push(sealed?.digest ?? NO_DIGEST);
      body.openings?.push(openingOf(sealed));
      if (event.notice !== null || event.oldErased !== null) body.notices.push(await noticeOf(query, event));
    }
    try {
      await ledger.call("POST /audit/logs/:log", { params: { log: name }, body, signal });
    } catch (error) {
      if (error instanceof ClientError && error.code === "conflict") continue; // another relay was faster
      throw error;
    }
    await indexAfterBatch(log, body.first, batch.last);
    // This call has made that batch, and left nothing out. Under load there is always one more.
    if (batch.is_last) return;
  }
}

/**
 * @param mayNumber - With false, it only compares.
 * @throws {AuditError} `copy` unless the ledger's events are the first ones of this database.
 */
export async function take({ name, query }: Log, { count, mark }: Head, mayNumber = true) {
  const sql = "select * from take($1::bigint, $2::uuid, $3::boolean)";
  const [batch] = await query<{ last: number; mark: string; is_last: boolean }>(sql, count, mark, mayNumber).catch(
    (error: unknown) => {
      throw errorCode(error) === NOT_THE_LOG ? copyError(name) : error;
    },
  );
  return batch;
}

/** Runs until `signal` aborts. After a failure it reports the error, and waits longer. */
export async function repeat(
  work: () => Promise<unknown>,
  everyMs: number,
  signal: AbortSignal,
  onError: (error: unknown) => void,
): Promise<void> {
  for (let pauseMs = everyMs; !signal.aborted;) {
    try {
      await work();
      pauseMs = everyMs;
    } catch (error) {
      if (signal.aborted) return;
      onError(error);
      pauseMs = Math.min(2 * pauseMs, RETRY_MS_MAX);
    }
    await delay(pauseMs, undefined, { signal }).catch(() => {});
  }
}

/** Shows the ledger the table and the tags of an event, for its index. */
function openingOf(sealed: Sealed | undefined): string[] | null {
  const [seed, layers = []] = [sealed?.seeds[DEPTH.tags], sealed?.layers.slice(0, DEPTH.tags)];
  return seed !== undefined && layers.every(({ length }) => length <= LAYER_CHARS_MAX) ? [seed, ...layers] : null;
}

async function noticeOf(query: Query, event: Stored): Promise<object> {
  const { number, at, what, who, login, tableId, table, notice, oldErased } = event;
  if (oldErased !== null) {
    const sql =
      "select number from numbered(1, $1::bigint) where id in (select json_array_elements_text($2::json)::bigint) order by 1";
    const erased = await query<{ number: number }>(sql, number, oldErased);
    return { number, what: "erase", events: spansOf(erased.map((each) => each.number)) };
  }
  // Release 0.3.0 did not record who had erased.
  if ("isRepeated" in factsIn(notice)) return { ...factsIn(notice), number, what };
  const subject = { ...(tableId !== null && { tableId: Number(tableId) }), ...(table !== null && { table }) };
  return {
    ...factsIn(notice),
    number,
    at,
    what,
    who: [...(who ?? login ?? "")].slice(0, WHO_CHARS_MAX).join(""),
    ...subject,
  };
}

/** A damaged notice must not stop the log. */
export function factsIn(notice: string | null): object {
  try {
    return fieldsOf(JSON.parse(notice ?? ""));
  } catch {
    return {};
  }
}
