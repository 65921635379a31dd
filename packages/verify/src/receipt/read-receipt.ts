/**
 * Parses both forms of a receipt, JSON and COSE, into one type (docs/spec/ledger.md §9.1 and §9.4).
 * It checks all sizes first, so a huge receipt costs neither memory nor time.
 */
import { pemDecode } from "@sealane/crypto";
import { fromBase64, fromHex, fromUtf8, type TxId } from "@sealane/wire";
import { type CoseSign1, decodeCoseSign1, PROOF_STEPS_MAX } from "../cose/cose-sign1.js";
import { readTxId } from "../cose/tx-id-text.js";
import { DIGEST_BYTES, type ProofStep } from "../merkle/tree.js";
import { ReceiptError } from "./errors.js";

/** A receipt has 2 to 8 KB. Each endorsement adds about 1 KB. */
export const RECEIPT_BYTES_MAX = 131_072;
/** Each disaster recovery of the service adds one. */
const ENDORSEMENTS_MAX = 32;
/** A COSE receipt starts with CBOR tag 18. */
export const COSE_FIRST_BYTE = 0xd2;

/** The JSON form. The members are in CCF's order, and digests are 64 hex digits. */
export interface JsonReceipt {
  /** Base64 of the DER ECDSA signature over the root. */
  readonly signature: string;
  readonly proof: readonly ({ readonly left: string } | { readonly right: string })[];
  readonly node_id: string;
  /** PEM. */
  readonly cert: string;
  readonly leaf_components?: {
    readonly write_set_digest: string;
    readonly commit_evidence: string;
    readonly claims_digest?: string;
  };
  /** Replaces `leaf_components` in receipts of signature transactions and type 0 entries. */
  readonly leaf?: string;
  /** Certificates (PEM) that link the service identity of the node to the current one. */
  readonly service_endorsements?: readonly string[];
  readonly is_signature_transaction?: boolean;
}

/** The contents of a receipt in either form. */
export interface Receipt {
  readonly leaf:
    | {
        readonly type: "components";
        readonly writeSetDigest: Uint8Array;
        readonly commitEvidence: string;
        readonly txId: TxId;
        readonly claimsDigest: Uint8Array | undefined;
      }
    | { readonly type: "digest"; readonly digest: Uint8Array };
  /** From the leaf to the root. */
  readonly path: readonly ProofStep[];
  readonly signature:
    | {
        readonly by: "node";
        /** DER. */
        readonly der: Uint8Array;
        readonly nodeId: string;
        /**
         * Certificates in DER. The node's own comes first, then those that link it to the service.
         */
        readonly chain: readonly Uint8Array[];
      }
    | { readonly by: "service"; readonly cose: CoseSign1 };
}

/**
 * @param receipt - JSON as text or UTF-8, or COSE. Borrowed.
 * @throws {ReceiptError} `too-large`, `malformed`, `bad-evidence`, `bad-certificate`.
 */
export function readReceipt(receipt: Uint8Array | string): Receipt {
  if (receipt.length > RECEIPT_BYTES_MAX) {
    throw new ReceiptError("too-large", `the receipt has more than ${RECEIPT_BYTES_MAX} bytes`);
  }
  if (typeof receipt !== "string" && receipt[0] === COSE_FIRST_BYTE) return readCose(receipt);
  const value = refuseAs("malformed", "the receipt is neither JSON nor COSE", () =>
    JSON.parse(typeof receipt === "string" ? receipt : fromUtf8(receipt)),
  );
  return readJson(value);
}

function readCose(bytes: Uint8Array): Receipt {
  const cose = decodeCoseSign1(bytes);
  if (cose?.proof === undefined) throw malformed("it is not a valid COSE receipt");
  const { writeSetDigest, commitEvidence, claimsDigest, path } = cose.proof;
  if (path.length === 0) throw malformed("its path has no steps");
  const txId = readEvidence(commitEvidence);
  return {
    leaf: { type: "components", writeSetDigest, commitEvidence, txId, claimsDigest },
    path,
    signature: { by: "service", cose },
  };
}

