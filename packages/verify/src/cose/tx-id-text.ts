/**
 * Reads and writes transaction ids without the schemas of `@sealane/wire`, which would make the
 * receipt verifier larger.
 */
import type { Seqno, TxId, View } from "@sealane/wire";

const TX_ID = /^(0|[1-9][0-9]{0,9})\.([1-9][0-9]{0,15})$/;
/** A view has 31 bits (docs/spec/ledger.md §2.1). */
const VIEW_MAX = 0x7fff_ffff;

/** Parses a transaction id. Returns `undefined` for any other text, such as `02.17`. */
export function readTxId(text: string): TxId | undefined {
  const [, viewText, seqnoText] = TX_ID.exec(text) ?? [];
  const view = Number(viewText);
  const seqno = Number(seqnoText);
  if (!(view <= VIEW_MAX) || !Number.isSafeInteger(seqno)) return undefined;
  // The line above has checked both ranges.
  return { view: view as View, seqno: seqno as Seqno };
}

export function writeTxId({ view, seqno }: TxId): string {
  return `${view}.${seqno}`;
}
