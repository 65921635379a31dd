/**
 * A reader's cursor in the ledger, which the API calls `position`
 * (docs/reference/api.md#continue-later). After a restore, new transactions can get the ids of lost
 * ones. But each restore gives the service a new key. So a cursor is the id of a transaction, and
 * the beginning of the id that the service had then, as in `2.17-5f0c61d2a9b47e38`.
 */
import { WireError } from "../base/errors.js";
import { formatTxId, parseTxId, type TxId } from "../base/ids.js";

/**
 * This header has a cursor that the ledger must contain, or `none`. It also asks for the cursors of
 * a page. Nodes of 0.3.0 ignore it, whereas they may refuse a new parameter.
 */
export const READ_AFTER = "read-after";
const SERVICE_CHARS = 16;
const POSITION = /^([\d.]+)(?:-([0-9a-f]{16}))?$/;

export interface Position {
  readonly txId: TxId;
  /** Undefined if the reader knows only the transaction's id. */
  readonly service?: string | undefined;
}

/** @param serviceId - The id that the service had when it wrote the transaction, in hex. */
export function formatPosition(txId: TxId, serviceId: string): string {
  return `${formatTxId(txId)}-${serviceId.slice(0, SERVICE_CHARS)}`;
}

/** Reads a cursor, or the id of a transaction. @throws {WireError} for any other text. */
export function parsePosition(text: string): Position {
  const [, id = "", service] = POSITION.exec(text) ?? [];
  const txId = parseTxId(id);
  if (txId.view === 0 || txId.seqno === 0) throw new WireError("out-of-range", "no transaction has a 0 in its id");
  return { txId, service };
}
