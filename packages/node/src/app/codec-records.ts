/**
 * Has each entry name the codecs of the maps that it changes, so that a proof can show values
 * without the application (docs/spec/proofs.md §1.1).
 */
import type { Reader, Transaction } from "@sealane/kv";
import { isProvable } from "@sealane/ledger/append";
import { CODECS_MAP, type CodecForms, errorCode, readCodecRecord, type TxId, utf8 } from "@sealane/wire";

/** The codecs of the last write to each map. Only a change of them rewrites a record here. */
const PRESENT_TABLE = "sealane.codecs";

export function recordCodecs(tx: Transaction): void {
  const hasAny = tx.size(PRESENT_TABLE) > 0;
  // The loop also visits the two maps that it adds.
  for (const [map, { key, value, removed, hasWrites }] of tx.usedForms) {
    if (!isProvable(map) || map === CODECS_MAP) continue;
    // Readers show text and JSON as they are, so most entries need no record.
    const isPlain = (key ?? "text") === "text" && (value ?? "json") === "json" && (removed ?? "text") === "text";
    if (isPlain && !hasAny) continue;
    const name = utf8(map);
    const hasPresent = hasWrites && tx.has(PRESENT_TABLE, name);
    if (isPlain && !hasPresent) continue;
    const present = utf8(JSON.stringify({ key, value }));
    if (hasPresent && !tx.holds(PRESENT_TABLE, name, present)) tx.put(PRESENT_TABLE, name, present);
    if (isPlain) continue;
    try {
      tx.put(CODECS_MAP, name, utf8(JSON.stringify({ key, value, removed })));
      if (hasWrites && !hasPresent) tx.put(PRESENT_TABLE, name, present);
    } catch (error) {
      // The application may fill a transaction. Its values are then shown as they are stored.
      if (errorCode(error) !== "transaction-too-large") throw error;
    }
  }
}

/** @returns The codecs of all values of a map that were written from `since` on. */
export function presentCodecs(state: Reader, map: string): { codecs: CodecForms; since: TxId } | undefined {
  const codecs = readCodecRecord(state.get(PRESENT_TABLE, utf8(map)));
  const since = state.versionOf(PRESENT_TABLE, utf8(map));
  return codecs && since && { codecs, since };
}
