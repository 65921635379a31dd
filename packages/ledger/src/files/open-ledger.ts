/**
 * Opens a ledger directory for writing. Checks the chunk files and repairs what a crash left at the
 * end of the last one (docs/spec/ledger.md §1.2). Every entry is durable afterwards.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type Seqno, seqno } from "@sealane/wire";
import { tableOffsetOf } from "../chunks/chunk-cursor.js";
import type { ChunkFile } from "../chunks/chunk-walk.js";
import { vouchedBy } from "../chunks/damage-signs.js";
import { aroundBadSectors } from "../chunks/salvage.js";
import {
  describeHole,
  type LedgerEnd,
  mayLackEntries,
  notFollowing,
  type ScannedTail,
  scanTail,
} from "../chunks/scan.js";
import { LedgerError } from "../errors.js";
import { POSITION_BYTES } from "../limits.js";
import { asideName, type ChunkName, freeIgnoredName, parseChunkNames } from "../names.js";
import { Chunk, type ChunkContext, lastInFinished, UNMEASURED } from "./chunk.js";
import { type Disk, guarded, withFile } from "./disk.js";
import { FileLedger, QUEUE_BYTES_MAX_DEFAULT } from "./file-ledger.js";
import { ledgerFile } from "./ledger-file.js";
import { planRepair } from "./repair.js";

const OPEN = "open the ledger";

export interface OpenLedgerOptions {
  /**
   * An entry that is known to be durable, for example the commit seqno that the node stored
   * elsewhere. A repair never removes this entry or one before it. If one of them is damaged, the
   * ledger does not open (`corrupt`). Default 0.
   */
  readonly durable?: Seqno;
  /**
   * Checks the entries after `durable` in the last, open file. The repair removes the first entry
   * for which it returns false, and all entries after it. Pass a function that decodes with the
   * ledger secrets, because a crash can leave an entry with a valid frame and wrong contents.
   * Default: accept all.
   */
  readonly isIntact?: (entry: Uint8Array) => boolean;
  /**
   * The seqno of the newest snapshot. An empty ledger continues after it. Default: the ledger
   * starts with entry 1.
   */
  readonly snapshot?: Seqno;
  /** @internal The caller needs no entry before this one now. */
  readonly neededFrom?: number | undefined;
  /** How many bytes may wait to be written. Default 64 MiB. */
  readonly queueBytesMax?: number;
  /** How many bytes of recent entries stay in memory for readers. Default 4 MiB. */
  readonly tailBytesMax?: number;
}

export interface OpenedLedger {
  readonly storage: FileLedger;
  /** How many bytes of torn entries were removed. */
  readonly repairedBytes: number;
  /** All entries in the directory, read when the caller asks for them. */
  readonly entries: AsyncIterable<Uint8Array>;
  /**
   * The entries from seqno `from` on, for example those after a snapshot.
   * @throws {RangeError} unless `from` is at most one more than the last seqno.
   */
  entriesFrom(from: Seqno): AsyncIterable<Uint8Array>;
}

/** A ledger that was checked, but not repaired yet. */
export interface FoundLedger {
  readonly firstSeqno: Seqno;
  /** The last entry that the repair keeps. It is before the first one if there are no entries. */
  readonly lastSeqno: Seqno;
  /** @internal Whether the repair may remove damaged entries, and not only unfinished ones. */
  readonly mayBeDamaged: boolean;
  /** The entries from seqno `from` on. */
  entriesFrom(from: Seqno): AsyncIterable<Uint8Array>;
  /** @internal One of its entries. */
  entryAt(at: Seqno): Promise<Uint8Array | undefined>;
  /** Repairs the ledger and opens it for writing. @throws {LedgerError} `storage-failed`. */
  open(): Promise<OpenedLedger>;
}

export interface ScanLedgerOptions extends OpenLedgerOptions {
  /**
   * A hole in the tail is a result, and the repair cuts the ledger there. Before that, it keeps
   * all that may be damaged in files whose names end with `.ignored`.
   *
   * `isIntact` must decrypt, and must have no memory. It judges the whole tail from `neededFrom`
   * on, and also signatures after the damage. The suite computes the hashes that signatures list.
   * With `checksAll`, it also judges the tail before `neededFrom`.
   */
  readonly takesHole?: { readonly suite: CryptoSuite; readonly checksAll?: boolean } | undefined;
  /**
   * For a caller that repairs older chunks later. The ledger opens although they are damaged or
   * missing, and only a read fails. It needs `takesHole`.
   */
  readonly takesDamage?: TakenDamage | undefined;
}

interface TakenDamage {
  /** The entries up to this one are committed. A later missing file is a hole in the tail. */
  readonly committed: number;
  /** The ledger continues after this entry. If its chunks end before it, the rest is missing. */
  readonly continuesAfter?: number | undefined;
  /** Other nodes will send again what the repair removes, so the kept files are only aside. */
  readonly hasPeers: boolean;
  /** With this, a bad sector in the tail counts as damage. `aroundBadSectors` explains it. */
  readonly onRefused: (() => Promise<void>) | undefined;
}

