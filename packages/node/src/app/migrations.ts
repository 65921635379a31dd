/**
 * Migrations change the data of an application when its code needs another form of it, as in SQL
 * databases. Each runs once, in the order of the list. The ledger records which have run.
 *
 * This file defines them and says whether an application fits the data. The feature `upgrades`
 * runs them.
 */

import { type MapHandle, type Reader, type Transaction, u64 } from "@sealane/kv";
import { MIGRATIONS_TABLE } from "@sealane/ledger/internal";
import { base64, equalBytes, fromBase64, hex, type WriteSet } from "@sealane/wire";
import { ANY, checkOptions, shape } from "@sealane/wire/internal";
import { jsonTable, SINGLE } from "../base/tables.js";
import { atOnce } from "./at-once.js";
import type { Random } from "./random.js";
import { isEvent } from "./records/event-rule.js";

/** One transaction changes entries until it has this many, or this many bytes of values. */
export const MIGRATED_ENTRIES_MAX = 1_000;
const MIGRATED_BYTES_MAX = 1_048_576;
/** The keys that the current migration has added to its map, and that still lie ahead of it. */
const ADDED = "sealane.migrations.added";
const NOTHING = new Uint8Array(0);
const NAME_CHARS_MAX = 200;
/** The ledger holds the names of all migrations in one value. */
const MIGRATIONS_MAX = 1_000;

/** What a migration gets besides the transaction. Use it as in a request of an endpoint. */
export interface MigrationContext {
  readonly now: number;
  readonly random: Random;
}

/** `migration` makes one. */
export interface Migration {
  readonly name: string;
  /** A map as it is before the migration. Its codecs read the map's history. */
  readonly before?: MapHandle<unknown, unknown>;
  /**
   * Runs one transaction.
   * @param after - Where the one before it ended; undefined for the first.
   * @returns where to continue, or undefined when the migration is complete.
   */
  step(tx: Transaction, context: MigrationContext, after: Uint8Array | undefined): Uint8Array | undefined;
}

/** Changes each entry of a map. */
export interface EntryMigration<K, V> {
  /** The map as the data is before the migration. Its codecs also read the earlier history. */
  readonly map: MapHandle<K, V>;
  /**
   * Changes the entry. It gets every old key once, but no appended event, and no key that it adds
   * to the same map.
   *
   * If old and new keys can meet, move the entries to a new map. The migration fails if `each`
   * changes an old key that it has not visited yet, and that could lose a value. That is so if the
   * visit changes the key again, or belongs to a later transaction.
   */
  readonly each: (tx: Transaction, key: K, value: V, context: MigrationContext) => void;
}

/**
 * Defines a migration. A function runs in one transaction. To change all entries of a map that may
 * be large, give the map and a function for one entry. That takes as many transactions as it needs.
 * Appended events stay as they are, and the node says how many it has skipped.
 *
 * Clients wait while a migration runs. To change very much data without a pause, let the code read
 * both forms, and change the entries with a scheduled transaction.
 *
 * Name the old `map` if you can, because a function does not say which codecs the old data had. If
 * a function replaces or removes keys, a history shows their earlier values only if they are text
 * or JSON that a later codec accepts unchanged. It gives all other values as stored. The same holds
 * if `each` changes another map than its `map`.
 *
 * A history does not follow a renamed key or map. The history of the new key begins with the
 * migration. To show what came before, keep an endpoint with the old map.
 *
 * If a migration throws, that transaction changes nothing. Its earlier transactions stay, and a
 * fixed version continues after them. A node with the earlier application takes over meanwhile.
 * @param name - Says what the migration does. The ledger records it, so never change it later.
 * @example
 * const before = map("accounts", { key: utf8Text, value: json(OldAccount.parse) });
 *
 * migration("give accounts a currency", {
 *   map: before,
 *   each: (tx, id, account) => tx.map(accounts).put(id, { ...account, currency: "EUR" }),
 * });
 * migration("open the fee account", (tx) => tx.map(accounts).put("fees", { balance: 0, currency: "EUR" }));
 */
export function migration(name: string, run: (tx: Transaction, context: MigrationContext) => void): Migration;
export function migration<K, V>(name: string, entries: EntryMigration<K, V>): Migration;
export function migration<K, V>(
  name: string,
  change: ((tx: Transaction, context: MigrationContext) => void) | EntryMigration<K, V>,
): Migration {
  if (typeof change === "function") {
    return {
      name,
      step(tx, context) {
        atOnce(change(tx, context));
        return undefined;
      },
    };
  }
  checkOptions("migration", change, { map: ANY, each: ANY });
  return { name, before: change.map, step: (tx, context, after) => changeEntries(tx, change, context, after) };
}

