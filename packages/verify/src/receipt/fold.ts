/** Computes the roots to which proofs lead. It checks no signature. */
import { concatBytes, equalBytes, utf8 } from "@sealane/wire";
import type { CoseConsistency } from "../cose/cose-sign1.js";
import { lateLedgerJoin } from "../merkle/hash-rules.js";
import { foldConsistency, foldPath } from "../merkle/tree.js";
import { ReceiptError } from "./errors.js";
import type { ReceiptCrypto } from "./receipt-crypto.js";

type Hashing = Pick<ReceiptCrypto, "sha256">;

/** The leaf of a transaction (docs/spec/ledger.md §6.1). */
export async function leafOf(
  crypto: Hashing,
  parts: { writeSetDigest: Uint8Array; commitEvidence: string; claimsDigest: Uint8Array | undefined },
): Promise<Uint8Array> {
  const { writeSetDigest, commitEvidence, claimsDigest = new Uint8Array() } = parts;
  return crypto.sha256(concatBytes(writeSetDigest, await crypto.sha256(utf8(commitEvidence)), claimsDigest));
}

/** @throws {ReceiptError} `malformed` unless all proofs lead to the same newer root. */
export async function rootsOf(
  crypto: Hashing,
  { proofs, inclusions }: Pick<CoseConsistency, "proofs" | "inclusions">,
): Promise<{ readonly olderRoots: readonly Uint8Array[]; readonly root: Uint8Array }> {
  const olderRoots: Uint8Array[] = [];
  const roots: Uint8Array[] = [];
  const join = lateLedgerJoin(crypto);
  for (const proof of proofs) {
    const { older, newer } = foldConsistency(join, proof);
    olderRoots.push(await older);
    roots.push(await newer);
  }
  for (const proof of inclusions) roots.push(await foldPath(join, await leafOf(crypto, proof), proof.path));
  const [root] = roots;
  if (root !== undefined && roots.every((other) => equalBytes(other, root))) return { olderRoots, root };
  throw new ReceiptError("malformed", "the proofs in the consistency receipt lead to different roots");
}
