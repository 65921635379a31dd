/** Reads the transaction ids in evidence. None of them has the seqno 0. */
import { parseTxId, type TxId, WireError } from "@sealane/wire";

/** @returns undefined for any other text, such as `02.17`. */
export function readTxId(text: string): TxId | undefined {
  try {
    const txId = parseTxId(text);
    return txId.seqno > 0 ? txId : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
