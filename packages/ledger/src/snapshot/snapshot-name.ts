/**
 * Names of snapshot files (docs/spec/ledger.md §10.1): `snapshot_<seqno>_<evidence seqno>`. A file
 * with a receipt also has the suffix `.committed`.
 */

import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";

export interface SnapshotName {
  readonly name: string;
  readonly seqno: number;
  /** The seqno of the evidence transaction. */
  readonly evidenceSeqno: number;
  readonly committed: boolean;
}

/** CCF 1.x also wrote an underscore and digits after `.committed`. */
const SNAPSHOT_NAME = /^snapshot_([1-9][0-9]{0,15})_([1-9][0-9]{0,15})(\.committed(?:_[0-9]+)?)?$/;

/** Parses a file name. `undefined` for a file that is not a snapshot. */
export function parseSnapshotName(name: string): SnapshotName | undefined {
  const [, seqnoText, evidenceText, suffix] = SNAPSHOT_NAME.exec(name) ?? [];
  const seqno = Number(seqnoText);
  const evidenceSeqno = Number(evidenceText);
  if (!Number.isSafeInteger(seqno) || !Number.isSafeInteger(evidenceSeqno) || evidenceSeqno <= seqno) return undefined;
  return { name, seqno, evidenceSeqno, committed: suffix !== undefined };
}

export function provisionalSnapshotName(seqno: number, evidenceSeqno: number): string {
  return `snapshot_${seqno}_${evidenceSeqno}`;
}

export function committedSnapshotName(seqno: number, evidenceSeqno: number): string {
  return `${provisionalSnapshotName(seqno, evidenceSeqno)}.committed`;
}

export interface SnapshotFile extends SnapshotName {
  readonly file: LedgerFile;
}

/** Lists the snapshots that have their receipt, oldest first. */
export async function committedSnapshots(source: LedgerSource | undefined): Promise<SnapshotFile[]> {
  const found = ((await source?.files()) ?? []).flatMap((file) => {
    const name = parseSnapshotName(file.name);
    return name?.committed === true ? [{ ...name, file }] : [];
  });
  return found.sort((a, b) => a.seqno - b.seqno);
}
