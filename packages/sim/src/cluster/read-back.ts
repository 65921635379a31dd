/** Reads a simulated node's disk when the node restarts. The core decides how it continues. */
import { readCheckpoint } from "@sealane/kv/internal";
import { LedgerError } from "@sealane/ledger";
import { type CoreConfig, FaultError, Replay, Restart, type StoredSnapshot } from "@sealane/node/core";
import { seqno, view } from "@sealane/wire";
import type { HostMachine } from "./host-world.js";
import type { SimulatedPages } from "./simulated-pages.js";
import { openSnapshot, type SnapshotFile } from "./simulated-snapshots.js";

type ReadBackKeys = Pick<CoreConfig, "suite" | "app" | "id" | "ledgerSecrets" | "encryption" | "release">;

export type ReadBack =
  | {
      readonly type: "read";
      readonly replay: Replay;
      readonly isFromSnapshot: boolean;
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
  { config, disk, snapshots, pages }: HostMachine,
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
  const paged = { ...keys, pages: pages?.file };
  const restart = new Restart(paged, { hardState, firstSeqno, lastSeqno, snapshots: files }, purpose);
  try {
    const isAtCheckpoint = pages !== undefined && purpose === "resume" && startsAtCheckpoint(restart, pages, ledger);
    if (!isAtCheckpoint) pages?.discardFrom(0);
    for (const candidate of isAtCheckpoint ? [] : restart.candidates) {
      const content = snapshots.isDamaged(candidate.file) ? undefined : openSnapshot(candidate.file, paged);
      if (restart.handleSnapshot(candidate, content ?? new LedgerError("bad-snapshot", "it is damaged"))) break;
    }
    const replay = restart.begin();
    const start = replay.state.ledger.lastSeqno;
    if (lastSeqno < firstSeqno) ledger.startAfter(start);
    const covered = start + 1 - ledger.firstSeqno;
    for (const entry of ledger.entries.slice(covered)) replay.handleEntry(entry);
    for (const { seqno } of restart.finish()) snapshots.committed.delete(seqno);
    const isFromSnapshot = replay.startedAt !== undefined && !isAtCheckpoint;
    return { type: "read", replay, isFromSnapshot, unusable: restart.skipped, lostSynced: opened.lostSynced };
  } catch (error) {
    if (error instanceof FaultError) return { type: "damaged" };
    throw error;
  }
}

/** A power failure never damages a checkpoint. So `LostPageError` is a bug, and ends the run. */
function startsAtCheckpoint(
  restart: Restart<StoredSnapshot>,
  pages: SimulatedPages,
  { entries, firstSeqno }: HostMachine["disk"]["ledger"],
): boolean {
  const checkpoint = readCheckpoint(pages.file);
  if (checkpoint === undefined) return false;
  const steps = restart.handleCheckpoint(checkpoint, entries[checkpoint.seqno - firstSeqno]);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done !== true) continue;
    if (step.value === undefined) pages.starts += 1;
    else pages.rebuilds += 1;
    return step.value === undefined;
  }
}
