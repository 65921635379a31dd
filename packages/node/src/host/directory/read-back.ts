/** Reads the ledger of a node that restarts, starting with its newest snapshot. */
import { type CryptoSuite, pemEncode } from "@sealane/crypto";
import { LedgerError } from "@sealane/ledger";
import { type FileLedger, type OpenedLedger, openLedger, type UnusableSnapshot } from "@sealane/ledger/files";
import { seqno } from "@sealane/wire";
import type { App } from "../../core/app/app.js";
import { FaultError } from "../../core/app/errors.js";
import type { KeptSecret } from "../../core/state/known-secrets.js";
import type { LogKeys } from "../../core/state/log-state.js";
import { type HardState, Replay } from "../../core/state/replay.js";
import type { StartSnapshot } from "../../core/state/snapshot-state.js";
import { asNodeError, messageOf, NodeError } from "../shared/errors.js";
import type { NodeKeys, Readership } from "../shared/membership.js";
import { RELEASE } from "../shared/release.js";
import type { DataDir } from "./data-dir.js";
import { diskWith } from "./room.js";
import { SnapshotStore } from "./snapshot-store.js";

type Keys = Omit<LogKeys, "ledgerSecrets"> & { readonly ledgerSecrets: readonly KeptSecret[] };

const ANYWHERE = { first: 1, last: Number.MAX_SAFE_INTEGER };

/** The owner of the directory. */
export interface Owner {
  readonly suite: CryptoSuite;
  readonly app: App;
  readonly keys: Pick<NodeKeys, "id" | "encryption">;
  readonly membership: Readership;
}

export interface ReadBack {
  readonly replay: Replay;
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
}

/**
 * Verifies the newest snapshot by its receipt, and every later entry as a backup does. Skips
 * snapshots that do not verify: a complete ledger contains the same data.
 * @throws NodeError `fault` if the ledger cannot be opened or does not verify, or if it does not
 *   begin at 1 and no snapshot covers its missing part.
 */
export async function readBack(dataDir: DataDir, { suite, app, keys: own, membership }: Owner): Promise<ReadBack> {
  const { id, encryption } = own;
  const keys: Keys = { suite, app, release: RELEASE, id, encryption, ledgerSecrets: membership.ledgerSecrets };
  const services = [membership.service.certificate, ...(membership.formerServices ?? [])];
  const hardState = await dataDir.readHardState();
  const { opened, snapshots } = await openAll(dataDir, new Replay(keys, hardState)).catch((cause: unknown) => {
    throw new NodeError("fault", `The ledger of this node cannot be opened: ${messageOf(cause)}. Check its files.`, {
      cause,
    });
  });
  const ledger = opened.storage;
  try {
    const isEmpty = ledger.lastSeqno < ledger.firstSeqno;
    const { found, unusable } = await snapshots.newestState(app.indexedMaps, {
      ...(isEmpty ? ANYWHERE : { first: ledger.firstSeqno, last: ledger.lastSeqno }),
      suite,
      secrets: keys.ledgerSecrets,
      serviceCertificates: services.map((der) => pemEncode("CERTIFICATE", der)),
    });
    if (isEmpty) startAfterSnapshot(ledger, found, hardState, unusable);
    const replay = continueFrom(found, keys, hardState) ?? new Replay(keys, hardState);
    const from = seqno(replay.state.ledger.lastSeqno + 1);
    if (from < ledger.firstSeqno) throw beginsTooLate(ledger, unusable);
    for await (const entry of opened.entriesFrom(from)) replay.handleEntry(entry);
    return { replay, ledger, snapshots };
  } catch (cause) {
    await ledger.close();
    throw cause instanceof FaultError ? asNodeError(cause) : cause;
  }
}

/**
 * Starts the empty ledger of a node that joined from a snapshot and has received nothing since. The
 * snapshot must hold everything that this node has acknowledged.
 */
function startAfterSnapshot(
  ledger: FileLedger,
  found: StartSnapshot | undefined,
  { commitSeqno }: HardState,
  unusable: readonly UnusableSnapshot[],
): void {
  const start = seqno(found?.base.seqno ?? 0);
  if (start < commitSeqno) {
    const what = `The ledger of this node is empty, but it had entries up to ${commitSeqno}, and no snapshot has them.`;
    throw new NodeError("fault", `${what}${reasonsOf(unusable)} Restore its files, or start a new node.`);
  }
  ledger.startAfter(start);
}

async function openAll(
  dataDir: DataDir,
  replay: Replay,
): Promise<{ readonly opened: OpenedLedger; readonly snapshots: SnapshotStore }> {
  const snapshots = await SnapshotStore.open(dataDir.snapshotsPath);
  const newest = await snapshots.newestName();
  const opened = await openLedger(dataDir.ledgerPath, {
    disk: diskWith(dataDir.room),
    tailBytesMax: 0, // the core has the latest entries in memory
    durable: replay.hardState.commitSeqno,
    isIntact: (entry) => replay.isIntact(entry),
    // This matters only for an empty ledger. The snapshot is verified later.
    snapshot: seqno(newest?.seqno ?? 0),
  });
  return { opened, snapshots };
}

/** @returns undefined without a snapshot, or when this node cannot continue from it. */
function continueFrom(snapshot: StartSnapshot | undefined, keys: Keys, hardState: HardState): Replay | undefined {
  try {
    return snapshot === undefined ? undefined : new Replay(keys, hardState, snapshot);
  } catch (error) {
    if (error instanceof LedgerError) return undefined;
    throw error;
  }
}

function beginsTooLate(ledger: FileLedger, unusable: readonly UnusableSnapshot[]): NodeError {
  const what = `The ledger of this node begins at entry ${ledger.firstSeqno}, and no snapshot replaces the earlier ones.`;
  return new NodeError("fault", `${what}${reasonsOf(unusable)} Bring back the archived files.`);
}

function reasonsOf(unusable: readonly UnusableSnapshot[]): string {
  return unusable.map(({ name, error }) => ` ${name}: ${error.message}.`).join("");
}
