/** Writes the COSE forms that `cose-sign1.ts` reads. */

import type { ConsistencyProof } from "@sealane/verify/parts";
import {
  ALGORITHM_LABEL,
  CCF_LABEL,
  CONSISTENCY_PROOFS,
  COSE_SIGN1_TAG,
  type CoseHeader,
  type CoseProof,
  type CoseSign1,
  CWT_CLAIMS_LABEL,
  INCLUSION_PROOFS,
  ISSUED_AT,
  ISSUER,
  KEY_ID_LABEL,
  PROOF_LEAF,
  PROOF_PATH,
  PROOFS_LABEL,
  SUBJECT,
  TX_ID,
  VDS_CCF,
  VDS_LABEL,
} from "@sealane/verify/parts";
import { formatTxId, utf8 } from "@sealane/wire";
import { encode, Tagged } from "cborg";

export function encodeCoseHeader({ algorithm, keyId, issuedAt, issuer, subject, txId }: CoseHeader): Uint8Array {
  const claims: Members = [
    [ISSUED_AT, issuedAt],
    [ISSUER, issuer],
    [SUBJECT, subject],
  ];
  const members: Members = [
    [ALGORITHM_LABEL, algorithm],
    [KEY_ID_LABEL, utf8(keyId)],
    [VDS_LABEL, VDS_CCF],
    [CWT_CLAIMS_LABEL, new Map(claims)],
    [CCF_LABEL, new Map([[TX_ID, formatTxId(txId)]])],
  ];
  return encodeCbor(new Map(members));
}

/** Encodes a signature for a signature entry, or a receipt if there is a proof. */
export function encodeCoseSign1({ protectedBytes, signature, proof }: Omit<CoseSign1, "header">): Uint8Array {
  const unprotected: Members =
    proof === undefined ? [] : [[PROOFS_LABEL, new Map([[INCLUSION_PROOFS, [encodeProof(proof)]]])]];
  return encodeCbor(new Tagged(COSE_SIGN1_TAG, [protectedBytes, new Map(unprotected), null, signature]));
}

/** Encodes a consistency receipt (docs/spec/ledger.md §9.5). */
export function encodeConsistencyReceipt(
  { protectedBytes, signature }: Pick<CoseSign1, "protectedBytes" | "signature">,
  { anchor, path }: ConsistencyProof,
): Uint8Array {
  const members: Members = [
    [PROOF_LEAF, anchor],
    [PROOF_PATH, pathItems(path)],
  ];
  const unprotected = new Map([[PROOFS_LABEL, new Map([[CONSISTENCY_PROOFS, [encodeCbor(new Map(members))]]])]]);
  return encodeCbor(new Tagged(COSE_SIGN1_TAG, [protectedBytes, unprotected, null, signature]));
}

function pathItems(path: CoseProof["path"]): unknown[] {
  return path.map((step) => ("left" in step ? [true, step.left] : [false, step.right]));
}

function encodeProof({ writeSetDigest, commitEvidence, claimsDigest, path }: CoseProof): Uint8Array {
  const members: Members = [
    [PROOF_LEAF, [writeSetDigest, commitEvidence, claimsDigest]],
    [PROOF_PATH, pathItems(path)],
  ];
  return encodeCbor(new Map(members));
}

type Members = (readonly [number | string, unknown])[];

/** Keeps the members in the order of the `Map`. The library would sort them. */
function encodeCbor(value: unknown): Uint8Array {
  // In Node.js, the library returns a Buffer that shares its memory with other Buffers.
  return new Uint8Array(encode(value, { mapSorter: () => 0 }));
}
