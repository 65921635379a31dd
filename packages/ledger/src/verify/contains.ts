/**
 * Checks a ledger against receipts that somebody has kept (docs/spec/ledger.md §9.7). A ledger that
 * was forked or cut off is valid in itself, so only such a receipt shows it.
 */

import type { CryptoSuite } from "@sealane/crypto";
import {
  isConsistencyReceipt,
  type ReceiptCrypto,
  ReceiptError,
  type ReceiptStatement,
  statementOf,
  suiteCrypto,
  verifyConsistencyReceipt,
  verifyReceipt,
} from "@sealane/verify/parts";
import { equalBytes, type Seqno, type TxId } from "@sealane/wire";
import type { LedgerSource } from "../chunks/ledger-source.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import type { LedgerRefused, LedgerVerified, VerifyOptions } from "./verification.js";
import { verifiedEntries } from "./verify-ledger.js";

export interface ReceiptFinding {
  /**
   * - `contained`: the ledger has every entry that the receipt's root covers.
   * - `forked`: it has other entries in their place.
   * - `cut-off`: it ends before the receipt's signature.
   * - `missing`: it is forked or cut off. The receipt names no transaction, so nothing shows which.
   * - `archived`: it begins after the receipt's transaction, so nothing is known.
   * - `other-service`: no identity of this ledger signed the receipt, and it lacks the root.
   * - `invalid`: the receipt is false in itself.
   */
  readonly type: "contained" | "forked" | "cut-off" | "missing" | "archived" | "other-service" | "invalid";
  /** The transaction that the receipt names. */
  readonly txId?: TxId;
  /** The id of the service identity that signed the receipt, if the ledger knows it. */
  readonly serviceId?: string;
  /** Why the receipt is `invalid`. */
  readonly reason?: string;
}

/** `ok` says only that the ledger is valid in itself. Look at each of the `findings` too. */
export type ContainsResult = LedgerRefused | (LedgerVerified & { readonly findings: readonly ReceiptFinding[] });

/**
 * Like `verifyLedger`, and says for each receipt whether the ledger contains its history.
 * @param receipts - In JSON or COSE, or consistency receipts.
 * @throws The errors of `verifyLedger`.
 */
export async function verifyLedgerContains(
  source: LedgerSource,
  options: Omit<VerifyOptions, "after">,
  receipts: readonly (Uint8Array | string)[],
): Promise<ContainsResult> {
  const crypto = suiteCrypto(options.suite);
  const searches: (Search | ReceiptError)[] = [];
  for (const receipt of receipts) {
    const statement = await orRefusal(statementOf(receipt, { crypto }));
    searches.push(statement instanceof ReceiptError ? statement : new Search(receipt, statement));
  }
  const walk = verifiedEntries(source, options);
  let step = await walk.next();
  for (; step.done !== true; step = await walk.next()) {
    for (const search of searches) if (search instanceof Search) search.handleEntry(step.value.entry);
  }
  const ledger = step.value;
  if (!ledger.ok) return ledger;
  const findings: ReceiptFinding[] = [];
  for (const search of searches)
    findings.push(search instanceof Search ? await search.finding(crypto, ledger) : invalid(search));
  return { ...ledger, findings };
}

/** The root that the signature at a seqno signs. */
export interface RootAt {
  readonly seqno: Seqno;
  readonly root: Uint8Array;
}

type LedgerFacts = Pick<LedgerVerified, "firstSeqno" | "serviceCertificates">;

/**
 * Like `verifyLedgerContains`, for a ledger that somebody else has verified. A receipt that names
 * no transaction is never found in this way.
 * @param signatureFrom - Returns the first signature from a seqno on, if the ledger has one.
 */
export async function findReceipt(
  suite: CryptoSuite,
  receipt: Uint8Array | string,
  ledger: LedgerFacts,
  signatureFrom: (seqno: number) => Promise<RootAt | undefined>,
): Promise<ReceiptFinding> {
  const crypto = suiteCrypto(suite);
  const statement = await orRefusal(statementOf(receipt, { crypto }));
  if (statement instanceof ReceiptError) return invalid(statement);
  const search = new Search(receipt, statement);
  const signature = search.from === undefined ? undefined : await signatureFrom(search.from);
  if (signature !== undefined) search.handleSignature(signature);
  return search.finding(crypto, ledger);
}

class Search {
  readonly #receipt: Uint8Array | string;
  readonly #statement: ReceiptStatement;
  /** The receipt's root is that of the first signature from this seqno on. */
  readonly from: number | undefined;
  #isFound = false;
  #differs = false;

  constructor(receipt: Uint8Array | string, statement: ReceiptStatement) {
    this.#receipt = receipt;
    this.#statement = statement;
    this.from = (statement.signed?.txId ?? statement.transactionId)?.seqno;
  }

  handleEntry({ seqno, leaf, signature: ofNode, coseOnly }: DecodedEntry): void {
    const signature = ofNode ?? coseOnly;
    const { transactionId, leaf: own } = this.#statement;
    if (signature !== undefined) this.handleSignature({ seqno, root: signature.root });
    else if (seqno === transactionId?.seqno && own !== undefined && !equalBytes(leaf, own)) this.#differs = true;
  }

  handleSignature({ seqno, root }: RootAt): void {
    if (equalBytes(root, this.#statement.root)) this.#isFound = true;
    else if (seqno >= (this.from ?? Number.POSITIVE_INFINITY)) this.#differs = true;
  }

  async finding(crypto: ReceiptCrypto, ledger: LedgerFacts): Promise<ReceiptFinding> {
    const txId = this.#statement.transactionId ?? this.#statement.signed?.txId;
    const serviceId = await this.#signer(crypto, ledger.serviceCertificates);
    if (serviceId instanceof ReceiptError) return invalid(serviceId);
    return {
      type: this.#type(ledger, serviceId !== undefined),
      ...(txId && { txId }),
      ...(serviceId && { serviceId }),
    };
  }

  #type({ firstSeqno }: LedgerFacts, isSigned: boolean): ReceiptFinding["type"] {
    if (this.#isFound) return "contained";
    if (firstSeqno > (this.from ?? 1)) return "archived";
    // Anyone can make up a receipt, so only a signed one counts against the ledger.
    if (!isSigned) return "other-service";
    if (this.from === undefined) return "missing";
    return this.#differs ? "forked" : "cut-off";
  }

  async #signer(crypto: ReceiptCrypto, certificates: readonly string[]): Promise<string | ReceiptError | undefined> {
    const verify = isConsistencyReceipt(this.#receipt) ? verifyConsistencyReceipt : verifyReceipt;
    for (const serviceCertificate of certificates) {
      const facts = await orRefusal<{ serviceId: string }>(verify(this.#receipt, { crypto, serviceCertificate }));
      if (!(facts instanceof ReceiptError)) return facts.serviceId;
      if (!["not-endorsed", "other-service", "bad-service-certificate"].includes(facts.code)) return facts;
    }
    return undefined;
  }
}

function invalid({ message, code }: ReceiptError): ReceiptFinding {
  return { type: "invalid", reason: `${message} (${code})` };
}

function orRefusal<T>(work: Promise<T>): Promise<T | ReceiptError> {
  return work.catch((error: unknown) => {
    if (error instanceof ReceiptError) return error;
    throw error;
  });
}
