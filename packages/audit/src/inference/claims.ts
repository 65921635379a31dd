/**
 * Says how an event names a value. An event has the person that its trigger recorded, and its rows.
 * The rows also show who that is by the settings of today.
 */

import { HAS_CONTENT, IS_OLD, TABLE_ID } from "../events/content.js";
import { type Clues, NO_SLOTS, scopeOf, textsSql } from "../events/search.js";
import { LIST, SCOPE } from "../sql/indexing.js";
import type { Column, Kind, Kinds, Table } from "./kinds.js";
import { fold, foldSql } from "./spellings.js";
import { isReplacedBy } from "./table-facts.js";

const IS_CHANGE = `case when ${IS_OLD}
  then (json_typeof(old_rows(e)->'before') = 'object' and json_typeof(old_rows(e)->'after') = 'object') is true
  else e.before is not null and e.after is not null end`;

/** What `factsSql` reads. */
export interface Facts {
  readonly tableId: number | null;
  readonly what: string | null;
  /** Whether it has a row from before the change, and one from after it. */
  readonly isChange: boolean;
  readonly who: string | null;
  readonly label: string | null;
  readonly persons: readonly (string | null)[] | null;
  /** Whether the proof of the event allows a notice `erase`. */
  readonly isErasable: boolean;
  /** The slots of its columns and of its key, and the number of slots that its table had. */
  readonly slots: readonly number[] | null;
  readonly key: readonly number[] | null;
  readonly width: number | null;
  readonly tags: readonly (string | null)[];
  /** For each column of its `Table`, the JSON after and before the change. */
  readonly cells: readonly (string | null)[] | null;
  /** The names in the rows of an event of release 0.3.0. */
  readonly oldNames: readonly string[] | null;
}

/** The kind is undefined if a program has recorded the event, and its kind is not known. */
export interface Claim {
  /**
   * - `own`: the event is this person's.
   * - `disputed`: an earlier setting and the current one give it to different persons.
   * - `unassigned`: a column has the value, and no setting gives the event to anybody.
   * - `aliased`: the value is unique to the row, but another column is its person.
   * - `similar`: the event is `otherValue`'s, which is another spelling of the value.
   * - `mention`: the event has the value only in a foreign key or in `who`.
   * - `unreadable`: the event has no person, and lacks the column that would show it.
   */
  readonly type: "own" | "disputed" | "unassigned" | "aliased" | "similar" | "mention" | "unreadable";
  readonly kind: Kind | undefined;
  /** The row has passed from this person to that one, or to nobody. */
  readonly heir?: string | null;
  /** The key of the person has changed from or to this value. */
  readonly otherValue?: string;
  /** It is unreadable, and only other events of its row can show whose it is. */
  readonly isLinked?: boolean;
  /** The column has once been the person of its table. */
  readonly isFormer?: boolean;
}

/** A row that has passed to somebody else is now that one's data. A new key is nobody else. */
export function hasPassed({ heir, otherValue }: Claim): boolean {
  return heir !== undefined && otherValue === undefined;
}

/** The columns of a search for `Facts`. `$4` must be `oldColumnsOf(kinds)`. */
export function factsSql(kinds: Kinds): string {
  const oldCells = `array(select (old_rows(e)->side->name)::text
    from jsonb_array_elements_text($4::jsonb->table_of(e)::text) with ordinality as c (name, n),
      unnest('{after,before}'::text[]) as side order by n, side)`;
  const oldNames = `array(select json_object_keys(own) from unnest(array[old_rows(e)->'after', old_rows(e)->'before']) as own
    where json_typeof(own) = 'object')`;
  const listIn = (pattern: string) => `string_to_array(substring(e.layout from '${pattern}'), ',')::int[]`;
  return `${TABLE_ID} as "tableId", e.what, ${IS_CHANGE} as "isChange", e.who, e.kind as label, e.persons,
    e.is_erasable is true or e.digest is not null as "isErasable",
    ${listIn("^..([0-9,]*)")} as slots, ${listIn("([0-9,]*)..$")} as key,
    cardinality(coalesce(e.after, e.before)) as width, array[encode(e.from_tag, 'hex'), encode(e.to_tag, 'hex')] as tags,
    case when e.table_id is not null then ${cellsSql(kinds)} when ${TABLE_ID} is not null then ${oldCells} end as cells,
    case when e.table_id is null and ${TABLE_ID} is not null then ${oldNames} end as "oldNames"`;
}

export function oldColumnsOf(kinds: Kinds): Record<number, string[]> {
  return Object.fromEntries([...kinds.tables].map(([id, { columns }]) => [id, columns.map(({ name }) => name)]));
}

