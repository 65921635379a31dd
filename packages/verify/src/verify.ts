/** The one function that says what a file proves. Start to read here. */
import { fieldsOf } from "@sealane/wire";
import { AuditFileCheck } from "./audit-file/events.js";
import { readAuditLines } from "./audit-file/lines.js";
import { describeFinding } from "./describe.js";
import { type Evidence, type FileContent, type Finding, identify, identifyChunks, type Kind } from "./kinds.js";
import { cannotCheck, isContent, requireFit, requireValid } from "./options.js";
import { ProofError } from "./proof/errors.js";
import { verifyProof } from "./proof/verify-proof.js";
import { checkReceipt } from "./receipt/confirm-receipt.js";
import { verifyConsistencyReceipt } from "./receipt/consistency-receipt.js";
import { ContradictionError } from "./receipt/contradiction.js";
import { ReceiptError } from "./receipt/errors.js";
import { type ReceiptCrypto, webCrypto } from "./receipt/receipt-crypto.js";
import { compareRecord } from "./record.js";
import type { Invalid, Valid, Verdict, VerifyOptions } from "./verdict.js";
import { WitnessError } from "./witness/errors.js";
import { verifyQuorum, verifyWitnessProof, type WitnessedCheckpoint } from "./witness/proof.js";
import { verifyWitnessedRoot } from "./witness/witnessed-root.js";

type Checks = VerifyOptions & { readonly crypto: ReceiptCrypto };

/**
 * Checks a receipt, a consistency receipt, a proof, an auditor's file, a witness proof or a
 * checkpoint. It needs no node and no clock. A false file gives a verdict, and never an exception.
 * @param file - As it was saved: text or bytes, in UTF-8 or UTF-16.
 * @throws {TypeError} for a mistake in the call, and what your own functions and streams throw.
 * @example
 * const verdict = await verify(await readFile("proof.json"), { serviceCertificate });
 * if (verdict.result !== "proven") throw new Error(verdict.title);
 */
export async function verify<K extends Kind = Kind>(file: FileContent, options: VerifyOptions<K>): Promise<Verdict<K>> {
  requireValid(options);
  const isWhole = isContent(file);
  if (!isWhole && !(Symbol.asyncIterator in fieldsOf(file)))
    throw new TypeError("the file must be text, a Uint8Array, or a stream of bytes");
  const chunks = isWhole ? undefined : file[Symbol.asyncIterator]();
  let kind: Kind | undefined;
  try {
    const evidence = isWhole ? identify(file) : chunks && (await identifyChunks(chunks));
    if (evidence === undefined)
      throw new ReceiptError("malformed", "this is not a receipt, a proof, an auditor's file or a checkpoint");
    ({ kind } = evidence);
    requireFit(kind, options);
    const verdict = await judge(evidence, { ...options, crypto: options.crypto ?? defaultCrypto() });
    return verdict as Verdict<K>; // `requireFit` has compared the kind
  } catch (error) {
    if (error instanceof ReceiptError || error instanceof ContradictionError || error instanceof WitnessError)
      return invalid(kind, error);
    throw error;
  } finally {
    await chunks?.return?.();
  }
}

async function judge(evidence: Evidence, checks: Checks): Promise<Verdict> {
  const finding = await check(evidence, checks);
  const witnessed = await checkWitnesses(finding, checks);
  const { isWhole, ...description } = describeFinding(finding, witnessed);
  const valid: Valid = { result: isWhole ? "proven" : "limited", ...description, ...finding, witnessed };
  return compareRecord(valid, evidence.kind === "proof" ? evidence.salt : undefined, checks);
}

async function check({ kind, content }: Evidence, checks: Checks): Promise<Finding> {
  const { claims, witnesses, onRows, ...trust } = checks;
  const options = { ...trust, ...(claims && { claims }) };
  switch (kind) {
    case "receipt":
      return { kind, ...(await checkReceipt(content, options)) };
    case "consistency-receipt":
      return { kind, facts: await verifyConsistencyReceipt(content, options) };
    case "proof":
      return { kind, facts: await verifyProof(content, options) };
    case "audit-file": {
      const lines = new AuditFileCheck(options);
      let viewer = "";
      for await (const line of readAuditLines(content, (head) => ({ viewer } = head))) {
        const rows = await lines.add(line);
        await onRows?.(rows, lines.time);
      }
      return { kind, facts: await lines.end(), viewer };
    }
    case "witness-proof":
      return { kind, facts: await verifyWitnessProof(content, { ...options, ...needed(witnesses, "witnesses") }) };
    case "checkpoint":
      return { kind, facts: verifyQuorum(content, needed(witnesses, "witnesses")) };
  }
}

async function checkWitnesses(
  { kind, facts }: Finding,
  { witnesses, crypto }: Checks,
): Promise<WitnessedCheckpoint | undefined> {
  if (kind === "witness-proof" || kind === "checkpoint") return facts;
  if (witnesses === undefined || (kind !== "proof" && kind !== "audit-file")) return undefined;
  return verifyWitnessedRoot(facts, needed(witnesses.log, "witnesses.log"), { ...witnesses, suite: crypto });
}

function needed<T>(value: T | undefined, option: string): T {
  if (value === undefined) throw cannotCheck(`this file needs the option "${option}"`);
  return value;
}

function defaultCrypto(): ReceiptCrypto {
  const { subtle } = globalThis.crypto;
  if (subtle === undefined) throw cannotCheck("open this page over HTTPS to check it");
  return webCrypto(subtle);
}

function invalid(kind: Kind | undefined, error: Invalid["error"]): Invalid {
  const reason = error instanceof ProofError ? error.reason : error.message;
  if (error.code === "cannot-check" || error.code === "bad-service-certificate")
    return { result: "unchecked", kind, title: "The file was not checked", reason, error };
  return { result: "refused", kind, title: titleOf(error), reason, error };
}

function titleOf(error: Invalid["error"]): string {
  if (error instanceof ContradictionError) return "The history of the service contradicts this";
  return error instanceof WitnessError ? "The witnesses do not confirm this" : "This proves nothing";
}