function changeEntries<K, V>(
  tx: Transaction,
  { map: { name, key, value }, each }: EntryMigration<K, V>,
  context: MigrationContext,
  after: Uint8Array | undefined,
): Uint8Array | undefined {
  // All entries are read before the first change, because a change may move the others.
  const found: (readonly [key: Uint8Array, value: Uint8Array])[] = [];
  let bytes = 0;
  for (const entry of tx.entries(name, after === undefined ? {} : { gt: after })) {
    found.push(entry);
    bytes += entry[1].length;
    if (found.length === MIGRATED_ENTRIES_MAX || bytes >= MIGRATED_BYTES_MAX) break;
  }
  const visits = found
    .filter(([id]) => !tx.has(ADDED, id) && !isEvent(tx, name, id))
    .map(([id, old]) => ({ id, old, wasStored: tx.versionOf(name, id) !== undefined }));
  for (const { id, old, wasStored } of visits) {
    // A key that this transaction has changed has no version.
    const early = wasStored && tx.versionOf(name, id) === undefined ? { value: tx.get(name, id) } : undefined;
    atOnce(each(tx, key.decode(id), value.decode(old), context));
    if (early !== undefined && !isSame(early.value, tx.get(name, id))) throw changedEarly(name);
  }
  const last = found.at(-1)?.[0];
  for (const id of tx.createdKeys(name)) tx.put(ADDED, id, NOTHING);
  if (last !== undefined && hasChangedOldKeyAfter(tx, name, last)) throw changedEarly(name);
  for (const [id] of [...tx.entries(ADDED, last === undefined ? {} : { lte: last })]) tx.remove(ADDED, id);
  return last;
}

/** A later transaction would not find the old value of such a key. */
function hasChangedOldKeyAfter(tx: Transaction, map: string, last: Uint8Array): boolean {
  const { writes = [], removes = [] } = tx.writeSet().find(({ name }) => name === map) ?? {};
  const end = hex(last); // hex sorts as the bytes do
  return [...writes.map(([id]) => id), ...removes].some((id) => hex(id) > end && !tx.has(ADDED, id));
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : equalBytes(a, b);
}

function changedEarly(map: string): TypeError {
  const what = `in the map "${map}", each has changed an old key that it had not visited yet, so a value would be lost`;
  return new TypeError(`${what}: write the entries to a new map instead`);
}

/** @throws {TypeError} for a list that the ledger could not record. */
export function checkMigrations(migrations: readonly Migration[]): void {
  const names = migrations.map(({ name }) => name);
  if (names.length > MIGRATIONS_MAX) throw new TypeError(`an application has at most ${MIGRATIONS_MAX} migrations`);
  for (const [index, name] of names.entries()) {
    if (name === "" || name.length > NAME_CHARS_MAX) {
      throw new TypeError(`migration ${index + 1}: its name must have 1 to ${NAME_CHARS_MAX} characters`);
    }
    if (names.indexOf(name) !== index) throw new TypeError(`two migrations have the name "${name}"`);
  }
}

const Progress = shape.object({
  /** The names of the migrations that are complete, in their order. */
  done: shape.anyList(shape.anyText),
  /** The migration that is under way, and the last key (base64) that it has changed. */
  current: shape.optional(shape.object({ name: shape.anyText, after: shape.base64 })),
});
type Progress = shape.TypeOf<typeof Progress>;
/** What the data has been through. It has one value, and is private. */
const progress = jsonTable(MIGRATIONS_TABLE, u64, Progress);

export function migrationProgress(state: Reader): Progress {
  return state.map(progress).get(SINGLE) ?? { done: [] };
}

/** Returns the seqno of the last entry that a migration wrote, or 0 if no migration has run. */
export function lastMigratedAt(state: Reader): number {
  return state.map(progress).versionOf(SINGLE)?.seqno ?? 0;
}

/** The migration that wrote an entry, and its index in the list. Every release records this. */
export function migrationIn(writeSet: WriteSet): { readonly index: number; readonly name: string } | undefined {
  const bytes = writeSet.find(({ name }) => name === progress.name)?.writes[0]?.[1];
  if (bytes === undefined) return undefined;
  const { done, current } = progress.value.decode(bytes);
  if (current !== undefined) return { index: done.length, name: current.name };
  return { index: done.length - 1, name: done.at(-1) ?? "" };
}

/**
 * Runs the next transaction of the migrations.
 * @throws whatever the migration throws. Then drop the transaction.
 */
export function migrateOn(tx: Transaction, next: Migration, context: MigrationContext): void {
  const { done, current } = migrationProgress(tx);
  const after = next.step(tx, context, current === undefined ? undefined : fromBase64(current.after));
  tx.map(progress).put(
    SINGLE,
    after === undefined ? { done: [...done, next.name] } : { done, current: { name: next.name, after: base64(after) } },
  );
}

/**
 * How an application fits the data:
 * - `fits`: it can run.
 * - `ahead`: it has migrations that have not run yet.
 * - `behind`: the data has been through a migration that it does not have.
 */
export type Fit = "fits" | "ahead" | "behind";

/** Remembers how an application fits, because every request asks. */
export class ApplicationFit {
  readonly #migrations: readonly Migration[];
  #known: { readonly at: string; readonly fit: Fit } | undefined;

  constructor({ migrations }: { readonly migrations: readonly Migration[] }) {
    this.#migrations = migrations;
  }

  in(state: Reader): Fit {
    // Each request asks, and most services have never run a migration.
    const version = state.size(progress.name) === 0 ? undefined : state.map(progress).versionOf(SINGLE);
    if (version === undefined) return this.#migrations.length === 0 ? "fits" : "ahead";
    const at = `${version.view}.${version.seqno}`;
    if (this.#known?.at !== at) this.#known = { at, fit: fitOf(migrationProgress(state), this.#migrations) };
    return this.#known.fit;
  }
}

function fitOf({ done, current }: Progress, migrations: readonly Migration[]): Fit {
  const begun = current === undefined ? done : [...done, current.name];
  if (begun.some((name, index) => migrations[index]?.name !== name)) return "behind";
  return done.length < migrations.length ? "ahead" : "fits";
}
