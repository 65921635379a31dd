/** The document that an owner gets. Anybody can check it without the register. */
import { verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { formatTxId, utf8 } from "@sealane/wire";

export interface Deed {
  readonly ship: string;
  readonly name: string;
  readonly owner: string;
}

/** What the ledger proves. The order of the fields is fixed, so that one deed has one text. */
export function deedBytes({ ship, name, owner }: Deed): Uint8Array {
  return utf8(JSON.stringify({ ship, name, owner }));
}

/**
 * @returns the transaction with which this owner got the ship. A later one may have passed it on:
 * ask the register, or look at its history.
 * @throws {ReceiptError} if the receipt does not prove this deed.
 */
export async function verifyDeed(deed: Deed, receipt: Uint8Array, serviceCertificate: string): Promise<string> {
  const crypto = webCrypto(globalThis.crypto.subtle);
  const { transactionId } = await verifyReceipt(receipt, { crypto, serviceCertificate, claims: deedBytes(deed) });
  if (transactionId === undefined) throw new TypeError("this is the receipt of a signature");
  return formatTxId(transactionId);
}
