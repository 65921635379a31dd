/** Finds a table and a row that a person has named, and the events of that row. */
import { eventText } from "@sealane/receipt/audit";
import { errorCode, safeText } from "@sealane/wire";
import type { Query } from "./database.js";
import { AuditError } from "./errors.js";
import { isWhole, type Stored, seal } from "./event.js";
import type { OpenLog } from "./log.js";
import { storedAt } from "./stored.js";

/** The value of the primary key, or its values in their order. */
export type Key = string | number | bigint | readonly (string | number | bigint)[];

export interface HistoryEvent {
  /** JSON, as an auditor's file has it. Without content it has only its time, action and table. */
  readonly text: string;
  readonly hasContent: boolean;
}

export interface Subject {
  readonly id: number;
  /** With its schema. */
  readonly table: string;
  readonly isWatched: boolean;
}

/** One statement of a search looks at this many ids. */
const SEARCH_IDS_MAX = 200_000;

/** A table that is gone or was renamed is found by its earlier name too. */
export async function findTable(query: Query, plainQuery: Query, name: string): Promise<Subject> {
  const [own] = await plainQuery<{ oid: string | null }>(
    "select pg_catalog.to_regclass($1)::oid::text as oid",
    name,
  ).catch((error: unknown) => {
    if (errorCode(error) === "42501") return []; // A relay needs no rights to the schema.
    throw error;
  });
  const [found] = await query<Subject>(
    `select id, settings->>'table' as table, ended is null as "isWatched" from tables as t
     where relation_of(t) = $1::oid or names && array[$2, 'public.' || $2] order by relation_of(t) = $1::oid is not true, id desc limit 1`,
    own?.oid ?? null,
    name,
  );
  if (found === undefined) throw new AuditError("not-watched", `the log has never watched a table "${safeText(name)}"`);
  return found;
}

/** In base64. */
export async function tagOf(query: Query, { id }: Subject, key: Key): Promise<string> {
  const sql =
    "select encode(tag_of(settings, array(select json_array_elements_text($2::json))), 'base64') as tag from tables where id = $1::int";
  const [row] = await query<{ tag: string }>(sql, id, [key].flat().map(String));
  return row?.tag ?? "";
}

/** It also has the events that still wait for the ledger, and each `truncate` of the table. */
export async function* historyOf(
  { query, signal }: OpenLog,
  subject: Subject,
  key: Key,
): AsyncGenerator<HistoryEvent, void> {
  const tag = await tagOf(query, subject, key);
  let transaction: Stored[] = [];
  for (let first: number | null = 0; first !== null; ) {
    signal.throwIfAborted();
    const [step]: readonly { ids: number[]; next: number | null }[] = await query(
      `select (select min(id) from events where id >= $1::bigint + ${SEARCH_IDS_MAX}) as next, array(
         select id from events where id >= $1::bigint and id < $1::bigint + ${SEARCH_IDS_MAX} and notice is null
           and table_id in (select id from tables where id = $2::int or settings->>'table' = $4)
           and (decode($3, 'base64') in (from_tag, to_tag) or (what = 'truncate' and copies = 0)) order by id) as ids`,
      first,
      subject.id,
      tag,
      subject.table,
    );
    for await (const events of storedAt(query, step?.ids.map((id) => ({ id, number: id })) ?? [])) {
      for (const event of events) {
        if (event.tx === null || event.tx !== transaction[0]?.tx) yield* transaction.splice(0).map(shown);
        transaction = inOrder(transaction, event);
      }
    }
    first = step?.next ?? null;
  }
  yield* transaction.map(shown);
}

/** An event that was overtaken belongs before the one that has changed its row. */
function inOrder(earlier: Stored[], event: Stored): Stored[] {
  const next = event.rank === "-1" ? earlier.findIndex(({ before }) => `${before}` === `${event.after}`) : -1;
  earlier.splice(next < 0 ? earlier.length : next, 0, event);
  return earlier;
}

function shown(event: Stored): HistoryEvent {
  return { text: eventText(seal(event)?.layers ?? []), hasContent: isWhole(event) };
}
