/** Writes or removes one record, under a condition. */
import type { Transaction } from "@sealane/kv";
import { parseTxId, type TxId } from "@sealane/wire";
import { conflict, malformed, type RequestError } from "../../base/errors.js";
import { assertChangeable } from "./event-rule.js";
import { assertTakesKey, encodedValue, records } from "./stored.js";

/** @returns the transaction that wrote the value, if the record has this value already. */
export function store(
  tx: Transaction,
  key: string,
  value: unknown,
  condition: Condition,
): "created" | "replaced" | "conflict" | TxId {
  assertTakesKey(tx, key);
  const encoded = encodedValue(value);
  const keyBytes = records.key.encode(key);
  // No request writes a key twice, so a record that exists has a version.
  const txId = tx.versionOf(records.name, keyBytes);
  if (txId !== undefined && tx.holds(records.name, keyBytes, encoded)) return txId;
  if (!fits(txId, condition)) return "conflict";
  assertChangeable(tx, key);
  tx.put(records.name, keyBytes, encoded);
  return txId === undefined ? "created" : "replaced";
}

/** @returns whether there was such a record. */
export function remove(tx: Transaction, key: string): boolean {
  if (!tx.map(records).has(key)) return false;
  assertChangeable(tx, key);
  return tx.map(records).delete(key);
}

/** The version that a write may replace: none, the one of a transaction, or any. */
export type Condition = "absent" | TxId | undefined;

/** Reads the parameter `if`. */
export function conditionOf(text: string | undefined): Condition {
  if (text === undefined || text === "absent") return text;
  try {
    return parseTxId(text);
  } catch {
    throw malformed(
      'The parameter "if" takes "absent" or a transaction, such as 2.17. Leave it out to replace any value.',
    );
  }
}

export function fits(version: TxId | undefined, condition: Condition): boolean {
  if (condition === undefined) return true;
  if (condition === "absent" || version === undefined) return condition === "absent" && version === undefined;
  return version.view === condition.view && version.seqno === condition.seqno;
}

export function changed(key: string, condition = ""): RequestError {
  return condition === "absent"
    ? conflict(`The record ${key} exists already. Leave out the condition "absent" to replace it.`)
    : conflict(`The record ${key} is no longer the one that transaction ${condition} has written. Read it again.`);
}
