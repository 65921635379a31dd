/** Reads the name of a table as SQL does, or else as it is spelled, such as Prisma's `User`. */
import { errorCode, safeText } from "@sealane/wire";
import { literal, type Query } from "../database.js";

const UNDEFINED_TABLE_OR_SCHEMA = ["42P01", "3F000"];
const TABLES = `pg_catalog.pg_class as c join pg_catalog.pg_namespace as n on n.oid = relnamespace and relkind in ('r', 'p')`;
/** SQL refuses a name with a space and without quotes. */
const NO_SQL = /^[^"]*[^\s."]\s+[^\s."][^"]*$/;

/** SQL for its oid under the caller's search path. Without `mustExist`, that can be null. */
export function tableSql(name: string, mustExist: boolean): string {
  const text = `${literal(name)}::text`;
  if (mustExist && /^[a-z0-9_.]+$/.test(name)) return `${text}::regclass`;
  const ways = [
    !NO_SQL.test(name) && `pg_catalog.to_regclass(${text})`,
    `(select min(c.oid)::regclass from ${TABLES}
      where nspname || '.' || relname = ${text} or (relname = ${text} and pg_catalog.pg_table_is_visible(c.oid)) having count(*) = 1)`,
    mustExist && `${text}::regclass`,
  ];
  return `coalesce(${ways.filter(Boolean).join(", ")})`;
}

/** @throws The error of the database, with the spelling of a table whose name is similar. */
export async function oidOf(plainQuery: Query, name: string): Promise<string | undefined> {
  const similar = await plainQuery<{ name: string }>(
    `select c.oid::regclass::text as name from ${TABLES} where lower(relname) = lower($1::name) order by 1 limit 3`,
    bareOf(name),
  );
  try {
    return (await plainQuery<{ oid: string }>(`select ${tableSql(name, true)}::oid::text as oid`))[0]?.oid;
  } catch (error) {
    if (error instanceof Error && UNDEFINED_TABLE_OR_SCHEMA.includes(errorCode(error) ?? ""))
      error.message += hintOf(similar);
    throw error;
  }
}

/** Without its schema and its quotes. */
export function bareOf(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1).replaceAll('"', "");
}

/** Both a shell and YAML take these quotes. */
export function hintOf(similar: readonly { readonly name: string }[]): string {
  const names = similar.map(({ name }) => `'${safeText(name)}'`).join(" or ");
  return names && `. For a table with a similar name, write ${names}`;
}
