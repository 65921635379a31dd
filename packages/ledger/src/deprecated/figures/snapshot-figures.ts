/** Computes the figures of one verified snapshot. */

import { fromUtf8, hex } from "@sealane/wire";
import type { LedgerFile } from "../../chunks/ledger-source.js";
import type { VerifiedSnapshot } from "../../snapshot/verify-snapshot.js";

export interface SnapshotFigures {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
  readonly seqno: number;
  readonly evidence_seqno: number;
  /** The length without the receipt, in bytes. */
  readonly entry_size: number;
  readonly iv: string;
  readonly flags: number;
  readonly snapshot_digest: string;
  readonly receipt_claims_digest: string;
  readonly public_tables: number;
  readonly public_entries: number;
  readonly private_plain_bytes: number;
  readonly hash_at_snapshot: string;
  readonly view_history: readonly number[];
  readonly receipt_keys: readonly string[];
  readonly receipt_node: string;
  readonly receipt_root: string;
}

/** @param sha256 - The hash of the whole file. */
export function snapshotFigures(
  { name, size }: Pick<LedgerFile, "name" | "size">,
  sha256: Uint8Array,
  { snapshot, evidence, receipt }: VerifiedSnapshot,
): SnapshotFigures {
  return {
    name,
    size,
    sha256: hex(sha256),
    seqno: snapshot.seqno,
    evidence_seqno: evidence.seqno,
    entry_size: snapshot.entryBytes,
    iv: hex(snapshot.iv),
    flags: snapshot.flags,
    snapshot_digest: hex(snapshot.digest),
    receipt_claims_digest: hex(snapshot.digest),
    public_tables: snapshot.publicMaps.length,
    public_entries: snapshot.publicMaps.reduce((sum, { entries }) => sum + entries.length, 0),
    private_plain_bytes: snapshot.privateBytes,
    hash_at_snapshot: hex(snapshot.leaf),
    view_history: snapshot.viewHistory,
    receipt_keys: Object.keys(JSON.parse(fromUtf8(snapshot.receipt))).sort(),
    receipt_node: receipt.nodeId ?? "",
    receipt_root: hex(receipt.root),
  };
}
