/**
 * Checks all files in a node's directory at once, and repairs them, for `sealane ledger repair`.
 * The node may run meanwhile. Then only its committed entries are written, which never change.
 */

import { pemEncode } from "@sealane/crypto";
import { readArchiveNote } from "@sealane/ledger/files";
import { ownerProblem } from "@sealane/ledger/files/internal";
import type { SeqnoRange } from "@sealane/ledger/internal";
import { errorMessage } from "@sealane/wire";
import type { NodeEvent } from "../../base/events.js";
import type { HardState } from "../../core/state/replay.js";
import { DataDir } from "../directory/data-dir.js";
import { COMMIT_HINT_MS } from "../directory/storage.js";
import { keylessError, survey } from "../directory/survey.js";
import type { ArchiveStore } from "../past/archive.js";
import { PastClient } from "../past/past-client.js";
import { pause } from "../shared/clock.js";
import { NodeError } from "../shared/errors.js";
import { type Keyring, opensWith, tlsIdentity } from "../shared/keyring.js";
import { Problems } from "../shared/problems.js";
import type { Top } from "./chunk-check.js";
import { ChunkRepairs } from "./chunk-repairs.js";
import { lastSignature, lostEndText, notedSignature } from "./last-signature.js";
import { nodeCopies } from "./node-copies.js";
import { checkSnapshots, copySnapshot } from "./snapshot-check.js";

export interface RepairedFiles {
  readonly isRunning: boolean;
  readonly hasPeers: boolean;
  /** The last entry that was checked. */
  readonly last: number;
  /** The entries of which no source has a good copy. */
  readonly missing: readonly SeqnoRange[];
  /** The first entry that had a file in the ledger before the repair. */
  readonly first: number;
  /** Given if a backup is ahead of the ledger. It says so, and what to do. */
  readonly lostEnd: string | undefined;
  /** The damaged snapshots that no archive has. The node replaces them when it runs. */
  readonly badSnapshots: readonly string[];
  /** The newest snapshot that verifies. */
  readonly snapshot: { readonly name: string; readonly seqno: number } | undefined;
  /** Says why each source that has failed cannot be used. */
  readonly silent: readonly string[];
}

/**
 * @param observer - Hears of each repair, and of a node that sends wrong entries.
 * @throws NodeError if the directory holds no node with keys, and the errors of the disk.
 */
export async function repairFiles(
  path: string,
  archives: readonly ArchiveStore[],
  observer: (event: NodeEvent) => void,
): Promise<RepairedFiles> {
  const dataDir = new DataDir(path, observer);
  const { suite } = dataDir.environment;
  const held = await survey(dataDir);
  if (held.type === "keyless") throw keylessError(dataDir, held.name);
  if (held.type === "attested")
    throw new NodeError("bad-attestation", "Only an attested node has its keys. Start it with --archive and a backup.");
  if (held.type !== "node" || held.keyring === undefined)
    throw new NodeError("data-dir-empty", `${path} holds no ledger. Name the directory of a node, or a folder.`);
  const { keys, keyring } = held;
  const problem = await ownerProblem(path);
  if (problem !== undefined) throw new NodeError("data-dir-damaged", problem);
  const isRunning = await dataDir.claim().then(
    () => false,
    (error: unknown) => (error instanceof NodeError && error.code === "data-dir-in-use" ? true : Promise.reject(error)),
  );
  const { signal } = new AbortController();
  const serviceCertificate = pemEncode("CERTIFICATE", keyring.service.certificate);
  const client = new PastClient(() => ({
    serviceCertificate,
    identity: tlsIdentity(suite, keys, keyring.certificate),
    signal,
  }));
  const others = keyring.nodes.filter(({ id, status }) => id !== keys.id && status === "trusted");
  const nodes = nodeCopies(client)(others.map(({ apiAddress }) => apiAddress));
  const { folders } = await readArchiveNote(dataDir.ledgerPath, dataDir.disk).catch(() => ({ folders: [] }));
  const parts = { dataDir, problems: new Problems(observer), signal, owner: `repair-${keys.id}`, nodes: () => nodes };
  const repairs = new ChunkRepairs({ ...parts, archives, isOwn: opensWith(suite, keyring) });
  try {
    await dataDir.damage.sync();
    const { record, top } = await findEnd(dataDir, keyring, repairs, isRunning);
    const first = await repairEntries(dataDir, repairs, record, top);
    // Only a primary can replace the lost end of a node with a gap, even if a backup has it.
    const end = isRunning ? record.commitSeqno : top.seqno;
    if (record.gap !== undefined) dataDir.damage.handleChecked({ first: end + 1, last: Number.MAX_SAFE_INTEGER });
    const snapshots = await repairSnapshots(dataDir, keyring, [...archives, ...folders], record, top);
    await dataDir.damage.save();
    const { missing } = dataDir.damage.state;
    const entries = { first, last: top.seqno, missing, lostEnd: lostEndText(top, missing) };
    const silent = [...repairs.silent].map(([name, error]) => `${name} cannot be used: ${errorMessage(error)}`);
    return { ...entries, ...snapshots, isRunning, hasPeers: others.length > 0, silent };
  } finally {
    client.close();
    await dataDir.release();
  }
}

