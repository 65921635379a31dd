/** Finds the events that can have a person's data, although none of their columns has the value. */
import { HAS_CONTENT } from "./claims.js";
import type { Kind, Kinds, Table } from "./kinds.js";
import type { Left, Leftovers } from "./left.js";
import type { OpenLog } from "./log.js";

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
    const { root } = person;
    if (root === undefined || person.isStated || kinds.sharesRoot(person.kind, target)) return [];
    const [homes, home] = [homesOf(kinds, target), tables.find((each) => each.isWatched && each.table === root.table)];
    if (![root.table, ...(home === undefined ? table.rootReaches : [])].some((each) => homes.has(each))) return [];
    // From its first event on, the table of that key says whose each value is, if it shows the key.
    const isShown = home?.columns.some(
      ({ name, isPlain, slot }) => name === root.column && isPlain && !home.omitted.includes(slot),
    );
    return [{ id, why: "other-key", end: home !== undefined && isShown ? home.floor : Number.MAX_SAFE_INTEGER }];
  });
}

/**
 * Names the tables whose events the log cannot judge for persons of these kinds.
 * @param widened - The tables that have events from before their `person` column existed.
 * @returns Those of the named tables that a setting can still give a person.
 */
export async function nameIndirect(
  { slowQuery }: OpenLog,
  kinds: Kinds,
  meant: readonly Kind[],
  widened: readonly number[],
  left: Leftovers,
): Promise<Table[]> {
  const add = async (why: Left["why"], id: number, where: string): Promise<boolean> => {
    const sql = `select count(*) from events as e where table_id = $1::int and notice is null and ${HAS_CONTENT} and ${where}`;
    const events = (await slowQuery<{ count: number }>(sql, id))[0]?.count ?? 0;
    if (events > 0) left.add(why, id, undefined, events);
    return events > 0;
  };
  const unjudged = new Map(meant.flatMap((kind) => unjudgedTables(kinds, kind)).map((each) => [each.id, each]));
  const open = new Set<number>();
  for (const { id, why, end } of unjudged.values())
    if ((await add(why, id, `id < ${end}`)) && why === "indirect") open.add(id);
  for (const table of widened.flatMap((id) => kinds.tables.get(id) ?? [])) {
    const person = table.columns.find(({ role, kind }) => role === "person" && meant.includes(kind));
    if (person === undefined || !refersTo(kinds, table, person.kind)) continue;
    // A row that was deleted before it got that column has never shown its person.
    const width = (event: string): string => `cardinality(coalesce(${event}.after, ${event}.before))`;
    const isShown = `exists (select from events as later where later.table_id = e.table_id and ${width("later")} >= ${person.slot}
      and later.to_tag = coalesce(e.to_tag, e.from_tag))`;
    await add("unreadable", table.id, `${width("e")} < ${person.slot} and not ${isShown}`);
  }
  return [...kinds.tables.values()].filter(({ id }) => open.has(id));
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
