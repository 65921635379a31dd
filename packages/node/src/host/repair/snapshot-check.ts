/** Checks the snapshots of a node, and takes one from an archive. */
import { basename, join } from "node:path";
import { LedgerError, type LedgerFile } from "@sealane/ledger";
import { ledgerFile, piecesOf, writeAtomically } from "@sealane/ledger/files";
import { aroundBadSectors, isRefusal } from "@sealane/ledger/internal";
import { PREFIX, parseSnapshotName, SNAPSHOTS_FOLDER, type SnapshotName } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import type { DataDir } from "../directory/data-dir.js";
import type { Paced } from "../directory/pace.js";
import { type ArchiveStore, storeOf } from "../past/archive.js";
import { type ReadingKeys, snapshotKeysOf } from "../shared/keyring.js";

export interface CheckedSnapshots {
  /** Both are newest first. */
  readonly good: readonly SnapshotName[];
  readonly bad: readonly SnapshotName[];
}

/**
 * @param last - A later name proves nothing, because anybody may have put it there.
 * @returns the committed snapshots, newest first.
 */
export async function snapshotsUpTo(dataDir: DataDir, last: number): Promise<SnapshotName[]> {
  return committedIn(await dataDir.names("snapshots"), 0, last);
}

/** @throws if a failure of the disk may pass, and what `paced` throws. */
export async function checkSnapshots(
  dataDir: DataDir,
  keyring: ReadingKeys,
  last: number,
  paced: Paced,
): Promise<CheckedSnapshots> {
  const checked = { good: [] as SnapshotName[], bad: [] as SnapshotName[] };
  for (const name of await snapshotsUpTo(dataDir, last)) {
    try {
      const file = await paced(() => ledgerFile(dataDir.disk, join(dataDir.snapshotsPath, name.name), name.name));
      checked[(await verifies(dataDir, keyring, name, file, paced)) ? "good" : "bad"].push(name);
    } catch (error) {
      if (isRefusal(error)) await dataDir.requireReadable().then(() => checked.bad.push(name));
      // The node removes a snapshot when it has newer ones.
      else if (errorCode(error) !== "ENOENT") throw error;
    }
  }
  return checked;
}

/**
 * Copies the newest snapshot in a range that verifies, from the first archive that has one.
 * @returns undefined if there is none.
 */
export async function copySnapshot(
  dataDir: DataDir,
  keyring: ReadingKeys,
  archives: readonly (string | ArchiveStore)[],
  { first, last }: { readonly first: number; readonly last: number },
): Promise<SnapshotName | undefined> {
  const { disk, snapshotsPath, damage } = dataDir;
  for (const store of archives.map((each) => storeOf(dataDir, each))) {
    // The repair of entries says why an archive cannot be used.
    const files = await store.list([SNAPSHOTS_FOLDER + PREFIX.snapshot]).catch(() => []);
    const byName = new Map(files.map((file) => [basename(file.name), file]));
    for (const name of committedIn([...byName.keys()], first, last)) {
      const file = byName.get(name.name);
      if (file === undefined || !(await verifies(dataDir, keyring, name, file, (read) => read()))) continue;
      await dataDir.checkLately();
      await disk.makeDirectory(snapshotsPath);
      await writeAtomically(join(snapshotsPath, name.name), piecesOf(file), { disk });
      damage.noteRepair(name.name, store.location);
      return name;
    }
  }
  return undefined;
}

function committedIn(names: readonly string[], first: number, last: number): SnapshotName[] {
  const all = names.flatMap((name) => parseSnapshotName(name) ?? []);
  return all
    .filter(({ committed, seqno }) => committed && seqno >= first && seqno <= last)
    .sort((a, b) => b.seqno - a.seqno);
}

async function verifies(dataDir: DataDir, keyring: ReadingKeys, name: SnapshotName, file: LedgerFile, paced: Paced) {
  const { takeNothing, verifySnapshotFile } = await import("../directory/verifiers.js");
  const readable = aroundBadSectors(file, () => dataDir.requireReadable());
  const read: LedgerFile["read"] = (...range) => paced(() => readable.read(...range));
  const options = { suite: dataDir.environment.suite, ...snapshotKeysOf(keyring), take: takeNothing };
  return verifySnapshotFile(name, { size: file.size, read }, options).then(
    () => true,
    (error: unknown) => (error instanceof LedgerError ? false : Promise.reject(error)),
  );
}
