import { verifyReceipt, webCrypto } from "@sealane/ledger/receipt";

/** Throws unless this service has signed the receipt. */
export async function provenTransaction(receipt: Uint8Array, serviceCertificate: string) {
  const facts = await verifyReceipt(receipt, { crypto: webCrypto(crypto.subtle), serviceCertificate });
  return facts.transactionId;
}
