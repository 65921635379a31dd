/** Reads events from the database. Its memory is bounded. */
import type { Query } from "./database.js";
import { COLUMNS, type Stored } from "./event.js";
import { BATCH_EVENTS_MAX } from "./limits.js";

/** The events of one query have about this size at most, unless it returns only one. */
const READ_BYTES_MAX = 8 * 1024 * 1024;
const NAMES = Object.keys(COLUMNS);
/** One array of texts costs the database much less than an object. */
const TEXTS = `array[${[...Object.values(COLUMNS), "cardinality(e.before)", "cardinality(e.after)"].map((sql) => `${sql}::text`)}]
  || e.before || e.after`;
/** The limit keeps the planner to the index, whatever the statistics say. */
const EVENT = "lateral (select * from events where id = n.id limit 1) as e";

/** Yields one event for each number from `first` to `last`, or until the log ends. */
export async function* storedFrom(query: Query, first: number, last: number): AsyncGenerator<Stored, void> {
  for (let next = first; next <= last; ) {
    const end = Math.min(last, next + BATCH_EVENTS_MAX - 1);
    const events = await read(query, "numbered($1::bigint, $2::bigint)", next, end);
    yield* events;
    next = (events.at(-1)?.number ?? last) + 1;
  }
}

/** An event without a number can take any. */
export interface Found {
  readonly number: number;
  readonly id: number;
}

/** Yields these events in their order, and in groups that are small enough for one statement. */
export async function* storedAt(query: Query, found: readonly Found[]): AsyncGenerator<readonly Stored[], void> {
  for (let at = 0; at < found.length; ) {
    const chosen = found.slice(at, at + BATCH_EVENTS_MAX);
    const events = await read(
      query,
      "(select * from json_to_recordset($1::json) as given (number bigint, id bigint))",
      chosen.map(({ id }, index) => ({ number: index, id })),
    );
    yield events.map((event, index) => ({ ...event, number: chosen[index]?.number ?? 0 }));
    at += events.length;
  }
}

export async function numberedIn(query: Query): Promise<number> {
  const [state] = await query<{ numbered: number }>("select numbered from state");
  return state?.numbered ?? 0;
}

async function read(query: Query, source: string, ...values: unknown[]): Promise<Stored[]> {
  const rows = await query<{ n: number; t: (string | null)[] }>(
    `select place as n, ${TEXTS} as t from (
       select n.number as place, e.*, sum(coalesce(bytes, octet_length(event), 0))
         over (order by n.number rows between unbounded preceding and 1 preceding) as earlier
       from ${source} as n left join ${EVENT} on true
     ) as e where coalesce(earlier, 0) < ${READ_BYTES_MAX} order by place`,
    ...values,
  );
  return rows.map(({ n: number, t: texts }) => {
    const [beforeCount = null, afterCount = null] = texts.slice(NAMES.length);
    const middle = NAMES.length + 2 + Number(beforeCount);
    const event: Record<string, unknown> = {
      number,
      before: beforeCount === null ? null : texts.slice(NAMES.length + 2, middle),
      after: afterCount === null ? null : texts.slice(middle),
    };
    for (const [index, name] of NAMES.entries()) event[name] = texts[index];
    return event as Stored; // It has each name of COLUMNS.
  });
}
