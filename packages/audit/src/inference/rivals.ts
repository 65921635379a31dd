/**
 * A _rival_ is a column that has taken an earlier name of a table's `person`. After a swap of
 * names, the application may write only the rival.
 */
import { safeText } from "@sealane/wire";
import type { Query } from "../database.js";
import { HAS_CONTENT } from "../events/content.js";
import { anyEventSql } from "../events/search.js";
import { listed } from "../log.js";
import { refusal } from "./choose.js";
import { type Kind, type Kinds, personColumn } from "./kinds.js";
import type { Leftovers } from "./left.js";
import { isOtherKind } from "./verdicts.js";

/** @throws {AuditError} `ambiguous` if a setting can say which column is in use. */
export function requireNoRival({ tables }: Kinds): void {
  for (const own of tables.values()) {
    if (!own.isWatched || own.rival === null) continue;
    const what = `the column ${listed([personColumn(own)?.name ?? ""])} of ${safeText(own.table)} is its "person"`;
    const how = 'Set "person" to the one that is in use, and attach again';
    throw refusal(`${what}, but another one has taken its earlier name ${listed([own.rival])}. ${how}`);
  }
}

/** Names the tables that are no longer watched, until their events have expired. */
export async function nameRivals(query: Query, kinds: Kinds, target: Kind | undefined, left: Leftovers): Promise<void> {
  for (const id of tablesWithRivals(kinds, (kind) => target === undefined || !isOtherKind(kinds, kind, target))) {
    const sql = `select from ${anyEventSql({ lists: [id] })} as e
      where table_id = ${id} and notice is null and ${HAS_CONTENT} limit 1`;
    if ((await query(sql)).length > 0) left.add("disputed", id, undefined, 0);
  }
}

/** @returns The ids of those that can name a person of such a kind. */
export function tablesWithRivals({ tables }: Kinds, isMeant: (kind: Kind) => boolean): number[] {
  return [...tables.values()].flatMap(({ id, rival, columns }) =>
    rival !== null && columns.some(({ kind }) => isMeant(kind)) ? id : [],
  );
}
