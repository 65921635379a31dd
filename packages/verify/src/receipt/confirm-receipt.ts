/**
 * Verifies a receipt of any age with the current certificate (docs/spec/ledger.md §9.6).
 *
 * A service gets a new key because others may have the old one. So a signature of a former key
 * proves little, even if the current key endorses that key: a thief can sign today, and name a
 * transaction of last year. Only the current key can confirm a receipt, by signing a ledger that
 * begins with the receipt's root. Without that, the result is `former`, and never `confirmed`.
 */
import { isConsistencyReceipt, verifyConsistencyReceipt } from "./consistency-receipt.js";
import { ReceiptError } from "./errors.js";
import type { ReceiptFacts } from "./facts.js";
import { type FormerIdentity, requireBeforeEnd, verifyIdentities } from "./identities.js";
import { type ReceiptStatement, statementOf } from "./statement.js";
import { type VerifyReceiptOptions, verifyReceipt } from "./verify-receipt.js";

export interface ConfirmReceiptOptions extends VerifyReceiptOptions {
  /** The consistency receipt of the same transaction, signed by the current key. */
  readonly consistency?: Uint8Array | string | undefined;
  /** The chain of identities, as `GET /node/identities` gives it. */
  readonly identities?: Uint8Array | string | undefined;
}

export interface ConfirmedReceipt extends Omit<ReceiptStatement, "signed"> {
  /**
   * - `current`: the given service signed the receipt, or endorsed the node that did.
   * - `confirmed`: the given service signed a ledger that contains it. Its own signer is ignored.
   * - `former`: only a former key vouches for it. **A thief of that key could have made it.**
   */
  readonly standing: "current" | "confirmed" | "former";
  /**
   * With `former`, the identity that signed. The transaction is not later than its end. It is
   * missing if nothing shows that: there is no chain, or the receipt names no transaction.
   */
  readonly former?: FormerIdentity;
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
  const { consistency, identities } = options;
  const facts = await signedBy(receipt, options);
  const { signed, ...statement } = await statementOf(receipt, options);
  const chain = identities === undefined ? [] : await verifyIdentities(identities, options);
  if (consistency !== undefined) {
    await verifyConsistencyReceipt(consistency, { ...options, olderRoot: statement.root });
    return { ...statement, standing: "confirmed" };
  }
  if (!(facts instanceof ReceiptError) && signersOf(facts).length === 1) return { ...statement, standing: "current" };

  const signers = signersOf(
    facts instanceof ReceiptError ? await signedByFormer(receipt, options, chain, facts) : facts,
  );
  // A thief can put certificates of its own below the stolen key. So every key on the way counts.
  const former = chain.find(({ id }) => signers.includes(id));
  const txId = signed?.txId ?? statement.transactionId;
  if (former === undefined || txId === undefined) return { ...statement, standing: "former" };
  requireBeforeEnd(txId, former);
  return { ...statement, standing: "former", former };
}

/** @returns The error, if all that is wrong with the receipt is that another key signed it. */
async function signedBy(
  receipt: Uint8Array | string,
  options: VerifyReceiptOptions,
): Promise<ReceiptFacts | ReceiptError> {
  if (isConsistencyReceipt(receipt))
    throw new ReceiptError("malformed", "this is a consistency receipt, not the receipt of a transaction");
  try {
    return await verifyReceipt(receipt, options);
  } catch (error) {
    if (error instanceof ReceiptError && (error.code === "not-endorsed" || error.code === "other-service"))
      return error;
    throw error;
  }
}

async function signedByFormer(
  receipt: Uint8Array | string,
  options: VerifyReceiptOptions,
  chain: readonly FormerIdentity[],
  refusal: ReceiptError,
): Promise<ReceiptFacts> {
  for (const { key } of chain) {
    const facts = key && (await signedBy(receipt, { ...options, serviceCertificate: key }));
    if (facts !== undefined && !(facts instanceof ReceiptError)) return facts;
  }
  throw refusal;
}

/** The ids of the service keys on which a receipt rests. */
function signersOf({ steps, serviceId }: ReceiptFacts): readonly string[] {
  const issuers = steps.flatMap((step) => (step.type === "endorsement" ? [step.issuerKeyId] : []));
  return issuers.length === 0 ? [serviceId] : issuers;
}
