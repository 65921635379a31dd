/** Finds the events that can have a person's data, although none of their columns has the value. */
import { claimsOn, type Facts, factsSql, HAS_CONTENT, mayLinkSql, oldColumnsOf } from "./claims.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import type { Left, Leftovers } from "./left.js";
import type { OpenLog } from "./log.js";
import { keysOfRow } from "./other-keys.js";
import { type Found, search } from "./stored.js";

/** Nothing says whose the events of this table are, as far as their ids are below `end`. */
export interface Unjudged {
  readonly id: number;
  readonly why: Left["why"];
  readonly end: number;
}

export function unjudgedTables(kinds: Kinds, target: Kind): Unjudged[] {
  const tables = [...kinds.tables.values()];
  return tables.flatMap((table): Unjudged[] => {
    const { id, columns, isNobodys, isWatched } = table;
    const person = columns.find(({ role }) => role === "person");
    // The table of the key itself has the value in its rows.
    if (columns.some(({ kind }) => kind === target)) return [];
    if (person === undefined) {
      const why = isWatched ? "indirect" : "unreadable";
      return !isNobodys && refersTo(kinds, table, target) ? [{ id, why, end: Number.MAX_SAFE_INTEGER }] : [];
    }
    const root = person.root?.table ?? "";
    if (person.isStated || kinds.sharesRoot(person.kind, target) || !homesOf(kinds, target).has(root)) return [];
    // From its first event on, the table of that key says whose each value is.
    const end = tables.find((each) => each.isWatched && each.table === root)?.floor ?? Number.MAX_SAFE_INTEGER;
    return [{ id, why: "other-key", end }];
  });
}

export interface Erased {
  readonly target: Kind;
  /** The events that go. */
  readonly chosen: readonly (Found & Facts)[];
  /** The tables that have events from before their `person` column existed. */
  readonly widened: readonly number[];
  readonly last: number;
}

export async function nameIndirect(log: OpenLog, kinds: Kinds, erased: Erased, left: Leftovers): Promise<void> {
  const count = async (id: number, where: string): Promise<number> => {
    const sql = `select count(*) from events as e where table_id = $1::int and notice is null and ${HAS_CONTENT} and ${where}`;
    return (await log.slowQuery<{ count: number }>(sql, id))[0]?.count ?? 0;
  };
  const add = (why: Left["why"], id: number, events: number): void => {
    if (events > 0) left.add(why, id, undefined, events);
  };
  for (const { id, why, end } of unjudgedTables(kinds, erased.target)) add(why, id, await count(id, `id < ${end}`));
  for (const table of erased.widened.flatMap((id) => kinds.tables.get(id) ?? [])) {
    const slot = table.columns.find(({ role, kind }) => role === "person" && kind === erased.target)?.slot;
    if (slot === undefined || !refersTo(kinds, table, erased.target)) continue;
    // A row that was deleted before it got that column has never shown its person.
    const width = (event: string): string => `cardinality(coalesce(${event}.after, ${event}.before))`;
    const isShown = `exists (select from events as later where later.table_id = e.table_id and ${width("later")} >= ${slot}
      and later.to_tag = coalesce(e.to_tag, e.from_tag))`;
    add("unreadable", table.id, await count(table.id, `${width("e")} < ${slot} and not ${isShown}`));
  }
  await nameOtherKinds(log, kinds, erased, left);
}

/** Names the events that other tables have under the key of one of this person's rows. */
async function nameOtherKinds({ query }: OpenLog, kinds: Kinds, { target, chosen, last }: Erased, left: Leftovers) {
  const tables = new Set(unjudgedTables(kinds, target).flatMap(({ id, why }) => (why === "other-key" ? id : [])));
  const all = chosen.flatMap((event) => keysOfRow(kinds, event).keys).filter(({ kind }) => kind !== target);
  const keys = [...new Map(all.map((key) => [`${key.kind.id} ${key.value}`, key])).values()];
  if (tables.size === 0 || keys.length === 0) return;
  const sql = { columns: factsSql(kinds), where: `e.table_id in (${[...tables]}) and ${mayLinkSql(kinds)}` };
  const values = keys.map(({ value }) => value);
  for await (const found of search<Facts>(query, last, sql, values, oldColumnsOf(kinds))) {
    for (const event of found) {
      const key = keys.find(({ value, kind }) =>
        claimsOn(kinds, event, value).some((claim) => claim.type === "own" && claim.kind === kind),
      );
      if (key !== undefined) left.add("other-key", event.tableId, `${key.value} of ${kinds.nameOf(key.kind)}`);
    }
  }
}

function refersTo(kinds: Kinds, { reaches }: Table, target: Kind): boolean {
  const homes = homesOf(kinds, target);
  return reaches.some((table) => homes.has(table));
}

/** The tables whose rows are those of such persons, under each name that they have had. */
function homesOf(kinds: Kinds, target: Kind): Set<string> {
  const own = kinds.columns.filter(({ kind, role }) => kind === target && role === "person");
  const homes = [...own, ...kinds.rootsOf(target)].map(({ table }) => table);
  const earlier = [...kinds.tables.values()].flatMap(({ table, names }) => (homes.includes(table) ? names : []));
  return new Set([...homes, ...earlier]);
}
