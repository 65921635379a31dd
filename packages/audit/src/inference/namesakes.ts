/**
 * Finds the other kinds of persons that a call without a kind could mean. Once customer 17 is
 * erased, the same call must not take employee 17.
 */

import type { Query } from "../database.js";
import { HAS_CONTENT } from "../events/content.js";
import { eventsSql } from "../events/search.js";
import { LIST } from "../sql/indexing.js";
import { type Claim, isOwnKey } from "./claims.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";

/** Two persons can have the same number or name by chance, but not the same address or UUID. */
const NUMBER = "^-?[0-9]+$";
const NAME = "^(?!-?[0-9]+$)(?![0-9a-fA-F{}-]{32,38}$)[^@]*$";

const IS_STRIPPED = `(depth is not null or not ${HAS_CONTENT})`;

/** What the log has left of a value in one table. */
interface Traces {
  readonly tableId: number;
  /** Whether the value has been the primary key of a row. A tag stays in an erased event. */
  readonly hasTag: boolean;
  /** The slots of the columns that have been its person, and are numbers. */
  readonly numberSlots: readonly number[];
}

/**
 * @param claims - Those of all events that still show the value.
 * @returns The names of the kinds, apart from `target`, that have this value or may have had it.
 */
export async function namesakesOf(
  slowQuery: Query,
  kinds: Kinds,
  { person, target, claims }: { readonly person: string; readonly target: Kind; readonly claims: readonly Claim[] },
): Promise<string[]> {
  const isOther = (kind: Kind | undefined): boolean =>
    kind === undefined || (kind !== target && !kinds.sharesRoot(kind, target));
  const form = [NUMBER, NAME].find((pattern) => new RegExp(pattern).test(person));
  const traces = await readTraces(slowQuery, person);
  const homeOf = (kind: Kind | undefined): Table | undefined =>
    [...kinds.tables.values()].find((table) =>
      table.columns.some((each) => each.kind === kind && isOwnKey(each) && isTagged(table, each)),
    );

  const mayHaveHad = async (table: Table, column: Column): Promise<boolean> => {
    const { hasTag = false, numberSlots = [] } = traces.find(({ tableId }) => tableId === table.id) ?? {};
    if (isTagged(table, column)) return hasTag;
    const isNumber = numberSlots.includes(column.slot);
    if (column.role === "other" || form === undefined || (isNumber && form !== NUMBER)) return false;
    // A foreign key shows that the home has had the person, and then the home has the tag.
    const home = homeOf(column.kind);
    const end = home !== undefined && column.root?.table === home.table ? home.floor + 1 : Number.MAX_SAFE_INTEGER;
    if (!(await hasStripped(slowQuery, table, end))) return false;
    return isNumber || ((await hasAlike(slowQuery, table, form)) ?? form === NAME);
  };
  const others = kinds.ofPersons.filter(isOther);
  const ofTables = others.filter((kind) => claims.some((claim) => claim.kind === kind && claim.type !== "similar"));
  for (const table of kinds.tables.values())
    for (const column of table.columns.filter(({ kind }) => others.includes(kind)))
      if (!ofTables.includes(column.kind) && (await mayHaveHad(table, column))) ofTables.push(column.kind);

  const labels = (form === undefined ? [] : await labelsWith(slowQuery, form)).filter((label) => {
    const kind = kinds.ofLabel(label);
    return isOther(kind) && homeOf(kind) === undefined;
  });
  return [...new Set([...ofTables.map((kind) => kinds.nameOf(kind)), ...labels])];
}

/** Whether the tags of a table are made of this column alone, as a user would type it. */
function isTagged({ key }: Table, { slot, isPlain, isPadded }: Column): boolean {
  return `${key}` === `${slot}` && isPlain && !isPadded;
}

/**
 * It makes a tag as `tag_sql` does. A cast of the value could fail, and put it into the server's
 * log.
 */
function readTraces(slowQuery: Query, person: string): Promise<readonly Traces[]> {
  return slowQuery<Traces>(
    `with known as materialized (
       select id, array(select substr(sha256(convert_to((settings->>'secret') || array[own]::text, 'SQL_ASCII')), 1, 12)
           from unnest(array[$1::text, to_json($1::text)::text]) as own) as tags,
         array(select key::int from jsonb_each(with_person(settings)->'persons')
           where builtin((value->>'type')::oid) = any('{int2,int4,int8,numeric}'::regtype[])) as slots
       from tables
     ), tagged as materialized (
       select table_id, from_tag, to_tag from ${eventsSql({ tags: "array(select encode(unnest(tags), 'hex') from known)" })} as e where notice is null
     )
     select id as "tableId", slots as "numberSlots",
       exists (select from tagged where table_id = known.id and (from_tag = any(tags) or to_tag = any(tags))) as "hasTag" from known`,
    person,
  );
}

/** Whether an event of this table with an id below `end` has lost content. */
async function hasStripped(slowQuery: Query, { id }: Table, end: number): Promise<boolean> {
  const events = eventsSql({ lists: [id], isAnyDepth: true, ids: [{ first: 0, end }] });
  const sql = `select from ${events} as e where table_id = ${id} and id < ${end} and notice is null and ${IS_STRIPPED} limit 1`;
  return (await slowQuery(sql)).length > 0;
}

/** Whether one of its remaining persons has this form. Null if none remains. */
async function hasAlike(slowQuery: Query, { id }: Table, form: string): Promise<boolean | null> {
  const sql = `select bool_or(persons[1] ~ $1) as has from ${eventsSql({ lists: [id] })} as e where table_id = ${id} and notice is null`;
  return (await slowQuery<{ has: boolean | null }>(sql, form))[0]?.has ?? null;
}

/** If an event of a program has lost content, this finds the labels with persons of that form. */
async function labelsWith(slowQuery: Query, form: string): Promise<string[]> {
  const rows = await slowQuery<{ label: string | null; hasLost: boolean; isAlike: boolean | null }>(
    `select kind as label, bool_or(${IS_STRIPPED}) as "hasLost", bool_or(persons[1] ~ $1) as "isAlike"
     from ${eventsSql({ lists: Object.values(LIST), isAnyDepth: true })} as e where table_id is null and notice is null group by 1`,
    form,
  );
  return rows.some(({ hasLost }) => hasLost)
    ? rows.flatMap(({ label, isAlike }) => (isAlike ? (label ?? []) : []))
    : [];
}
