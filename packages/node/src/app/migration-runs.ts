/**
 * Records where each migration stands in the ledger, and what it has changed. A history
 * needs that to choose a codec. Releases up to 0.3.0 have recorded only the names.
 */
import { integer, type Reader, type Transaction } from "@sealane/kv";
import { STATEMENT_TABLE } from "@sealane/ledger/append";
import { isStatementCaller, type WriteSet } from "@sealane/wire";
import { migrationOf } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { callerOfEntry, jsonTable, SINGLE } from "../base/tables.js";
import { lastMigratedAt, migrationProgress } from "./migrations.js";

const Run = shape.knownFields({
  /** The seqno of its first entry. */
  first: shape.anyInteger,
  /** The time of that entry, in ms since 1970. */
  time: shape.number,
  /** The last entry of the migration before it, or 0. */
  previous: shape.anyInteger,
  /** The maps that it has begun, or in which it has replaced or removed a key. */
  begun: shape.anyList(shape.anyText),
  rewritten: shape.anyList(shape.anyText),
  /** Whether an entry before it has a caller that is not a migration. */
  followsCaller: shape.boolean,
});
export type MigrationRun = shape.TypeOf<typeof Run>;

/** By the migration's index in the list. */
export const migrationRuns = jsonTable("sealane.migrations.runs", integer, Run);

/**
 * Adds to a transaction of a migration what it has changed.
 * @param before - The state without the transaction.
 */
export function recordRun(
  tx: Transaction,
  before: Reader,
  { first, time }: Pick<MigrationRun, "first" | "time">,
): void {
  const { done, current } = migrationProgress(before);
  const fresh = { first, time, previous: lastMigratedAt(before), followsCaller: hasHadCallers(before) };
  // Nothing tells where a migration began that a node of 0.3.0 has left unfinished.
  const run =
    current === undefined ? { ...fresh, begun: [], rewritten: [] } : before.map(migrationRuns).get(done.length);
  if (run !== undefined) {
    const begun = new Set<string>(run.begun);
    const rewritten = new Set<string>(run.rewritten);
    for (const { name: map, writes, removes } of tx.writeSet()) {
      if (map.startsWith("sealane.")) continue;
      if (before.size(map) === 0) begun.add(map);
      else if (removes.length > 0 || writes.some(([key]) => before.has(map, key))) rewritten.add(map);
    }
    tx.map(migrationRuns).put(done.length, { ...run, begun: [...begun], rewritten: [...rewritten] });
  }
}

/** A statement replaces the last caller. So it notes here that there has been a real one. */
const CALLERS_NOTE_TABLE = `${STATEMENT_TABLE}.after-caller`;

/** What the entry of a statement must add, so that `hasHadCallers` does not change. */
export function callersNote(before: Reader): WriteSet {
  if (before.size(CALLERS_NOTE_TABLE) > 0 || !hasHadCallers(before)) return [];
  return [{ name: CALLERS_NOTE_TABLE, writes: [[Uint8Array.of(0), Uint8Array.of(1)]], removes: [] }];
}

/** Whether any entry names a caller that is neither a migration nor a statement. */
export function hasHadCallers(state: Reader): boolean {
  const last = state.map(callerOfEntry).get(SINGLE);
  if (last !== undefined && isStatementCaller(last)) return state.size(CALLERS_NOTE_TABLE) > 0;
  if (last === undefined || migrationOf(last) === undefined) return last !== undefined;
  const { done, current } = migrationProgress(state);
  const index = current === undefined ? done.length - 1 : done.length;
  return state.map(migrationRuns).get(index)?.followsCaller ?? true;
}
