/** What the current key of a service signs about its past (docs/spec/ledger.md §9.5 and §9.6). */
import { type CryptoSuite, type KeyPair, spkiHash } from "@sealane/crypto";
import {
  type ConsistencyProof,
  type FormerIdentity,
  foldPath,
  IDENTITIES_FORMAT,
  identitiesBytes,
  ledgerJoin,
} from "@sealane/verify/parts";
import { base64, equalBytes, formatTxId } from "@sealane/wire";
import { encodeConsistencyReceipt } from "../cose/encode-cose.js";
import { type ServiceSigner, signCose } from "../cose/sign-cose.js";
import type { SignatureRecord } from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import { consistencyProof, lastLeafProof } from "../tree/consistency.js";
import { MerkleTree } from "../tree/merkle-tree.js";

/**
 * Makes the consistency receipt between the signatures that cover two transactions. It yields a
 * seqno whenever it needs an entry, at most once for each level of the tree, and twice more. Answer
 * with the first signature at or after that seqno, which must be committed.
 *
 * No proof leads from a tree to itself. If one signature covers both transactions, the proof begins
 * one leaf earlier, so that the receipt still shows its root.
 * @throws {LedgerError} `bad-tree` or `root-mismatch` if the signatures are not of one ledger.
 * @throws {RangeError} if `from` is after the signature that covers `to`.
 */
export function* makeConsistencyReceipt(
  suite: CryptoSuite,
  service: ServiceSigner,
  from: number,
  to: number,
): Generator<number, Uint8Array, SignatureRecord> {
  const newer = yield to;
  const older = from === to ? newer : yield from;
  const proof =
    older.seqno === newer.seqno
      ? lastLeafProof(MerkleTree.deserialise(suite, newer.tree))
      : yield* proofBetween(suite, older, newer);
  const root = foldPath(ledgerJoin(suite), proof.anchor, proof.path);
  // A damaged file must not look like a fork to a client.
  if (!equalBytes(root, newer.root))
    throw new LedgerError("root-mismatch", `the trees do not lead to the root of signature ${newer.seqno}`);
  return encodeConsistencyReceipt(signCose(suite, service, newer, root), proof);
}

function* proofBetween(
  suite: CryptoSuite,
  older: SignatureRecord,
  newer: SignatureRecord,
): Generator<number, ConsistencyProof, SignatureRecord> {
  const steps = consistencyProof(suite, older.seqno, newer.seqno);
  let step = steps.next();
  while (step.done !== true) {
    const size = step.value;
    const { tree } = [older, newer].find(({ seqno }) => seqno === size) ?? (yield size);
    step = steps.next(MerkleTree.deserialise(suite, tree));
  }
  return step.value;
}

/**
 * @param former - The oldest first.
 * @returns The chain of identities, for `JSON.stringify`.
 */
export function signIdentities(suite: CryptoSuite, current: KeyPair, former: readonly FormerIdentity[]): object {
  const service = spkiHash(suite, current.publicKey.spki);
  return {
    format: IDENTITIES_FORMAT,
    service,
    former: former.map(({ id, last, endedBy, key }) => ({
      id,
      last: formatTxId(last),
      endedBy,
      key: key && base64(key),
    })),
    signature: base64(suite.sign(current.privateKey, identitiesBytes(service, former))),
  };
}
