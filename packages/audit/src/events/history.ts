/** Finds the events of one row. */

import { eventText } from "@sealane/receipt/audit";
import type { Query } from "../database.js";
import { AuditError } from "../errors.js";
import type { OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import { type Key, type Subject, tagOf } from "../tables/subject.js";
import { isWhole, type Stored, seal } from "./event.js";
import { OtherTags, TAG_NOTICES } from "./other-tags.js";
import { actionClues, eventsSql, search } from "./search.js";
import { storedAt } from "./stored.js";

/** Without the index, one statement looks at this many ids. */
const SEARCH_IDS_MAX = 200_000;

export interface HistoryEvent {
  /** JSON, as a report has it. Without content it has only its time, action and table. */
  readonly text: string;
  readonly hasContent: boolean;
}

/** It also has the events that still wait for the ledger, and each `truncate` of the table. */
export async function* historyOf(log: OpenLog, subject: Subject, key: Key): AsyncGenerator<HistoryEvent, void> {
  const tag = await tagOf(log.query, subject, key);
  const others = new OtherTags(tag);
  let transaction: Stored[] = [];
  for await (const ids of idsOf(log, subject, tag)) {
    for await (const events of storedAt(
      log.query,
      ids.map((id) => ({ id, number: id })),
    )) {
      for (const event of events) {
        others.add(event);
        if (event.notice !== null) continue;
        if (event.tx === null || event.tx !== transaction[0]?.tx) yield* transaction.splice(0).map(shown);
        transaction = inOrder(transaction, event);
      }
    }
  }
  yield* transaction.map(shown);
  const doubt = others.doubt(subject.table);
  if (doubt !== undefined) throw new AuditError("incomplete", doubt);
}

/** The ids ascend. The index finds those below the first event that has no number yet. */
async function* idsOf({ query, signal }: OpenLog, subject: Subject, tag: string): AsyncGenerator<readonly number[]> {
  const hasIndex = await isMigrated(query);
  const where = `table_id = any('{${await tablesCalled(query, subject, hasIndex)}}'::int[])
    and case when notice is not null then what = any('{${TAG_NOTICES}}')
      else decode($3, 'base64') in (from_tag, to_tag) or (what = 'truncate' and copies = 0) end`;
  const bounds = `select numbered, coalesce((select waiting(1)), high + 1) as "firstWaiting" from state`;
  const packed = `union all select id from packed_among(int8range($1::bigint, $2::bigint)) where ${where}`;
  const [{ numbered = 0, firstWaiting = 0 } = {}] = hasIndex
    ? await query<{ numbered: number; firstWaiting: number }>(bounds)
    : [];
  const clues = { ...actionClues("truncate", ...TAG_NOTICES), tags: "array[encode(decode($3, 'base64'), 'hex')]" };
  const ids: number[] = [];
  for await (const found of search(query, numbered, { where, clues }, tag)) {
    signal.throwIfAborted();
    for (const { id } of found) if (id < firstWaiting) ids.push(id);
  }
  yield ids.sort((a, b) => a - b);
  for (let first: number | null = firstWaiting; first !== null;) {
    signal.throwIfAborted();
    const [step]: readonly { ids: number[]; next: number | null }[] = await query(
      `select least((select min(id) from events where id >= $2::bigint)
           ${hasIndex ? ", (select id from packed_among(int8range($2::bigint, null)) limit 1)" : ""}) as next,
         array(select id from events where id >= $1::bigint and id < $2::bigint and ${where} ${hasIndex ? packed : ""} order by id) as ids`,
      first,
      first + SEARCH_IDS_MAX,
      tag,
    );
    yield step?.ids ?? [];
    first = step?.next ?? null;
  }
}

/** The ids of all tables that have had this name. A rebuild often renames the old one. */
async function tablesCalled(query: Query, { id, table }: Subject, hasIndex: boolean): Promise<number[]> {
  const notices = hasIndex
    ? eventsSql(actionClues("watch", "alter"))
    : "(select * from events where id = any(array(select floor from tables)))";
  const tables = await query<{ id: number }>(
    `select id from tables where id = $1::int or settings->>'table' = $2
     union select table_id from ${notices} as e where what in ('watch', 'alter') and notice is not null and table_name = $2`,
    id,
    table,
  );
  return tables.map((each) => each.id);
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
