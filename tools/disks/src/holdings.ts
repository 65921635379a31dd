/**
 * Says what a disk has intact. It knows where the faults have hit, and reads only the sizes and ids
 * of entries (docs/spec/ledger.md §1.2 and §2). So it shares no code with what it judges.
 */
import type { StoredFile } from "./stored-file.js";

const CHUNK = /\/(?:ledger|tail)_(\d+)(?:-(\d+))?(\.committed)?(\.aside\.ignored)?$/;
const SNAPSHOT = /\/snapshot_(\d+)_\d+\.committed/;
const HEADER_BYTES = 8;
const SEQNO_AT = 24;
const VIEW_AT = 32;
const FRAME_BYTES = 44;

export interface EntryId {
  readonly view: number;
  readonly seqno: number;
}

export interface IntactEntry extends EntryId {
  readonly bytes: Uint8Array;
}

export class Holdings {
  /** By their seqnos. After the committed chunks, it has no entry that follows a damaged one. */
  readonly entries = new Map<number, IntactEntry>();
  #snapshotSeqno = 0;

  /** @param directory - That of a node or of a backup. */
  constructor(files: ReadonlyMap<string, StoredFile>, directory: string) {
    const own = [...files].filter(([path]) => path.startsWith(`${directory}/`));
    for (const [path, file] of own)
      if (!file.isDamaged) this.#snapshotSeqno = Math.max(this.#snapshotSeqno, Number(SNAPSHOT.exec(path)?.[1] ?? 0));
    const chunks = own.flatMap(([path, file]) => {
      const [, first, last, , aside] = CHUNK.exec(path) ?? [];
      return first === undefined ? [] : [{ first: Number(first), last: Number(last), aside, file }];
    });
    /** The entry with which the next chunk of the tail must begin. */
    let next: number | undefined;
    for (const { first, last, aside, file } of chunks.sort((a, b) => a.first - b.first)) {
      const isTail = Number.isNaN(last) && aside === undefined;
      if (isTail && first !== (next ?? first) && first !== this.#snapshotSeqno + 1) break;
      const count = this.#read(file, first);
      if (isTail && file.isDamaged) break;
      if (aside === undefined) next = isTail ? first + count : last + 1;
    }
  }

  /** Whether the disk has this committed entry, or a snapshot of a later state. */
  has({ view, seqno }: EntryId): boolean {
    return this.entries.get(seqno)?.view === view || seqno <= this.#snapshotSeqno;
  }

  /** @returns the number of intact entries. */
  #read({ durable, intactBytes }: StoredFile, first: number): number {
    const data = new DataView(durable.buffer, durable.byteOffset, durable.length);
    let seqno = first;
    for (let at = HEADER_BYTES; at + FRAME_BYTES <= intactBytes; seqno++) {
      const end = at + HEADER_BYTES + data.getUint32(at + 2, true);
      if (end > intactBytes || data.getUint32(at + SEQNO_AT, true) !== seqno) break;
      this.entries.set(seqno, { seqno, view: data.getUint32(at + VIEW_AT, true), bytes: durable.subarray(at, end) });
      at = end;
    }
    return seqno - first;
  }
}
