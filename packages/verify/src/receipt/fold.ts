/** Computes the roots to which proofs lead. It checks no signature. */
import { concatBytes, equalBytes, utf8 } from "@sealane/wire";
import type { CoseConsistency } from "../cose/read-consistency.js";
import type { ProofStep } from "../merkle/tree.js";
import { ReceiptError } from "./errors.js";
import type { ReceiptCrypto } from "./receipt-crypto.js";

type Hashing = Pick<ReceiptCrypto, "sha256">;

export async function foldPath(crypto: Hashing, start: Uint8Array, path: readonly ProofStep[]): Promise<Uint8Array> {
  let node = start;
  for (const step of path)
    node = await crypto.sha256("left" in step ? concatBytes(step.left, node) : concatBytes(node, step.right));
  return node;
}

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
  for (const { anchor, path } of proofs) {
    const lefts = path.filter((step) => "left" in step);
    olderRoots.push(await foldPath(crypto, anchor, lefts));
    roots.push(await foldPath(crypto, anchor, path));
  }
  for (const proof of inclusions) roots.push(await foldPath(crypto, await leafOf(crypto, proof), proof.path));
  const [root] = roots;
  if (root !== undefined && roots.every((other) => equalBytes(other, root))) return { olderRoots, root };
  throw new ReceiptError("malformed", "the proofs in the consistency receipt lead to different roots");
}
