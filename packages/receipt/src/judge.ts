/** Asks the verifier about a receipt or a proof, and gives its verdict in the element's form. */
import { type Invalid, ReceiptError, type Valid, type VerifyOptions, verify } from "@sealane/verify";
import { isOtherSigner } from "@sealane/verify/parts";
import { equalBytes } from "@sealane/wire";
import { headlineOf } from "./headline.js";
import type { Proof } from "./link.js";
import { reasonOf, sentenceOf, witnessesOf } from "./reader.js";
import type { Verdict } from "./verdict.js";

const KINDS = ["receipt", "proof"] as const;

/**
 * @param find - Gets the receipt. It throws a `ReceiptError` when the receipt cannot be read.
 * @param trusted - The certificate (PEM) of the service that the reader trusts. It replaces the one
 * that came with the receipt.
 * @param policy - Names the witnesses that must have signed the checkpoint in a proof.
 */
export async function judge(find: () => Proof | Promise<Proof>, trusted?: string, policy?: string): Promise<Verdict> {
  let found: Proof;
  let witnesses: VerifyOptions["witnesses"];
  try {
    witnesses = witnessesOf(policy);
    found = await find();
  } catch (error) {
    if (!(error instanceof ReceiptError)) throw error;
    return refused(error.code === "cannot-check" ? "Nothing was checked" : "This proves nothing", error.message);
  }
  const { receipt, service, record } = found;
  const serviceCertificate = trusted ?? service;
  const verdict = await verify(receipt, {
    serviceCertificate: serviceCertificate ?? "",
    record,
    witnesses,
    kinds: KINDS,
  });
  const isTrusted = trusted !== undefined;
  if (verdict.error === undefined)
    return { ...accepted(verdict, isTrusted), ...(record && (await claimsIn(record, verdict))) };
  if (verdict.error.code !== "bad-service-certificate")
    return refusal(verdict, reasonOf(verdict, KINDS, policy !== undefined), isTrusted);
  // The key in a link is a part of what the reader checks.
  if (serviceCertificate instanceof Uint8Array) return refused("This proves nothing", verdict.reason);
  const why = serviceCertificate === undefined ? "add the certificate of the service to check it" : verdict.reason;
  return refused(`The ${verdict.kind} was not checked`, why);
}

function accepted(verdict: Valid, isTrusted: boolean): Verdict {
  const { result, level, fields } = verdict;
  const parts = verdict.parts.map((part) => ({ holds: true, ...part }));
  const shown = { ...headlineOf(verdict, isTrusted), holds: true, isWhole: result === "proven", level, parts };
  if (verdict.kind === "proof") return { ...shown, fields, proof: verdict.facts };
  return verdict.kind === "receipt" && verdict.signed !== undefined ? { ...shown, facts: verdict.signed } : shown;
}

function refusal({ title, error, fileAlone }: Invalid, reason: string, isTrusted: boolean): Verdict {
  const advice = isOtherSigner(error)
    ? ". If the service has changed its key, use the certificate that it had then"
    : "";
  const verdict = refused(title, reason + advice);
  if (fileAlone === undefined) return verdict;
  const alone = accepted(fileAlone, isTrusted);
  return { ...alone, ...verdict, parts: [...alone.parts, ...verdict.parts] };
}

function refused(title: string, why: string): Verdict {
  return { holds: false, tone: "bad", title, parts: [{ holds: false, text: sentenceOf(why) }] };
}

/** The record of a receipt is either the claims, which the element shows, or the ledger entry. */
async function claimsIn(record: Uint8Array, { kind, facts }: Valid): Promise<Pick<Verdict, "claims">> {
  if (kind !== "receipt" || facts.claimsDigest === undefined) return {};
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", record.slice()));
  return equalBytes(digest, facts.claimsDigest) ? { claims: new TextDecoder().decode(record) } : {};
}
