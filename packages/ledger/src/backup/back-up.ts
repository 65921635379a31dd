/**
 * Copies what is new in a node's ledger to a backup, and verifies what it wrote. The node may run
 * meanwhile, and so may other backups to the same place.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Seqno, TxId } from "@sealane/wire";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { committedSnapshots } from "../snapshot/snapshot-name.js";
import type { LedgerVerified } from "../verify/verification.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { checkOwner, checkpointFile, firstCheckpoint, newestCheckpoint } from "./checkpoint-file.js";
import { accepted, againIfGone, committedPart, type FixedPart } from "./committed-part.js";
import { copyEarlierChunks } from "./earlier-chunks.js";
import {
  type BackupPlace,
  backupContents,
  currentTail,
  LEDGER_FOLDER,
  readNames,
  renamed,
  SNAPSHOTS_FOLDER,
  type Stretch,
  tailName,
} from "./place.js";
import { planBackup, planRemoval } from "./plan.js";
import { hasEntriesOf, sharedFile } from "./same-entries.js";

/** The files of a node that a backup reads. It needs none of the node's keys. */
export interface BackupSource {
  readonly ledger: LedgerSource;
  readonly snapshots: LedgerSource;
  /** The newest signature that is known to be committed, or 0. Later entries are not copied. */
  readonly committedSeqno: () => Promise<Seqno>;
  /** Set if that signature was on the disk. A ledger that ends before it has then lost entries. */
  readonly isCommitStored?: boolean;
}

export interface BackupOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) of the service that must have signed the ledger. */
  readonly serviceCertificate: string;
  /** How many snapshots to keep, at least 1. Default: all. */
  readonly snapshotsKept?: number;
}

export interface BackedUp {
  /** The names of the files that were written, without checkpoints. */
  readonly written: readonly string[];
  readonly writtenBytes: number;
  /** The backup has everything up to this transaction. `undefined` while nothing is committed. */
  readonly last: TxId | undefined;
  /** Set if the backup lacks the entries before this one, because the node lacks them too. */
  readonly startsAt?: number;
}

/**
 * Brings a backup up to date. The first run copies everything, and later ones what is new.
 * @throws {LedgerError} `other-service` if the place belongs to another service, `gap` if the node
 * no longer has all entries that the place lacks, and the errors of `verifyLedger`, with a message
 * that names the bad file. What was in the place before stays usable.
 * @example
 * const { last } = await backUp(source, backupDirectory("/mnt/backup"), { suite, serviceCertificate });
 */
export async function backUp(source: BackupSource, place: BackupPlace, options: BackupOptions): Promise<BackedUp> {
  return againIfGone(() => runOnce(source, place, options));
}

