/**
 * Verifies receipts and proofs before the caller gets them. A page loads this file, and the
 * verifier with it, when it first asks for one.
 */

import { type Invalid, verify } from "@sealane/verify";
import { bundleText, USERS_MAP } from "@sealane/verify/parts";
import { formatTxId, migrationOf, utf8 } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { reservedFor } from "@sealane/wire/internal";
import { answerOfKind } from "./endpoint-kind.js";
import { ClientError, malformed } from "./errors.js";
import type { ProofRequest, ReceiptChecks, Subject, VerifiedProof, VerifiedReceipt } from "./evidence-types.js";
import type { Client } from "./interface.js";
import {
  askProof,
  historyPath,
  isRecords,
  mapPath,
  momentText,
  notRecorded,
  otherQuestion,
  textOf,
  trustOf,
} from "./past.js";

/**
 * @throws {ClientError} `bad-receipt` when it is invalid, or belongs to another transaction.
 * `malformed` when the service certificate is invalid.
 */
export async function checkReceipt(txId: string, receipt: Uint8Array, checks: ReceiptChecks): Promise<VerifiedReceipt> {
  const { serviceCertificate, claims, crypto } = checks;
  const verdict = await verify(receipt, { serviceCertificate, claims, crypto, kinds: ["receipt"] });
  const advice = verdict.error?.code === "not-endorsed" ? '. After a new service key, ask for the form "cose"' : "";
  if (verdict.error !== undefined) throw refusal(`the receipt of ${txId}`, verdict.error, advice);
  const facts = verdict.signed;
  if (facts === undefined) throw new TypeError("only a key history lets another key sign a receipt");
  // The receipt of a signature transaction contains no transaction id.
  if (facts.transactionId !== undefined && formatTxId(facts.transactionId) !== txId) {
    const message = `the receipt belongs to transaction ${formatTxId(facts.transactionId)}, not to ${txId}`;
    throw new ClientError("bad-receipt", message, { retryable: false });
  }
  return { receipt, facts, verdict };
}

/** @throws {ClientError} `bad-receipt` when the proof is false, or answers another query. */
export async function getProof(client: Client, subject: Subject, request: ProofRequest): Promise<VerifiedProof> {
  const { at, record, callers, signal, timeoutMs, as } = request;
  const trust = trustOf(client, request);
  const query = { at: at === undefined ? undefined : momentText(at) };
  const asking = askProof(client, historyPath(subject), { signal, timeoutMs, as, query }, record);
  const proof = writeJson(await answerOfKind("history", asking, client, subject, request));
  const verdict = await verify(proof, { ...trust, kinds: ["proof"] });
  if (verdict.error !== undefined) throw refusal("a node's proof", verdict.error);
  const { facts } = verdict;
  if (typeof subject === "string" && !isRecords(facts.map, facts.key, subject)) throw otherQuestion("key");
  if ((facts.at && textOf(facts.at)) !== query.at) throw otherQuestion("time");
  if (record === true && facts.statement === undefined) throw notRecorded();
  return callers === true ? withCaller(client, { proof, facts, verdict }, request) : { proof, facts, verdict };
}

/** Adds the proof of the caller's record as a user. A change without such a caller needs none. */
async function withCaller(client: Client, alone: VerifiedProof, request: ProofRequest): Promise<VerifiedProof> {
  const { change } = alone.facts;
  if (change?.caller === undefined || migrationOf(change.caller) !== undefined) return alone;
  const endpoint = mapPath(USERS_MAP, "history?key64", utf8(change.caller));
  const recordAt = (at: string) => getProof(client, { endpoint }, { ...request, at, callers: false });
  const { view, seqno } = change.txId;
  let user = await recordAt(formatTxId(change.txId));
  // The verifiers of earlier releases would give this caller the roles of a user with such an id.
  if (user.facts.change !== undefined && reservedFor(change.caller) !== undefined) return alone;
  if (user.facts.change?.txId.seqno === seqno) {
    // The entry has changed its caller's record too. A view begins with an entry of its primary, so
    // the entry before a caller's has the same view.
    const before = await recordAt(`${view}.${seqno - 1}`);
    if (before.facts.change?.value !== undefined) user = before;
  }
  const proof = bundleText({ proof: alone.proof, callers: user.proof });
  const verdict = await verify(proof, { ...trustOf(client, request), kinds: ["proof"] });
  if (verdict.error !== undefined) throw refusal("a node's proof of the caller", verdict.error);
  return { proof, facts: verdict.facts, verdict };
}

export function refusal(what: string, cause: Invalid["error"], advice = ""): ClientError {
  if (cause.code === "bad-service-certificate") return malformed(cause.message, cause);
  return new ClientError("bad-receipt", `${what} is invalid: ${cause.message}${advice}`, { retryable: false, cause });
}
