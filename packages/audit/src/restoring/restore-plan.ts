/**
 * Finds how the events of a copy relate to those of the ledger. A dump may have events that got
 * their numbers only later. They must get the same ones, or an erased event would be sent again as
 * a new one.
 */
import type { Span } from "@sealane/receipt/audit";
import { compare, recorded } from "../checking/compare.js";
import type { Query } from "../database.js";
import { type Stored, seal } from "../events/event.js";
import { type Found, numberedIn, storedAt, storedFrom } from "../events/stored.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import type { OpenLog } from "../log.js";

/** About 50 MB. With a larger backlog in the copy, the ledger's later events are read again. */
const DIGESTS_MAX = 500_000;
const WAITING = `select id, id as number from (
    select unnest(ids) from holes union all select int8range(high + 1, null) from state
  ) as spans (span), lateral (
    select id from events where id >= greatest(lower(span), $1::bigint) and id < coalesce(upper(span), ${Number.MAX_SAFE_INTEGER})
    order by id limit ${BATCH_EVENTS_MAX}
  ) as e order by id limit ${BATCH_EVENTS_MAX}`;

export interface Plan {
  /** Up to this number the events are the same. */
  readonly agreed: number;
  /** The later events that the copy has, in their order. */
  readonly matched: readonly Run[];
  readonly lost: readonly Span[];
}

/** Events whose numbers and ids both follow each other. */
interface Run extends Found {
  count: number;
}

export async function planOf(log: OpenLog, until: Date): Promise<Plan> {
  let [agreed, last] = [{ number: 0, time: 0 }, 0];
  for await (const each of compare(log, { since: new Date(0), until })) {
    if ("page" in each) continue;
    last = each.number;
    if (each.sealed) agreed = each;
  }
  const matched: Run[] = [];
  for await (const ids of last > agreed.number ? digestsAfter(log.query, agreed.number) : []) {
    for await (const each of recorded(log, { since: new Date(agreed.time), until })) {
      if ("page" in each || each.number <= agreed.number) continue;
      const [id, run] = [ids.get(each.digest), matched.at(-1)];
      if (run !== undefined && run.number + run.count === each.number && run.id + run.count === id) run.count++;
      else if (id !== undefined) matched.push({ number: each.number, id, count: 1 });
    }
  }
  matched.sort((a, b) => a.number - b.number);
  const lost: Span[] = [];
  let next = agreed.number + 1;
  for (const { number, count } of [...matched, { number: last + 1, count: 0 }]) {
    if (number > next) lost.push([next, number - 1]);
    next = Math.max(next, number + count);
  }
  return { agreed: agreed.number, matched, lost };
}

/** Yields the events of the runs in groups. */
export function* matchesIn(runs: readonly Run[]): Generator<[number: number, id: number][]> {
  const group: [number, number][] = [];
  for (const { number, id, count } of runs)
    for (let step = 0; step < count; step++)
      if (group.push([number + step, id + step]) === BATCH_EVENTS_MAX) yield group.splice(0);
  if (group.length > 0) yield group;
}

/** Yields the ids of the copy's later events by their digests. It reuses the map. */
async function* digestsAfter(query: Query, agreed: number): AsyncGenerator<ReadonlyMap<string | undefined, number>> {
  const ids = new Map<string | undefined, number>();
  for await (const event of storedAfter(query, agreed)) {
    if (ids.set(seal(event)?.digest, Number(event.id)).size < DIGESTS_MAX) continue;
    yield ids;
    ids.clear();
  }
  if (ids.size > 0) yield ids;
}

async function* storedAfter(query: Query, agreed: number): AsyncGenerator<Stored> {
  yield* storedFrom(query, agreed + 1, await numberedIn(query));
  for (let last: number | undefined = 0; last !== undefined;) {
    const found: readonly Found[] = await query<Found>(WAITING, last + 1);
    for await (const events of storedAt(query, found)) yield* events;
    last = found.at(-1)?.id;
  }
}
