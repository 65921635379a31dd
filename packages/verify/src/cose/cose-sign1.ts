/**
 * Reads the COSE form of a ledger signature (docs/spec/ledger.md §7.3) and of a receipt
 * (docs/spec/ledger.md §9.4):
 *
 *     signature: 18([ protected bstr, {}, nil, signature bstr ])
 *     receipt:   18([ protected bstr, { 396: { -1: [ proof bstr ] } }, nil, signature bstr ])
 *     protected: { 1: alg, 4: kid, 395: 2, 15: { 6: issued at, 1: issuer, 2: subject },
 *                  "ccf.v1": { "txid": text } }
 *     proof:     { 1: [ write set digest, commit evidence, claims digest ],
 *                  2: [ [ is left, hash ], … ] }
 *
 * The service signs this form, not a node. The signed payload is the Merkle root, which is not part
 * of the bytes. The keys of the protected header may come in any order: CCF 6 writes the one above,
 * and CCF 7 sorts them. The signature covers the header as it came. Everything else has only one
 * encoding, so nobody can change a valid receipt, and its verifier needs no CBOR library.
 */
import { concatBytes, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { DIGEST_BYTES, type ProofStep } from "../merkle/tree.js";
import { CborError, CborReader } from "./cbor-reader.js";
import { readTxId } from "./tx-id-text.js";

export const COSE_SIGN1_TAG = 18;
/** ES384 and ES256 (RFC 9053 §2.1). */
export const COSE_ALGORITHMS = { "P-384": -35, "P-256": -7 } as const;
export const ALGORITHM_LABEL = 1;
export const KEY_ID_LABEL = 4;
/** The kind of verifiable data structure. CCF's has the number 2. */
export const VDS_LABEL = 395;
export const VDS_CCF = 2;
export const CWT_CLAIMS_LABEL = 15;
export const ISSUED_AT = 6;
export const ISSUER = 1;
export const SUBJECT = 2;
export const CCF_LABEL = "ccf.v1";
export const TX_ID = "txid";
export const PROOFS_LABEL = 396;
export const INCLUSION_PROOFS = -1;
export const CONSISTENCY_PROOFS = -2;
export const PROOF_LEAF = 1;
export const PROOF_PATH = 2;

const KEY_ID = /^[0-9a-f]{64}$/;
/** A tree with fewer than 2^53 leaves has at most this many levels above them. */
export const PROOF_STEPS_MAX = 53;

/** The contents of the protected header. */
export interface CoseHeader {
  readonly algorithm: -35 | -7;
  /**
   * The hex SHA-256 of the service's public key. The header contains these 64 characters as ASCII.
   */
  readonly keyId: string;
  /** Unix time in seconds. */
  readonly issuedAt: number;
  readonly issuer: string;
  readonly subject: string;
  /** The transaction of the signature. */
  readonly txId: TxId;
}

export interface CoseProof {
  /** 32 bytes. */
  readonly writeSetDigest: Uint8Array;
  readonly commitEvidence: string;
  /** 32 bytes. */
  readonly claimsDigest: Uint8Array;
  /** From the leaf to the root. */
  readonly path: readonly ProofStep[];
}

export interface CoseSign1 {
  readonly header: CoseHeader;
  /** The header in the form that was signed. */
  readonly protectedBytes: Uint8Array;
  /** Raw r ‖ s: 96 bytes for ES384, 64 for ES256. */
  readonly signature: Uint8Array;
  /** Only in a receipt. */
  readonly proof?: CoseProof;
}

/**
 * @param bytes - Borrowed: the result shares their memory.
 * @returns `undefined` unless the bytes are exactly one of the two forms. Never throws for bytes.
 */
export function decodeCoseSign1(bytes: Uint8Array): CoseSign1 | undefined {
  try {
    return readSign1(bytes);
  } catch (error) {
    if (error instanceof CborError) return undefined;
    throw error;
  }
}

/**
 * Builds the bytes that are signed: `["Signature1", protected, h'', root]` (RFC 9052 §4.4).
 * @param root - 32 bytes.
 */
export function coseSignedBytes({ protectedBytes }: Pick<CoseSign1, "protectedBytes">, root: Uint8Array): Uint8Array {
  const context = utf8("Signature1");
  const array = Uint8Array.of(0x84, 0x60 + context.length);
  return concatBytes(array, context, ...byteString(protectedBytes), Uint8Array.of(0x40), ...byteString(root));
}

/** Encodes a byte string of up to 65,535 bytes. `readSign1` accepts no longer ones. */
function byteString(bytes: Uint8Array): [head: Uint8Array, bytes: Uint8Array] {
  const { length } = bytes;
  const head = length < 24 ? [0x40 + length] : length < 0x100 ? [0x58, length] : [0x59, length >> 8, length & 0xff];
  return [Uint8Array.from(head), bytes];
}

function readSign1(bytes: Uint8Array): CoseSign1 {
  if (bytes.length > 0xffff) throw new CborError("too large");
  const reader = new CborReader(bytes);
  reader.expect("tag", COSE_SIGN1_TAG);
  reader.expect("array", 4);
  const protectedBytes = reader.bytes();
  const header = readHeader(protectedBytes);
  const proof = reader.skipEmptyMap() ? undefined : readProofs(reader);
  reader.null();
  const signature = reader.bytes(header.algorithm === COSE_ALGORITHMS["P-384"] ? 96 : 64);
  reader.end();
  return { header, protectedBytes, signature, ...(proof === undefined ? {} : { proof }) };
}

export function readHeader(bytes: Uint8Array): CoseHeader {
  const reader = new CborReader(bytes);
  const integer = () => reader.integer();
  const text = () => reader.text();
  const [algorithm, keyId, vds, [issuedAt, issuer, subject], [txId]] = reader.map(
    [ALGORITHM_LABEL, integer],
    [KEY_ID_LABEL, () => asciiText(reader.bytes())],
    [VDS_LABEL, integer],
    [CWT_CLAIMS_LABEL, () => reader.map([ISSUED_AT, integer], [ISSUER, text], [SUBJECT, text])],
    [CCF_LABEL, () => reader.map([TX_ID, () => readTxId(text())])],
  );
  reader.end();
  const isKnown = algorithm === COSE_ALGORITHMS["P-384"] || algorithm === COSE_ALGORITHMS["P-256"];
  if (!isKnown || !KEY_ID.test(keyId) || vds !== VDS_CCF || issuedAt < 0 || txId === undefined)
    throw new CborError("invalid header");
  return { algorithm, keyId, issuedAt, issuer, subject, txId };
}

function readProofs(reader: CborReader): CoseProof {
  reader.expect("map", 1);
  reader.expectItem(PROOFS_LABEL);
  reader.expect("map", 1);
  reader.expectItem(INCLUSION_PROOFS);
  reader.expect("array", 1);
  return readProof(reader.bytes());
}

export function readProof(bytes: Uint8Array): CoseProof {
  const reader = new CborReader(bytes);
  reader.expect("map", 2);
  reader.expectItem(PROOF_LEAF);
  reader.expect("array", 3);
  const writeSetDigest = reader.bytes(DIGEST_BYTES);
  const commitEvidence = reader.text();
  const claimsDigest = reader.bytes(DIGEST_BYTES);
  const path = readPath(reader);
  reader.end();
  return { writeSetDigest, commitEvidence, claimsDigest, path };
}

/** Leaves and inner nodes hash alike, so a hash of another length could stand for two. */
export function readPath(reader: CborReader): ProofStep[] {
  reader.expectItem(PROOF_PATH);
  const steps = reader.array();
  if (steps > PROOF_STEPS_MAX) throw new CborError("too many steps");
  const path: ProofStep[] = [];
  while (path.length < steps) {
    reader.expect("array", 2);
    const isLeft = reader.boolean();
    const hash = reader.bytes(DIGEST_BYTES);
    path.push(isLeft ? { left: hash } : { right: hash });
  }
  return path;
}

function asciiText(bytes: Uint8Array): string {
  return bytes.some((byte) => byte > 0x7f) ? "" : fromUtf8(bytes);
}
