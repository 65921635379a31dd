/** Verifies a receipt of any age with the current certificate (docs/spec/ledger.md §9.6). */
import { decideStanding, type KeyHistory, knownKeys, type Standing } from "../standing.js";
import { isConsistencyReceipt } from "./consistency-receipt.js";
import { isOtherSigner, ReceiptError } from "./errors.js";
import type { ReceiptFacts } from "./facts.js";
import type { FormerIdentity } from "./identities.js";
import { type ReceiptStatement, statementOf } from "./statement.js";
import { receiptOptionsOf, type VerifyReceiptOptions, verifyReceipt } from "./verify-receipt.js";

export interface ConfirmReceiptOptions extends VerifyReceiptOptions, KeyHistory {}

export interface ConfirmedReceipt extends Omit<ReceiptStatement, "signed"> {
  readonly standing: Standing;
  /**
   * With `former`, the identity that signed. The transaction is not later than its end. It is
   * missing if nothing shows that: there is no chain, or the receipt names no transaction.
   */
  readonly former?: FormerIdentity;
}

export interface CheckedReceipt {
  readonly facts: ConfirmedReceipt;
  /** Who signed, and each step of the check. It is missing if that needs another certificate. */
  readonly signed: ReceiptFacts | undefined;
}

/**
 * @throws {ReceiptError} if the receipt, the consistency receipt or the chain proves nothing.
 * @throws {ContradictionError} `forked` or `after-end`.
 * @example
 * const { standing } = await confirmReceipt(text, { crypto, serviceCertificate, consistency });
 */
export async function confirmReceipt(
  receipt: Uint8Array | string,
  options: ConfirmReceiptOptions,
): Promise<ConfirmedReceipt> {
  return (await checkReceipt(receipt, options)).facts;
}

/** It throws as `confirmReceipt` does. */
export async function checkReceipt(
  receipt: Uint8Array | string,
  options: ConfirmReceiptOptions,
): Promise<CheckedReceipt> {
  if (isConsistencyReceipt(receipt))
    throw new ReceiptError("malformed", "this is a consistency receipt, not the receipt of a transaction");
  const own = await signedBy(receipt, options);
  const signed = own instanceof ReceiptError ? undefined : own;
  const { signed: signature, ...statement } = await statementOf(receipt, options);
  const keys = await knownKeys(statement.root, options);
  // All that a receipt says follows from its root. Once that is confirmed, no signer counts.
  const vouched = keys.isRootConfirmed ? undefined : (signed ?? (await signedByFormer(receipt, options, keys.chain)));
  const decision = decideStanding(signersOf(vouched), signature?.txId ?? statement.transactionId, keys);
  if (decision === undefined) throw own;
  return { facts: { ...statement, ...decision }, signed };
}

/** @returns The error, if all that is wrong with the receipt is that another key signed it. */
function signedBy(receipt: Uint8Array | string, options: VerifyReceiptOptions): Promise<ReceiptFacts | ReceiptError> {
  return verifyReceipt(receipt, receiptOptionsOf(options)).catch((error: unknown) => {
    if (isOtherSigner(error)) return error;
    throw error;
  });
}

async function signedByFormer(
  receipt: Uint8Array | string,
  options: VerifyReceiptOptions,
  chain: readonly FormerIdentity[],
): Promise<ReceiptFacts | undefined> {
  for (const { key } of chain) {
    const facts = key && (await signedBy(receipt, { ...options, serviceCertificate: key }));
    if (facts !== undefined && !(facts instanceof ReceiptError)) return facts;
  }
  return undefined;
}

/** The ids of the service keys on which a receipt rests. */
function signersOf(facts: ReceiptFacts | undefined): readonly string[] {
  if (facts === undefined) return [];
  const issuers = facts.steps.flatMap((step) => (step.type === "endorsement" ? [step.issuerKeyId] : []));
  return issuers.length === 0 ? [facts.serviceId] : issuers;
}
