/**
 * Reads the files of a node that restarts. The core decides how it continues (`Restart`). Nothing
 * is repaired or removed until it has accepted all of them.
 */
import { join } from "node:path";
import { type CryptoSuite, pemEncode } from "@sealane/crypto";
import { LedgerError, type LedgerFile, LedgerSecrets } from "@sealane/ledger";
import {
  type FoundLedger,
  inspectLedger,
  ledgerDirectory,
  piecesOf,
  SnapshotDirectory,
  snapshotDirectory,
  writeAtomically,
} from "@sealane/ledger/files";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { errorMessage, hex, seqno } from "@sealane/wire";
import type { App } from "../../app/app.js";
import { FaultError } from "../../base/errors.js";
import { type HardState, Replay, type ReplayKeys } from "../../core/state/replay.js";
import { NOTHING_YET, Restart } from "../../core/state/restart.js";
import { SnapshotState, type StartSnapshot } from "../../core/state/snapshot-state.js";
import { nowMs } from "../shared/clock.js";
import { asNodeError, NodeError } from "../shared/errors.js";
import type { NodeKeys, ReadingKeys } from "../shared/keyring.js";
import { RELEASE } from "../shared/release.js";
import { finishSettingAside } from "./aside-chunks.js";
import type { DataDir } from "./data-dir.js";
import { PieceDigests } from "./piece-digests.js";
import { diskWith } from "./room.js";
import { cannotUse } from "./small-files.js";
import type { KnownSnapshot } from "./snapshot-store.js";

/** A service has far fewer elections in its life, and can have 2^31. */
const VIEWS_AHEAD_MAX = 1_000_000;

/** The owner of the directory. */
export interface Owner {
  readonly suite: CryptoSuite;
  readonly app: App;
  readonly keys: Pick<NodeKeys, "id" | "encryption">;
  readonly keyring: ReadingKeys;
  /** If given, only a snapshot with one of these digests (hex) is used. */
  readonly snapshotDigests?: ReadonlySet<string>;
  /** May refuse the entries that were read, before any file is changed. */
  readonly checkReplay?: (replay: Replay) => void;
}

/**
 * Verifies the newest snapshot by its receipt, and every later entry as a backup does. Skips
 * snapshots that do not verify: a complete ledger contains the same data.
 * @throws NodeError `fault` if the files cannot be opened, do not verify, or do not fit together.
 */
export async function readBack(dataDir: DataDir, owner: Owner, purpose: "resume" | "recover") {
  const { suite } = owner;
  const keys = replayKeysOf(owner);
  const stored = (await dataDir.findHardState()) ?? (await hintFor(dataDir, purpose));
  // The host can swap the files of an attested node. So only the primary says what is committed.
  const isNew = dataDir.attestation !== undefined && purpose === "resume";
  const hardState = stored && isNew ? { ...stored, commitSeqno: seqno(0) } : stored;
  const skip = ({ name }: SnapshotName, why: string): void =>
    dataDir.observer?.({ type: "snapshot-skipped", name, why, atMs: nowMs() });
  try {
    await finishSettingAside(dataDir);
    const directory = SnapshotDirectory.inspect(dataDir.snapshotsPath, dataDir.disk);
    const files = (await directory.list()).filter(({ committed }) => committed);
    const found = await findLedger(dataDir, suite, new Replay(keys, hardState ?? NOTHING_YET), files);
    const { firstSeqno, lastSeqno } = found;
    const restart = new Restart(keys, { hardState, firstSeqno, lastSeqno, snapshots: files }, purpose);
    let used: KnownSnapshot | undefined;
    for (const name of restart.candidates) {
      const candidate = { name, digests: new PieceDigests() };
      const content = await contentOf(directory, candidate, owner);
      used = restart.handleSnapshot(name, content) ? candidate : undefined;
      if (used !== undefined) break;
      skip(name, content instanceof LedgerError ? content.message : "its state does not fit this node");
    }
    const replay = restart.begin();
    const start = replay.state.ledger.lastSeqno;
    for await (const entry of found.entriesFrom(seqno(start + 1))) replay.handleEntry(entry);
    const ahead = restart.finish();
    if (purpose === "recover" && replay.state.ledger.lastSeqno === 0) {
      const message =
        "The ledger of this node is empty, so there is nothing to recover. Check that its files are there.";
      throw new NodeError("fault", message);
    }
    if (purpose === "recover" && dataDir.attestation !== undefined) checkView(replay);
    owner.checkReplay?.(replay);

    const snapshots = await dataDir.openSnapshots();
    if (used !== undefined) snapshots.add(used);
    for (const file of ahead) {
      await dataDir.setAside(`snapshots/${file.name}`);
      skip(file, `it is ahead of the ledger, which ends with entry ${lastSeqno}. Its name ends with ".ignored" now`);
    }
    const { storage: ledger } = await found.open();
    if (lastSeqno < firstSeqno) ledger.startAfter(start);
    return { replay, ledger, snapshots };
  } catch (cause) {
    if (cause instanceof FaultError) throw asNodeError(cause);
    if (!(cause instanceof LedgerError)) throw cause;
    const message = `The ledger of this node cannot be opened: ${errorMessage(cause)}. Check its files.`;
    throw new NodeError("fault", message, { cause });
  }
}

