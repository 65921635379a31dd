/** Verifies the proof of what a key held at some moment (docs/spec/proofs.md §5.1). */

import { equalBytes, fieldsOf } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import { consistencyIn } from "../receipt/consistency-receipt.js";
import { confirmProof } from "./confirm.js";
import {
  KEY_PROOFS,
  type Moment,
  membersIn,
  type OpenedChange,
  type OpenedStamp,
  type OpenedTransaction,
  readPage,
} from "./document.js";
import { falseProof } from "./errors.js";
import type { Anchor, ProofFacts } from "./facts.js";
import { PageCheck, type ProofOptions, provenChange } from "./page-check.js";
import { checkRecoveries } from "./recoveries.js";
import { recordedFacts } from "./statement.js";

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
  const read = readPage(KEY_PROOFS, proof);
  const { page } = read;
  const check = new PageCheck(options);
  await check.add(read);
  const rooted = await check.end(page);

  const { map, key, at, transactions, keyCodecs } = page;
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
  // A link of 0 says nothing about the entries before the first stamp.
  const isLinked = last !== undefined && link === last.txId.seqno;
  const atTx = at !== undefined && "txId" in at ? at.txId : undefined;
  const isAtChange = atTx !== undefined && atTx.seqno === last?.txId.seqno;
  const views = { first: last?.txId.view, last: (isAtChange ? last : following)?.txId.view };
  if (atTx !== undefined && (atTx.view < (views.first ?? 0) || atTx.view > (views.last ?? atTx.view)))
    throw falseProof("its moment is not a transaction of this ledger");
  const recoveries = await checkRecoveries(options, page, rooted, views);
  const facts = { ...rooted.anchor, map, key, at, change, older, next, ...recoveries, ...(keyCodecs && { keyCodecs }) };
  if (page.statement === undefined) {
    const isSelfContained = (isLinked || isAtChange) && recoveries.recoveriesBasis === "ledger";
    return confirmProof({ ...facts, basis: isLinked ? "ledger" : rooted.word, isSelfContained }, options.reference);
  }
  const end = atTx ? { at: atTx } : { until: at !== undefined && "time" in at ? at.time + 1 : page.issuedAt };
  const claim = { type: "key", map, key, keyCodecs, change: last?.txId.seqno ?? 0, ...end } as const;
  return confirmProof({ ...facts, ...recordedFacts(page.statement, claim, recoveries) }, options.reference);
}

/** Whether a file has the form of a proof. It may still be false. */
export function isProof(given: Uint8Array | string): boolean {
  return KEY_PROOFS.has(membersIn(given).format);
}

/**
 * Finds the root of a proof, or of the last page of an export, **without verifying anything**. Use
 * it to fetch the consistency receipt, or to look for the root in a ledger or a witnessed log.
 */
export function anchorOf(given: Uint8Array | string): Pick<Anchor, "receipt" | "rootTxId"> | undefined {
  const { receipt, txId } = fieldsOf(membersIn(given).root);
  if (typeof receipt !== "string") return undefined;
  const rootTxId = typeof txId === "string" ? readTxId(txId) : consistencyIn(receipt)?.header.txId;
  return rootTxId && { receipt, rootTxId };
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
