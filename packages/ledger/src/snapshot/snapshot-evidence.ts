/**
 * The evidence transaction of a snapshot (docs/spec/ledger.md §10.3). It writes the snapshot's
 * digest. The same digest is its claims digest, so its receipt proves the snapshot.
 */
import { fieldsOf, hex, utf8, type WriteSet } from "@sealane/wire";
import { jsonIn } from "../entry/service-tables.js";
import { SINGLE_KEY } from "../entry/signature-record.js";
import type { SnapshotDigest } from "./encode-snapshot.js";

export const SNAPSHOT_EVIDENCE_TABLE = "public:ccf.internal.snapshot_evidence";

/**
 * Makes the transaction to append right after a snapshot was taken. Once the next signature is
 * committed, append the receipt of this transaction to the snapshot file.
 * @example
 * const evidence = ledger.append({ view, ...snapshotEvidence(snapshot) });
 */
export function snapshotEvidence({ seqno, digest }: SnapshotDigest): {
  readonly writeSet: WriteSet;
  readonly claimsDigest: Uint8Array;
} {
  const json = JSON.stringify({ hash: hex(digest), version: seqno });
  const writeSet = [{ name: SNAPSHOT_EVIDENCE_TABLE, writes: [[SINGLE_KEY, utf8(json)] as const], removes: [] }];
  return { writeSet, claimsDigest: digest };
}

/** Whether this value of the table of evidence names the snapshot. */
export function isEvidenceOf(value: Uint8Array | undefined, { seqno, digest }: SnapshotDigest): boolean {
  const { hash, version } = fieldsOf(value && jsonIn(value));
  return hash === hex(digest) && version === seqno;
}