/** @throws LedgerError or FaultError unless the owner could start from this snapshot. */
export async function checkStartsFrom(
  { name, file }: { readonly name: SnapshotName; readonly file: Pick<LedgerFile, "size" | "read"> },
  owner: Owner,
): Promise<void> {
  const named: LedgerFile = { name: name.name, size: file.size, read: (...range) => file.read(...range) };
  const content = await contentOf({ file: () => Promise.resolve(named) }, { name, digests: new PieceDigests() }, owner);
  if (content instanceof LedgerError) throw content;
  new Replay(replayKeysOf(owner), NOTHING_YET, content);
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

/**
 * An entry that does not decrypt counts as torn, and the repair removes it with all later ones. But
 * a signature that covers it proves that it is whole, and that the node has the wrong secrets.
 */
async function findLedger(
  dataDir: DataDir,
  suite: CryptoSuite,
  decoder: Replay,
  snapshots: readonly SnapshotName[],
): Promise<FoundLedger> {
  const { ledgerPath, snapshotsPath, disk, attestation } = dataDir;
  let allDecrypt = true;
  const found = await inspectLedger(diskWith(dataDir), ledgerPath, {
    tailBytesMax: 0, // the core has the latest entries in memory
    durable: decoder.hardState.commitSeqno,
    isIntact: (entry) => {
      allDecrypt &&= decoder.isIntact(entry);
      return allDecrypt;
    },
    // This matters only for an empty ledger. The snapshot is verified later.
    snapshot: seqno(snapshots.at(-1)?.seqno ?? 0),
  });
  if (allDecrypt) return found;
  const base = found.firstSeqno > 1 ? { snapshots: snapshotDirectory(snapshotsPath, disk) } : {};
  const { verifyLedger } = await import("./verifiers.js");
  const result = await verifyLedger(ledgerDirectory(ledgerPath, disk), { suite, ...base });
  if (!result.ok || (result.lastSigned?.seqno ?? 0) <= found.lastSeqno)
    return { ...found, open: () => keepOpenChunk(dataDir).then(found.open) };
  if (attestation !== undefined)
    throw new NodeError("fault", "The secrets of the service do not open the ledger of this node. It is another one.");
  const what = "The secrets in node.private.json do not open the ledger of this node";
  const why = "The file is older than the ledger, or belongs to another service";
  throw new NodeError("fault", `${what}. ${why}. Put the right files back, or let a new node join in its place.`);
}

/** Whole entries from another ledger look torn too. So their bytes are kept before the repair. */
async function keepOpenChunk(dataDir: DataDir): Promise<void> {
  const disk = diskWith(dataDir);
  const files = await ledgerDirectory(dataDir.ledgerPath, disk).files();
  for (const file of files.filter(({ name }) => /^ledger_\d+$/.test(name))) {
    const path = join(dataDir.ledgerPath, file.name);
    const copy = `${path}.${Date.now()}.ignored`;
    await writeAtomically(copy, piecesOf(file), { disk, draft: `${path}.draft.ignored` }).catch((cause: unknown) => {
      throw cannotUse(copy, "written", cause);
    });
  }
}

/** @returns the state in a snapshot, or why it does not verify. */
async function contentOf(
  directory: Pick<SnapshotDirectory, "file">,
  { name, digests }: KnownSnapshot,
  { suite, app, keyring, snapshotDigests }: Owner,
): Promise<StartSnapshot | LedgerError> {
  const services = [keyring.service.certificate, ...(keyring.formerServices ?? [])];
  const state = new SnapshotState(app.indexedMaps);
  const { verifySnapshotFile } = await import("./verifiers.js");
  try {
    const { base, snapshot } = await verifySnapshotFile(name, digests.recording(await directory.file(name.name)), {
      suite,
      secrets: new LedgerSecrets(keyring.ledgerSecrets),
      serviceCertificates: services.map((der) => pemEncode("CERTIFICATE", der)),
      take: state.take,
    });
    if (snapshotDigests?.has(hex(snapshot.digest)) === false)
      return new LedgerError("bad-snapshot", "the ledger that the members were shown does not record it");
    return state.end(base);
  } catch (error) {
    if (error instanceof LedgerError) return error;
    throw error;
  }
}
