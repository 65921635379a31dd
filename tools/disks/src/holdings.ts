/**
 * Says what a disk has intact. It remembers each entry as it was first written, and reads only the
 * sizes and ids of entries (docs/spec/ledger.md §1.2 and §2). So it shares no code with what it
 * judges.
 */
import { SECTOR_BYTES, type StoredFile } from "./stored-file.js";

const CHUNK = /\/(?:ledger|tail)_(\d+)(?:-\d+)?(?:\.committed)?((?:\.\d+)?\.aside\.ignored)?$/;
const OPEN_CHUNK = /\/ledger_(\d+)$/;
const SNAPSHOT = /\/snapshot_(\d+)_\d+\.committed$/;
const HEADER_BYTES = 8;
const SEQNO_AT = 24;
const VIEW_AT = 32;
const SECOND_SEQNO_AT = 45;
const FRAME_BYTES = 53;

export interface EntryId {
  readonly view: number;
  readonly seqno: number;
}

export interface Entry extends EntryId {
  readonly bytes: Uint8Array;
  /** Where it lies in its chunk. */
  readonly offset: number;
  /** The entry before it in the log of its first writer. */
  readonly previous: Entry | undefined;
}

/** All entries that the nodes of a service have written, also those that were rolled back. */
export class Entries {
  readonly #byId = new Map<string, Entry>();
  readonly #byChunk = new Map<number, Entry[]>();
  /** Nothing changes the bytes of a file in place. */
  readonly #found = new WeakMap<Uint8Array, readonly Entry[]>();

  /** @returns a function that must see each write of one disk. */
  watch(): (path: string, bytes: Uint8Array, at: number) => void {
    const log = new Map<number, Entry>();
    return (path, bytes, at) => {
      const first = Number(OPEN_CHUNK.exec(path)?.[1] ?? 0);
      const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
      for (let start = at === 0 ? HEADER_BYTES : 0; first > 0 && start + FRAME_BYTES <= bytes.length;) {
        const end = start + HEADER_BYTES + data.getUint32(start + 2, true);
        const [seqno, view] = [data.getUint32(start + SEQNO_AT, true), data.getUint32(start + VIEW_AT, true)];
        if (end > bytes.length || seqno < first || seqno !== data.getUint32(start + SECOND_SEQNO_AT, true)) return;
        const previous = log.get(seqno - 1) ?? this.#latest(seqno - 1, view);
        const entry = this.get({ view, seqno }) ?? {
          view,
          seqno,
          bytes: bytes.slice(start, end),
          offset: at + start,
          previous,
        };
        if (this.get(entry) === undefined) this.#byChunk.set(first, [...(this.#byChunk.get(first) ?? []), entry]);
        this.#byId.set(`${view}.${seqno}`, entry);
        log.set(seqno, entry);
        start = end;
      }
    };
  }

  get({ view, seqno }: EntryId): Entry | undefined {
    return this.#byId.get(`${view}.${seqno}`);
  }

  /** The entries up to this one, the newest first. */
  *history(last: EntryId): Generator<Entry> {
    for (let entry = this.get(last); entry !== undefined; entry = entry.previous) yield entry;
  }

  /** The entries that a chunk with this first entry has intact and readable. */
  inChunk(first: number, { durable, badAt }: StoredFile): readonly Entry[] {
    const isThere = ({ bytes, offset }: Entry): boolean =>
      Buffer.compare(bytes, durable.subarray(offset, offset + bytes.length)) === 0;
    const found = this.#found.get(durable) ?? (this.#byChunk.get(first) ?? []).filter(isThere);
    this.#found.set(durable, found);
    const bad = badAt === undefined ? Number.POSITIVE_INFINITY : badAt - (badAt % SECTOR_BYTES);
    return found.filter(({ bytes, offset }) => offset + bytes.length <= bad || offset >= bad + SECTOR_BYTES);
  }

  #latest(seqno: number, viewMax: number): Entry | undefined {
    for (let view = viewMax; view > 0; view--) if (this.get({ view, seqno })) return this.get({ view, seqno });
    return undefined;
  }
}

export class Holdings {
  readonly entries = new Set<Entry>();
  /** Those that are not only in a file that was set aside. */
  readonly inLedger = new Set<Entry>();
  /** The entries of each file that was set aside. */
  readonly aside = new Map<StoredFile, readonly Entry[]>();
  readonly #known: Entries;
  #snapshotSeqno = 0;

  /**
   * @param disks - Their files count together. @param directory - That of a node or of a backup.
   * @param leftOut - These entries of these files do not count.
   */
  constructor(
    known: Entries,
    disks: readonly ReadonlyMap<string, StoredFile>[],
    directory: string,
    leftOut?: ReadonlyMap<StoredFile, ReadonlySet<Entry>>,
  ) {
    this.#known = known;
    for (const [path, file] of disks.flatMap((files) => [...files])) {
      if (!path.startsWith(`${directory}/`)) continue;
      const [snapshot = 0] = SNAPSHOT.exec(path)?.slice(1).map(Number) ?? [];
      if (snapshot > this.#snapshotSeqno && !file.isDamaged) this.#snapshotSeqno = snapshot;
      const [, first, aside] = CHUNK.exec(path) ?? [];
      const found = first === undefined ? [] : known.inChunk(Number(first), file);
      if (aside !== undefined) this.aside.set(file, found);
      for (const entry of found) {
        if (leftOut?.get(file)?.has(entry)) continue;
        this.entries.add(entry);
        if (aside === undefined) this.inLedger.add(entry);
      }
    }
  }

  /** Whether the state after this entry can be built, from the first entry or from a snapshot. */
  reaches(last: EntryId): boolean {
    for (const entry of this.#known.history(last)) {
      if (entry.seqno <= this.#snapshotSeqno) break;
      if (!this.entries.has(entry)) return false;
    }
    return this.#known.get(last) !== undefined;
  }

  /** Whether the ledger has this entry, or a snapshot of a later state. */
  has(id: EntryId): boolean {
    const entry = this.#known.get(id);
    return (entry !== undefined && this.inLedger.has(entry)) || id.seqno <= this.#snapshotSeqno;
  }
}