/** A condition that each event meets that has a claim on the value `$3`. */
export function mayClaimSql(kinds: Kinds): string {
  const spellings = "array[$3, to_json($3::text)::text]";
  const lacking = Object.entries(readablePatterns(kinds)).map(
    ([id, pattern]) => `when ${id} then split_part(e.layout, ']', 1) !~ '${pattern}'`,
  );
  return `e.notice is null and ${HAS_CONTENT} and (${foldSql("$3")} in (${foldSql("e.persons[1]")}, ${foldSql("e.persons[2]")}) or e.who = $3 or ${cellsSql(kinds)} && ${spellings}
    or (e.is_erasable is not true and ${foldSql("$3")} in (select ${foldSql(`btrim(cell, '"')`)} from unnest(${cellsSql(kinds)}) as cell))
    or (e.is_erasable is not true and case e.table_id when 0 then false ${lacking.join(" ")} end)
    or (${IS_OLD} and strpos(coalesce(e.event, e.data), btrim(to_json($3::text)::text, '"')) > 0))`;
}

/** Says whether a search needs the events that have its value only in this column. */
export type IsSought = (column: Column) => boolean;

/**
 * Each event has one of these if it meets `mayClaimSql`, and has a claim.
 * @param sql - The values, as a `text[]`.
 */
export function claimClues(kinds: Kinds, isSought?: IsSought, sql = "array[$3::text]"): Clues {
  const values = { sql, scopes: [SCOPE.person, SCOPE.who, ...scopesOf(kinds, isSought)] };
  return { values, lists: [LIST.release030], lacking: readablePatterns(kinds) };
}

/** Each event has one of these if it meets `mayLinkSql`, and links a value. */
export function linkClues(kinds: Kinds, isSought?: IsSought): Clues {
  const values = { sql: textsSql("$3"), scopes: [SCOPE.person, ...scopesOf(kinds, isSought)] };
  return { values, lists: [LIST.release030] };
}

/** The columns that can name a person, as the index calls them. */
export function scopesOf(kinds: Kinds, isSought: IsSought = () => true): number[] {
  return [...kinds.tables.values()].flatMap(({ id, columns }) =>
    columns.filter(isSought).map(({ slot }) => scopeOf(id, slot)),
  );
}

/** Any other column is a mere foreign key, in which millions of rows can have the same value. */
export function namesRow(column: Column): boolean {
  return column.role !== "other" || column.isUnique || isOwnKey(column);
}

/** For each table with persons, a pattern that fits the slots of the events that show theirs. */
function readablePatterns(kinds: Kinds): Record<number, string> {
  const patterns = [...kinds.tables.values()].flatMap((table) => {
    const column = referenceOf(table);
    return column === undefined ? [] : [[table.id, column.isPlain ? `[[,]${column.slot}(,|$)` : NO_SLOTS] as const];
  });
  return Object.fromEntries(patterns);
}

/** A condition that each event of a row meets that can link a value of the JSON array `$3`. */
export function mayLinkSql(kinds: Kinds): string {
  const values = textsSql("$3");
  const texts = "array(select to_json(own)::text from json_array_elements_text($3::json) as own)";
  return `e.notice is null and ${HAS_CONTENT}
    and (e.persons && ${values} or ${cellsSql(kinds)} && (${values} || ${texts}) or (${IS_OLD} and ${IS_CHANGE}))`;
}

/** The persons of a row after and before an event. Undefined if the event does not show them. */
export function ownersIn(kinds: Kinds, event: Facts): readonly (string | null)[] | undefined {
  const table = kinds.tables.get(event.tableId ?? 0);
  if (table === undefined || (event.slots ?? event.oldNames) === null) return undefined;
  const cells = table.columns.map((column, index) => cellOf(event, column, index));
  const current = cells.find(({ column }) => column.role === "person");
  const owners = [current?.values, recordIn(table, event, cells).recorded].find((own) =>
    own?.some((each) => each !== null),
  );
  return owners ?? (unreadable(table, event, cells).length === 0 ? [] : undefined);
}

/** Whether only a dropped column shows the person after this event, and a new one has its role. */
export function hasLostColumn(kinds: Kinds, event: Facts): boolean {
  const table = kinds.tables.get(event.tableId ?? 0);
  const cells = cellsIn(kinds, event);
  const current = cells.find(({ column }) => column.role === "person");
  if (table === undefined || current === undefined || current.values[0] != null) return false;
  const { recorded, sources } = recordIn(table, event, cells);
  return recorded[0] != null && sources.length > 0 && sources.every(({ column }) => !column.isPresent);
}

/** The columns in which an event has replaced one value by another, each with both values. */
export function replacedIn(kinds: Kinds, event: Facts): { column: Column; values: string[] }[] {
  const table = kinds.tables.get(event.tableId ?? 0);
  if (table === undefined) return [];
  const cells = cellsIn(kinds, event);
  const { recorded, sources } = recordIn(table, event, cells);
  return cells.flatMap((cell) => {
    const both = !cell.isReadable && sources.includes(cell) ? recorded : cell.values;
    const values = [...new Set(both)].filter((value) => value !== null);
    return values.length === 2 ? { column: cell.column, values } : [];
  });
}

