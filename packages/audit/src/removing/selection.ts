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

const HINTS: Readonly<Record<string, string>> = {
  "42P01": ". Name each table with its schema",
  "42P02": ". Give a value for it",
  "42P11": ". Give one statement",
  "42883": ". Each value is a text, and a function or an operator may need its schema",
};
/** The texts with which a query compares the column "table", unless it joins them to others. */
const TABLE_IS = /(?:"table"|\.table)\s*(?:=|in\s*\()\s*((?:'(?:[^']|'')*'(?![\s']*\|)\s*,?\s*)+)/gi;
const TABLES_NAMED_MAX = 20;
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
  await requireTables(log, select);
  const [{ numbers = "{}" } = {}] = await log
    .slowQuery<{ numbers: Numbers }>(RUN, select, values, trimmed)
    .catch((cause: unknown) => {
      if (fieldsOf(cause).severity !== "ERROR") throw cause;
      const hint = HINTS[errorCode(cause) ?? ""] ?? "";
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

/** How many events with content one table has. */
export interface Count {
  readonly tableId: number | null;
  readonly events: number;
}

/** @param numbers - Default: all events. */
export function countsAmong({ slowQuery }: OpenLog, numbers?: Numbers): Promise<readonly Count[]> {
  const source = numbers === undefined ? `events as e where e.notice is null and ${HAS_CONTENT}` : SELECTED;
  return slowQuery(`select ${TABLE_ID} as "tableId", count(*) as events from ${source} group by 1`, numbers ?? null);
}

/** For the id of each table, its name in the view. */
export async function readTableNames({ slowQuery }: OpenLog): Promise<ReadonlyMap<number | null, string>> {
  const rows = await slowQuery<{ id: number; name: string }>("select id, name from lineages() order by 2");
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** It has each table, also without events. Null stands for the events of programs. */
export function byName(
  names: ReadonlyMap<number | null, string>,
  counts: readonly Count[],
): Map<string | null, number> {
  const sums = new Map<string | null, number>([...names.values()].map((name) => [name, 0]));
  for (const { tableId, events } of counts) {
    const name = names.get(tableId) ?? null;
    sums.set(name, (sums.get(name) ?? 0) + events);
  }
  return sums;
}

/** With a wrong name, one part of a query would select nothing, and the rest would succeed. */
async function requireTables(log: OpenLog, select: string): Promise<void> {
  const known = new Set((await readTableNames(log)).values());
  for (const [, list = ""] of select.replace(/^\s*--.*/gm, "").matchAll(TABLE_IS))
    for (const [, text = ""] of list.matchAll(/'((?:[^']|'')*)'/g)) {
      if (known.has(text.replaceAll("''", "'"))) continue;
      const all = [...known].slice(0, TABLES_NAMED_MAX).map((name) => `'${name}'`);
      const more = known.size > TABLES_NAMED_MAX ? ", and more" : "";
      throw new AuditError("bad-query", safeText(`the view has no table '${text}'. It has ${all.join(", ")}${more}`));
    }
}
