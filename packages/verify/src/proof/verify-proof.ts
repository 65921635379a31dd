/** Verifies the proof of what a key held at some moment (docs/spec/proofs.md §5.1). */
import { equalBytes, fieldsOf, type TxId } from "@sealane/wire";
import { consistencyIn } from "../receipt/consistency-receipt.js";
import {
  keyProof,
  type Moment,
  membersIn,
  type OpenedChange,
  type OpenedStamp,
  type OpenedTransaction,
  PROOF_FORMAT,
  readPage,
} from "./document.js";
import { falseProof } from "./errors.js";
import {
  type Anchor,
  type Basis,
  PageCheck,
  type ProofOptions,
  type ProvenChange,
  provenChange,
} from "./page-check.js";

export interface ProofFacts extends Anchor {
  readonly map: string;
  readonly key: Uint8Array;
  /** The moment that the proof is about. Undefined means `last`. */
  readonly at: Moment | undefined;
  /** The last change until then. Undefined if there was none, or if `older` is set. */
  readonly change: ProvenChange | undefined;
  /**
   * The service says that this transaction has the last change. Its entry has no stamp, so the
   * proof shows only that it is committed, and no key, value, caller or time.
   */
  readonly older: TxId | undefined;
  /** The first change after that moment. The proof hides its value and its caller. */
  readonly next: { readonly txId: TxId; readonly time: number } | undefined;
  /** Who vouches that the key had no other change between `change` and `at`. */
  readonly basis: Basis;
}

/**
 * Verifies a proof without a node and without a clock. Compare `map`, `key` and `at` in the result
 * with what you want to know.
 * @param proof - JSON, as text or in UTF-8 or UTF-16.
 * @throws {ReceiptError} if the proof proves nothing.
 * @throws {ContradictionError} `forked` or `after-end`, with `consistency` or `identities`.
 * @example
 * const { change } = await verifyProof(text, { crypto: webCrypto(crypto.subtle), serviceCertificate });
 */
export async function verifyProof(proof: Uint8Array | string, options: ProofOptions): Promise<ProofFacts> {
  const page = readPage(keyProof, PROOF_FORMAT, proof);
  const check = new PageCheck(options);
  await check.add(page);
  const { anchor, word } = await check.end(page);

  const { map, key, at, transactions } = page;
  const until = transactions.filter((each) => !isAfter(each, at));
  const later = transactions.filter((each) => isAfter(each, at));
  const [last] = until;
  const [following] = later;
  if (until.length > 1 || later.length > 1 || (following && following !== transactions.at(-1)))
    throw falseProof("it has other changes than the ones around its moment");
  const change = last?.stamp && provenChange(map, last.txId, last.stamp, onlyChange(last.stamp, key));
  const older = last?.stamp === undefined ? last?.txId : undefined;
  const next = following?.stamp && { txId: following.txId, time: following.stamp.time };
  const link = following?.stamp && onlyChange(following.stamp, key).previous;
  // The creation of a key names an entry of its bucket, which may be later than the key's removal.
  const isGap = link !== undefined && change?.value !== undefined && link !== change.txId.seqno;
  if (isGap) throw falseProof("another change of the key came between");
  const isLinked = link === (last?.txId.seqno ?? 0);
  return { ...anchor, map, key, at, change, older, next, basis: isLinked ? "ledger" : word };
}

/** Whether a file has the form of a proof. It may still be false. */
export function isProof(given: Uint8Array | string): boolean {
  return membersIn(given).format === PROOF_FORMAT;
}

/**
 * Finds the root of a proof, or of the last page of an export, **without verifying anything**. Use
 * it to fetch the consistency receipt, or to look for the root in a ledger or a witnessed log.
 */
export function anchorOf(given: Uint8Array | string): Pick<Anchor, "receipt" | "rootTxId"> | undefined {
  const { receipt } = fieldsOf(membersIn(given).root);
  if (typeof receipt !== "string") return undefined;
  const cose = consistencyIn(receipt);
  return cose && { receipt, rootTxId: cose.header.txId };
}

function isAfter({ txId, stamp }: OpenedTransaction, at: Moment | undefined): boolean {
  if (at === undefined) return false;
  return "txId" in at ? txId.seqno > at.txId.seqno : (stamp?.time ?? 0) > at.time;
}

function onlyChange({ changes: { shown } }: OpenedStamp, key: Uint8Array): OpenedChange {
  const [change] = shown;
  if (shown.length === 1 && change !== undefined && equalBytes(change.key, key)) return change;
  throw falseProof("it shows the change of another key");
}
