/** Keeps the code of an application from writing what only the primary may state. */
import type { StateReader, Transaction } from "@sealane/kv";
import { STAMP_TABLE, STATEMENT_TABLE } from "@sealane/ledger/append";
import { CODECS_MAP, type WriteSet } from "@sealane/wire";
import { callerOfEntry, SINGLE } from "../base/tables.js";
import { recordCodecs } from "./codec-records.js";
import { noteAppends } from "./records/event-entries.js";
import { assertEventsKept } from "./records/event-rule.js";

/** Proofs take the caller, the time and the codecs of an entry from these maps. */
const STATED_BY_NODE = [callerOfEntry.name, STAMP_TABLE, CODECS_MAP];

/**
 * Ends a transaction of the application. Call it once.
 * @param before - The state without the transaction.
 * @param callerId - Whom the entry names.
 * @param trim - Leaves changes out.
 * @throws {TypeError} if the application has written what a proof takes for the word of the node.
 * @throws RequestError `forbidden` if it would change or forge an event.
 */
export function applicationWrites(
  tx: Transaction,
  before: StateReader,
  callerId: string | undefined,
  trim = (all: WriteSet) => all,
): WriteSet {
  for (const name of tx.usedForms.keys()) {
    if (STATED_BY_NODE.includes(name) || name.startsWith(STATEMENT_TABLE))
      throw new TypeError(`only a node writes the map ${name}. Keep your own data in another map`);
  }
  if (callerId !== undefined) tx.map(callerOfEntry).put(SINGLE, callerId);
  recordCodecs(tx);
  const writeSet = trim(tx.writeSet());
  if (!assertEventsKept(tx, writeSet, before)) return writeSet;
  noteAppends(tx, before);
  return trim(tx.writeSet());
}
