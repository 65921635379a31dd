/** Verifies receipts before the caller gets them. */
import { type ReceiptCrypto, ReceiptError, type ReceiptFacts, verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { formatTxId } from "@sealane/wire";
import { ClientError } from "./errors.js";

export type ReceiptForm = "json" | "cose";

/** What a receipt must prove. */
export interface ReceiptChecks {
  /** The certificate of the service that committed the transaction. PEM. */
  readonly serviceCertificate: string;
  /** The claims that the application must have attached to the transaction. */
  readonly claims?: Uint8Array | undefined;
  /** Default: Web Crypto. */
  readonly crypto?: ReceiptCrypto | undefined;
}

/**
 * A valid receipt. Anyone who trusts the service can verify it again, with
 * `@sealane/ledger/receipt` and without asking the service.
 */
export interface VerifiedReceipt {
  /** The receipt in COSE, or its JSON text as UTF-8. */
  readonly receipt: Uint8Array;
  /** What the receipt proves. */
  readonly facts: ReceiptFacts;
}

/**
 * @throws {ClientError} `bad-receipt` when it is invalid, or belongs to another transaction.
 * `malformed` when the service certificate is invalid.
 */
export async function checkReceipt(txId: string, receipt: Uint8Array, checks: ReceiptChecks): Promise<VerifiedReceipt> {
  const { serviceCertificate, claims, crypto = webCrypto(globalThis.crypto.subtle) } = checks;
  let facts: ReceiptFacts;
  try {
    facts = await verifyReceipt(receipt, { crypto, serviceCertificate, ...(claims && { claims }) });
  } catch (cause) {
    if (!(cause instanceof ReceiptError)) throw cause;
    if (cause.code === "bad-service-certificate") {
      throw new ClientError("malformed", cause.message, { retryable: false, cause });
    }
    throw new ClientError("bad-receipt", `the receipt of ${txId} is invalid: ${cause.message}`, {
      retryable: false,
      cause,
    });
  }
  // The receipt of a signature transaction contains no transaction id.
  if (facts.transactionId !== undefined && formatTxId(facts.transactionId) !== txId) {
    const message = `the receipt belongs to transaction ${formatTxId(facts.transactionId)}, not to ${txId}`;
    throw new ClientError("bad-receipt", message, { retryable: false });
  }
  return { receipt, facts };
}