export function cellsIn(kinds: Kinds, event: Facts): Cell[] {
  return kinds.tables.get(event.tableId ?? 0)?.columns.map((column, index) => cellOf(event, column, index)) ?? [];
}

export function claimsOn(kinds: Kinds, event: Facts, value: string): Claim[] {
  const table = kinds.tables.get(event.tableId ?? 0);
  const on = (text: string) =>
    table === undefined ? programClaims(kinds, event, text) : rowClaims(kinds, table, event, text);
  const claims = on(value);
  for (const otherValue of new Set([...(event.persons ?? []), ...(ownersIn(kinds, event) ?? [])])) {
    if (otherValue === null || otherValue === value || fold(otherValue) !== fold(value)) continue;
    for (const { type, kind } of on(otherValue)) if (type === "own") claims.push({ type: "similar", kind, otherValue });
  }
  return event.who === value ? [...claims, { type: "mention", kind: undefined }] : claims;
}

function programClaims(kinds: Kinds, { persons, isErasable, label }: Facts, value: string): Claim[] {
  if (!isErasable || !persons?.includes(value)) return [];
  return [{ type: "own", kind: label === null ? undefined : kinds.ofLabel(label) }];
}

/** A column in one event. Its values are those after and before the change. */
export interface Cell {
  readonly column: Column;
  readonly isReadable: boolean;
  readonly values: readonly (string | null)[];
}

function rowClaims(kinds: Kinds, table: Table, event: Facts, value: string): Claim[] {
  const cells = table.columns.map((column, index) => cellOf(event, column, index));
  const current = cells.find(({ column }) => column.role === "person");
  const { recorded, sources } = recordIn(table, event, cells);
  const [source] = sources;
  const hasRecord = recorded.some((each) => each !== null);
  const hasOwner = current?.values.some((each) => each !== null) === true;
  const own = (kind: Kind, values: readonly (string | null)[], column?: Column): Claim[] => {
    if (!values.includes(value)) return [];
    const [after = null] = values;
    const isKey = column !== undefined && isOwnKey(column);
    const otherValue = values.find((each) => each !== null && each !== value);
    return [{ type: "own", kind, ...(after !== value && { heir: after }), ...(isKey && otherValue && { otherValue }) }];
  };
  const disputed = (kind: Kind, values: readonly (string | null)[]): Claim[] =>
    values.includes(value) ? [{ type: "disputed", kind }] : [];

  const kindOf = (column: Column): Kind => kinds.inEvent(table, column, event.label);
  const hasTakenOver = (next: Column): boolean =>
    sources.every(({ column }) => column.kind === next.kind && isReplacedBy(table, column, next));

  const claims: Claim[] = [];
  if (hasRecord) {
    const isClear = source !== undefined && sources.every(({ column }) => column.kind === source.column.kind);
    const kind = isClear ? kindOf(source.column) : kinds.unknown(table.table, event.label);
    if (current !== undefined && isClear && sources.includes(current))
      claims.push(...own(kind, current.isReadable ? current.values : recorded, current.column));
    else if (current === undefined || !hasOwner)
      claims.push(...own(kind, recorded, isClear ? source.column : undefined));
    else if (isClear && hasTakenOver(current.column))
      claims.push(...disputed(kind, recorded), ...own(kind, current.values, current.column));
    else claims.push(...disputed(kind, recorded), ...disputed(kindOf(current.column), current.values));
  } else if (current !== undefined && hasOwner)
    claims.push(...own(kindOf(current.column), current.values, current.column));
  else claims.push(...unreadable(table, event, cells));

  for (const { column, values } of cells) {
    if (column.role === "person" || !values.includes(value)) continue;
    // The end of a setting does not say which of the earlier ones was right.
    const isRival = column.role === "former" && hasRecord && !sources.some((each) => each.column === column);
    if (isRival && current === undefined) claims.push(...disputed(column.kind, values));
    // The application may have moved to a column that a migration has added for the same persons.
    const isAdded = column.slot > (table.firstTop ?? column.slot);
    const mayBeSuccessor = column.role === "other" && isAdded && column.kind === current?.column.kind;
    const isDecided = column.role === "other" && !mayBeSuccessor && (current !== undefined || table.isNobodys);
    // No setting can make a dropped column the person again.
    const open = column.isPresent && !mayBeSuccessor ? "unassigned" : "disputed";
    const plain = hasRecord || hasOwner || isDecided ? "mention" : open;
    const type =
      plain === "mention" && (isOwnKey(column) || (column.isUnique && current !== undefined)) ? "aliased" : plain;
    claims.push({ type, kind: column.kind, isFormer: column.role === "former" });
  }
  return claims;
}

