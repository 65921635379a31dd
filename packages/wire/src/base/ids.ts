/**
 * Node ids, views, seqnos and transaction ids. Each has a brand, so that the compiler finds a view
 * where a seqno belongs.
 */
import { fromHex, hex } from "./bytes.js";
import { WireError } from "./errors.js";
import type { NodeId, Seqno, View } from "./id-schemas.js";

/** The schemas have their own file, because most programs need not load zod. */
export type { NodeId, Seqno, View };

const NODE_ID = /^[0-9a-f]{64}$/;

/** Length of a node id in bytes. */
export const NODE_ID_BYTES = 32;

/** The highest view. The IV of a ledger entry has 31 bits for it (docs/spec/ledger.md §2.1). */
export const VIEW_MAX = 0x7fff_ffff;

/** The name of a transaction. Its text is `view.seqno`. */
export interface TxId {
  readonly view: View;
  readonly seqno: Seqno;
}

/** Brands a number that the caller computed or has already checked. It checks nothing. */
export const view = (value: number): View => value as View;
/** Brands a number that the caller computed or has already checked. It checks nothing. */
export const seqno = (value: number): Seqno => value as Seqno;

/** Returns the 32 bytes of a node id. */
export function nodeIdBytes(id: NodeId): Uint8Array {
  return fromHex(id);
}

/** @throws {RangeError} when there are not exactly 32 bytes. That is a bug in the caller. */
export function nodeIdFromBytes(bytes: Uint8Array): NodeId {
  if (bytes.length !== NODE_ID_BYTES) throw new RangeError(`a node id has ${NODE_ID_BYTES} bytes, got ${bytes.length}`);
  return hex(bytes) as NodeId; // 32 bytes give 64 lower-case digits
}

export function isNodeId(text: string): text is NodeId {
  return NODE_ID.test(text);
}

/** @throws {WireError} `malformed` when the text is not 64 lower-case hex digits. */
export function parseNodeId(text: string): NodeId {
  if (isNodeId(text)) return text;
  throw new WireError("malformed", "a node id has 64 lower-case hex digits");
}

/** Returns the text of a transaction id, for example `2.17`. */
export function formatTxId({ view, seqno }: TxId): string {
  return `${view}.${seqno}`;
}

/** Signs and leading zeros are refused, so each transaction id has exactly one text. */
const TX_ID = /^(0|[1-9][0-9]{0,9})\.(0|[1-9][0-9]{0,15})$/;

/**
 * Reads the text of a transaction id.
 * @throws {WireError} `malformed` when the text does not have the form `view.seqno`, `out-of-range`
 * when the view is above 2^31 − 1 or the seqno above 2^53 − 1.
 */
export function parseTxId(text: string): TxId {
  const match = TX_ID.exec(text);
  if (match === null) {
    throw new WireError("malformed", 'a transaction id has the form "view.seqno", for example 2.17');
  }
  const viewNumber = Number(match[1]);
  const seqnoNumber = Number(match[2]);
  if (viewNumber > VIEW_MAX) throw new WireError("out-of-range", "the view of the transaction id is above 2^31 - 1");
  if (seqnoNumber > Number.MAX_SAFE_INTEGER) {
    throw new WireError("out-of-range", "the seqno of the transaction id is above 2^53 - 1");
  }
  return { view: view(viewNumber), seqno: seqno(seqnoNumber) };
}
