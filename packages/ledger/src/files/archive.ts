/**
 * Moves old chunk files out of a ledger directory (docs/spec/ledger.md §10). A node that starts
 * from a committed snapshot does not need them. They are only needed to read or verify old entries.
 *
 * The oldest chunk moves first. Each chunk is durable at its new place before it is removed from
 * the old one. So a crash loses nothing, and the ledger that stays has no gap. Call the function
 * again to continue.
 *
 * A node may run at the same time. A note in its directory says where the chunks are, and it reads
 * them there.
 */

import type { CryptoSuite } from "@sealane/crypto";
import type { Seqno } from "@sealane/wire";
import { isNoRoom } from "@sealane/wire/internal";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { holding, type LedgerSource } from "../chunks/ledger-source.js";
import { checkEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { LedgerError } from "../errors.js";
import { type ChunkName, parseChunkNames } from "../names.js";
import { SnapshotAudit } from "../verify/snapshot-audit.js";
import { damageIn } from "./archive-check.js";
import { noteArchive, readArchiveNote } from "./archive-note.js";
import { type ArchivePaths, checkTarget } from "./archive-target.js";
import type { Disk } from "./disk.js";
import { guarded, unless } from "./disk.js";
import { ledgerDirectory, snapshotDirectory } from "./ledger-directory.js";
import { ledgerFile } from "./ledger-file.js";
import { nodeDisk } from "./node-disk.js";
import { piecesOf } from "./replace-file.js";
import { writeAtomically } from "./whole-file.js";

export interface ArchiveOptions {
  readonly suite: CryptoSuite;
  /**
   * The directory of snapshots. The oldest committed snapshot must be valid. Only chunks that end
   * at or before its seqno are moved.
   */
  readonly snapshots: string;
  /** Only moves chunks that end before this seqno. */
  readonly below?: Seqno;
  readonly secrets?: LedgerSecrets;
  /**
   * The certificate of the service that must have signed the snapshot, in PEM. Default: the service
   * that the snapshot itself names.
   */
  readonly serviceCertificate?: string;
  /** Checks everything and changes nothing. The result says what would move. */
  readonly dryRun?: boolean;
  /** Default: the local disk. */
  readonly disk?: Disk;
}

export interface Archived {
  /** The names of the moved files, oldest first. */
  readonly moved: readonly string[];
  /** The first entry that the ledger still has. */
  readonly firstSeqno: number;
  /** The snapshot from which the ledger can continue. */
  readonly snapshot: { readonly name: string; readonly seqno: number };
  /**
   * Why these files did not pass their check. They move all the same, because the disk may be full.
   * The scrub of their node repairs them there.
   */
  readonly damage?: string;
}

/**
 * Moves committed chunks to another directory, if all their entries are covered by the oldest
 * committed snapshot. It checks them first, so look at `damage` in the result.
 * @param directory - The directory of the ledger.
 * @param target - Created if it is missing.
 * @throws {LedgerError} Nothing was moved if the code is one of these: `no-snapshot`;
 * `bad-snapshot` and others if the snapshot does not verify; `gap` if the ledger ends before the
 * snapshot; `corrupt` if chunks are missing or `target` is part of this ledger, belongs to a node,
 * or has other entries with the same seqnos.
 * @throws {LedgerError} `storage-failed` if the operating system failed. Call the function again.
 * @example
 * const options = { suite, snapshots: "data/snapshots" };
 * const { moved, damage } = await archiveBelow("data/ledger", "/mnt/archive", options);
 */
export async function archiveBelow(directory: string, target: string, options: ArchiveOptions): Promise<Archived> {
  const { disk = nodeDisk } = options;
  return guarded("archive", async () => {
    const ledger = ledgerDirectory(directory, disk);
    await listChunks(ledger);
    const snapshot = await holding(snapshotDirectory(options.snapshots, disk), (held) =>
      oldestSnapshot(ledger, held, options),
    );
    const chunks = await listChunks(ledger);
    const last = chunks.at(-1);
    if (last === undefined || (last.last ?? last.first) < snapshot.seqno)
      throw new LedgerError("gap", `the ledger ends before ${snapshot.name}, so nothing can be archived`);
    const end = Math.min(snapshot.seqno, (options.below ?? Number.POSITIVE_INFINITY) - 1);
    const paths = { ledger: directory, snapshots: options.snapshots, target };
    // The last chunk always stays, because it shows where the ledger ends.
    const isOld = ({ committed, last: to = end }: ChunkName): boolean => committed && to <= end;
    const first = chunks.slice(0, -1).find((chunk) => !isOld(chunk))?.first ?? last.first;
    const listOld = async (): Promise<ChunkName[]> => {
      const old = (await listChunks(ledger)).filter((chunk) => chunk.first < first);
      await checkTarget(disk, paths, old);
      return old;
    };
    const { dryRun = false } = options;
    let old = await listOld();
    await readArchiveNote(directory, disk); // A damaged note would stop the run half way.
    // The check comes first, so a run that is interrupted has moved nothing unchecked.
    const damage = await damageIn(options.suite, { disk, folder: directory, chunks: old }, ledger);
    if (!dryRun) await disk.makeDirectory(target);
    if (!dryRun && old.length > 0) old = await moveAll(disk, paths, first - 1, listOld);
    return { moved: old.map(({ name }) => name), firstSeqno: first, snapshot, ...(damage && { damage }) };
  });
}

async function moveAll(
  disk: Disk,
  { ledger, target }: ArchivePaths,
  last: number,
  listOld: () => Promise<ChunkName[]>,
): Promise<ChunkName[]> {
  // A full disk has room for the note only after the first chunk has left.
  const note = () => noteArchive(disk, ledger, target, last).then(() => true);
  const noteIfRoom = () => note().catch((error: unknown) => (isNoRoom(error) ? false : Promise.reject(error)));
  let isNoted = await noteIfRoom();
  // The node may have fetched an earlier chunk meanwhile. Once the note exists, the node adds no
  // further chunk to this directory.
  const old = await listOld();
  for (const { name } of old) {
    await move(disk, ledger, target, name);
    isNoted ||= await noteIfRoom();
  }
  if (!isNoted) await note();
  return old;
}

async function oldestSnapshot(
  ledger: LedgerSource,
  snapshots: LedgerSource,
  { suite, secrets, serviceCertificate }: ArchiveOptions,
): Promise<{ name: string; seqno: number }> {
  const audit = new SnapshotAudit({ suite, ...(secrets === undefined ? {} : { secrets }) });
  await audit.list(snapshots);
  const [oldest] = audit.files;
  if (oldest === undefined)
    throw new LedgerError("no-snapshot", "there is no committed snapshot, so every chunk is still needed");
  const { name, seqno } = oldest;
  // The snapshot of another service verifies too. The leaf of its last entry shows whose it is.
  for await (const entry of entriesFrom(ledger, seqno)) {
    audit.observe(checkEntry(suite, entry.bytes));
    break;
  }
  await (serviceCertificate === undefined ? audit.checkBase(oldest) : audit.check(oldest, [serviceCertificate]));
  return { name, seqno };
}

async function listChunks(ledger: LedgerSource): Promise<ChunkName[]> {
  const chunks = parseChunkNames((await ledger.files()).map(({ name }) => name));
  for (const [index, { name, last, committed }] of chunks.entries()) {
    const next = chunks[index + 1];
    if (next === undefined) continue;
    if ((last !== undefined && next.first !== last + 1) || (next.committed && !committed))
      throw new LedgerError("corrupt", `${next.name} does not follow ${name}`);
  }
  return chunks;
}

async function move(disk: Disk, from: string, to: string, name: string): Promise<void> {
  const source = `${from}/${name}`;
  const target = `${to}/${name}`;
  if (!(await disk.list(to)).includes(name)) {
    const moved = await disk.rename(source, target).then(() => true, unless("EXDEV", false));
    if (moved) {
      await disk.syncDirectory(to);
      await disk.syncDirectory(from);
      return;
    }
    // The target is on another file system.
    await writeAtomically(target, piecesOf(await ledgerFile(disk, source, name)), { disk, isShared: true });
  }
  // An earlier run may have ended between the copy and this.
  await disk.syncDirectory(to);
  await disk.remove(source);
  await disk.syncDirectory(from);
}