export function isOwnKey({ root, table, name }: Column): boolean {
  return root?.table === table && root.column === name;
}

/** The persons that the trigger has recorded, and the columns from which it can have taken them. */
function recordIn(table: Table, event: Facts, cells: readonly Cell[]) {
  const { persons, isErasable, label, what } = event;
  const all = isErasable ? (persons ?? []) : [];
  const labelled = cells.filter(({ column }) =>
    label === null ? column.role !== "other" : column.labels.includes(label),
  );
  // A comparison copies the former person from an earlier event, which may have had other settings.
  const isCopied = (what === "found" || what === "baseline") && labelled.some(({ isReadable }) => isReadable);
  const hidden = isCopied ? hiddenSources(all, cells) : undefined;
  if (hidden !== undefined) return { recorded: all, sources: hidden };
  const recorded = isCopied ? all.slice(0, 1) : all;
  const fitting = labelled.filter(({ column, isReadable, values }) =>
    isReadable ? recorded.every((each) => each === null || values.includes(each)) : column.role !== "other",
  );
  const chosen = fitting.filter(({ column }) => column.role !== "other");
  const existing = chosen.filter(({ column }) => mayHaveHad(table, event, column));
  // Release 0.4.0 did not remember a column that was no longer the person.
  return { recorded, sources: [existing, chosen].find(({ length }) => length > 0) ?? fitting };
}

/** Whether the column can have existed at the time of the event. */
function mayHaveHad({ omittedNames }: Table, { slots, width }: Facts, { slot, name, isPresent }: Column): boolean {
  if (slots === null || width === null || slots.includes(slot)) return true;
  return slot <= width && (isPresent || omittedNames.includes(name));
}

/**
 * If the column of a copied person is gone, only that copy may show whose the old row was.
 * @returns The columns that can have had it, or undefined if the event shows a person otherwise.
 */
function hiddenSources([after, before]: readonly (string | null)[], cells: readonly Cell[]): Cell[] | undefined {
  if (after !== null || before == null) return undefined;
  const hidden = cells.filter(({ column, isReadable }) => column.role !== "other" && !isReadable);
  const isShown = cells.some(({ column: { role }, values }) =>
    role === "person"
      ? values.some((each) => each !== null)
      : values.includes(before) && (role === "former" || hidden.length === 0),
  );
  return isShown ? undefined : hidden;
}

function unreadable(table: Table, event: Facts, cells: readonly Cell[]): Claim[] {
  const cell = cells.find(({ column }) => column === referenceOf(table));
  const hasRows = event.slots !== null || (event.oldNames ?? []).length > 0;
  if (cell === undefined || cell.isReadable || !hasRows) return [];
  const { kind, slot, labels, isPresent } = cell.column;
  // The trigger has read that column, and found nobody.
  if (event.label !== null && labels.includes(event.label) && (isPresent || event.persons !== null)) return [];
  const didExist = event.slots?.includes(slot) !== false || (isPresent && slot <= (event.width ?? 0));
  const hasSameTags = table.key.length > 0 && `${event.key}` === `${table.key}`;
  return [{ type: "unreadable", kind, isLinked: !didExist && hasSameTags }];
}

/** The column that says whose the rows are, or that said so until it was dropped. */
function referenceOf({ columns, isNobodys }: Table): Column | undefined {
  const dropped = columns.findLast(({ role, isPresent }) => role === "former" && !isPresent && !isNobodys);
  return columns.find(({ role }) => role === "person") ?? dropped;
}

function cellOf({ cells, slots, oldNames }: Facts, column: Column, index: number): Cell {
  const isReadable = column.isPlain && (slots?.includes(column.slot) ?? oldNames?.includes(column.name) ?? false);
  const values = (cells ?? []).slice(2 * index, 2 * index + 2).map((json) => {
    if (!isReadable || json === null || json === "null") return null;
    const text = json.startsWith('"') ? String(JSON.parse(json)) : json;
    return column.isPadded ? text.replace(/ +$/, "") : text;
  });
  return { column, isReadable, values };
}

function cellsSql(kinds: Kinds): string {
  const cases = [...kinds.tables.values()].map(({ id, columns }) => {
    const cells = columns.flatMap(({ slot, isPadded }) =>
      [`e.after[${slot}]`, `e.before[${slot}]`].map((sql) => (isPadded ? `regexp_replace(${sql}, ' +"$', '"')` : sql)),
    );
    return `when ${id} then array[${cells.join(", ")}]::text[]`;
  });
  return `case e.table_id when 0 then null::text[] ${cases.join(" ")} end`;
}