async function runOnce(source: BackupSource, place: BackupPlace, options: BackupOptions): Promise<BackedUp> {
  const { suite, serviceCertificate, snapshotsKept } = options;
  const committed = await source.committedSeqno();
  const due = source.isCommitStored === true ? committed : 0;
  const { chunks, tail } = await committedPart(source.ledger, committed);
  const snapshots = await committedSnapshots(source.snapshots);
  if (chunks.length === 0 && tail === undefined) {
    // A node that began with a snapshot may have no entries yet.
    checkReaches(snapshots.at(-1)?.seqno ?? 0, due);
    return { written: [], writtenBytes: 0, last: undefined };
  }
  const files = await place.files();
  const before = await newestCheckpoint(files);
  checkIsBackup(files, before !== undefined);
  const kept = files.filter(({ name }) => name.startsWith(SNAPSHOTS_FOLDER));
  const shared = await sharedFile(
    kept,
    snapshots.map(({ file }) => file),
  );
  if (shared !== undefined)
    throw new LedgerError("corrupt", `${shared.name} is the node's own file, through a link. Choose an empty place`);
  const names = readNames(files.map(({ name }) => name));
  const plan = planBackup({ chunks, tail, snapshots }, names);

  const after = before === undefined || before.seqno === 0 ? undefined : before;
  const verify = async (ledger: LedgerSource, proven: LedgerSource, bad: string): Promise<LedgerVerified> => {
    const more = after === undefined ? {} : { after };
    return accepted(await verifyLedger(ledger, { suite, serviceCertificate, snapshots: proven, ...more }), bad);
  };
  // Write nothing before it is certain that the node continues this very ledger.
  const parts = [...chunks, ...(tail === undefined ? [] : [tail])];
  const own = { files: async () => parts.map(({ file }) => file) };
  const planned = { files: async () => plan.snapshots.map((snapshot) => snapshot.file) };
  const proven = after === undefined ? source.snapshots : planned;
  const found = await verify(own, proven, "the ledger of this node does not fit the backup");
  if (before !== undefined) checkOwner(before, found.serviceCertificates, suite);
  for (const there of names.tails) await checkSameHistory(there, files, parts);
  // A run on another node may have copied what this node has lost.
  if (((currentTail(names) ?? names.chunks.at(-1))?.last ?? 0) < due) checkReaches(found.lastSigned?.seqno ?? 0, due);
  if (before === undefined) await place.write(checkpointFile(firstCheckpoint(serviceCertificate)));

  const written = [
    ...plan.chunks.map((chunk) => renamed(chunk.file, `${LEDGER_FOLDER}${chunk.name}`)),
    ...(plan.tail === undefined ? [] : [renamed(plan.tail.file, tailName(plan.tail))]),
    ...plan.snapshots.map((snapshot) => renamed(snapshot.file, `${SNAPSHOTS_FOLDER}${snapshot.name}`)),
  ];
  for (const file of written) await place.write(file);

  const contents = backupContents(place);
  const isNew = new Set(plan.snapshots.map(({ name }) => name));
  const newSnapshots = { files: async () => (await contents.snapshots.files()).filter(({ name }) => isNew.has(name)) };
  const { lastSigned, checkpoint } = await verify(
    contents.ledger,
    after === undefined ? contents.snapshots : newSnapshots,
    "the backup is damaged. Remove the file that this names, and run the backup again",
  );
  if (checkpoint !== undefined) await place.write(checkpointFile(checkpoint));
  written.push(...(await copyEarlierChunks(suite, chunks, place, names)));
  const now = readNames((await place.files()).map(({ name }) => name));
  for (const name of planRemoval(now, snapshotsKept)) await place.remove(name);
  const writtenBytes = written.reduce((bytes, { size }) => bytes + size, 0);
  const startsAt = (now.chunks[0] ?? currentTail(now))?.first ?? 1;
  return {
    written: written.map(({ name }) => name),
    writtenBytes,
    last: lastSigned,
    ...(startsAt > 1 && { startsAt }),
  };
}

/** A ledger that has lost its end looks whole. Only the commit that its node has noted shows it. */
function checkReaches(last: number, noted: number): void {
  if (last >= noted) return;
  const what = `the node has noted the commit of entry ${noted}, but its files only reach entry ${last}`;
  throw new LedgerError("gap", `${what}. The ledger has lost entries, so back up another node`);
}

/**
 * Refuses the directory of a node, of its ledger or of an archive, by what is in it. So it does not
 * matter through which link the place was named.
 */
function checkIsBackup(files: readonly LedgerFile[], hasCheckpoint: boolean): void {
  const foreign = hasCheckpoint ? /^ledger\/ledger_[0-9-]+$/ : /^(ledger\/|snapshots\/)?(ledger|snapshot)_[0-9]/;
  const other = files.find(({ name }) => foreign.test(name));
  if (other === undefined) return;
  throw new LedgerError("corrupt", `the place has ${other.name}, which no backup wrote. Choose an empty place`);
}

/**
 * No checkpoint covers a tail, and a longer file replaces it. So the bytes must show that the node
 * has the same entries, and not others that it wrote after a restore.
 */
async function checkSameHistory(
  tail: Stretch,
  files: readonly LedgerFile[],
  parts: readonly FixedPart[],
): Promise<void> {
  const there = files.find(({ name }) => name === tail.name);
  const own = parts.find(({ first }) => first === tail.first);
  if (there === undefined || own === undefined) return;
  if (await (own.last >= tail.last ? hasEntriesOf(own.file, there) : hasEntriesOf(there, own.file))) return;
  throw new LedgerError(
    "other-service",
    `${tail.name} in the backup has other entries than this node. Keep that backup, and choose a new place`,
  );
}
