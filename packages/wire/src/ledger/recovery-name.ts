/**
 * A reader accepts a recovery by its name, such as `4.7@2026-03-01T11:05:12.480Z`. It has the time,
 * because two restores of one backup get the same transaction.
 */
import { formatTxId, parseTxId, type TxId } from "../base/ids.js";

const TIME = /@\d{4}-[\d-]{5}T[\d:.]{12}Z$/;

/** If the time of a recovery is unknown, its name is only the transaction id. */
export function recoveryName({ txId, to }: { readonly txId: TxId; readonly to: number | undefined }): string {
  const time = new Date(to ?? Number.NaN);
  return Number.isNaN(time.getTime()) ? formatTxId(txId) : `${formatTxId(txId)}@${time.toISOString()}`;
}

export function isRecoveryName(name: unknown): boolean {
  try {
    return typeof name === "string" && parseTxId(name.replace(TIME, "")).seqno > 0;
  } catch {
    return false;
  }
}
