/**
 * Reads the files of a node that restarts. The core decides how it continues (`Restart`). Nothing
 * is repaired or removed until it has accepted all of them. Only the page file may change before.
 */

import { type CryptoSuite, pemEncode } from "@sealane/crypto";
import { LedgerError, type LedgerFile } from "@sealane/ledger";
import { type FileLedger, type FoundLedger, SnapshotDirectory } from "@sealane/ledger/files";
import { scanLedger } from "@sealane/ledger/files/internal";
import { describeHole, isRefusal, type LedgerEnd, mayLackEntries } from "@sealane/ledger/internal";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { errorCode, errorMessage, seqno } from "@sealane/wire";
import { FaultError } from "../../base/errors.js";
import { lossText } from "../../core/state/loss.js";
import { type HardState, REPAIR_ADVICE, Replay, type ReplayKeys } from "../../core/state/replay.js";
import { NOTHING_YET, Restart } from "../../core/state/restart.js";
import { nextTurn } from "../shared/clock.js";
import { asNodeError, NodeError } from "../shared/errors.js";
import type { NodeKeys } from "../shared/keyring.js";
import { RELEASE } from "../shared/release.js";
import { setChunksAside } from "./aside-chunks.js";
import { CheckpointKeeper } from "./checkpoint-keeper.js";
import type { DataDir } from "./data-dir.js";
import { type Lack, LackError } from "./lack.js";
import { checkpointIn, contentOf, type Loader, startAt } from "./load-state.js";
import { lacksDescriptors } from "./pace.js";
import type { NodePages } from "./page-storage.js";
import { PieceDigests } from "./piece-digests.js";
import { progressOf } from "./progress.js";
import { diskWith } from "./room.js";
import type { KnownSnapshot, SnapshotStore } from "./snapshot-store.js";

/** It completes the sentence "This node cannot …". */
export const READ_END = "read its last entries";
/** A service has far fewer elections in its life, and can have 2^31. */
const VIEWS_AHEAD_MAX = 1_000_000;
/** A node says that it builds its page file if it reads a snapshot of this size. */
const TOLD_SNAPSHOT_BYTES = 1024 * 1024;
/** These maps say whether a node can start from a state. */
const OF_THE_SERVICE = /^public:(ccf|sealane)\./;

/** The owner of the directory. */
export interface Owner extends Loader {
  readonly keys: Pick<NodeKeys, "id" | "encryption">;
  /** Without it, the state stays in memory. */
  readonly pages?: NodePages | undefined;
  /** Whether the node came to its service by a join. */
  readonly hasJoined?: boolean;
  /** May refuse the entries that were read, before any file is changed. */
  readonly checkReplay?: (replay: Replay) => void;
  /**
   * The caller repairs damage, so it gets a `LackError` for it. With `continues`, it gets none for
   * damage that the start can get over.
   */
  readonly repairs?: { readonly continues: boolean } | undefined;
}

export interface ReadFiles {
  readonly replay: Replay;
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
  readonly isAtCheckpoint: boolean;
}

/**
 * Begins at the checkpoint of the page file, or else at the newest snapshot whose receipt verifies.
 * Verifies every later entry as a backup does. A complete ledger has the same data as both.
 * @param continuesAfter - The snapshot from which the node starts although its ledger ends before.
 * @throws LostPageError, perhaps as the cause of another error. Then call this again.
 * @throws LackError with `repairs`. Otherwise NodeError `fault` if the files cannot be opened, do
 * not verify, or do not fit together.
 */