export interface ScannedLedger extends FoundLedger {
  /** It is a hole only with `takesHole`. */
  readonly end: LedgerEnd;
  /** With `takesHole`, the result has the paths of the files that keep what was removed. */
  open(): Promise<OpenedLedger & { readonly keptPaths: readonly string[] }>;
}

/**
 * Opens a ledger directory, and creates it if it is missing. The caller must make sure that no
 * other process has it open.
 *
 * If older chunks were archived, the ledger starts after entry 1. The caller must then find a
 * snapshot at `storage.firstSeqno` − 1 or later, and read the entries after it with `entriesFrom`.
 * An empty ledger can continue from any snapshot: see `snapshot` and `storage.startAfter`.
 * @param directory - Contains chunk files and no other file that starts with `ledger_`.
 * @throws {LedgerError} `corrupt` for damage that no crash causes: a gap between files, two files
 * for one seqno, a positions table that does not fit its file, an unreadable entry before the end.
 * Nothing was changed.
 * @throws {LedgerError} `storage-failed` when the operating system failed.
 * @example
 * const { storage, entries } = await openLedgerOn(disk, "data/ledger");
 * for await (const bytes of entries) ledger.appendReplicated(decodeEntry(suite, secrets, bytes));
 */
export async function openLedgerOn(
  disk: Disk,
  directory: string,
  options: OpenLedgerOptions = {},
): Promise<OpenedLedger> {
  await guarded(OPEN, () => disk.makeDirectory(directory));
  return (await inspectLedger(disk, directory, options)).open();
}

/**
 * Checks a ledger as `openLedgerOn` does, but changes nothing. So the caller can read the entries,
 * and refuse them, before the repair removes anything.
 * @throws {LedgerError} the errors of `openLedgerOn`.
 * @example
 * const found = await inspectLedger(nodeDisk, "data/ledger");
 * for await (const bytes of found.entriesFrom(found.firstSeqno)) check(bytes);
 * const { storage } = await found.open();
 */
export async function inspectLedger(
  disk: Disk,
  directory: string,
  options: OpenLedgerOptions = {},
): Promise<FoundLedger> {
  return scanLedger(disk, directory, options);
}

/** Like `inspectLedger`, but with the verdict of the scan (docs/spec/ledger.md §1.8). */
export async function scanLedger(disk: Disk, directory: string, options: ScanLedgerOptions): Promise<ScannedLedger> {
  const { durable = 0, snapshot = seqno(0), takesHole } = options;
  const { queueBytesMax = QUEUE_BYTES_MAX_DEFAULT, tailBytesMax } = options;
  const context: ChunkContext = { disk, directory, stats: { syncs: 0, writes: 0, directorySyncs: 0 } };
  const { older, tail, scanned } = await guarded(OPEN, () => findChunks(context, options));
  const keptName = options.takesDamage?.hasPeers ? asideName : freeIgnoredName;
  const repair = planRepair(context, tail, scanned, takesHole && keptName);
  const chunks = [...older, ...repair.chunks];
  const storageOf = (): FileLedger => {
    const storage = new FileLedger(context, [...chunks], queueBytesMax, tailBytesMax);
    if (chunks.length === 0) storage.startAfter(snapshot);
    return storage;
  };
  const reader = storageOf();
  const { firstSeqno, lastSeqno } = reader;
  const entryAt = async (at: Seqno): Promise<Uint8Array | undefined> => (await reader.probe(at, at, 1))[0];
  let { end } = scanned;
  if (end.type === "hole") {
    if (takesHole === undefined) throw new LedgerError("corrupt", describeHole(end));
    // Views never decrease, so an earlier entry says in which view `through` is at least.
    const earlier = seqno(Math.min(end.through.seqno, lastSeqno));
    const entry = earlier < firstSeqno ? undefined : await entryAt(earlier).catch(() => undefined);
    const view = entry === undefined ? end.through.view : vouchedBy(entry).own.view;
    if (view > end.through.view) end = { ...end, through: { ...end.through, view } };
  }
  const open: ScannedLedger["open"] = async () => {
    const keptPaths = await repair.run();
    for (const chunk of chunks) await chunk.renew(durable);
    if (chunks.length > 0) await disk.syncDirectory(directory);
    const storage = storageOf();
    return {
      storage,
      repairedBytes: repair.removedBytes,
      keptPaths,
      entries: readFrom(storage, firstSeqno, lastSeqno),
      entriesFrom: (from) => {
        if (from < storage.firstSeqno || from > lastSeqno + 1)
          throw new RangeError(`cannot read from entry ${from}: the ledger has ${storage.firstSeqno} to ${lastSeqno}`);
        return readFrom(storage, from, lastSeqno);
      },
    };
  };
  return {
    firstSeqno,
    lastSeqno,
    end,
    mayBeDamaged: mayLackEntries(end),
    entriesFrom: (from) => readFrom(reader, from, chunks.length === 0 ? seqno(0) : lastSeqno),
    entryAt,
    open: () => guarded(OPEN, open),
  };
}

