/** Writes the COSE forms that `cose-sign1.ts` reads. */

import type { ConsistencyProof } from "@sealane/verify/parts";
import { COSE, type CoseHeader, type CoseSign1 } from "@sealane/verify/parts";
import { formatTxId, utf8 } from "@sealane/wire";
import { encode, Tagged } from "cborg";

export function encodeCoseHeader({ algorithm, keyId, issuedAt, issuer, subject, txId }: CoseHeader): Uint8Array {
  const claims: Members = [
    [COSE.claims.issuedAt, issuedAt],
    [COSE.claims.issuer, issuer],
    [COSE.claims.subject, subject],
  ];
  const members: Members = [
    [COSE.header.algorithm, algorithm],
    [COSE.header.keyId, utf8(keyId)],
    [COSE.header.vds, COSE.vdsOfCcf],
    [COSE.header.claims, new Map(claims)],
    [COSE.header.ccf, new Map([[COSE.txId, formatTxId(txId)]])],
  ];
  return encodeCbor(new Map(members));
}

/** Encodes a signature for a signature entry, or a receipt if there is a proof. */
export function encodeCoseSign1({ proof, ...signed }: Omit<CoseSign1, "header">): Uint8Array {
  if (proof === undefined) return encodeSigned(signed, new Map());
  const { writeSetDigest, commitEvidence, claimsDigest, path } = proof;
  return encodeSigned(signed, proofsOf(COSE.proofs.inclusion, [writeSetDigest, commitEvidence, claimsDigest], path));
}

/** Encodes a consistency receipt (docs/spec/ledger.md §9.5). */
export function encodeConsistencyReceipt(signed: Signed, { anchor, path }: ConsistencyProof): Uint8Array {
  return encodeSigned(signed, proofsOf(COSE.proofs.consistency, anchor, path));
}

type Signed = Pick<CoseSign1, "protectedBytes" | "signature">;

function encodeSigned({ protectedBytes, signature }: Signed, unprotected: Map<number, unknown>): Uint8Array {
  return encodeCbor(new Tagged(COSE.tag, [protectedBytes, unprotected, null, signature]));
}

function proofsOf(kind: number, start: unknown, path: ConsistencyProof["path"]): Map<number, unknown> {
  const members: Members = [
    [COSE.proof.start, start],
    [COSE.proof.path, path.map((step) => ("left" in step ? [true, step.left] : [false, step.right]))],
  ];
  return new Map([[COSE.proofs.all, new Map([[kind, [encodeCbor(new Map(members))]]])]]);
}

type Members = (readonly [number | string, unknown])[];

/** Keeps the members in the order of the `Map`. The library would sort them. */
function encodeCbor(value: unknown): Uint8Array {
  // In Node.js, the library returns a Buffer that shares its memory with other Buffers.
  return new Uint8Array(encode(value, { mapSorter: () => 0 }));
}
