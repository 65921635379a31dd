/**
 * Searches the events. The index only proposes some (sql/indexing.ts), and so does not replace a
 * condition. Each event that it does not cover is proposed too.
 */
import { literal, type Query } from "../database.js";
import { LIST, SCOPE, SLOTS_MAX } from "../sql/indexing.js";
import type { Found } from "./stored.js";

/** A search looks at this many events in one statement, and asks the index about this many. */
const SEARCH_EVENTS_MAX = 50_000;
const INDEXED_EVENTS_MAX = 4_000_000;
/** The limit keeps the planner to the index, whatever the statistics say. */
const EVENT = "lateral (select * from event_with(n.id) limit 1) as e";
const UNPACKED_EVENT = "lateral (select * from events where id = n.id limit 1) as e";

/** The slots of a layout end before its first "]", so they never fit this pattern. */
export const NO_SLOTS = "]";

/** The ids of events from `first` on, and below `end`. */
export interface Ids {
  readonly first: number;
  readonly end: number;
}

/** An event is proposed if it has any of these. */
export interface Clues {
  /** SQL for a `text[]`, and where an event may have one of those values in any spelling. */
  readonly values?: { readonly sql: string; readonly scopes: readonly number[] };
  /** SQL for a `text[]` of tags in hex. */
  readonly tags?: string;
  /** The ids of tables, or members of `LIST`. It stands for their events that have content. */
  readonly lists?: readonly number[];
  /** For some tables, their events without a person whose slots do not fit a pattern. */
  readonly lacking?: Readonly<Record<number, string>>;
  /** The lists also stand for their notices, and for their events without content. */
  readonly isAnyDepth?: boolean;
  /** The lists stand only for the events with these ids. */
  readonly ids?: readonly Ids[];
  /** The lists of tables stand only for the events that have a row from before their change. */
  readonly needsBefore?: boolean;
}

export function scopeOf(tableId: number, slot: number): number {
  return SLOTS_MAX * tableId + slot;
}

/** Finds notices by their `what`, and also each `truncate`. */
export function actionClues(...actions: string[]): Clues {
  return { values: actionTerms(...actions) };
}

export function actionTerms(...actions: string[]): NonNullable<Clues["values"]> {
  return { sql: `array[${actions.map(literal)}]`, scopes: [SCOPE.action] };
}

/** The index does not know the table of an event of release 0.3.0. */
export function tableClues(tables: readonly { readonly id: number }[]): Clues {
  return { lists: [LIST.release030, ...tables.map(({ id }) => id)] };
}

/** Like `tableClues`, for the events in which the trigger has recorded no person. */
export function personlessClues(tables: readonly { readonly id: number }[]): Clues {
  return { lists: [LIST.release030], lacking: Object.fromEntries(tables.map(({ id }) => [id, NO_SLOTS])) };
}

/** SQL for the `text[]` in a parameter that is a JSON list. */
export function textsSql(parameter: string): string {
  return `array(select json_array_elements_text(${parameter}::json))`;
}

/**
 * Looks at the events with the numbers up to `last`, in steps and in their order.
 * @param sql - More columns, and a condition. The event is `e`, and the values are `$3` and `$4`.
 * Each event that meets the condition must have one of the clues. Without clues, it reads all that
 * have content, and needs no migrated log.
 */
export async function* search<More>(
  query: Query,
  last: number,
  sql: { readonly columns?: string; readonly where: string; readonly clues?: Clues },
  ...values: unknown[]
): AsyncGenerator<readonly (Found & More)[], void> {
  const { where, clues } = sql;
  const columns = ["n.number", "n.id", sql.columns].filter(Boolean).join(", ");
  const event = clues === undefined ? UNPACKED_EVENT : EVENT;
  const select = (source: string) => `select ${columns} from ${source}, ${event} where ${where} order by 1`;
  for (let first = 1, most = INDEXED_EVENTS_MAX; first <= last;) {
    const range = [first, Math.min(last, first + most - 1)];
    const [step] = clues === undefined ? [] : await query<Step>(stepSql(clues), ...range, ...values);
    const end = step?.end ?? Math.min(last, first + SEARCH_EVENTS_MAX - 1);
    if (step === undefined) yield await query(select("numbered($1::bigint, $2::bigint) as n"), first, end, ...values);
    else if (step.ids !== null)
      yield await query(
        select("unnest($1::bigint[], $2::bigint[]) as n (number, id)"),
        step.numbers,
        step.ids,
        ...values,
      );
    // Where the index proposes many, the next step asks it about few.
    most = Math.min(INDEXED_EVENTS_MAX, 2 * Math.max(SEARCH_EVENTS_MAX, end - first));
    first = end + 1;
  }
}

