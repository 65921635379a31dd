/**
 * Finds the other kinds of persons that a call without a kind could mean (docs/spec/audit-log.md
 * §5). Once customer 17 is erased, the same call must not take employee 17.
 */
import { type Claim, HAS_CONTENT, isOwnKey } from "./claims.js";
import type { Query } from "./database.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";

/** Two persons can have the same number or name by chance, but not the same address or UUID. */
const NUMBER = "^-?[0-9]+$";
const NAME = "^(?!-?[0-9]+$)(?![0-9a-fA-F{}-]{32,38}$)[^@]*$";

/** What is left of the events of one table, or of those that programs have given one label. */
interface Traces {
  readonly tableId: number | null;
  readonly label: string | null;
  /** The first event that has lost content. */
  readonly firstStripped: number | null;
  /** Whether the value has been the primary key of a row. A tag stays in an erased event. */
  readonly hasTag: boolean;
  /** Whether one of its remaining persons has the form of the value. Null if none remains. */
  readonly hasAlike: boolean | null;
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
  const traces = await readTraces(slowQuery, person, form);
  const homeOf = (kind: Kind | undefined): Table | undefined =>
    [...kinds.tables.values()].find((table) =>
      table.columns.some((each) => each.kind === kind && isOwnKey(each) && isTagged(table, each)),
    );

  const ofTables = kinds.ofPersons.filter(isOther).filter((kind) => {
    if (claims.some((claim) => claim.kind === kind && claim.type !== "similar")) return true;
    const home = homeOf(kind);
    return traces.some(({ tableId, firstStripped, hasTag, hasAlike, numberSlots }) => {
      const table = kinds.tables.get(tableId ?? 0);
      return table?.columns.some((column) => {
        if (column.kind !== kind) return false;
        if (isTagged(table, column)) return hasTag;
        if (column.role === "other" || firstStripped === null) return false;
        // A foreign key shows that the home has had the person, and then the home has the tag.
        const isTraced = home !== undefined && column.root?.table === home.table && home.floor < firstStripped;
        const mayFit = numberSlots.includes(column.slot) ? form === NUMBER : (hasAlike ?? form === NAME);
        return !isTraced && mayFit;
      });
    });
  });

  const ofPrograms = traces.filter(({ tableId }) => tableId === null);
  const mayHaveLost = ofPrograms.some(({ firstStripped }) => firstStripped !== null);
  const labels = ofPrograms.flatMap(({ label, hasAlike }) => {
    const kind = label === null ? target : kinds.ofLabel(label);
    return label !== null && mayHaveLost && hasAlike && isOther(kind) && homeOf(kind) === undefined ? label : [];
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
function readTraces(slowQuery: Query, person: string, form: string | undefined): Promise<readonly Traces[]> {
  return slowQuery<Traces>(
    `with known as materialized (
       select id, array(select substr(sha256(convert_to((settings->>'secret') || array[own]::text, 'SQL_ASCII')), 1, 12)
           from unnest(array[$1::text, to_json($1::text)::text]) as own) as tags,
         array(select key::int from jsonb_each(with_person(settings)->'persons')
           where builtin((value->>'type')::oid) = any('{int2,int4,int8,numeric}'::regtype[])) as slots
       from tables
     )
     select table_id as "tableId", case when table_id is null then kind end as label,
       min(e.id) filter (where depth is not null or not ${HAS_CONTENT}) as "firstStripped",
       bool_or(from_tag = any(tags) or to_tag = any(tags)) is true as "hasTag",
       bool_or(persons[1] ~ $2) as "hasAlike", coalesce(slots, '{}') as "numberSlots"
     from events as e left join known on known.id = table_id where notice is null group by 1, 2, slots`,
    person,
    form ?? null,
  );
}