async function* readFrom(storage: FileLedger, from: Seqno, last: Seqno): AsyncGenerator<Uint8Array> {
  for (let next = from; next <= last;) {
    for (const entry of await storage.read(next, last)) {
      yield entry;
      next = seqno(next + 1);
    }
  }
}

/** Checks the chunks before the tail by their names and sizes, and scans the tail. */
async function findChunks(
  context: ChunkContext,
  { durable = seqno(0), isIntact = () => true, snapshot, neededFrom = 0, takesHole, takesDamage }: ScanLedgerOptions,
): Promise<{ readonly older: Chunk[]; readonly tail: ChunkFile[]; readonly scanned: ScannedTail }> {
  const { disk, directory } = context;
  const names = parseChunkNames(await disk.list(directory));
  let tailStart = names.findLastIndex(({ last }) => last !== undefined) + 1;
  // No crash damages a finished chunk. So without `takesHole`, its entries are checked when read.
  if (takesHole === undefined && tailStart < names.length) {
    const isOpen = (await withFile(disk, `${directory}/${names.at(-1)?.name}`, tableOffsetOf)) === 0;
    tailStart = names.length - (isOpen ? 1 : 0);
  }
  const older: Chunk[] = [];
  for (const [index, name] of names.slice(0, tailStart + 1).entries()) {
    const previous = older.at(-1);
    if (takesDamage !== undefined && previous?.committed && name.first > previous.last + 1) {
      if (name.committed || name.first - 1 <= takesDamage.committed)
        older.push(Chunk.missing(context, previous.last + 1, name.first - 1));
      else if (index < tailStart) throw notFollowing(name, previous.name, previous.last);
    } else if (previous !== undefined && (name.first !== previous.last + 1 || (name.committed && !previous.committed)))
      throw notFollowing(name, previous.name, previous.last);
    if (index === tailStart) break;
    const { last = 0, committed } = name;
    if (!committed || takesDamage === undefined) older.push(await openFinished(context, name));
    // A long ledger has thousands of chunks, which are known by their names until they are read.
    else if (index < tailStart - 1) older.push(new Chunk(context, { ...name, last, end: UNMEASURED }));
    else older.push(await openBySize(context, { ...name, last }));
  }
  const [newest, { continuesAfter = 0 } = {}] = [older.at(-1), takesDamage];
  if (newest?.committed && newest.last < continuesAfter)
    older.push(Chunk.missing(context, newest.last + 1, continuesAfter));
  const tail: ChunkFile[] = [];
  for (const name of names.slice(tailStart)) {
    const file = await ledgerFile(disk, `${directory}/${name.name}`, name.name);
    tail.push({ ...name, file: takesDamage?.onRefused ? aroundBadSectors(file, takesDamage.onRefused) : file });
  }
  const before = older.at(-1)?.last ?? (tail[0] === undefined ? (snapshot ?? 0) : tail[0].first - 1);
  const scan = (from: number): Promise<ScannedTail> =>
    scanTail(tail, before, {
      durable,
      isIntact,
      checkedFrom: from,
      suite: takesHole?.suite,
      takesGap: takesDamage !== undefined,
    });
  const checkedFrom = takesHole?.checksAll ? 0 : neededFrom;
  const scanned = await scan(takesHole === undefined ? durable + 1 : checkedFrom);
  // The damage may begin earlier than it shows, in the length of an entry that nobody has checked.
  const isRepeated = takesHole !== undefined && checkedFrom > 0 && scanned.end.type !== "whole";
  return { older, tail, scanned: isRepeated ? await scan(0) : scanned };
}

/** The newest committed chunk may become the last file, whose size the caller watches. */
async function openBySize(context: ChunkContext, name: ChunkName & { readonly last: number }): Promise<Chunk> {
  const { size } = await ledgerFile(context.disk, `${context.directory}/${name.name}`, name.name);
  const end = size - (name.last - name.first + 1) * POSITION_BYTES;
  return new Chunk(context, { ...name, last: lastInFinished(name, end, size), end });
}

function openFinished(context: ChunkContext, name: ChunkName): Promise<Chunk> {
  return withFile(context.disk, `${context.directory}/${name.name}`, async (file) => {
    const end = await tableOffsetOf(file);
    if (end !== 0) return new Chunk(context, { ...name, last: lastInFinished(name, end, await file.size()), end });
    const why = "its name or a later file says that it is finished";
    throw new LedgerError("corrupt", `${name.name} is an open chunk, but ${why}`);
  });
}
