/**
 * Reads events by their ids. The relay does so for each event, so the database does as little as it
 * can: it walks its index once for each span of ids.
 */
import type { Query } from "../database.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { spansOf } from "../log.js";
import { isMigrated } from "../migrated.js";
import { BLOCK_IDS } from "../sql/packing.js";
import type { Stored } from "./event.js";
import { eventsIn, type Group, groupsSql, NO_EVENT, type Unnumbered } from "./event-groups.js";

/** The events of one query have about this size at most, unless it returns only one. */
const READ_BYTES_MAX = 8_000_000;
const SMALL_BYTES_MAX = READ_BYTES_MAX / BATCH_EVENTS_MAX;
const BYTES = "coalesce(e.bytes, octet_length(e.event), 0)";
/** The order and the limit keep the planner to the index, whatever the statistics say. */
const EVENTS = `unnest($1::bigint[], $2::bigint[]) as span (low, high),
  lateral (select * from events where id between low and high order by id limit ${BATCH_EVENTS_MAX}) as e`;
const PACKED = `(select block, range_agg(int8range(low, high + 1)) as ids
    from unnest($1::bigint[], $2::bigint[]) as span (low, high), generate_series(low & -${BLOCK_IDS}, high, ${BLOCK_IDS}) as block
    group by block) as blocks, packed_in(block, ids) as e`;

/** A lost event has no id. */
interface Wanted {
  readonly number: number;
  readonly id: number | null;
}

/** Yields one event for each of up to 1,000, in their order and in groups of a bounded size. */
export async function* readById(query: Query, wanted: readonly Wanted[]): AsyncGenerator<readonly Stored[], void> {
  const small = await read(query, wanted, SMALL_BYTES_MAX);
  const others = wanted.filter(({ id }) => !small.has(id));
  const sizes = await select<{ id: number | null; bytes: number }>(
    query,
    `select id, ${BYTES} as bytes from ${EVENTS}`,
    others,
  );
  const bytesOf = new Map(sizes.map(({ id, bytes }) => [id, bytes]));
  let [start, bytes] = [0, 0];
  for (const [index, { id }] of wanted.entries()) {
    bytes += bytesOf.get(id) ?? 0;
    if (bytes < READ_BYTES_MAX && index < wanted.length - 1) continue;
    const part = wanted.slice(start, index + 1);
    const large = await read(
      query,
      part.filter((each) => bytesOf.has(each.id)),
      null,
    );
    // An expiry may move an event meanwhile, so the packs come last.
    const absent = part.filter((each) => !small.has(each.id) && !large.has(each.id));
    const packed = absent.length > 0 && (await isMigrated(query)) ? await read(query, absent, null, PACKED) : undefined;
    yield part.map(({ number, id }) => ({
      ...(small.get(id) ?? large.get(id) ?? packed?.get(id) ?? NO_EVENT),
      number,
    }));
    [start, bytes] = [index + 1, 0];
  }
}

async function read(
  query: Query,
  wanted: readonly Wanted[],
  bytesMax: number | null,
  events = EVENTS,
): Promise<Map<number | null, Unnumbered>> {
  const sql = groupsSql(`${events} where (${BYTES} > $3::int) is not true`);
  const groups = await select<Group>(query, sql, wanted, bytesMax);
  return new Map(groups.flatMap(eventsIn).map((event) => [Number(event.id), event]));
}

async function select<Row>(query: Query, sql: string, wanted: readonly Wanted[], ...values: unknown[]) {
  const spans = spansOf(wanted.flatMap(({ id }) => id ?? []).sort((a, b) => a - b));
  if (spans.length === 0) return [];
  return query<Row>(sql, `{${spans.map(([low]) => low)}}`, `{${spans.map(([, high]) => high)}}`, ...values);
}
