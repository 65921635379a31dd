/**
 * Has each entry name the codecs of the maps that it changes, so that a proof can show values
 * without the application (docs/spec/proofs.md §1.1).
 */

import type { Reader, Transaction } from "@sealane/kv";
import { isProvable } from "@sealane/ledger/append";
import { PRESENT_CODECS_TABLE } from "@sealane/ledger/internal";
import { CODECS_MAP, type CodecForms, errorCode, readCodecRecord, type TxId, utf8 } from "@sealane/wire";

export function recordCodecs(tx: Transaction): void {
  const hasAny = tx.size(PRESENT_CODECS_TABLE) > 0;
  // The loop also visits the two maps that it adds.
  for (const [map, { key, value, removed, hasWrites, hasOwnKeys }] of tx.usedForms) {
    if (!isProvable(map) || map === CODECS_MAP) continue;
    // Readers show text and JSON as they are, so most entries need no record.
    const hasTextKeys = (key ?? "text") === "text" && !hasOwnKeys;
    const isPlain = hasTextKeys && (value ?? "json") === "json" && (removed ?? "text") === "text";
    if (isPlain && !hasAny) continue;
    const name = utf8(map);
    const hasPresent = hasWrites && tx.has(PRESENT_CODECS_TABLE, name);
    if (isPlain && !hasPresent) continue;
    const present = utf8(JSON.stringify({ key, value }));
    if (hasPresent && !tx.holds(PRESENT_CODECS_TABLE, name, present)) tx.put(PRESENT_CODECS_TABLE, name, present);
    if (isPlain) continue;
    try {
      if (hasWrites && !hasPresent) tx.put(PRESENT_CODECS_TABLE, name, present);
      tx.put(CODECS_MAP, name, utf8(JSON.stringify({ key, value, removed })));
    } catch (error) {
      // The application may fill a transaction. Its values are then shown as they are stored.
      if (errorCode(error) !== "transaction-too-large") throw error;
    }
  }
}

/** @returns The codecs of all values of a map that were written from `since` on. */
export function presentCodecs(state: Reader, map: string): { codecs: CodecForms; since: TxId } | undefined {
  const codecs = readCodecRecord(state.get(PRESENT_CODECS_TABLE, utf8(map)));
  const since = state.versionOf(PRESENT_CODECS_TABLE, utf8(map));
  return codecs && since && { codecs, since };
}
