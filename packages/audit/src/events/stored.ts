/** Reads events from the database. Its memory is bounded. */

import type { Query } from "../database.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { groupsOf, spansOf } from "../log.js";
import { readById } from "./by-id.js";
import type { Stored } from "./event.js";

/** Yields one event for each number from `first` to `last`, or until the log ends. */
export async function* storedFrom(query: Query, first: number, last: number): AsyncGenerator<Stored, void> {
  for (let next = first; next <= last;) {
    const end = Math.min(last, next + BATCH_EVENTS_MAX - 1);
    const batches = await query<{ last: number; ids: (number | null)[] }>(
      "select last, ids from batches where last between $1::bigint and $2::bigint order by last",
      next,
      end + BATCH_EVENTS_MAX - 1,
    );
    const wanted = batches
      .flatMap(({ last: top, ids }) => ids.map((id, index) => ({ number: top - ids.length + index + 1, id })))
      .filter(({ number }) => next <= number && number <= end);
    for await (const events of readById(query, wanted)) yield* events;
    next = (wanted.at(-1)?.number ?? last) + 1;
  }
}

/** An event without a number can take any. */
export interface Found {
  readonly number: number;
  readonly id: number;
}

/** Yields these events in their order, and in groups that are small enough for one statement. */
export async function* storedAt(query: Query, found: readonly Found[]): AsyncGenerator<readonly Stored[], void> {
  for (const group of groupsOf(found, BATCH_EVENTS_MAX)) yield* readById(query, group);
}

/** Like `storedAt`, for numbers that ascend. It reads only the batches near them. */
export async function* storedWith(query: Query, numbers: readonly number[]): AsyncGenerator<readonly Stored[], void> {
  for (const group of groupsOf(numbers, BATCH_EVENTS_MAX)) {
    const windows = new Map<number, string[]>();
    for (const [low, high] of spansOf(group)) {
      const window = Math.floor(low / BATCH_EVENTS_MAX);
      windows.set(window, [...(windows.get(window) ?? []), `[${low},${high}]`]);
    }
    const found = await query<Found>(
      `select n.* from unnest($1::int8multirange[]) as spans,
         lateral (select * from numbered(lower(spans), upper(spans) - 1) where number <@ spans offset 0) as n`,
      `{${[...windows.values()].map((spans) => `"{${spans}}"`)}}`,
    );
    const ids = new Map(found.map(({ number, id }) => [number, id]));
    yield* readById(
      query,
      group.map((number) => ({ number, id: ids.get(number) ?? null })),
    );
  }
}

export async function numberedIn(query: Query): Promise<number> {
  const [state] = await query<{ numbered: number }>("select numbered from state");
  return state?.numbered ?? 0;
}
