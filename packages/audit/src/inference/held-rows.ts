/**
 * Finds the rows to which a held person's rows refer, also through other rows. No later event or
 * setting may end a hold. So this asks neither who else refers there, nor whether a table is
 * nobody's.
 */

import type { Query } from "../database.js";
import { TABLE_ID } from "../events/content.js";
import { eventsSql, personlessClues } from "../events/search.js";
import type { Kind, Kinds } from "./kinds.js";
import {
  cellsSql,
  chosenKeysSql,
  type End,
  hasOwners,
  inTablesSql,
  isAmong,
  isChild,
  isOfKind,
  leadingAway,
  lookupOf,
  personsOf,
  type Reference,
  type RowEvent,
  readReferrers,
  STEPS_MAX,
} from "./references.js";

/** The trigger has recorded no person, and no later setting changes that. */
const HAS_NO_OWNER = "e.is_erasable is not true";

interface Held {
  readonly kind: Kind;
  readonly events: readonly RowEvent[];
  /** The tables that have more events of this person, which the log cannot tell from others. */
  readonly unjudged: readonly number[];
}

/** @returns The ids of their events, and the tables in which any row could be such a one. */
export async function heldRows(
  slowQuery: Query,
  kinds: Kinds,
  all: readonly Reference[],
  { kind, events, unjudged }: Held,
): Promise<{ ids: Set<number>; tables: Set<number> }> {
  const references = leadingAway(kinds, all, kind);
  const ids = new Set<number>();
  const followed = new Map(events.map((event) => [event.id, event]));
  let open = events;
  for (let step = 0; step < STEPS_MAX && open.length > 0; step++) {
    const known = followed.size;
    for (const reference of references) {
      const { goal, sources } = reference;
      const keys = [...(await readReferrers(slowQuery, reference, open)).keys()];
      if (keys.length === 0) continue;
      const read = (end: End, where = "true") =>
        slowQuery<RowEvent>(
          `select distinct id, ${TABLE_ID} as "tableId" from ${chosenKeysSql(reference, end)} and ${where}`,
          lookupOf(keys),
        );
      if (hasOwners(kinds, goal, kind)) {
        for (const { id } of await read(goal, HAS_NO_OWNER)) ids.add(id);
        continue;
      }
      for (const event of await read(goal)) followed.set(event.id, event);
      for (const child of sources.filter(isChild)) for (const { id } of await read(child)) ids.add(id);
    }
    open = [...followed.values()].slice(known);
  }
  for (const id of followed.keys()) ids.add(id);
  const tablesOf = (some: Iterable<RowEvent>) => new Set([...some].flatMap(({ tableId }) => tableId ?? []));
  const [visited, unknown] = [tablesOf(followed.values()), new Set([...unjudged, ...tablesOf(open)])];
  const tables = new Set<number>();
  for (const { goal, sources } of hiddenAmong(kinds, kind, references, visited, unknown)) {
    if (hasOwners(kinds, goal, kind)) {
      // A row that shows a person of this kind is judged by that.
      const peers = personsOf(goal).filter((column) => column.role === "person" && isOfKind(kinds, column, kind));
      const cells = peers.map(({ slot, name }) => cellsSql([{ slot, names: [name] }]));
      const sql = `select id from ${eventsSql(personlessClues(goal.tables))} as e where ${inTablesSql(goal.tables)} and notice is null and ${HAS_NO_OWNER}
        and coalesce(${[...cells, "null"].join(", ")}) is null`;
      for (const { id } of await slowQuery<{ id: number }>(sql)) ids.add(id);
    } else for (const end of [goal, ...sources.filter(isChild)]) for (const { id } of end.tables) tables.add(id);
  }
  return { ids, tables };
}

/**
 * Finds the keys of which the held events may refer to any value.
 * @param visited - The tables whose held events are known. Only an omitted key hides their rows.
 * @param unknown - The tables whose held events are not known. It adds those to which they lead.
 */
function hiddenAmong(
  kinds: Kinds,
  kind: Kind,
  references: readonly Reference[],
  visited: ReadonlySet<number>,
  unknown: Set<number>,
): Reference[] {
  const isHidden = ({ goal, sources }: Reference): boolean =>
    sources.some((each) => isAmong(each, unknown) || (isAmong(each, visited) && (each.wasOmitted || goal.wasOmitted)));
  for (let known = -1; known < unknown.size;) {
    known = unknown.size;
    for (const { goal } of references.filter(isHidden))
      if (!hasOwners(kinds, goal, kind)) for (const { id } of goal.tables) unknown.add(id);
  }
  return references.filter(isHidden);
}
