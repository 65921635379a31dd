/** Keeps the code of an application from writing what only the primary may state. */
import type { StateReader, Transaction } from "@sealane/kv";
import { STATEMENT_TABLE } from "@sealane/ledger/append";
import { CODECS_MAP, STATEMENT_PREFIX, utf8, type WriteSet } from "@sealane/wire";
import { callerOfEntry } from "../base/tables.js";
import { recordCodecs } from "./codec-records.js";
import { noteAppends } from "./records/event-entries.js";
import { assertEventsKept } from "./records/event-rule.js";

const PREFIX = utf8(STATEMENT_PREFIX);

/**
 * Ends a transaction of the application. Call it once.
 * @param before - The state without the transaction.
 * @param trim - Leaves changes out.
 * @throws {TypeError} if the entry would look like a recorded statement, or name false codecs.
 * @throws RequestError `forbidden` if it would change or forge an event.
 */
export function applicationWrites(tx: Transaction, before: StateReader, trim = (all: WriteSet) => all): WriteSet {
  if (tx.usedForms.has(CODECS_MAP))
    throw new TypeError(`only a node names codecs, so leave the map ${CODECS_MAP} to it`);
  recordCodecs(tx);
  const writeSet = trim(tx.writeSet());
  for (const { name, writes } of writeSet) {
    const isForged =
      name === callerOfEntry.name
        ? writes.some(([, caller]) => PREFIX.every((byte, index) => caller[index] === byte))
        : name.startsWith(STATEMENT_TABLE);
    if (isForged) throw new TypeError(`only a node records statements, so leave the map ${name} to it`);
  }
  if (!assertEventsKept(tx, writeSet, before)) return writeSet;
  noteAppends(tx, before);
  return trim(tx.writeSet());
}
