/** How the trees of Sealane hash two children into their parent. */
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@sealane/wire";
import { DIGEST_BYTES, type Join } from "./tree.js";

/** Web Crypto gives a hash only later. */
export type LateHash = Uint8Array | Promise<Uint8Array>;

/** A primary joins nodes for each write, and must not allocate this each time. */
const children = new Uint8Array(2 * DIGEST_BYTES);

/** SHA-256(left ‖ right), for the ledger and for commitments (docs/spec/ledger.md §6). */
export function ledgerJoin(suite: { sha256(bytes: Uint8Array): Uint8Array }): Join<Uint8Array> {
  return (left, right) => {
    children.set(left);
    children.set(right, DIGEST_BYTES);
    return suite.sha256(children);
  };
}

/** The rule of `ledgerJoin`, with a hash function that may return a promise. */
export function lateLedgerJoin(crypto: { sha256(bytes: Uint8Array): LateHash }): Join<LateHash> {
  return (left, right) =>
    left instanceof Uint8Array && right instanceof Uint8Array
      ? crypto.sha256(concatBytes(left, right))
      : Promise.all([left, right]).then((both) => crypto.sha256(concatBytes(...both)));
}

/** In the witnessed log, a prefix tells leaves from inner nodes (docs/spec/witnesses.md §1). */
export function logLeaf(entry: Uint8Array): Uint8Array {
  return sha256(concatBytes(Uint8Array.of(0), entry));
}

export function logJoin(left: Uint8Array, right: Uint8Array): Uint8Array {
  return sha256(concatBytes(Uint8Array.of(1), left, right));
}

export function emptyLogRoot(): Uint8Array {
  return sha256(new Uint8Array(0));
}
