/** Says which events the hold of a person or a table covers. In doubt it covers an event. */

import { safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import { type Ids, search } from "../events/search.js";
import { type Found, numberedIn } from "../events/stored.js";
import type { OpenLog } from "../log.js";
import type { StoredHold } from "../removing/removal.js";
import {
  type Claim,
  claimsOn,
  type Facts,
  factsSql,
  type IsSought,
  linkClues,
  mayLinkSql,
  namesRow,
  oldColumnsOf,
  ownersIn,
} from "./claims.js";
import { unsettledAmong } from "./current-rows.js";
import { heldRows } from "./held-rows.js";
import { ALL_IDS, readUnjudged } from "./indirect.js";
import type { Column, Kind, Kinds } from "./kinds.js";
import { type Key, type Link, readLinks, rootColumn } from "./other-keys.js";
import { ownerlessBeside } from "./ownerless.js";
import { type Reference, readReferences } from "./references.js";
import { KEYS_MAX } from "./rewritten-rows.js";
import { tablesWithRivals } from "./rivals.js";
import { underFormerKeys } from "./unreadable.js";

export type Covers = (hold: StoredHold, event: Found & Facts) => boolean;

interface HeldKey {
  readonly value: string;
  /** The name of its kind. */
  readonly kind: string | null;
}

/** What the hold of a person reaches. */
interface Reach {
  /** Each key that the person may have had. The hold itself names the first. */
  readonly keys: [HeldKey, ...HeldKey[]];
  /** For each table, the events in which the log cannot tell this person from others. */
  readonly tables: Map<number | null, readonly Ids[]>;
  /** The events that have one of those keys. */
  readonly own: Map<number, Found & Facts>;
  /** The other events of the same rows, and those of the rows to which they refer. */
  readonly beside: Set<number>;
  /** In these tables, each ownerless event may be of such a row. */
  readonly cut: Set<number | null>;
}

/** It has only the holds of persons. */
export async function readReaches(
  log: OpenLog,
  kinds: Kinds,
  holds: readonly StoredHold[],
): Promise<Map<StoredHold, Reach>> {
  const { query } = log;
  const reaches = new Map<StoredHold, Reach>();
  for (const hold of holds) {
    if (hold.person === null) continue;
    const keys: Reach["keys"] = [{ value: hold.person, kind: hold.kind }];
    const meant = kinds.ofPersons.filter((kind) => mayBe(kinds, kind, hold.kind));
    const tables = new Map((await readUnjudged(log.slowQuery, kinds, meant)).map(({ id, ids }) => [id, ids]));
    for (const id of tablesWithRivals(kinds, (kind) => mayBe(kinds, kind, hold.kind))) tables.set(id, ALL_IDS);
    reaches.set(hold, { keys, tables, own: new Map(), beside: new Set(), cut: new Set() });
  }
  if (reaches.size > 0) {
    const last = await numberedIn(query);
    await followKeys(log, kinds, last, [...reaches.values()]);
    const references = await readReferences(log, kinds);
    for (const reach of reaches.values()) await followRows(log, kinds, last, references, reach);
  }
  return reaches;
}

export function coverOf(kinds: Kinds, reaches: ReadonlyMap<StoredHold, Reach>): Covers {
  return (hold, event) => {
    const reach = reaches.get(hold);
    if (reach === undefined) return coversTable(kinds, hold.table_name, event.tableId);
    return (
      isUnjudged(reach, event) ||
      reach.beside.has(event.id) ||
      isCutOff(kinds, reach, event) ||
      claims(kinds, reach, event)
    );
  };
}

function isUnjudged({ tables }: Reach, { id, tableId }: Found & Facts): boolean {
  return tables.get(tableId)?.some(({ first, end }) => first <= id && id < end) === true;
}

function isCutOff(kinds: Kinds, { cut }: Reach, event: Facts): boolean {
  return cut.has(event.tableId) && ownersIn(kinds, event)?.length === 0;
}

/** A mere foreign key links no keys, and has a claim only on a key of its own kind. */
function soughtFor(kinds: Kinds, keys: readonly HeldKey[]): IsSought {
  return (column) => namesRow(column) || keys.some(({ kind }) => mayBe(kinds, column.kind, kind));
}

function claims(kinds: Kinds, { keys }: Reach, event: Facts): boolean {
  return keys.some((key) => claimsOf(kinds, key, event).length > 0);
}

function claimsOf(kinds: Kinds, { value, kind }: HeldKey, event: Facts): Claim[] {
  return claimsOn(kinds, event, value).filter(
    (claim) => (claim.type !== "mention" || claim.isFormer) && mayBe(kinds, claim.kind, kind),
  );
}

/** Finds the events that lie beside the person's own, and do not have one of the keys. */
async function followRows(log: OpenLog, kinds: Kinds, last: number, references: readonly Reference[], reach: Reach) {
  const own = [...reach.own.values()];
  // Only the next comparison can show from which key such a person has come.
  for (const event of (await unsettledAmong(log, kinds, own)).unknown) {
    const root = rootColumn(kinds, event);
    if (root !== undefined) coverKinds(kinds, reach, [root]);
  }
  const { beside: ownerless } = await ownerlessBeside(
    log,
    kinds,
    last,
    own,
    reach.keys.map(({ value }) => value),
  );
  for (const [{ tableId }, { events, isCut }] of ownerless) {
    for (const { id } of events) reach.beside.add(id);
    for (const { id, family } of isCut ? kinds.tables.values() : [])
      if (family === kinds.tables.get(tableId ?? 0)?.family) reach.cut.add(id);
  }
  for (const [{ id }] of await underFormerKeys(log.query, kinds, own, last)) reach.beside.add(id);
  // A hold without a kind can mean several persons, and one of them may be the address of another.
  const kindsOf = (event: Facts) => claimsOf(kinds, reach.keys[0], event).flatMap(({ kind }) => kind ?? []);
  const found = [...new Set(own.flatMap(kindsOf))];
  const sure = found.filter(({ by }) => by !== "guess");
  const meant = sure.length > 0 ? sure : found;
  const unjudged = [...reach.tables.keys()].flatMap((id) => id ?? []);
  for (const kind of meant) {
    const events = own
      .filter((event) => kindsOf(event).includes(kind) || !kindsOf(event).some((each) => meant.includes(each)))
      .flatMap((event) => [event, ...(ownerless.get(event)?.events ?? [])]);
    const { ids, tables } = await heldRows(log.slowQuery, kinds, references, { kind, events, unjudged });
    for (const id of ids) reach.beside.add(id);
    for (const id of tables) reach.tables.set(id, ALL_IDS);
  }
}

/**
 * Adds to each reach the keys that may name the same person as one of its own, and their events.
 */
async function followKeys({ query, slowQuery }: OpenLog, kinds: Kinds, last: number, reaches: readonly Reach[]) {
  const linksOf = await readLinks(slowQuery, kinds);
  for (let known = 0; known < reaches.flatMap(({ keys }) => keys).length;) {
    const keys = reaches.flatMap((reach) => reach.keys);
    const all = keys.map(({ value }) => value);
    const sql = { columns: factsSql(kinds), where: mayLinkSql(kinds), clues: linkClues(kinds, soughtFor(kinds, keys)) };
    known = all.length;
    for await (const found of search<Facts>(query, last, sql, all, oldColumnsOf(kinds))) {
      for (const event of found) {
        for (const link of await linksOf(event)) for (const reach of reaches) follow(kinds, reach, link);
        for (const reach of reaches) if (claims(kinds, reach, event)) reach.own.set(event.id, event);
      }
    }
  }
}

function follow(kinds: Kinds, reach: Reach, { keys, from = keys, isOpen }: Link): void {
  const has = ({ value, kind }: Key) => reach.keys.some((own) => own.value === value && mayBe(kinds, kind, own.kind));
  if (!from.some(has)) return;
  const others = keys.filter((key) => !has(key)).map(({ value, kind }) => ({ value, kind: kind.id }));
  if (isOpen !== true && reach.keys.length + others.length <= KEYS_MAX) reach.keys.push(...others);
  else coverKinds(kinds, reach, keys);
}

function coverKinds(kinds: Kinds, reach: Reach, keys: readonly Pick<Key, "kind">[]): void {
  reach.tables.set(null, ALL_IDS); // Programs record their events without a table.
  const isOfKind = ({ role, kind }: Column) => role !== "other" && keys.some((key) => mayBe(kinds, kind, key.kind.id));
  for (const { id, columns } of kinds.tables.values()) if (columns.some(isOfKind)) reach.tables.set(id, ALL_IDS);
}

function coversTable(kinds: Kinds, name: string | null, tableId: number | null): boolean {
  if (name === null) return true;
  // The tables that inherit from a held one, or have taken its name, are held with it.
  const own = kinds.tables.get(tableId ?? 0);
  return [...kinds.tables.values()].some(
    ({ family, table, names }) => family === own?.family && (table === name || names.includes(name)),
  );
}

export function heldError({ name }: StoredHold): AuditError {
  return new AuditError("held", `the hold "${safeText(name)}" covers events of this person. Nothing was erased`);
}

/** No new name of a kind, and no name that has lost its meaning, ends a hold. */
function mayBe(kinds: Kinds, kind: Kind | undefined, name: string | null): boolean {
  if (name === null || kind === undefined || kind.by === "guess" || kinds.wasCalled(kind, name)) return true;
  const meant = kinds.ofPersons.filter((each) => kinds.wasCalled(each, name));
  return (
    meant.length === 0 ||
    meant.some((each) => each.by === "guess" || kinds.sharesRoot(each, kind) || kinds.areAlike(each, kind))
  );
}
