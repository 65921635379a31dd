/** Finds a table and a row that a person has named. */
import { errorCode, safeText } from "@sealane/wire";
import type { Query } from "../database.js";
import { AuditError } from "../errors.js";
import { bareOf, hintOf, tableSql } from "./table-names.js";

/** The value of the primary key, or its values in their order. */
export type Key = string | number | bigint | readonly (string | number | bigint)[];

export interface Subject {
  readonly id: number;
  /** With its schema. */
  readonly table: string;
  readonly isWatched: boolean;
}

/** A table that is gone or was renamed is found by its earlier name too. */
export async function findTable(query: Query, plainQuery: Query, name: string): Promise<Subject> {
  const [own] = await plainQuery<{ oid: string | null }>(`select ${tableSql(name, false)}::oid::text as oid`).catch(
    (error: unknown) => {
      if (errorCode(error) === "42501") return []; // A relay needs no rights to the schema.
      throw error;
    },
  );
  const [found] = await query<Subject>(
    `select id, settings->>'table' as table, ended is null as "isWatched" from tables as t
     where relation_of(t) = $1::oid or names && array[$2, 'public.' || $2]
       or ($1 is null and exists (select from unnest(names) as own where array_to_string(parse_ident(own), '.') in ($2, 'public.' || $2)))
     order by relation_of(t) = $1::oid is not true, id desc limit 1`,
    own?.oid ?? null,
    name,
  );
  if (found !== undefined) return found;
  const similar = await query<{ name: string }>(
    "select distinct name from tables, unnest(names) as name where lower((parse_ident(name))[2]) = lower($1) order by 1 limit 3",
    bareOf(name),
  );
  throw new AuditError("not-watched", `the log has never watched a table "${safeText(name)}"${hintOf(similar)}`);
}

/** In base64. */
export async function tagOf(query: Query, { id }: Subject, key: Key): Promise<string> {
  const sql =
    "select encode(tag_of(settings, array(select json_array_elements_text($2::json))), 'base64') as tag from tables where id = $1::int";
  const [row] = await query<{ tag: string }>(sql, id, [key].flat().map(String));
  return row?.tag ?? "";
}
