/**
 * Asks the values whether a row is still the same after a change that no trigger has seen. Its key
 * cannot say that, because a migration can give it to another row.
 */
import type { Query } from "./database.js";
import type { Kinds } from "./kinds.js";
import { eventsSql, personlessClues } from "./search.js";
import type { Event, Seam } from "./tag-events.js";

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
 * A migration can change the tag of a row together with its person. A comparison then finds a row
 * of the person removed, and an equal one without a person added, or the reverse.
 * @returns The ids of those among the person's events.
 */
export async function withOwnerlessTwin(slowQuery: Query, kinds: Kinds, own: readonly Event[]): Promise<Set<number>> {
  const groups = new Map<string, { tableId: number; slots: number[]; ids: number[] }>();
  for (const event of own) {
    const { id, tableId, what, isChange } = event;
    if (what !== "found" || isChange || tableId === null) continue;
    const slots = otherSlots(kinds, event);
    const group = groups.get(`${tableId} ${slots}`) ?? { tableId, slots, ids: [] };
    groups.set(`${tableId} ${slots}`, group);
    group.ids.push(id);
  }
  const found = new Set<number>();
  for (const { tableId, slots, ids } of groups.values()) {
    const rest = restSql("coalesce(e.after, e.before)", `'{${slots}}'::int[]`);
    const twinned = await slowQuery<{ id: number }>(
      `select unnest(array_agg(id) filter (where id is not null)) as id from (
         select e.id, copies > 0 as side, ${rest} as rest
         from json_array_elements_text($1::json) as given, lateral (select * from events where id = given::bigint limit 1) as e
         union all select null, copies < 0, ${rest} from ${eventsSql(personlessClues([{ id: tableId }]))} as e
         where table_id = ${tableId} and what = 'found' and copies <> 0 and persons is null and coalesce(after, before) is not null
           and (coalesce(after, before))[${personSlot(kinds, tableId) ?? 0}] is null
       ) as both_sides group by side, rest having bool_or(id is null)`,
      ids,
    );
    for (const { id } of twinned) found.add(id);
  }
  return found;
}

/** A new type may print the same value with quotes, with more zeros or with a time zone. */
function restSql(cells: string, slots: string): string {
  const text = `replace(btrim((${cells})[slot], '"'), '+00:00', '')`;
  return `array(select case when one ~ '^-?[0-9]+[.][0-9]+$' then rtrim(rtrim(one, '0'), '.') else one end
    from unnest(${slots}) as slot, ${text} as one)`;
}

function otherSlots(kinds: Kinds, { tableId, slots, key }: Event): number[] {
  const person = personSlot(kinds, tableId);
  return slots?.filter((slot) => slot !== person && key?.includes(slot) !== true) ?? [];
}

function personSlot({ tables }: Kinds, tableId: number | null): number | undefined {
  return tables.get(tableId ?? 0)?.columns.find(({ role }) => role === "person")?.slot;
}
