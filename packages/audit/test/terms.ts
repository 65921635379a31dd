/** What the tests of the index share. */
import { expect } from "vitest";

export const ALL_EVENTS = "(table events union all select * from packed_among('[0,)'))";

/** The index must have no term that its events have lost, and lack none that they have. */
export async function expectExactIndex({ owner }): Promise<void> {
  const [, { rows }] = await owner.query(`set local search_path = sealane_audit;
    with stored as (
      select array[(part - 1) / 32768 * 32768 + 1 + unnest(places), unnest(hashes)] as term from index_terms
    ), due as (
      select terms_of(json_agg(n)) as term from state, numbered(1, numbered) as n
    ) (select 'extra', term from stored except select 'extra', term from due) union all
      select 'missing', term from (table due except table stored) as own, part_of(term[1]) where not is_stale limit 5`);
  expect(rows).toEqual([]);
}

export async function listOf<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
}
