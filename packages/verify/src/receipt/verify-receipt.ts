/**
 * Verifies a receipt (docs/spec/ledger.md §9.3). It needs no ledger, no node and no clock. The only
 * thing to trust is the service certificate.
 *
 * What an attacker could try, and why it fails:
 * - Present an inner node of the tree as a transaction. A transaction's leaf is made from the
 *   hash of its evidence text. An inner node is not.
 * - Prove a transaction that was rolled back. Nobody can make its evidence text without the ledger
 *   secret, and the service reveals the text only for committed transactions.
 * - Use the signature of another service. The certificate chain must end at the given service.
 * - Sign certificates with a node's key. Every issuer in the chain must be a certificate authority,
 *   and a node is not.
 *
 * One attack succeeds: an inner node can pass as the leaf of a type 0 entry. So the receipt of such
 * an entry proves only that the leaf is in the tree (see `ReceiptFacts`).
 */

import { concatBytes, equalBytes, hex, utf8 } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { COSE_ALGORITHMS, type CoseSign1, coseSignedBytes } from "../cose/cose-sign1.js";
import { readServices, unwrapReceipt } from "./as-given.js";
import {
  type Issuer,
  isSignedBy,
  parseReceiptCertificate,
  type ReceiptCertificate,
  rawSignature,
} from "./certificates.js";
import { isOtherSigner, ReceiptError, type ReceiptErrorCode } from "./errors.js";
import type { ReceiptFacts, ReceiptStep } from "./facts.js";
import { type Receipt, readReceipt } from "./read-receipt.js";
import type { ReceiptCrypto } from "./receipt-crypto.js";
import { verifyDigest } from "./verify-digest.js";

export interface VerifyReceiptOptions {
  readonly crypto: ReceiptCrypto;
  /**
   * The certificate of the service in PEM or DER, or only its public key (SubjectPublicKeyInfo in
   * DER). Get it from a source you trust, because every proof rests on it. With several
   * certificates, the receipt may be from any of these services.
   */
  readonly serviceCertificate: string | Uint8Array;
  /**
   * The claims of the application, if you have them. Their SHA-256 must be the claims digest of the
   * transaction.
   */
  readonly claims?: Uint8Array;
}

/** Takes the options of `verifyReceipt` from those of a larger check. */
export function receiptOptionsOf({ crypto, serviceCertificate, claims }: VerifyReceiptOptions): VerifyReceiptOptions {
  return { crypto, serviceCertificate, ...(claims && { claims }) };
}

/**
 * Verifies a receipt in JSON or COSE form.
 * @param receipt - JSON as text, UTF-8 or UTF-16, or COSE as bytes or in base64. At most
 * `RECEIPT_BYTES_MAX` bytes.
 * @returns What the receipt proves, and the steps of the proof.
 * @throws {ReceiptError} if the receipt proves nothing. The error has the steps that succeeded.
 * Only the code `bad-service-certificate` says nothing about the receipt.
 * @example
 * const options = { crypto: webCrypto(crypto.subtle), serviceCertificate };
 * const { transactionId, claimsDigest } = await verifyReceipt(text, options);
 */
export async function verifyReceipt(
  receipt: Uint8Array | string,
  options: VerifyReceiptOptions,
): Promise<ReceiptFacts> {
  checkOptions("verifyReceipt", options, { crypto: ANY, serviceCertificate: ANY, claims: ANY });
  const services = readServices(options.serviceCertificate);
  const read = readReceipt(unwrapReceipt(receipt));
  let refusal: unknown;
  for (const service of services) {
    try {
      return await new Verification(options.crypto, service).run(read, options.claims);
    } catch (error) {
      if (!isOtherSigner(error)) throw error;
      refusal = error;
    }
  }
  throw refusal;
}

class Verification {
  readonly #crypto: ReceiptCrypto;
  readonly #service: Issuer;
  readonly #steps: ReceiptStep[] = [];

  constructor(crypto: ReceiptCrypto, service: Issuer) {
    this.#crypto = crypto;
    this.#service = service;
  }

