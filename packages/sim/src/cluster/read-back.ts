/** Reads a simulated node's disk when the node restarts. The core decides how it continues. */
import { LedgerError } from "@sealane/ledger";
import { type CoreConfig, FaultError, Replay, Restart } from "@sealane/node/core";
import { seqno, view } from "@sealane/wire";
import type { SimulatedDisk } from "./simulated-disk.js";
import { openSnapshot, type SimulatedSnapshots, type SnapshotFile } from "./simulated-snapshots.js";

type ReadBackKeys = Pick<CoreConfig, "suite" | "app" | "id" | "ledgerSecrets" | "encryption" | "release">;

export type ReadBack =
  | {
      readonly type: "read";
      readonly replay: Replay;
      /** The number of newer snapshots that could not be used. */
      readonly unusable: number;
      /** Synced data is missing, which a real node cannot always notice. */
      readonly lostSynced: boolean;
    }
  | { readonly type: "unreadable" | "damaged" };

/** Whether a node with these keys could start from the snapshot. */
export function canStartFrom(keys: ReadBackKeys, file: SnapshotFile): boolean {
  const content = openSnapshot(file, keys);
  const hardState = { view: view(0), votedFor: undefined, commitSeqno: seqno(0) };
  try {
    return content !== undefined && new Replay(keys, hardState, content).startedAt === file.seqno;
  } catch (error) {
    if (error instanceof LedgerError || error instanceof FaultError) return false;
    throw error;
  }
}

export function readBack(
  config: ReadBackKeys,
  disk: SimulatedDisk,
  snapshots: SimulatedSnapshots,
  purpose: "resume" | "recover" = "resume",
): ReadBack {
  const keys = { ...config, ledgerSecrets: disk.secrets ?? config.ledgerSecrets };
  const { hardState, ledger } = disk;
  const decoder = new Replay(keys, hardState);
  const opened = disk.open((entry) => decoder.isIntact(entry));
  if (opened.type === "unreadable") return { type: "unreadable" };
  if (opened.type === "corrupt") return { type: "damaged" };
  const { firstSeqno, lastSeqno } = ledger;
  const files = [...snapshots.committed.values()].map((file) => ({
    name: `snapshot_${file.seqno}`,
    seqno: file.seqno,
    file,
  }));
  const restart = new Restart(keys, { hardState, firstSeqno, lastSeqno, snapshots: files }, purpose);
  try {
    for (const candidate of restart.candidates) {
      const content = snapshots.isDamaged(candidate.file) ? undefined : openSnapshot(candidate.file, keys);
      if (restart.handleSnapshot(candidate, content ?? new LedgerError("bad-snapshot", "it is damaged"))) break;
    }
    const replay = restart.begin();
    const start = replay.state.ledger.lastSeqno;
    if (lastSeqno < firstSeqno) ledger.startAfter(start);
    const covered = start + 1 - ledger.firstSeqno;
    for (const entry of ledger.entries.slice(covered)) replay.handleEntry(entry);
    for (const { seqno } of restart.finish()) snapshots.committed.delete(seqno);
    // A node does not read the entries before its snapshot, so it does not notice damage there.
    const hasDamage =
      ledger.isChangedUpTo(start) || ledger.entries.slice(0, covered).some((entry) => !decoder.isIntact(entry));
    return { type: "read", replay, unusable: restart.skipped, lostSynced: opened.lostSynced || hasDamage };
  } catch (error) {
    if (error instanceof FaultError) return { type: "damaged" };
    throw error;
  }
}