/** Finds the last signature that a repair may rely on. It repairs the record of a stopped node. */
async function findEnd(
  dataDir: DataDir,
  keyring: Keyring,
  repairs: ChunkRepairs,
  isRunning: boolean,
): Promise<{ readonly record: HardState; readonly top: Top }> {
  const { clock, suite } = dataDir.environment;
  // Only the record shows how far a node that runs has committed.
  if (isRunning) await pause(clock, 1.2 * COMMIT_HINT_MS);
  const record = await dataDir.requireHardState();
  if (!isRunning) await dataDir.repair(record);
  const parts = { dataDir, own: repairs.chunks.own, others: repairs.begin(), opens: opensWith(suite, keyring) };
  if (!isRunning) return { record, top: await lastSignature(parts, record) };
  const committed = { seqno: record.commitSeqno };
  return { record, top: (await notedSignature(parts, record, committed)) ?? committed };
}

/** @returns the first entry that had a file in the ledger. */
async function repairEntries(dataDir: DataDir, repairs: ChunkRepairs, record: HardState, top: Top): Promise<number> {
  const { ledgerPath, disk } = dataDir;
  await repairs.repair([{ first: 1, last: top.seqno }], top);
  // The node has also lost what it once had, and what is neither in its ledger nor in an archive.
  const note = await readArchiveNote(ledgerPath, disk);
  const had = record.first ?? Number.POSITIVE_INFINITY;
  const front = Math.max(had, note.last + 1);
  const [oldest] = await repairs.chunks.own.list(Number.POSITIVE_INFINITY);
  const last = Math.min(top.seqno, (oldest?.first ?? Number.POSITIVE_INFINITY) - 1);
  if (front <= last) await repairs.repair([{ first: front, last }], top, front);
  // A folder that is gone may be a disk that is not mounted.
  const archive = note.folders.at(-1);
  const areThere = (await Promise.all(note.folders.map((each) => disk.list(each).catch(() => {})))).every(Boolean);
  if (archive !== undefined && areThere) {
    const files = await repairs.chunks.own.list(1);
    const holes = files
      .map(({ first }, index) => ({ first: (files[index - 1]?.last ?? had - 1) + 1, last: first - 1 }))
      .filter(({ first, last }) => first <= last && last <= note.last);
    await repairs.repair(holes, top, had, archive);
  }
  return last + 1;
}

async function repairSnapshots(
  dataDir: DataDir,
  keyring: Keyring,
  archives: readonly (string | ArchiveStore)[],
  record: HardState,
  top: Top,
): Promise<Pick<RepairedFiles, "badSnapshots" | "snapshot">> {
  const { damage } = dataDir;
  const check = () => checkSnapshots(dataDir, keyring, Math.max(top.seqno, record.commitSeqno), (read) => read());
  const before = await check();
  const noted = Math.min(damage.state.snapshot, top.seqno);
  const lost = [...before.bad.map(({ seqno }) => seqno), ...(noted > (before.good[0]?.seqno ?? 0) ? [noted] : [])];
  for (const seqno of new Set(lost)) await copySnapshot(dataDir, keyring, archives, { first: seqno, last: seqno });
  const { good, bad } = lost.length === 0 ? before : await check();
  const lostSnapshot = Math.max(0, ...lost.filter((at) => good.every(({ seqno }) => seqno !== at)));
  damage.state.lostSnapshot = lostSnapshot;
  const gone = lostSnapshot > 0 && bad.length === 0 ? [`the snapshot at entry ${lostSnapshot}`] : [];
  return { badSnapshots: [...bad.map(({ name }) => name), ...gone], snapshot: good[0] };
}