export async function readBack(
  dataDir: DataDir,
  owner: Owner,
  purpose: "resume" | "recover",
  continuesAfter?: number,
): Promise<ReadFiles> {
  const { suite, pages, keyring, repairs, hasJoined = false } = owner;
  const { clock } = dataDir.environment;
  const { nowMs } = clock;
  const keys = replayKeysOf(owner);
  const pageFile = pages?.fileFor(keyring.ledgerSecrets);
  const written = (await recordOf(dataDir, owner)) ?? (await hintFor(dataDir, purpose));
  // The host can swap the files of an attested node. So only the primary says what is committed.
  const isNew = dataDir.attestation !== undefined && purpose === "resume";
  const hardState = written && isNew ? { ...written, commitSeqno: seqno(0) } : written;
  const skip = ({ name }: SnapshotName, why: string): void =>
    dataDir.observer?.({ type: "snapshot-skipped", name, why, atMs: nowMs() });
  /** What the start needs, as far as it has come. */
  let needed: Lack = { from: 1, through: Number.MAX_SAFE_INTEGER };
  const stopsAt = (lack: Partial<Lack>): void => {
    if (repairs?.continues === false) throw new LackError({ ...needed, ...lack });
  };
  try {
    const directory = SnapshotDirectory.inspect(dataDir.snapshotsPath, dataDir.disk);
    const files = (await directory.list()).filter(({ committed }) => committed);
    // A recovery checks all that it can, because it makes this ledger the truth.
    const kept = pageFile && purpose === "resume" ? (pages?.lost ?? checkpointIn(pageFile)) : undefined;
    const checkpoint = typeof kept === "object" ? kept : undefined;
    // A killed process may not have synced it. Until then, no page of the one before it is free.
    if (checkpoint !== undefined) await pages?.sync();
    const decoder = new Replay(keys, hardState ?? NOTHING_YET);
    let closed: Uint8Array | undefined;
    const isIntact = (entry: Uint8Array): boolean => {
      const opens = decoder.isIntact(entry);
      if (!opens) closed ??= entry.slice();
      return opens;
    };
    const hasPeers = hardState?.hasPeers ?? hasJoined;
    const snapshot = seqno(files.at(-1)?.seqno ?? 0);
    needed = { ...needed, from: checkpoint?.seqno ?? snapshot + 1 };
    const onRefused = repairs && (() => dataDir.requireReadable());
    const committed = Math.max(snapshot, (checkpoint?.seqno ?? 1) - 1);
    const found = await scanLedger(diskWith(dataDir), dataDir.ledgerPath, {
      tailBytesMax: 0, // the core has the latest entries in memory
      durable: seqno(Math.max(hardState?.commitSeqno ?? 0, hardState?.durable?.seqno ?? 0)),
      neededFrom: checkpoint?.seqno,
      isIntact,
      // A node that is alone could only refuse, although its checkpoint has all that it needs.
      takesHole: { suite, checksAll: hardState?.hasPeers === true },
      // A recovery makes this ledger the truth, so it takes no damage.
      takesDamage: purpose === "resume" ? { committed, continuesAfter, hasPeers, onRefused } : undefined,
      // This matters only for an empty ledger. The snapshot is verified later.
      snapshot,
    });
    const { firstSeqno, lastSeqno, end } = found;
    if (closed !== undefined) await requireOwnSecrets(dataDir, suite, found, closed);
    needed = { ...needed, through: lastSeqno };
    if (mayLackEntries(end)) stopsAt({ from: Math.max(firstSeqno, lastSeqno), cuts: true });
    const goAhead = async (): Promise<number | undefined> =>
      continuesAfter === undefined ? leaveEnd(dataDir, owner, found, files) : undefined;
    // With a gap from before, the node needs none of the entries that it still has.
    const early = hardState?.gap !== undefined && purpose === "resume" ? await goAhead() : undefined;
    if (early !== undefined) return readBack(dataDir, owner, purpose, early);
    const isHeld = checkpoint !== undefined && checkpoint.seqno >= firstSeqno && checkpoint.seqno <= lastSeqno;
    const atCheckpoint = isHeld ? await found.entryAt(checkpoint.seqno).catch(unlessDamaged) : undefined;
    if (isHeld && !(atCheckpoint && decoder.isIntact(atCheckpoint))) stopsAt({});
    // An attested node comes back under a new id, which has acknowledged nothing.
    const keepsGap = dataDir.attestation === undefined;
    const stored = { hardState, firstSeqno, lastSeqno, snapshots: files, end, keepsGap, hasJoined };
    const restart = new Restart({ ...keys, pages: pageFile }, stored, purpose);
    const whyNot = typeof kept === "object" ? await startAt(kept, restart, atCheckpoint, owner, dataDir) : kept;
    const isAtCheckpoint = checkpoint !== undefined && whyNot === undefined;
    // A new ledger and a small one have no page file, so a missing one is not always worth a word.
    const isExpected = pages !== undefined && purpose === "resume" && lastSeqno >= firstSeqno;
    let untold = isExpected && !isAtCheckpoint ? (whyNot ?? "it is missing or has no saved state") : undefined;
    const tell = (): void => {
      if (untold !== undefined) dataDir.observer?.({ type: "rebuilding", why: untold, atMs: nowMs() });
      untold = undefined;
    };
    if (whyNot !== undefined) tell();
    const why = untold ?? whyNot ?? "it is new to its service";
    if (!isAtCheckpoint) pages?.discardFrom(0);
    let used: KnownSnapshot | undefined;
    for (const name of isAtCheckpoint ? [] : restart.candidates) {
      // If it cannot be opened, `contentOf` says why.
      if (((await directory.file(name.name).catch(() => undefined))?.size ?? 0) >= TOLD_SNAPSHOT_BYTES) tell();
      const candidate = { name, digests: new PieceDigests() };
      const loading = { progress: progressOf(dataDir, { why, stage: "snapshot" }), pause: () => nextTurn(clock) };
      const content = await contentOf(directory, candidate, owner, pageFile, loading);
      used = restart.handleSnapshot(name, content) ? candidate : undefined;
      if (used !== undefined) break;
      skip(name, content instanceof LedgerError ? content.message : "its state does not fit this node");
      // An attested node trusts no file anyway.
      if (!(content instanceof LedgerError) || dataDir.attestation) continue;
      if (lacksDescriptors(content)) throw content;
      if (isRefusal(content)) await dataDir.requireReadable();
      dataDir.damage.loseSnapshot(name.seqno);
    }
    if (!isAtCheckpoint && used === undefined && firstSeqno > 1) {
      const earlier = files.findLast((name) => name.seqno < firstSeqno - 1);
      needed = { ...needed, from: (earlier?.seqno ?? 0) + 1, snapshotSince: firstSeqno - 1 };
    }
    const replay = restart.begin();
    const start = replay.state.ledger.lastSeqno;
    needed = { from: start + 1, through: lastSeqno };
    const { checkpoints } = replay.state;
    const keeper = checkpoints && pages && new CheckpointKeeper(checkpoints, pages);
    const progress = isAtCheckpoint ? undefined : progressOf(dataDir, { why, stage: "replay" });
    for await (const entry of found.entriesFrom(seqno(start + 1))) {
      if (owner.signal?.aborted) await keeper?.finish();
      owner.signal?.throwIfAborted();
      try {
        replay.handleEntry(entry);
      } catch (error) {
        if (error instanceof FaultError && !decoder.isIntact(entry))
          await requireOwnSecrets(dataDir, suite, found, entry);
        throw error;
      }
      if (untold !== undefined && checkpoints?.isWorthwhile === true) tell();
      progress?.((replay.state.ledger.lastSeqno - start) / (lastSeqno - start));
      if (keeper?.isOverdue === true) await keeper.finish();
    }
    const ahead = restart.finish();
    if (purpose === "recover" && replay.state.ledger.lastSeqno === 0) {
      const message =
        "The ledger of this node is empty, so there is nothing to recover. Check that its files are there.";
      throw new NodeError("fault", message);
    }
    if (purpose === "recover" && dataDir.attestation !== undefined) checkView(replay);
    owner.checkReplay?.(replay);

    await dataDir.repair(written);
    // After the cut nothing else shows the loss, so the gap must be durable before it.
    if (replay.hardState !== decoder.hardState) await dataDir.writeHardState(replay.hardState);
    const late = hardState?.gap === undefined && replay.hardState.gap !== undefined ? await goAhead() : undefined;
    if (late !== undefined) return readBack(dataDir, owner, purpose, late);
    pages?.removeIfDiscarded();
    // A program that is always killed soon after its start would otherwise never get a checkpoint.
    const hasBuilt = (isExpected && !isAtCheckpoint) || replay.state.store.paged?.hasNewIndexes === true;
    if (hasBuilt || checkpoints?.isDue === true) await keeper?.finish();
    const snapshots = await dataDir.openSnapshots();
    if (used !== undefined) snapshots.add(used);
    if (isAtCheckpoint)
      snapshots.addWhenAsked(pemEncode("CERTIFICATE", keyring.service.certificate), keyring.ledgerSecrets);
    if (ahead.length > 0) await dataDir.damage.forgetSnapshot();
    for (const file of ahead) {
      await dataDir.setAside(`snapshots/${file.name}`);
      skip(file, `it is ahead of the ledger, which ends with entry ${lastSeqno}. Its name ends with ".ignored" now`);
    }
    const { storage: ledger, keptPaths } = await found.open();
    if (mayLackEntries(end) || replay.hardState.gap !== undefined) {
      const why = lossText(replay, end, keptPaths);
      dataDir.observer?.({ type: "problem", what: READ_END, why, atMs: dataDir.environment.clock.nowMs() });
    }
    if (end.type === "hole") dataDir.damage.cutChunk = end.file;
    if (lastSeqno < firstSeqno) ledger.startAfter(start);
    return { replay, ledger, snapshots, isAtCheckpoint };
  } catch (cause) {
    if (!(cause instanceof FaultError || cause instanceof LedgerError)) throw cause;
    const advice = cause.code === "storage-failed" ? "Check the disk." : REPAIR_ADVICE;
    const message = `The ledger of this node cannot be opened: ${errorMessage(cause)}. ${advice}`;
    const refusal = cause instanceof FaultError ? asNodeError(cause) : new NodeError("fault", message, { cause });
    const isLack = repairs !== undefined && pages?.lost === undefined && isDamage(cause);
    throw isLack ? new LackError({ ...needed, refusal }) : refusal;
  }
}

