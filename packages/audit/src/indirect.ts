/** Finds the events that can have a person's data, although none of their columns has the value. */
import { claimsOn, type Facts, factsSql, HAS_CONTENT, mayLinkSql, oldColumnsOf } from "./claims.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import type { Left, Leftovers } from "./left.js";
import type { OpenLog } from "./log.js";
import { keysOfRow } from "./other-keys.js";
import { search } from "./stored.js";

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

/**
 * Names the tables whose events the log cannot judge for persons of these kinds.
 * @param widened - The tables that have events from before their `person` column existed.
 */
export async function nameIndirect(
  { slowQuery }: OpenLog,
  kinds: Kinds,
  meant: readonly Kind[],
  widened: readonly number[],
  left: Leftovers,
): Promise<void> {
  const add = async (why: Left["why"], id: number, where: string): Promise<void> => {
    const sql = `select count(*) from events as e where table_id = $1::int and notice is null and ${HAS_CONTENT} and ${where}`;
    const events = (await slowQuery<{ count: number }>(sql, id))[0]?.count ?? 0;
    if (events > 0) left.add(why, id, undefined, events);
  };
  const unjudged = new Map(meant.flatMap((kind) => unjudgedTables(kinds, kind)).map((each) => [each.id, each]));
  for (const { id, why, end } of unjudged.values()) await add(why, id, `id < ${end}`);
  for (const table of widened.flatMap((id) => kinds.tables.get(id) ?? [])) {
    const person = table.columns.find(({ role, kind }) => role === "person" && meant.includes(kind));
    if (person === undefined || !refersTo(kinds, table, person.kind)) continue;
    // A row that was deleted before it got that column has never shown its person.
    const width = (event: string): string => `cardinality(coalesce(${event}.after, ${event}.before))`;
    const isShown = `exists (select from events as later where later.table_id = e.table_id and ${width("later")} >= ${person.slot}
      and later.to_tag = coalesce(e.to_tag, e.from_tag))`;
    await add("unreadable", table.id, `${width("e")} < ${person.slot} and not ${isShown}`);
  }
}

/**
 * Names the events that other tables have under the key of one of this person's rows.
 * @returns The chosen events that must stay, because only they lead the next call to those.
 */
export async function nameOtherKinds<Own extends Facts>(
  { query }: OpenLog,
  kinds: Kinds,
  target: Kind,
  chosen: readonly Own[],
  last: number,
  left: Leftovers,
): Promise<Own[]> {
  const tables = new Set(unjudgedTables(kinds, target).flatMap(({ id, why }) => (why === "other-key" ? id : [])));
  const all = chosen.flatMap((link) =>
    keysOfRow(kinds, link).keys.flatMap((key) => (key.kind === target ? [] : { ...key, link })),
  );
  const keys = [...new Map(all.map((key) => [`${key.kind.id} ${key.value}`, key])).values()];
  if (tables.size === 0 || keys.length === 0) return [];
  const sql = { columns: factsSql(kinds), where: `e.table_id in (${[...tables]}) and ${mayLinkSql(kinds)}` };
  const values = keys.map(({ value }) => value);
  const links = new Set<Own>();
  for await (const found of search<Facts>(query, last, sql, values, oldColumnsOf(kinds))) {
    for (const event of found) {
      const key = keys.find(({ value, kind }) =>
        claimsOn(kinds, event, value).some((claim) => claim.type === "own" && claim.kind === kind),
      );
      if (key === undefined) continue;
      left.add("other-key", event.tableId, `${key.value} of ${kinds.nameOf(key.kind)}`);
      links.add(key.link);
    }
  }
  for (const { tableId } of links) left.add("link", tableId);
  return [...links];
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
