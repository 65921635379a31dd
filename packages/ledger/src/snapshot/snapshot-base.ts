/**
 * Prepares a ledger to continue from a snapshot (docs/spec/ledger.md §10.3): the tree over all
 * earlier entries, and their views.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, type Seqno, seqno, type View } from "@sealane/wire";
import {
  COSE_SIGNATURES_TABLE,
  readSignature,
  SIGNATURES_TABLE,
  SINGLE_KEY,
  TREE_TABLE,
} from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import type { CommittedBytes } from "../log/chunk-policy.js";
import { MerkleTree } from "../tree/merkle-tree.js";
import type { DecodedSnapshot } from "./decode-snapshot.js";
import { ViewStarts } from "./view-starts.js";

/** Everything a `Ledger` needs to know about the entries it does not have. Immutable. */
export interface LedgerBase {
  /** The last of those entries, a committed signature. */
  readonly seqno: Seqno;
  readonly view: View;
  /** The first seqno of each view, from view 1 on. */
  readonly viewHistory: readonly number[];
  /** The serialised tree (docs/spec/ledger.md §6.4) over the leaves before `seqno`. */
  readonly tree: Uint8Array;
  /** The leaf of the entry at `seqno`, 32 bytes. */
  readonly leaf: Uint8Array;
  /** @internal `Ledger.committedBytes` at `seqno`. A snapshot ends a chunk, so it needs none. */
  readonly bytes?: CommittedBytes;
}

/**
 * Takes the base from the state of a snapshot. This proves nothing. Call `verifySnapshot` for that.
 * @throws {LedgerError} `bad-snapshot` unless the state contains the signature transaction at the
 * snapshot's seqno, and its tree has the signed root. Also `malformed-signature` and `bad-tree`.
 */
export function snapshotBase(suite: CryptoSuite, snapshot: DecodedSnapshot): LedgerBase {
  const { seqno: at, leaf, viewHistory, publicMaps } = snapshot;
  // Ignore what older transactions wrote: the state may still contain their COSE signature.
  const written = [COSE_SIGNATURES_TABLE, SIGNATURES_TABLE, TREE_TABLE].flatMap((name) => {
    const entries = publicMaps.find((map) => map.name === name)?.entries ?? [];
    const entry = entries.find(({ key, writtenAt }) => writtenAt === at && equalBytes(key, SINGLE_KEY));
    return entry === undefined ? [] : [{ name, writes: [[entry.key, entry.value] as const], removes: [] }];
  });
  const signature = readSignature(suite, written, 0);
  if (signature === undefined) throw new LedgerError("bad-snapshot", `entry ${at} is not a signature in this snapshot`);
  const view = ViewStarts.of(viewHistory).viewAt(at);
  if (signature.seqno !== at || signature.view !== view)
    throw new LedgerError("bad-snapshot", `the signature in the snapshot at ${at} belongs to another transaction`);
  if ((viewHistory.at(-1) ?? 0) > at || (viewHistory[0] ?? 0) < 1)
    throw new LedgerError("bad-snapshot", `the snapshot at ${at} has an invalid view history`);
  const tree = MerkleTree.deserialise(suite, signature.tree);
  if (tree.size !== at || !equalBytes(tree.root(), signature.root))
    throw new LedgerError("bad-snapshot", `the tree in the snapshot at ${at} has another root than the signed one`);
  return { seqno: seqno(at), view, viewHistory, tree: signature.tree.slice(), leaf: leaf.slice() };
}

/**
 * Restores the tree of a base, with the leaf of its last entry.
 * @throws {LedgerError} `bad-tree`.
 */
export function baseTree(suite: CryptoSuite, { tree, leaf, seqno: at }: LedgerBase): MerkleTree {
  const restored = MerkleTree.deserialise(suite, tree);
  if (restored.size !== at)
    throw new LedgerError("bad-tree", `the tree has ${restored.size} leaves, but ${at} are needed`);
  restored.append(leaf);
  return restored;
}