/** The proposed events up to the number `end`, as two arrays of PostgreSQL. */
interface Step {
  readonly end: number;
  readonly numbers: string | null;
  readonly ids: string | null;
}

function stepSql(clues: Clues): string {
  return `with bound as materialized (
      select least($2::bigint, lower(${unindexedSql(clues, "$1::bigint", "$2::bigint")}) + ${SEARCH_EVENTS_MAX - 1}) as high
    ) select case count(*) when ${SEARCH_EVENTS_MAX} then max(number) else (table bound) end as "end",
      array_agg(number)::text as numbers, array_agg(coalesce(id, id_of(number)))::text as ids
    from (${proposedSql(clues, "$1::bigint", "(table bound)")} order by 1 limit ${SEARCH_EVENTS_MAX}) as n`;
}

/** Stands for the table `events` in a statement. It also has all events that wait for a number. */
export function eventsSql(clues: Clues): string {
  return `(select e.* from (
      select coalesce(id, id_of(number)) as id from (${proposedSql(clues, "1", "(select numbered from state)")}) as n
      union all select waiting(${Number.MAX_SAFE_INTEGER}) offset 0
    ) as n, ${EVENT} offset 0)`;
}

/** Like `eventsSql`, but it may miss events. It reads only as many as the statement asks for. */
export function someEventsSql(values: NonNullable<Clues["values"]>): string {
  return `(select e.* from (select id_of(with_terms(${hashesSql(values)}, 1, ${Number.MAX_SAFE_INTEGER})) as id) as n, ${EVENT} offset 0)`;
}

/** Like `someEventsSql`, for the lists of these clues. */
export function someListedSql(clues: Clues): string {
  return `(select e.* from (
      select (own).id from (select ${listsSql(clues, "1", `${Number.MAX_SAFE_INTEGER}`)} as own) as listed
    ) as n, ${EVENT} offset 0)`;
}

/** Like `eventsSql`, for a statement that needs one event of a long list. It repeats some. */
export function anyEventSql(clues: Clues): string {
  return `(select * from ${someListedSql(clues)} as e union all select * from ${eventsSql(clues)} as e)`;
}

/** It has each `number` once, and its `id` if that is at hand. */
function proposedSql(clues: Clues, low: string, high: string): string {
  const { values, tags, lists, lacking } = clues;
  const hashes = [
    ...(values === undefined ? [] : [hashesSql(values)]),
    ...(tags === undefined ? [] : [`array(select distinct tag_hash(decode(unnest(${tags}), 'hex')))`]),
  ];
  const sources = [
    `select own.* from unnest(${unindexedSql(clues, low, high)}) as span, numbered(lower(span), upper(span) - 1) as own`,
    hashes.length > 0 && `select with_terms(${hashes.join(" || ")}, ${low}, ${high}), null`,
    (lists ?? lacking) && `select * from ${listsSql(clues, low, high)}`,
  ];
  return `select number, max(id) as id from (${sources.filter(Boolean).join(" union all ")}) as proposed group by number`;
}

function listsSql(clues: Clues, low: string, high: string): string {
  const { lists = [], lacking, isAnyDepth = false, ids, needsBefore = false } = clues;
  const patterns = JSON.stringify({ ...lacking, ...Object.fromEntries(lists.map((id) => [id, null])) });
  const among = ids?.flatMap(({ first, end }) => (first < end ? `[${first},${end})` : [])) ?? "(,)";
  return `in_lists(${literal(patterns)}, ${!isAnyDepth}, '{${among}}', ${low}, ${high}, ${needsBefore})`;
}

function hashesSql({ sql, scopes }: NonNullable<Clues["values"]>): string {
  return `hashes_of(${sql}, '{${scopes}}')`;
}

function unindexedSql({ values }: Clues, low: string, high: string): string {
  return `unindexed('{${values?.scopes.filter((scope) => scope >= SLOTS_MAX) ?? ""}}', ${low}, ${high})`;
}