/** @throws LackError if other nodes may be able to replace the record. */
async function recordOf(dataDir: DataDir, { repairs, hasJoined }: Owner): Promise<HardState | undefined> {
  if (repairs === undefined || hasJoined !== true) return dataDir.findHardState();
  try {
    return await dataDir.requireHardState();
  } catch (error) {
    if (!(error instanceof NodeError) || (error.cause !== undefined && !isMedium(error))) throw error;
    await dataDir.requireReadable();
    throw new LackError({ from: 1, through: 0, refusal: error, isOfRecord: true });
  }
}

function isMedium({ cause }: Error): boolean {
  return errorCode(cause) === "EIO";
}

function isDamage(error: FaultError | LedgerError): boolean {
  if (error instanceof FaultError) return error.code === "ledger-damaged";
  return error.code !== "storage-failed" || isMedium(error);
}

function unlessDamaged(error: unknown): undefined {
  if (error instanceof LedgerError && isDamage(error)) return undefined;
  throw error;
}

/**
 * Prepares a start from a snapshot that is ahead of the ledger, because that may be the last copy
 * of what the ledger has lost. The record must have a gap already.
 * @returns the seqno of the newest one that the owner can start from. Without one, nothing changes.
 */
async function leaveEnd(
  dataDir: DataDir,
  owner: Owner,
  { firstSeqno, lastSeqno, end }: FoundLedger & { readonly end: LedgerEnd },
  snapshots: readonly SnapshotName[],
): Promise<number | undefined> {
  // An empty ledger continues after any snapshot.
  if (lastSeqno < firstSeqno) return undefined;
  const directory = SnapshotDirectory.inspect(dataDir.snapshotsPath, dataDir.disk);
  for (const name of snapshots.filter((each) => each.seqno > lastSeqno).toReversed()) {
    try {
      await checkStartsFrom({ name, file: await directory.file(name.name) }, owner);
    } catch (error) {
      if (!(error instanceof LedgerError || error instanceof FaultError) || lacksDescriptors(error)) throw error;
      if (isRefusal(error)) await dataDir.requireReadable();
      continue;
    }
    const lost = end.type === "hole" ? describeHole(end) : `Its ledger ends with entry ${lastSeqno}`;
    const why = `it starts from ${name.name}, and gets the missing entries again. ${lost}. Check the disk`;
    dataDir.observer?.({ type: "problem", what: READ_END, why, atMs: dataDir.environment.clock.nowMs() });
    const [oldest] = await setChunksAside(dataDir, (chunk) => !chunk.committed && chunk.first <= name.seqno);
    // The files that are aside stay until all these entries are repaired.
    dataDir.damage.suspect(Math.min(oldest?.first ?? name.seqno, lastSeqno + 1), name.seqno);
    owner.pages?.discardFrom(0);
    return name.seqno;
  }
  return undefined;
}

