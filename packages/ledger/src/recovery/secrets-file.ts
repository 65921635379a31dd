/** Reads a file of ledger secrets: `[{"from_seqno": 1, "key": "<64 hex digits>"}]`. */
import { fieldsOf, fromHex, seqno } from "@sealane/wire";
import type { LedgerSecret } from "../entry/ledger-secrets.js";

/** Returns undefined for an invalid text, because an error could quote a key. */
export function parseLedgerSecrets(text: string): LedgerSecret[] | undefined {
  try {
    const list: unknown = JSON.parse(text.trim());
    if (!Array.isArray(list) || list.length === 0) return undefined;
    return list.map((item: unknown) => {
      const { from_seqno: from, key } = fieldsOf(item);
      if (typeof from !== "number" || !Number.isSafeInteger(from) || from < 1) throw new RangeError("from_seqno");
      if (typeof key !== "string" || key.length !== 64) throw new RangeError("key");
      return { from: seqno(from), key: fromHex(key.toLowerCase()) };
    });
  } catch {
    return undefined;
  }
}
