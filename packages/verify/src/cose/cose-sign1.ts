/**
 * Reads the COSE form of a ledger signature (docs/spec/ledger.md §7.3), of a receipt
 * (docs/spec/ledger.md §9.4) and of a consistency receipt (docs/spec/ledger.md §9.5):
 *
 *     all:         18([ protected bstr, unprotected, nil, signature bstr ])
 *     unprotected: {}                                                          signature
 *                  { 396: { -1: [ inclusion bstr ] } }                         receipt
 *                  { 396: { -2: [ + consistency bstr ], ? -1: [ + inclusion bstr ] } }
 *     protected:   { 1: alg, 4: kid, 395: 2, 15: { 6: issued at, 1: issuer, 2: subject },
 *                    "ccf.v1": { "txid": text } }
 *     inclusion:   { 1: [ write set digest, commit evidence, claims digest ], 2: path }
 *     consistency: { 1: anchor, 2: path }
 *     path:        [ * [ is left, hash ] ]
 *
 * The service signs this form, not a node. The signed payload is the Merkle root, which is not part
 * of the bytes. The keys of the protected header may come in any order: CCF 6 writes the one above,
 * and CCF 7 sorts them. The signature covers the header as it came. Everything else has only one
 * encoding, so nobody can change a valid receipt, and its verifier needs no CBOR library.
 */
import { concatBytes, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { type ConsistencyProof, DIGEST_BYTES, type ProofStep } from "../merkle/tree.js";
import { CborError, CborReader } from "./cbor-reader.js";
import { readTxId } from "./tx-id-text.js";

/** ES384 and ES256 (RFC 9053 §2.1). */
export const COSE_ALGORITHMS = { "P-384": -35, "P-256": -7 } as const;
/** The fixed numbers and names in the layout above. `vds` is the kind of tree, and CCF's has 2. */
export const COSE = {
  tag: 18,
  header: { algorithm: 1, keyId: 4, vds: 395, claims: 15, ccf: "ccf.v1" },
  vdsOfCcf: 2,
  claims: { issuedAt: 6, issuer: 1, subject: 2 },
  txId: "txid",
  proofs: { all: 396, inclusion: -1, consistency: -2 },
  proof: { start: 1, path: 2 },
} as const;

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

export interface CoseConsistency extends Omit<CoseSign1, "proof"> {
  /** A consistency receipt has at least one. */
  readonly proofs: readonly ConsistencyProof[];
  readonly inclusions: readonly CoseProof[];
}

/**
 * @param bytes - Borrowed: the result shares their memory.
 * @returns `undefined` unless the bytes are exactly a signature or a receipt.
 */
export function decodeCoseSign1(bytes: Uint8Array): CoseSign1 | undefined {
  const cose = decode(bytes);
  if (cose === undefined || cose.proofs.length > 0 || cose.inclusions.length > 1) return undefined;
  const { header, protectedBytes, signature, inclusions } = cose;
  return { header, protectedBytes, signature, ...(inclusions[0] && { proof: inclusions[0] }) };
}

/** Like `decodeCoseSign1`, for a consistency receipt. */
export function decodeConsistency(bytes: Uint8Array): CoseConsistency | undefined {
  const cose = decode(bytes);
  return cose?.proofs.length === 0 ? undefined : cose;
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

/** Encodes a byte string of up to 65,535 bytes. `decode` accepts no longer ones. */
function byteString(bytes: Uint8Array): [head: Uint8Array, bytes: Uint8Array] {
  const { length } = bytes;
  const head = length < 24 ? [0x40 + length] : length < 0x100 ? [0x58, length] : [0x59, length >> 8, length & 0xff];
  return [Uint8Array.from(head), bytes];
}

function decode(bytes: Uint8Array): CoseConsistency | undefined {
  if (bytes.length > 0xffff) return undefined;
  try {
    const reader = new CborReader(bytes);
    reader.expect("tag", COSE.tag);
    reader.expect("array", 4);
    const protectedBytes = reader.bytes();
    const header = readHeader(protectedBytes);
    const proofs = readProofs(reader);
    reader.null();
    const signature = reader.bytes(header.algorithm === COSE_ALGORITHMS["P-384"] ? 96 : 64);
    reader.end();
    return { header, protectedBytes, signature, ...proofs };
  } catch (error) {
    if (error instanceof CborError) return undefined;
    throw error;
  }
}

function readHeader(bytes: Uint8Array): CoseHeader {
  const reader = new CborReader(bytes);
  const integer = () => reader.integer();
  const text = () => reader.text();
  const { header, claims } = COSE;
  const [algorithm, keyId, vds, [issuedAt, issuer, subject], [txId]] = reader.map(
    [header.algorithm, integer],
    [header.keyId, () => asciiText(reader.bytes())],
    [header.vds, integer],
    [header.claims, () => reader.map([claims.issuedAt, integer], [claims.issuer, text], [claims.subject, text])],
    [header.ccf, () => reader.map([COSE.txId, () => readTxId(text())])],
  );
  reader.end();
  const isKnown = algorithm === COSE_ALGORITHMS["P-384"] || algorithm === COSE_ALGORITHMS["P-256"];
  if (!isKnown || !KEY_ID.test(keyId) || vds !== COSE.vdsOfCcf || issuedAt < 0 || txId === undefined)
    throw new CborError("invalid header");
  return { algorithm, keyId, issuedAt, issuer, subject, txId };
}

function readProofs(reader: CborReader): Pick<CoseConsistency, "proofs" | "inclusions"> {
  const proofs: ConsistencyProof[] = [];
  const inclusions: CoseProof[] = [];
  const members = reader.members();
  if (members === 0) return { proofs, inclusions };
  reader.expectItem(COSE.proofs.all);
  const kinds = reader.members();
  if (members > 1 || kinds === 0) throw new CborError("unexpected length");
  for (let kind = 0; kind < kinds; kind++) {
    const label = reader.integer();
    const list = label === COSE.proofs.consistency ? proofs : label === COSE.proofs.inclusion && inclusions;
    const count = reader.array();
    if (!list || list.length > 0 || count === 0) throw new CborError("a list of proofs is unknown, repeated or empty");
    while (list.length < count) {
      if (list === proofs) proofs.push(readConsistency(reader.bytes()));
      else inclusions.push(readInclusion(reader.bytes()));
    }
  }
  return { proofs, inclusions };
}

function readConsistency(bytes: Uint8Array): ConsistencyProof {
  const reader = new CborReader(bytes);
  reader.expect("map", 2);
  reader.expectItem(COSE.proof.start);
  const anchor = reader.bytes(DIGEST_BYTES);
  const path = readPath(reader);
  if (path[0] === undefined || "left" in path[0]) throw new CborError("a path begins with a right sibling");
  reader.end();
  return { anchor, path };
}

function readInclusion(bytes: Uint8Array): CoseProof {
  const reader = new CborReader(bytes);
  reader.expect("map", 2);
  reader.expectItem(COSE.proof.start);
  reader.expect("array", 3);
  const writeSetDigest = reader.bytes(DIGEST_BYTES);
  const commitEvidence = reader.text();
  const claimsDigest = reader.bytes(DIGEST_BYTES);
  const path = readPath(reader);
  reader.end();
  return { writeSetDigest, commitEvidence, claimsDigest, path };
}

/** Leaves and inner nodes hash alike, so a hash of another length could stand for two. */
function readPath(reader: CborReader): ProofStep[] {
  reader.expectItem(COSE.proof.path);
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
