/**
 * Verifies a consistency receipt (docs/spec/ledger.md §9.5): the service has signed a ledger that
 * begins with an older one.
 */
import { equalBytes, formatTxId, hex, type TxId } from "@sealane/wire";
import { COSE_ALGORITHMS, type CoseConsistency, coseSignedBytes, decodeConsistency } from "../cose/cose-sign1.js";
import { readServices, unwrapReceipt } from "./as-given.js";
import { ContradictionError } from "./contradiction.js";
import { ReceiptError } from "./errors.js";
import { rootsOf } from "./fold.js";
import type { VerifyingKey } from "./receipt-crypto.js";
import type { VerifyReceiptOptions } from "./verify-receipt.js";

export type Trust = Pick<VerifyReceiptOptions, "crypto" | "serviceCertificate">;

export interface VerifyConsistencyOptions extends Trust {
  /**
   * A root that you have seen before, such as the `root` of a receipt. Without it, you learn only
   * that the service has signed the newer root.
   */
  readonly olderRoot?: Uint8Array | undefined;
}

export interface ConsistencyFacts {
  /** The newer root, which covers all entries before `txId`. 32 bytes. */
  readonly root: Uint8Array;
  /** The signature transaction that has this root. */
  readonly txId: TxId;
  /** When the receipt was issued, in Unix seconds. It is not the time of any write. */
  readonly issuedAt: number;
  /** The hex SHA-256 of the key that signed. */
  readonly serviceId: string;
}

/**
 * @param receipt - COSE, as bytes or in base64.
 * @throws {ReceiptError} if the receipt proves nothing.
 * @throws {ContradictionError} `forked` if it is valid, but for another older root.
 * @example
 * const { root } = await verifyConsistencyReceipt(bytes, { crypto, serviceCertificate, olderRoot });
 */
export async function verifyConsistencyReceipt(
  receipt: Uint8Array | string,
  options: VerifyConsistencyOptions,
): Promise<ConsistencyFacts> {
  const { crypto, olderRoot } = options;
  const cose = consistencyIn(receipt);
  if (cose === undefined) throw new ReceiptError("malformed", "this is not a valid consistency receipt");
  const { keyId: serviceId, algorithm, txId, issuedAt } = cose.header;
  const { olderRoots, root } = await rootsOf(crypto, cose);
  const key = await trustedKey(options, serviceId);
  if (key === undefined || algorithm !== COSE_ALGORITHMS[key.curve])
    throw new ReceiptError("other-service", "another service than the given one signed this consistency receipt");
  if (!(await crypto.verify(key, key.hash, coseSignedBytes(cose, root), cose.signature)))
    throw new ReceiptError("bad-signature", "the service's signature does not fit the consistency receipt");
  // No proof leads from a root to itself.
  if (olderRoot !== undefined && ![root, ...olderRoots].some((each) => equalBytes(each, olderRoot))) {
    const what = `the consistency receipt up to ${formatTxId(txId)} does not begin with the root ${hex(olderRoot)}`;
    throw new ContradictionError("forked", `${what}. The ledger is forked, or it is for another transaction`);
  }
  return { root, txId, issuedAt, serviceId };
}

/** Whether a file has the form of a consistency receipt. It may still be false. */
export function isConsistencyReceipt(given: Uint8Array | string): boolean {
  return consistencyIn(given) !== undefined;
}

export function consistencyIn(given: Uint8Array | string): CoseConsistency | undefined {
  const bytes = unwrapReceipt(given);
  return typeof bytes === "string" ? undefined : decodeConsistency(bytes);
}

/** @throws {ReceiptError} `bad-service-certificate`. */
export async function trustedKey({ crypto, serviceCertificate }: Trust, id: string): Promise<VerifyingKey | undefined> {
  for (const { key } of readServices(serviceCertificate)) if (hex(await crypto.sha256(key.spki)) === id) return key;
  return undefined;
}