  async run({ leaf: given, path, signature }: Receipt, claims: Uint8Array | undefined): Promise<ReceiptFacts> {
    const { leaf, ...transaction } = await this.#leaf(given, claims);
    const { root, preimage } = await this.#fold(leaf, path);
    const serviceId = await this.#keyId(this.#service);
    const serviceKey = this.#service.key.spki;
    const common = { ...transaction, leaf, root, serviceId, serviceKey, steps: this.#steps };
    if (signature.by === "node") {
      await this.#checkNode(signature, root, preimage, serviceId);
      return { form: "json", ...common, nodeId: signature.nodeId };
    }
    await this.#checkService(signature.cose, root, serviceId);
    const { txId, issuer, subject, issuedAt } = signature.cose.header;
    if (given.type === "components" && (txId.seqno <= given.txId.seqno || txId.view < given.txId.view)) {
      throw this.#refuse("out-of-order", "the signature is older than the transaction");
    }
    return { form: "cose", ...common, signature: { txId, issuer, subject, issuedAt } };
  }

  /** Computes the leaf, docs/spec/ledger.md §9.3 steps 1 and 2. */
  async #leaf(
    given: Receipt["leaf"],
    claims: Uint8Array | undefined,
  ): Promise<Pick<ReceiptFacts, "leaf" | "transactionId" | "writeSetDigest" | "claimsDigest">> {
    if (given.type === "digest") {
      if (claims !== undefined) throw this.#refuse("claims-mismatch", "this receipt cannot prove claims");
      return { leaf: given.digest };
    }
    const { writeSetDigest, commitEvidence, txId } = given;
    const evidenceDigest = await this.#crypto.sha256(utf8(commitEvidence));
    this.#steps.push({ type: "evidence", text: commitEvidence, digest: evidenceDigest });
    const hashOfClaims = claims === undefined ? undefined : await this.#crypto.sha256(claims);
    const claimsDigest = given.claimsDigest ?? hashOfClaims;
    if (claimsDigest !== undefined) this.#steps.push({ type: "claims", digest: claimsDigest });
    if (hashOfClaims !== undefined && claimsDigest !== undefined && !equalBytes(hashOfClaims, claimsDigest)) {
      throw this.#refuse("claims-mismatch", "the given claims are not those of the transaction");
    }
    const parts = [writeSetDigest, evidenceDigest, ...(claimsDigest === undefined ? [] : [claimsDigest])];
    const leaf = await this.#crypto.sha256(concatBytes(...parts));
    this.#steps.push({ type: "leaf", digest: leaf });
    return { leaf, transactionId: txId, writeSetDigest, ...(claimsDigest === undefined ? {} : { claimsDigest }) };
  }

  /**
   * Computes the root from the leaf and the path, step 3. `preimage` contains the two children of
   * the root.
   */
  async #fold(
    leaf: Uint8Array,
    path: Receipt["path"],
  ): Promise<{ root: Uint8Array; preimage: Uint8Array | undefined }> {
    let node = leaf;
    let preimage: Uint8Array | undefined;
    for (const step of path) {
      const [left, right] = "left" in step ? [step.left, node] : [node, step.right];
      preimage = concatBytes(left, right);
      node = await this.#crypto.sha256(preimage);
      this.#steps.push({ type: "fold", side: "left" in step ? "left" : "right", left, right, node });
    }
    return { root: node, preimage };
  }

  /**
   * Checks the node's signature and the chain from its certificate to the service, steps 4 and 5.
   */
  async #checkNode(
    { der, nodeId, chain }: Extract<Receipt["signature"], { by: "node" }>,
    root: Uint8Array,
    preimage: Uint8Array | undefined,
    serviceId: string,
  ): Promise<void> {
    const certificates = chain.map((certificate, index) => {
      const read = parseReceiptCertificate(certificate);
      if (read === undefined || !(index === 0 ? read.isEndEntity : read.isAuthority)) {
        throw this.#refuse(
          "bad-certificate",
          "a certificate in the receipt is invalid or was issued for another purpose",
        );
      }
      return read;
    });
    const [node] = certificates;
    if (node === undefined) throw this.#refuse("bad-certificate", "the receipt has no certificate");
    let keyId = await this.#keyId(node);
    if (keyId !== nodeId)
      throw this.#refuse("node-id-mismatch", "the node id does not match the key in the certificate");
    const signature = rawSignature(der, node.key);
    if (signature === undefined || !(await this.#verifyRoot(node, root, preimage, signature))) {
      throw this.#refuse("bad-signature", "the node's signature does not fit the digests in the receipt");
    }
    this.#steps.push({ type: "signature", by: "node", root, keyId });
    for (const [index, certificate] of certificates.entries()) {
      const issuer = certificates[index + 1] ?? this.#service;
      if (!(await isSignedBy(this.#crypto, certificate, issuer))) {
        throw this.#refuse("not-endorsed", "the given service did not endorse this node");
      }
      const issuerKeyId = issuer === this.#service ? serviceId : await this.#keyId(issuer);
      this.#steps.push({ type: "endorsement", keyId, issuerKeyId });
      keyId = issuerKeyId;
    }
  }

  /**
   * The node signed the root without hashing it again. The root is the SHA-256 of its two children,
   * so this is also an ECDSA-SHA256 signature over the children (docs/spec/ledger.md §7.2).
   */
  async #verifyRoot(
    { key }: ReceiptCertificate,
    root: Uint8Array,
    preimage: Uint8Array | undefined,
    signature: Uint8Array,
  ): Promise<boolean> {
    if (preimage === undefined) return verifyDigest(key, root, signature);
    return this.#crypto.verify(key, "SHA-256", preimage, signature);
  }

  /** Checks the service's signature in a COSE receipt (docs/spec/ledger.md §9.4). */
  async #checkService(cose: CoseSign1, root: Uint8Array, serviceId: string): Promise<void> {
    const { header, signature } = cose;
    const { key } = this.#service;
    if (header.keyId !== serviceId || header.algorithm !== COSE_ALGORITHMS[key.curve]) {
      throw this.#refuse("other-service", "another service than the given one signed this receipt");
    }
    if (!(await this.#crypto.verify(key, key.hash, coseSignedBytes(cose, root), signature))) {
      throw this.#refuse("bad-signature", "the service's signature does not fit the digests in the receipt");
    }
    this.#steps.push({ type: "signature", by: "service", root, keyId: serviceId });
  }

  async #keyId({ key }: Issuer): Promise<string> {
    return hex(await this.#crypto.sha256(key.spki));
  }

  #refuse(code: ReceiptErrorCode, message: string): ReceiptError {
    return new ReceiptError(code, message, this.#steps);
  }
}