function readJson(value: unknown): Receipt {
  const fields = members(value, "the receipt", [
    ["signature", "proof", "node_id", "cert"],
    ["leaf_components", "leaf", "service_endorsements", "is_signature_transaction"],
  ]);
  const { leaf, leaf_components: components, is_signature_transaction: isSignature, service_endorsements } = fields;
  if ((leaf === undefined) === (components === undefined)) throw malformed("it needs either leaf or leaf_components");
  const path = list(fields.proof, "proof", PROOF_STEPS_MAX).map(readStep);
  // Only the receipt of a signature transaction has an empty path: its leaf is the signed root
  // (docs/spec/ledger.md §9.1).
  if (path.length === 0 && leaf === undefined) throw malformed("its path has no steps");
  if (isSignature !== undefined && isSignature !== (path.length === 0)) {
    throw malformed("is_signature_transaction contradicts the path");
  }
  const endorsements = service_endorsements === undefined ? [] : service_endorsements;
  const pems = [fields.cert, ...list(endorsements, "service_endorsements", ENDORSEMENTS_MAX)];
  return {
    leaf: components === undefined ? { type: "digest", digest: digest(leaf, "leaf") } : readComponents(components),
    path,
    signature: {
      by: "node",
      der: refuseAs("malformed", "signature is not base64 text", () => fromBase64(text(fields.signature, "signature"))),
      nodeId: text(fields.node_id, "node_id"),
      chain: pems.map((pem) => readPem(text(pem, "a certificate"))),
    },
  };
}

function readComponents(value: unknown): Receipt["leaf"] {
  const fields = members(value, "leaf_components", [["write_set_digest", "commit_evidence"], ["claims_digest"]]);
  const commitEvidence = text(fields.commit_evidence, "commit_evidence");
  return {
    type: "components",
    writeSetDigest: digest(fields.write_set_digest, "write_set_digest"),
    commitEvidence,
    txId: readEvidence(commitEvidence),
    claimsDigest: fields.claims_digest === undefined ? undefined : digest(fields.claims_digest, "claims_digest"),
  };
}

function readStep(value: unknown): ProofStep {
  const { left, right } = members(value, "a step", [[], ["left", "right"]]);
  if ((left === undefined) === (right === undefined)) throw malformed("a step needs either left or right");
  return left === undefined ? { right: digest(right, "right") } : { left: digest(left, "left") };
}

/**
 * The form of the commit evidence. An inner node of the tree is the hash of two digests, and two
 * digests never have this form. So an attacker cannot present an inner node as a leaf.
 */
const EVIDENCE = /^ce:([0-9]+\.[0-9]+):[0-9a-f]{64}$/;

function readEvidence(evidence: string): TxId {
  const txId = readTxId(EVIDENCE.exec(evidence)?.[1] ?? "");
  if (txId === undefined) throw new ReceiptError("bad-evidence", "the commit evidence has the wrong format");
  return txId;
}

/** Decodes a certificate. Some older CCF releases stored the text with its final NUL byte. */
function readPem(pem: string): Uint8Array {
  return refuseAs("bad-certificate", "a certificate is not valid PEM", () =>
    pemDecode("CERTIFICATE", pem.endsWith("\0") ? pem.slice(0, -1) : pem),
  );
}

type Names = readonly string[];

function members(
  value: unknown,
  what: string,
  [required, optional]: readonly [Names, Names],
): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) throw malformed(`${what} is not an object`);
  const fields: Readonly<Record<string, unknown>> = { ...value };
  for (const name of Object.keys(fields)) {
    if (!required.includes(name) && !optional.includes(name)) throw malformed(`${what} has an unknown member`);
  }
  for (const name of required) if (fields[name] === undefined) throw malformed(`${what} has no ${name}`);
  return fields;
}

function list(value: unknown, what: string, lengthMax: number): readonly unknown[] {
  if (!Array.isArray(value) || value.length > lengthMax)
    throw malformed(`${what} is not a list of at most ${lengthMax}`);
  return value;
}

function text(value: unknown, what: string): string {
  if (typeof value !== "string") throw malformed(`${what} is not text`);
  return value;
}

function digest(value: unknown, what: string): Uint8Array {
  const bytes = refuseAs("malformed", `${what} is not hex`, () => fromHex(text(value, what)));
  if (bytes.length !== DIGEST_BYTES) throw malformed(`${what} is not a digest`);
  return bytes;
}

function malformed(message: string): ReceiptError {
  return new ReceiptError("malformed", `the receipt cannot be read: ${message}`);
}

function refuseAs<T>(code: "malformed" | "bad-certificate", message: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (cause instanceof ReceiptError) throw cause;
    throw new ReceiptError(code, message); // the decoders only throw for invalid text
  }
}
