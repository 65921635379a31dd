/**
 * Keeps values out of a report that nobody has chosen to hand out. The ledger has the digest of a
 * whole event, so no single value can be taken out of one. The export refuses instead.
 */
import { DEPTH } from "@sealane/receipt/audit";
import { fieldsOf, safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import type { Stored } from "../events/event.js";
import { storedWith } from "../events/stored.js";
import type { OpenLog } from "../log.js";

/** A table that has taken the place of another has its secret, and decides for its events too. */
const OMISSIONS = `select id, settings->>'table' as table, names as "tableNames",
    array(select slot from columns_in(settings) where omit) as slots,
    array(select slot from logged_in(settings) where ended is null) as logged,
    array(select jsonb_array_elements_text(heir.settings->'omit') from tables as heir where heir.id = t.id
      or (t.ended is not null and heir.id > t.id and heir.settings->'secret' = t.settings->'secret')) as names,
    (select name from columns_in(settings) where omit and person) as person,
    (select min(coalesce(name, value->>'name')) from jsonb_each(settings->'persons') left join columns_in(settings) on slot::text = key
      where coalesce(omit, settings->'omit' ? (value->>'name'))) as "earlierPerson"
  from tables as t`;

/** The triggers of release 0.3.0 wrote the table and its rows into one text. */
const OLD_ROW = /^\{"(at|table)" : /;
const ALLOW = "To hand them out all the same, give --hidden-values, or hiddenValues: true";
const AVOID = "Choose another time, or erase such events";
const REVEAL =
  'Move it from "omit" to "reveal", or make another column the "person" and export only the time after that';

/** What a table omits today. */
interface Omissions {
  readonly id: number;
  readonly table: string;
  readonly tableNames: readonly string[];
  readonly slots: readonly number[];
  readonly logged: readonly number[];
  /** These also count for a column that is gone. */
  readonly names: readonly string[];
  /** The column of its person, if that is omitted. */
  readonly person: string | null;
  /** An omitted column that has been its person at any time. */
  readonly earlierPerson: string | null;
}

interface HiddenColumn {
  readonly slot: number;
  readonly name: string;
  readonly why: string;
}

export class HiddenValues {
  readonly #tables: ReadonlyMap<string | null, Omissions>;
  readonly #shownSlots: readonly unknown[] | undefined;
  /** Many events have the same table and layout. */
  readonly #columns = new Map<string, readonly HiddenColumn[]>();
  #showsKey = false;
  #hasKeptRow = false;

  private constructor(tables: readonly Omissions[], shownSlots: readonly unknown[] | undefined) {
    this.#tables = new Map(tables.map((table) => [`${table.id}`, table]));
    this.#shownSlots = shownSlots;
  }

  /** @param columnsNotice - For a state: the notice with the columns that its page shows. */
  static async of({ query }: OpenLog, columnsNotice: number | undefined): Promise<HiddenValues> {
    let shownSlots: unknown[] | undefined;
    for await (const [notice] of storedWith(query, columnsNotice === undefined ? [] : [columnsNotice]))
      shownSlots = [parsed(notice?.layout).columns ?? []].flat().map((column) => fieldsOf(column).slot);
    return new HiddenValues(await query<Omissions>(OMISSIONS), shownSlots);
  }

  /**
   * Takes each event that the file is about.
   * @param depth - How many layers its line has.
   * @throws {AuditError} `hidden-values`.
   */
  inspect(event: Stored, depth: number): void {
    if (event.notice !== null) return;
    this.#hasKeptRow ||= event.depth === `${DEPTH.row}`;
    if (depth < DEPTH.row) return;
    this.#showsKey ||= (event.to ?? event.from) !== null;
    const table = this.#tables.get(event.tableId);
    if (table === undefined) this.#inspectOld(event);
    else this.#inspectRow(event, table, depth === DEPTH.whole);
  }

  #inspectRow(event: Stored, table: Omissions, isWhole: boolean): void {
    for (const person of isWhole ? [event.person, event.formerPerson] : [event.person]) {
      if (person === null) continue;
      if (table.person !== null) throw columnError(event, table, table.person, "is omitted, but is its person", REVEAL);
      if (table.earlierPerson !== null && !isInRows(person, event))
        throw columnError(event, table, table.earlierPerson, "is omitted, but was its person");
    }
    const rows = isWhole ? [event.before, event.after] : [event.after];
    for (const { slot, name, why } of this.#hiddenIn(table, event.layout ?? "[[],[]]"))
      if (rows.some((row) => (row?.[slot - 1] ?? null) !== null)) throw columnError(event, table, name, why);
  }

  /** @throws {AuditError} `hidden-values` if only a hidden version could name the row. */
  requireKeyShown(): void {
    if (this.#hasKeptRow && !this.#showsKey) throw earlierVersionError();
  }

  #hiddenIn(table: Omissions, layout: string): readonly HiddenColumn[] {
    const known = this.#columns.get(`${table.id} ${layout}`);
    if (known !== undefined) return known;
    const [slots, names]: [number[], string[]] = JSON.parse(layout);
    const columns = slots.flatMap((slot, index) => {
      const name = names[index] ?? "";
      if (table.slots.includes(slot) || (table.names.includes(name) && !table.logged.includes(slot)))
        return { slot, name, why: "is omitted today" };
      return this.#shownSlots?.includes(slot) === false ? { slot, name, why: "the table no longer had" } : [];
    });
    this.#columns.set(`${table.id} ${layout}`, columns);
    return columns;
  }

  #inspectOld(event: Stored): void {
    const text = event.oldText ?? event.data ?? "";
    if (!OLD_ROW.test(text)) return;
    const { table: name, before, after } = parsed(text);
    for (const table of this.#tables.values()) {
      if (![table.table, ...table.tableNames].some((own) => own === name)) continue;
      const column = table.names.find((own) => (fieldsOf(before)[own] ?? fieldsOf(after)[own] ?? null) !== null);
      if (column !== undefined) throw columnError(event, table, column, "is omitted today");
    }
  }
}

export function earlierVersionError(): AuditError {
  const what = "only an earlier version of this row can show its key, and the report would have its values unseen";
  return new AuditError("hidden-values", `${what}. Choose a period in which the row has changed. ${ALLOW}`);
}

/** An event does not say which column gave its person. If that was logged, a row has the value. */
function isInRows(person: string, { before, after }: Stored): boolean {
  return [before, after].some((row) => row?.includes(person) || row?.includes(JSON.stringify(person)));
}

function columnError({ number }: Stored, { table }: Omissions, column: string, why: string, how = AVOID): AuditError {
  const what = `event ${number} of ${table} has values of the column ${JSON.stringify(column)}, which ${why}`;
  return new AuditError("hidden-values", `${safeText(what)}. ${how}. ${ALLOW}`);
}

function parsed(json: string | null | undefined): Readonly<Record<string, unknown>> {
  return fieldsOf(JSON.parse(json ?? "{}"));
}
