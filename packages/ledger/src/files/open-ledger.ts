/**
 * Opens a ledger directory for writing. Checks the chunk files and repairs what a crash left at the
 * end of the last one (docs/spec/ledger.md §1.2). Every entry is durable afterwards.
 */
import { type Seqno, seqno } from "@sealane/wire";
import { type ChunkName, parseChunkNames } from "../chunks/chunk-name.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { Chunk, type ChunkContext, lastInFinished, tableOffsetOf, UNMEASURED } from "./chunk.js";
import type { Disk, DiskFile } from "./disk.js";
import { guarded, withFile } from "./disk.js";
import { FileLedger, QUEUE_BYTES_MAX_DEFAULT } from "./file-ledger.js";
import { scanOpenChunk } from "./repair.js";

const OPEN = "open the ledger";
/** The newest files are always opened, because a copy that was cut short ends among them. */
const OPENED_MIN = 16;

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
  /**
   * @internal The caller needs no entry before this one now. So older committed chunks are known by
   * their names until somebody reads them, because a long ledger has thousands.
   */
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
  const { durable = 0, isIntact = () => true, snapshot = seqno(0), neededFrom = 0 } = options;
  const { queueBytesMax = QUEUE_BYTES_MAX_DEFAULT, tailBytesMax } = options;
  const context: ChunkContext = { disk, directory, stats: { syncs: 0, writes: 0, directorySyncs: 0 } };
  const found = await guarded(OPEN, async () =>
    findChunks(context, parseChunkNames(await disk.list(directory)), { durable, isIntact, snapshot }, neededFrom),
  );
  const chunks = found.flatMap(({ chunk }) => chunk ?? []);
  const storageOf = (): FileLedger => {
    const storage = new FileLedger(context, [...chunks], queueBytesMax, tailBytesMax);
    if (chunks.length === 0) storage.startAfter(snapshot);
    return storage;
  };
  const reader = storageOf();
  const { firstSeqno, lastSeqno } = reader;
  const open = async (): Promise<OpenedLedger> => {
    for (const { repair } of found) await repair?.();
    for (const chunk of chunks) await chunk.renew(durable);
    if (chunks.length > 0) await disk.syncDirectory(directory);
    const storage = storageOf();
    return {
      storage,
      repairedBytes: found.at(-1)?.tornBytes ?? 0,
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
    mayBeDamaged: found.at(-1)?.mayBeDamaged ?? false,
    entriesFrom: (from) => readFrom(reader, from, chunks.length === 0 ? seqno(0) : lastSeqno),
    entryAt: async (at) => (await reader.read(at, at))[0],
    open: () => guarded(OPEN, open),
  };
}

type RepairOptions = Required<Pick<OpenLedgerOptions, "isIntact" | "snapshot">> & { readonly durable: number };

/** One file of the ledger. Only the last one can need a repair. */
interface FoundChunk {
  /** Undefined if the file has no whole entry. */
  readonly chunk: Chunk | undefined;
  readonly tornBytes?: number;
  readonly mayBeDamaged?: boolean;
  readonly repair?: () => Promise<void>;
}

async function* readFrom(storage: FileLedger, from: Seqno, last: Seqno): AsyncGenerator<Uint8Array> {
  for (let next = from; next <= last; ) {
    for (const entry of await storage.read(next, last)) {
      yield entry;
      next = seqno(next + 1);
    }
  }
}

async function findChunks(
  context: ChunkContext,
  names: readonly ChunkName[],
  repair: RepairOptions,
  neededFrom: number,
): Promise<FoundChunk[]> {
  const found: FoundChunk[] = [];
  for (const [index, name] of names.entries()) {
    const previous = found.at(-1)?.chunk;
    if (previous !== undefined && (name.first !== previous.last + 1 || (name.committed && !previous.committed))) {
      throw new LedgerError(
        "corrupt",
        `${name.name} does not follow ${previous.name}, which ends with entry ${previous.last}`,
      );
    }
    const { last = neededFrom, committed } = name;
    if (committed && last < neededFrom && index < names.length - OPENED_MIN) {
      found.push({ chunk: new Chunk(context, { ...name, last, end: UNMEASURED }) });
      continue;
    }
    const find = (file: DiskFile) => findChunk(context, name, file, index === names.length - 1, repair);
    found.push(await withFile(context.disk, `${context.directory}/${name.name}`, find));
  }
  const last = found.findLast(({ chunk }) => chunk !== undefined)?.chunk?.last ?? repair.snapshot;
  if (last < repair.durable)
    throw new LedgerError("corrupt", `the ledger ends with entry ${last}, but entry ${repair.durable} was durable`);
  return found;
}

async function findChunk(
  context: ChunkContext,
  name: ChunkName,
  file: DiskFile,
  isLast: boolean,
  repair: RepairOptions,
): Promise<FoundChunk> {
  const size = await file.size();
  const tableOffset = await tableOffsetOf(file);
  if (tableOffset !== 0)
    return { chunk: new Chunk(context, { ...name, last: lastInFinished(name, tableOffset, size), end: tableOffset }) };

  if (name.last !== undefined || !isLast)
    throw new LedgerError(
      "corrupt",
      `${name.name} is an open chunk, but its name or a later file says that it is finished`,
    );
  const source: LedgerFile = { name: name.name, size, read: (position, length) => file.read(position, length) };
  const { positions, end, ends, mayBeDamaged } = await scanOpenChunk(source, { first: name.first, ...repair });
  const chunk = new Chunk(context, { ...name, last: name.first + positions.count - 1, end, positions });
  if (positions.count === 0) {
    // A crash tore its header or its only entry.
    const remove = async (): Promise<void> => {
      await chunk.remove();
      await context.disk.syncDirectory(context.directory);
    };
    return { chunk: undefined, tornBytes: size, mayBeDamaged, repair: remove };
  }
  const mend = async (): Promise<void> => {
    if (end < size) await chunk.cut();
    if (ends) await chunk.finish();
  };
  return { chunk, tornBytes: size - end, mayBeDamaged, repair: mend };
}
