/** Says in words what a receipt or a proof shows, or which part of it is false. */
import { ReceiptError, verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { iso } from "@sealane/verify/parts";
import { equalBytes } from "@sealane/wire";
import { judgeProof, looksLikeProof } from "./judge-proof.js";
import type { Proof } from "./link.js";
import type { Verdict } from "./verdict.js";

/**
 * @param find - Gets the receipt. It throws a `ReceiptError` when the receipt cannot be read.
 * @param trusted - The certificate (PEM) of the service that the reader trusts. It replaces the one
 * that came with the receipt.
 */
export async function judge(find: () => Proof | Promise<Proof>, trusted?: string): Promise<Verdict> {
  const parts: Verdict["parts"][number][] = [];
  const say = (text: string, holds = true) => parts.push({ holds, text });
  /** Whether the key of the service is a part of what the reader checks. */
  let isInLink = false;
  let kind = "receipt";
  try {
    const { subtle } = globalThis.crypto;
    if (subtle === undefined) throw new ReceiptError("malformed", "open this page over HTTPS to check it");
    const { receipt, service, record } = await find();
    if (looksLikeProof(receipt)) kind = "proof";
    const serviceCertificate = trusted ?? service;
    isInLink = serviceCertificate instanceof Uint8Array;
    if (serviceCertificate === undefined) {
      throw new ReceiptError("bad-service-certificate", "add the certificate of the service to check it");
    }
    const options = { crypto: webCrypto(subtle), serviceCertificate };
    if (kind === "proof") return await judgeProof(receipt, record, options);
    let isClaimed = record !== undefined;
    const facts = await verifyReceipt(receipt, { ...options, ...(record && { claims: record }) }).catch((error) => {
      if (error.code !== "claims-mismatch") throw error;
      isClaimed = false; // the record may be the ledger entry
      return verifyReceipt(receipt, options);
    });
    const { transactionId: id, nodeId, signature, writeSetDigest, leaf } = facts;
    say("Its digests lead to a signed root of the ledger.");
    say(
      signature === undefined
        ? `Node ${nodeId?.slice(0, 8)} signed this root, and the service endorsed the node.`
        : `The service itself signed this root. It issued this receipt at ${iso(signature.issuedAt * 1_000)}, which is not the time of the write.`,
    );
    if (facts.steps.filter(({ type }) => type === "endorsement").length > 1)
      say("A former key of the service endorsed the node. Anyone who has that key can make such a receipt today.");
    const found = { holds: true, title: id ? `Transaction ${id.view}.${id.seqno} is committed` : "The ledger has it" };
    if (record === undefined) {
      parts.push({ holds: true, isLimit: true, text: "A receipt shows no key, value, caller or time. A proof does." });
      return { ...found, parts, facts };
    }
    const holds = isClaimed || equalBytes(await options.crypto.sha256(record), writeSetDigest ?? leaf);
    say(holds ? "The record is exactly what was committed." : "The record is not what was committed.", holds);
    if (!holds) return { holds, title: "The record is false", parts, facts };
    return { ...found, parts, facts, ...(isClaimed && { claims: new TextDecoder().decode(record) }) };
  } catch (error) {
    if (!(error instanceof ReceiptError)) throw error;
    if (error.steps.length > 0) say("The receipt is complete.");
    say(`${error.message.replace(/^./, (first) => first.toUpperCase())}.`, false);
    const isUnchecked = error.code === "bad-service-certificate" && !isInLink;
    return { holds: false, title: isUnchecked ? `The ${kind} was not checked` : "This proves nothing", parts };
  }
}
