/** The entry that records a statement (docs/spec/proofs.md §5.6). It changes no provable map. */
import { statementCaller } from "@sealane/verify/parts";
import { fromUtf8, utf8, type WriteSet } from "@sealane/wire";
import { valueIn } from "./order.js";
import { SINGLE_KEY } from "./signature-record.js";
import { CALLER_TABLE } from "./stamp.js";

/** Holds the text of the newest statement. */
export const STATEMENT_TABLE = "sealane.statement";

/** The commitment of the entry has its caller, and so the digest of the text. */
export function statementWrites(text: string): WriteSet {
  return [
    { name: CALLER_TABLE, writes: [[SINGLE_KEY, utf8(statementCaller(text))]], removes: [] },
    { name: STATEMENT_TABLE, writes: [[SINGLE_KEY, utf8(text)]], removes: [] },
  ];
}

/** @throws {WireError} if the text is not UTF-8. */
export function statementIn(writeSet: WriteSet): string | undefined {
  const text = valueIn(writeSet, STATEMENT_TABLE);
  return text && fromUtf8(text);
}
