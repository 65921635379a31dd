/** Connects simulated disks with the real code that writes and restores backups. */
import type { CryptoSuite } from "@sealane/crypto";
import { entriesFrom, type LedgerSecret, LedgerSecrets, type LedgerSource, memorySource } from "@sealane/ledger";
import { parseEntryHeader } from "@sealane/ledger/append";
import {
  type BackupPlace,
  type BackupSource,
  backupContents,
  planRestore,
  restoreLedger,
} from "@sealane/ledger/backup";
import { readRecovery } from "@sealane/ledger/recovery";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { concatBytes, type Seqno, seqno, type TxId, type View } from "@sealane/wire";
import { chunkFile } from "./chunk-files.js";
import type { Consortium } from "./consortium.js";
import type { SimulatedNode } from "./simulated-node.js";
import type { SnapshotFile } from "./simulated-snapshots.js";

/**
 * The files that a real node would have now, with those in its archive.
 * @example
 * await backUp(backupSourceOf(node), memoryPlace(), { suite, serviceCertificate });
 */
export function backupSourceOf(node: SimulatedNode): BackupSource {
  const { committed } = node;
  const snapshots = [...node.snapshots.committed.values()].map(
    ({ seqno: at, evidence, bytes, receipt }) =>
      [`snapshot_${at}_${evidence}.committed`, concatBytes(bytes, receipt)] as const,
  );
  return {
    ledger: memorySource(new Map(node.chunks.map(chunkFile))),
    snapshots: memorySource(new Map(snapshots)),
    committedSeqno: async () => committed,
  };
}

/** An empty place for a backup. */
export function memoryPlace(): BackupPlace {
  const files = new Map<string, Uint8Array>();
  return {
    ...memorySource(files),
    write: async (file) => void files.set(file.name, await file.read(0, file.size)),
    remove: async (name) => void files.delete(name),
  };
}

/** What the first node of a restored service starts with. */
interface Restored {
  readonly first: Seqno;
  readonly entries: readonly Uint8Array[];
  readonly snapshots: readonly SnapshotFile[];
  readonly secrets: readonly LedgerSecret[];
  /** The last view in the backup. No new transaction may get the id of one that was lost. */
  readonly view: View;
}

/** @throws {LedgerError} when the backup cannot be used. */
export async function readBackup(
  backup: BackupPlace,
  consortium: Consortium,
  { to, ...trust }: { readonly suite: CryptoSuite; readonly serviceCertificate: string; readonly to: TxId | undefined },
): Promise<Restored> {
  const contents = backupContents(backup);
  const secrets = consortium.secretsIn(await readRecovery(contents.ledger, trust.suite, contents.snapshots));
  const plan = await planRestore(backup, to);
  const target = memoryPlace();
  await restoreLedger(backup, target, plan, { ...trust, secrets: new LedgerSecrets(secrets) });
  const entries: Uint8Array[] = [];
  for await (const { bytes } of entriesFrom(folderOf(target, "ledger/"), 1)) entries.push(bytes.slice());
  return {
    first: seqno(plan.last.seqno - entries.length + 1),
    entries,
    snapshots: await snapshotsIn(folderOf(target, "snapshots/")),
    secrets: secrets.filter(({ from }) => from <= plan.last.seqno),
    view: plan.backedUp.view,
  };
}

function folderOf(place: BackupPlace, folder: string): LedgerSource {
  return {
    files: async () =>
      (await place.files()).flatMap((file) =>
        file.name.startsWith(folder) ? { ...file, name: file.name.slice(folder.length) } : [],
      ),
  };
}

async function snapshotsIn(source: LedgerSource): Promise<SnapshotFile[]> {
  const snapshots: SnapshotFile[] = [];
  for (const file of await source.files()) {
    const name = parseSnapshotName(file.name);
    if (name === undefined) continue;
    const whole = await file.read(0, file.size);
    // A snapshot begins with the header of an entry, and its receipt follows it.
    const end = parseEntryHeader(whole).bytes;
    const seqnos = { seqno: seqno(name.seqno), evidence: seqno(name.evidenceSeqno) };
    snapshots.push({ ...seqnos, bytes: whole.subarray(0, end), receipt: whole.subarray(end) });
  }
  return snapshots;
}
