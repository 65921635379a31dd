/** Changes many records in one transaction (docs/reference/api.md#records). */
import type { Transaction } from "@sealane/kv";
import { fieldsOf, formatTxId } from "@sealane/wire";
import type { BatchResult } from "@sealane/wire/api";
import { conflict, malformed } from "../../base/errors.js";
import { type Condition, conditionOf, fits, remove, store } from "./change.js";
import { recordKey, records } from "./stored.js";

/** Thousands of answers can wait for their commit, so their items share these objects. */
const WRITTEN = { result: "written" } as const;
const CONFLICT = { result: "conflict" } as const;
const ABSENT = { result: "absent" } as const;

interface Item {
  readonly key: string;
  /** Undefined removes the record. */
  readonly value: unknown;
  /** Compare-and-set. It also fails if the record has the new value already. */
  readonly condition: Condition;
}

/** @throws RequestError `conflict` if the batch is atomic, and a condition does not hold. */
export function runBatch(
  tx: Transaction,
  items: readonly unknown[],
  query: Readonly<Record<string, string | undefined>>,
): BatchResult[] {
  const { atomic = "false" } = query;
  if (atomic !== "true" && atomic !== "false") throw malformed('The parameter "atomic" must be "true" or "false".');
  const ofAll = conditionOf(query.if);
  if (typeof ofAll === "object") throw malformed('A batch takes only "?if=absent".');
  const keys = new Set<string>();
  return items.map((given, index) => {
    const { key, value, condition } = itemOf(given, index);
    if (keys.has(key)) throw malformed(`Two records of this batch have the key ${key}. Send only one of them.`);
    keys.add(key);
    if (ofAll !== undefined && (condition !== undefined || value === undefined))
      throw malformed('A batch with removals or conditions takes no "if" as a whole. Give each record its own.');
    const strict = atomic === "true" ? (condition ?? ofAll) : condition;
    if (strict !== undefined && !fits(tx.map(records).versionOf(key), strict)) {
      if (atomic === "false") return CONFLICT;
      const why = strict === "absent" ? "exists already" : `is no longer that of transaction ${formatTxId(strict)}`;
      throw conflict(`The record ${key} ${why}, so this batch has changed nothing. Read the record again.`);
    }
    if (value === undefined) return remove(tx, key) ? WRITTEN : ABSENT;
    const outcome = store(tx, key, value, ofAll);
    if (outcome === "conflict") return CONFLICT;
    return typeof outcome === "object" ? { result: "unchanged", txId: formatTxId(outcome) } : WRITTEN;
  });
}

/** A schema for the items would take longer than this. */
function itemOf(item: unknown, index: number): Item {
  if (Array.isArray(item) && item.length === 2 && typeof item[0] === "string")
    return { key: recordKey(item[0]), value: item[1], condition: undefined };
  const { key, value, remove: isRemoval, if: given, ...others } = fieldsOf(typeof item === "object" ? item : undefined);
  const isClear = isRemoval === (value === undefined ? true : undefined) && Object.keys(others).length === 0;
  if (isClear && typeof key === "string" && (given === undefined || typeof given === "string"))
    return { key: recordKey(key), value, condition: conditionOf(given) };
  const forms = "[key, value], { key, value, if } or { key, remove: true, if }";
  throw malformed(`The field "records.${index}" is invalid: expected ${forms}.`);
}
