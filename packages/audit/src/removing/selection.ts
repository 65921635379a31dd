/** Runs a user's query over the view `versions` (sql/selecting.ts). */
import { errorCode, errorMessage, fieldsOf, safeText } from "@sealane/wire";
import { AuditError, misuse } from "../errors.js";
import { HAS_CONTENT, TABLE_ID } from "../events/content.js";
import { numberedIn } from "../events/stored.js";
import { SELECTION_VALUES_MAX } from "../limits.js";
import type { OpenLog } from "../log.js";

/** A query that says which events you mean. */
export interface Selection {
  /** One statement of SQL. It reads `sealane_audit.versions`, and gives a column `number`. */
  readonly select: string;
  /** The texts for `$1`, `$2` and so on. */
  readonly values?: readonly string[] | undefined;
}

/** The numbers of some events, as PostgreSQL prints an `int8multirange`: `{[4,6),[9,10)}`. */
export type Numbers = string;

/** The events with content among the `Numbers` in `$1`. Each is `e`, and its number `n.number`. */
export const SELECTED = `numbered_among($1::int8multirange) as n, lateral (select * from events where id = n.id limit 1) as e
  where e.notice is null and ${HAS_CONTENT}`;

const UNDEFINED_TABLE = "42P01";
const RUN = `select coalesce(range_agg(span), '{}')::text as numbers from (
    select int8range(min(number), max(number) + 1) from (
      select number, number - dense_rank() over (order by number) as run
      from selected_by($1, array(select json_array_elements_text($2::json)), $3) as number
    ) as own group by run) as spans (span)`;

/** @throws {TypeError} A value that is missing or unused would select other events in silence. */
export function requireSelection({ select, values = [] }: Selection): Selection {
  const isText = (text: unknown) => typeof text === "string" && !text.includes("\0");
  if (!isText(select) || select.trim() === "") throw misuse(new TypeError('"select" must be a query in SQL'));
  if (!Array.isArray(values) || values.length > SELECTION_VALUES_MAX || !values.every(isText))
    throw misuse(new TypeError(`"values" must be a list of at most ${SELECTION_VALUES_MAX} texts`));
  // It is most often a variable that nobody has set, and can match every event.
  if (values.includes("")) throw misuse(new TypeError("a value of the query is empty"));
  const unused = values.findIndex((_, index) => !select.includes(`$${index + 1}`));
  if (unused >= 0) throw misuse(new TypeError(`the query has no $${unused + 1}, but you have given a value for it`));
  return { select, values };
}

/**
 * @param trimmed - The query sees only the new row of these events, and not who has written it.
 * @throws {AuditError} `bad-query`.
 */
export async function selectedBy(log: OpenLog, selection: Selection, trimmed: Numbers = ""): Promise<Numbers> {
  const { select, values = [] } = selection;
  const [{ numbers = "{}" } = {}] = await log
    .slowQuery<{ numbers: Numbers }>(RUN, select, values, trimmed)
    .catch((cause: unknown) => {
      if (fieldsOf(cause).severity !== "ERROR") throw cause;
      const hint = errorCode(cause) === UNDEFINED_TABLE ? ". Name each table with its schema" : "";
      throw new AuditError("bad-query", `the query has failed: ${safeText(errorMessage(cause))}${hint}`, { cause });
    });
  const last = await numberedIn(log.query);
  for (const [first, end] of spansIn(numbers))
    if (first < 1 || end > last)
      throw new AuditError("bad-query", `the query gives the number ${first < 1 ? first : end}, which no event has`);
  return numbers;
}

/** Yields the first and the last number of each span. */
export function* spansIn(numbers: Numbers): Generator<[number, number]> {
  for (const [, first, end] of numbers.matchAll(/(-?\d+),(-?\d+)/g)) yield [Number(first), Number(end) - 1];
}

export function numbersOf(spans: readonly (readonly [number, number])[]): Numbers {
  return `{${spans.map(([first, last]) => `[${first},${last + 1})`)}}`;
}

/** How many events with content there are under one name of one table. */
export interface Count {
  readonly tableId: number | null;
  readonly name: string | null;
  readonly events: number;
}

/** @param numbers - Default: all events. */
export function countsAmong({ slowQuery }: OpenLog, numbers?: Numbers): Promise<readonly Count[]> {
  const source = numbers === undefined ? `events as e where e.notice is null and ${HAS_CONTENT}` : SELECTED;
  const sql = `select ${TABLE_ID} as "tableId", e.table_name as name, count(*) as events from ${source} group by 1, 2`;
  return slowQuery(sql, numbers ?? null);
}

/** Says which table the view shows for an event. It is null for one of a program. */
export type TableOf = (event: Omit<Count, "events">) => string | null;

export async function readTableNames({ query }: OpenLog): Promise<{ watched: string[]; tableOf: TableOf }> {
  const rows = await query<{ id: number; name: string | null; table: string; isWatched: boolean }>(
    `select own.id, name, settings->>'table' as table, ended is null as "isWatched"
     from (select * from successors() union all select id, null, id from tables) as own join tables as t on t.id = successor`,
  );
  const tables = new Map(rows.map(({ id, name, table }) => [`${id} ${name}`, table]));
  return {
    watched: rows.flatMap(({ table, isWatched }) => (isWatched ? table : [])),
    tableOf: ({ tableId, name }) => tables.get(`${tableId} ${name}`) ?? tables.get(`${tableId} null`) ?? null,
  };
}