/** @throws LedgerError or FaultError unless the owner could start from this snapshot. */
export async function checkStartsFrom(
  { name, file }: { readonly name: SnapshotName; readonly file: Pick<LedgerFile, "size" | "read"> },
  owner: Owner,
): Promise<void> {
  const named: LedgerFile = { name: name.name, size: file.size, read: (...range) => file.read(...range) };
  const directory = { file: () => Promise.resolve(named) };
  const snapshot = { name, digests: new PieceDigests() };
  const content = await contentOf(directory, snapshot, owner, undefined, { wanted: OF_THE_SERVICE });
  if (content instanceof LedgerError) throw content;
  new Replay(replayKeysOf(owner), NOTHING_YET, content);
}

/** It loads the verifier only now, because an intact ledger starts without that. */
async function requireOwnSecrets(dataDir: DataDir, suite: CryptoSuite, found: FoundLedger, closed: Uint8Array) {
  await (await import("./own-secrets.js")).checkOwnSecrets(dataDir, suite, found, closed);
}

function replayKeysOf({ suite, app, keys: { id, encryption }, keyring }: Owner): ReplayKeys {
  return { suite, app, release: RELEASE, id, encryption, ledgerSecrets: keyring.ledgerSecrets };
}

/**
 * An attested node that recovers knows only from its host which views the old service has used, and
 * how much of the ledger must be there. An honest host thus keeps ids from being used twice.
 * @throws NodeError `data-dir-damaged`.
 */
async function hintFor(dataDir: DataDir, purpose: "resume" | "recover"): Promise<HardState | undefined> {
  if (dataDir.attestation === undefined || purpose === "resume") return undefined;
  const { view, commitSeqno } = await dataDir.readHardState();
  return { view, votedFor: undefined, commitSeqno };
}

/** @throws NodeError `fault` if the host would leave the recovered service without views. */
function checkView({ hardState: { view }, state: { ledger } }: Replay): void {
  if (view - ledger.lastView <= VIEWS_AHEAD_MAX) return;
  const what = `state.json names the view ${view}, but the ledger ends in the view ${ledger.lastView}`;
  throw new NodeError("fault", `${what}. Remove that file, and recover the service again.`);
}
