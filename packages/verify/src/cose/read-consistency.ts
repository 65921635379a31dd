/**
 * Reads a consistency receipt (docs/spec/ledger.md §9.5). `cose-sign1.ts` has the protected header.
 *
 *     receipt: 18([ protected bstr, { 396: { -2: [ + proof bstr ], ? -1: [ + inclusion bstr ] } },
 *                   nil, signature bstr ])
 *     proof:   { 1: anchor, 2: [ + [ is left, hash ] ] }
 */
import { type ConsistencyProof, DIGEST_BYTES } from "../merkle/tree.js";
import { CborError, CborReader } from "./cbor-reader.js";
import {
  CONSISTENCY_PROOFS,
  COSE_ALGORITHMS,
  COSE_SIGN1_TAG,
  type CoseProof,
  type CoseSign1,
  INCLUSION_PROOFS,
  PROOF_LEAF,
  PROOFS_LABEL,
  readHeader,
  readPath,
  readProof,
} from "./cose-sign1.js";

/** `coseSignedBytes` encodes no longer header. */
const BYTES_MAX = 0xffff;

export interface CoseConsistency extends Omit<CoseSign1, "proof"> {
  /** At least one. */
  readonly proofs: readonly ConsistencyProof[];
  readonly inclusions: readonly CoseProof[];
}

/**
 * @param bytes - Borrowed: the result shares their memory.
 * @returns `undefined` unless the bytes are exactly one consistency receipt.
 */
export function readConsistency(bytes: Uint8Array): CoseConsistency | undefined {
  return readWith(bytes, 1) ?? readWith(bytes, 2);
}

/** @param kinds - How many kinds of proof the receipt must have. */
function readWith(bytes: Uint8Array, kinds: number): CoseConsistency | undefined {
  try {
    return bytes.length > BYTES_MAX ? undefined : read(new CborReader(bytes), kinds);
  } catch (error) {
    if (error instanceof CborError) return undefined;
    throw error;
  }
}

function read(reader: CborReader, kinds: number): CoseConsistency {
  reader.expect("tag", COSE_SIGN1_TAG);
  reader.expect("array", 4);
  const protectedBytes = reader.bytes();
  const header = readHeader(protectedBytes);
  reader.expect("map", 1);
  reader.expectItem(PROOFS_LABEL);
  const proofs: ConsistencyProof[] = [];
  const inclusions: CoseProof[] = [];
  reader.expect("map", kinds);
  for (let kind = 0; kind < kinds; kind++) {
    const label = reader.integer();
    if (label === CONSISTENCY_PROOFS && proofs.length === 0) proofs.push(...some(reader, readConsistencyProof));
    else if (label === INCLUSION_PROOFS && inclusions.length === 0) inclusions.push(...some(reader, readProof));
    else throw new CborError("a kind of proof is unknown or repeated");
  }
  if (proofs.length === 0) throw new CborError("no consistency proof");
  reader.null();
  const signature = reader.bytes(header.algorithm === COSE_ALGORITHMS["P-384"] ? 96 : 64);
  reader.end();
  return { header, protectedBytes, signature, proofs, inclusions };
}

function some<T>(reader: CborReader, readOne: (bytes: Uint8Array) => T): T[] {
  const items: T[] = [];
  for (let count = reader.array(); count > 0; count--) items.push(readOne(reader.bytes()));
  if (items.length === 0) throw new CborError("a list of proofs is empty");
  return items;
}

function readConsistencyProof(bytes: Uint8Array): ConsistencyProof {
  const reader = new CborReader(bytes);
  reader.expect("map", 2);
  reader.expectItem(PROOF_LEAF);
  const anchor = reader.bytes(DIGEST_BYTES);
  const path = readPath(reader);
  if (path[0] === undefined || "left" in path[0]) throw new CborError("a path begins with a right sibling");
  reader.end();
  return { anchor, path };
}
