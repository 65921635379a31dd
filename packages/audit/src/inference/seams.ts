/**
 * Asks the values whether a row is still the same after a change that no trigger has seen. Its key
 * cannot say that, because a migration can give it to another row.
 */
import type { Query } from "../database.js";
import { type Kinds, personColumn } from "./kinds.js";
import type { LooseEnd } from "./loose-ends.js";
import type { Event, Seam } from "./tag-events.js";

export const COLUMNS_OF_LAYOUT =
  "rows from (json_array_elements_text(layout::json->0), json_array_elements_text(layout::json->1)) as c (slot, name)";

/** @returns The id of `next` for each seam at which more than the person has changed. */
export async function breaksAmong(slowQuery: Query, kinds: Kinds, seams: readonly Seam[]): Promise<number[]> {
  if (seams.length === 0) return [];
  const breaks = await slowQuery<{ id: number }>(
    `select e.id from json_to_recordset($1::json) as seam (previous bigint, next bigint, slots int[]),
       lateral (select * from events where id = next limit 1) as e,
       lateral (select e.before, e.after where what = 'found'
         union all select after, e.before from events where id = previous and e.what <> 'found' limit 1) as pair (was, vals)
     where was is not null and vals is not null and ${restSql("was", "slots")} <> ${restSql("vals", "slots")}`,
    seams.map(({ previous, next }) => ({
      previous: previous?.id,
      next: next.id,
      slots: otherSlots(kinds, next).filter((slot) => previous?.slots?.includes(slot) !== false),
    })),
  );
  return breaks.map(({ id }) => id);
}

/**
 * Gives each end a digest of its values, apart from the key and the person. Only the columns count
 * that all have under one name, because a rebuilt table has other slots.
 */
export async function commonValues(
  slowQuery: Query,
  kinds: Kinds,
  ends: readonly LooseEnd[],
): Promise<Map<LooseEnd, string | undefined>> {
  const rows = await slowQuery<{ digest: string }>(
    `with given as materialized (
       select n, layout, slots, case shown when 'later' then after else before end as vals
       from json_to_recordset($1::json) as own (n int, id bigint, shown text, slots int[])
       left join lateral (select * from events where id = own.id limit 1) as e on true
     ), layouts as materialized (
       select distinct layout, slots from given
     ), named as (
       select layout, slots, slot::int, name, count(*) over (partition by name) as uses from layouts, ${COLUMNS_OF_LAYOUT}
       where slot::int = any(slots)
     ), chosen as materialized (
       select layout, slots, array_agg(slot order by name) as common from named
       where uses = (select count(*) from layouts) group by layout, slots
     ) select hashtextextended(${restSql("vals", "common")}::text, 0)::text as digest
     from given left join chosen using (layout, slots) order by n`,
    ends.map(({ event, shown }, n) => ({ n, id: event.id, shown, slots: otherSlots(kinds, event) })),
  );
  return new Map(ends.map((end, index) => [end, rows[index]?.digest]));
}

/** A new type may print the same value with quotes, with more zeros or with a time zone. */
export function plainSql(cell: string): string {
  const text = `replace(btrim(${cell}, '"'), '+00:00', '')`;
  return `case when ${text} ~ '^-?[0-9]+[.][0-9]+$' then rtrim(rtrim(${text}, '0'), '.') else ${text} end`;
}

function restSql(cells: string, slots: string): string {
  return `array(select ${plainSql(`(${cells})[slot]`)} from unnest(${slots}) as slot)`;
}

function otherSlots(kinds: Kinds, { tableId, slots, key }: Event): number[] {
  const person = personColumn(kinds.tables.get(tableId ?? 0))?.slot;
  return slots?.filter((slot) => slot !== person && key?.includes(slot) !== true) ?? [];
}
