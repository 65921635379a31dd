/**
 * Copies the committed state into parts that fit into memory, for a snapshot. A snapshot lists the
 * keys of a map by a hash, their rank. To follow that order in the tree would read a page for each
 * key. So one walk deals the entries out to ranges of ranks, and the caller sorts each part alone.
 *
 * A part is a list of blocks. They pass through the cache, and reach the file only if there is no
 * room for them. A block has entries in this form:
 *
 *     u32 rank | u32 length of the key | u32 of the value | f64 seqno of the write | key | value
 */
import type { CommittedEntry } from "../installation.js";
import type { PageRef } from "../pages/page-file.js";
import { BLOCK_BYTES, type Pages } from "../pages/pages.js";
import { entriesIn } from "../pages/walk.js";
import type { MapVersion } from "../reader.js";

const HEAD_BYTES = 4 + 4 + 4 + 8;
const RANKS = 2 ** 32;
/** Each part has an open block while entries are dealt out, so these take 8 MiB. */
const PARTS_MAX = 512;
const PART_BYTES = 2 * 1024 * 1024;
/** A part that is this many times too large is dealt out again. Chosen keys can cause that. */
const OVERSIZE = 8;
/** A step ends after this many bytes, which take 1 to 2 ms. A short entry counts for more. */
const STEP_BYTES = 128 * 1024;
const ENTRY_COST_BYTES = 128;

export interface Ranking {
  /** An unsigned number of 32 bits. */
  rankOf(key: Uint8Array): number;
  /** What an entry adds to `CopiedMap.bytes`. */
  bytesOf(key: Uint8Array, value: Uint8Array): number;
}

/** Some entries, in any order. They are borrowed until the next part. */
export interface PartEntries {
  readonly length: number;
  keys(): Iterable<number>;
  at(place: number): CommittedEntry;
}

export interface CopiedMap {
  readonly name: string;
  readonly changedAt: number;
  readonly length: number;
  readonly bytes: number;
  /** Each part has higher ranks than the one before it. Undefined is a pause. */
  parts(): Generator<PartEntries | undefined, void, undefined>;
}

/** The ranks `from` to `to`, exclusive, and the size of their entries. */
interface Span {
  readonly from: number;
  readonly to: number;
  bytes: number;
}

interface Part extends Span {
  /** The slot, the version and the length of each block. */
  readonly blocks: number[];
  count: number;
}

interface RankedEntry extends CommittedEntry {
  readonly rank: number;
}

type Steps<T> = Generator<undefined, T, undefined>;

export class RankedCopy {
  readonly #pages: Pages;
  readonly #partBytes: number;
  readonly #parts = new Set<Part>();
  /** The open blocks, and the part that is being read. New memory for each would burden V8. */
  readonly #open: Block[] = [];
  #read = new Block(0);
  #stepBytes = 0;

  constructor(pages: Pages, cacheBytes: number) {
    this.#pages = pages;
    this.#partBytes = Math.min(PART_BYTES, Math.max(cacheBytes, BLOCK_BYTES));
  }

  /**
   * @param version - It must stay until the last step.
   * @throws {NoRoomError}
   */
  *copy(name: string, version: MapVersion, { rankOf, bytesOf }: Ranking): Steps<CopiedMap> {
    let bytes = 0;
    function* ranked(pages: Pages): Generator<RankedEntry, void, undefined> {
      for (const { key, value, txId } of entriesIn(pages, version.root)) {
        bytes += bytesOf(key, value);
        yield { rank: rankOf(key), key, value, writtenAt: txId.seqno };
      }
    }
    const parts = yield* this.#deal(ranked(this.#pages), { from: 0, to: RANKS, bytes: version.bytes });
    return { name, changedAt: version.changedAt, length: version.size, bytes, parts: () => this.#readAll(parts) };
  }

  /** Frees all blocks. */
  release(): void {
    for (const part of this.#parts) this.#free(part);
  }

  *#deal(entries: Iterable<RankedEntry>, { from, to, bytes }: Span): Steps<Part[]> {
    const width = Math.ceil((to - from) / Math.min(PARTS_MAX, Math.ceil(bytes / this.#partBytes)));
    const targets = Array.from({ length: Math.ceil((to - from) / width) }, (_, index) => {
      const first = from + index * width;
      const part: Part = { from: first, to: Math.min(first + width, to), blocks: [], count: 0, bytes: 0 };
      this.#parts.add(part);
      this.#open[index] ??= new Block(BLOCK_BYTES);
      return { part, block: this.#open[index] };
    });
    for (const entry of entries) {
      const { part, block } = targets[Math.floor((entry.rank - from) / width)] ?? outOfRange();
      const length = HEAD_BYTES + entry.key.length + entry.value.length;
      const target = length > BLOCK_BYTES ? new Block(length) : block;
      if (target.length + length > target.bytes.length) this.#store(part, target);
      target.add(entry);
      if (target !== block) this.#store(part, target);
      part.count += 1;
      if (this.#endsStep(Math.max(length, ENTRY_COST_BYTES))) yield;
    }
    for (const { part, block } of targets) if (this.#endsStep(this.#store(part, block))) yield;
    const parts: Part[] = [];
    for (const { part } of targets) {
      const isFine = part.bytes <= OVERSIZE * this.#partBytes || part.count === 1 || part.to - part.from === 1;
      parts.push(...(isFine ? [part] : yield* this.#deal(this.#entriesOf(part), part)));
      if (!isFine) this.#free(part);
    }
    return parts.filter(({ count }) => count > 0);
  }

  /** Empties the block. @returns how many bytes it had. */
  #store(part: Part, block: Block): number {
    const { length } = block;
    if (length === 0) return 0;
    const { slot, version } = this.#pages.createLoose(block.bytes.subarray(0, length));
    part.blocks.push(slot, version, length);
    part.bytes += length;
    block.length = 0;
    if (this.#pages.cache.isStuck) throw new NoRoomError("the disk refuses the pages that a snapshot needs");
    return length;
  }

  *#entriesOf(part: Part): Generator<RankedEntry, void, undefined> {
    for (const [ref, length] of blocksOf(part)) {
      const block = new Block(length);
      block.append(this.#pages.copyOf(ref, length));
      for (const place of block.keys()) yield block.at(place);
    }
  }

  *#readAll(parts: readonly Part[]): Generator<PartEntries | undefined, void, undefined> {
    for (const part of parts) {
      if (this.#read.bytes.length < part.bytes) this.#read = new Block(Math.ceil(1.1 * part.bytes));
      const read = this.#read;
      read.length = 0;
      for (const [ref, length] of blocksOf(part)) {
        read.append(this.#pages.copyOf(ref, length));
        // Bytes are read much faster than entries are dealt out.
        if (this.#endsStep(length / 4)) yield undefined;
      }
      yield { length: part.count, keys: () => read.keys(), at: (place) => read.at(place) };
    }
  }

  #free(part: Part): void {
    for (const [ref, length] of blocksOf(part)) this.#pages.freeLoose(ref, length);
    this.#parts.delete(part);
  }

  #endsStep(bytes: number): boolean {
    this.#stepBytes += bytes;
    if (this.#stepBytes < STEP_BYTES) return false;
    this.#stepBytes = 0;
    return true;
  }
}

function* blocksOf({ blocks }: Part): Generator<[PageRef, number], void, undefined> {
  for (let index = 0; index < blocks.length; index += 3)
    yield [{ slot: blocks[index] ?? 0, version: blocks[index + 1] ?? 0 }, blocks[index + 2] ?? 0];
}

function outOfRange(): never {
  throw new RangeError("a rank has 32 bits");
}

/** Entries in memory. The place of an entry is where it begins. */
class Block {
  readonly bytes: Uint8Array;
  readonly #data: DataView;
  length = 0;

  constructor(capacity: number) {
    this.bytes = new Uint8Array(capacity);
    this.#data = new DataView(this.bytes.buffer);
  }

  add({ rank, key, value, writtenAt }: RankedEntry): void {
    this.#data.setUint32(this.length, rank);
    this.#data.setUint32(this.length + 4, key.length);
    this.#data.setUint32(this.length + 8, value.length);
    this.#data.setFloat64(this.length + 12, writtenAt);
    this.length += HEAD_BYTES;
    this.append(key);
    this.append(value);
  }

  append(bytes: Uint8Array): void {
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  *keys(): Generator<number, void, undefined> {
    const data = this.#data;
    for (let at = 0; at < this.length; at += HEAD_BYTES + data.getUint32(at + 4) + data.getUint32(at + 8)) yield at;
  }

  at(place: number): RankedEntry {
    const data = this.#data;
    const valueAt = place + HEAD_BYTES + data.getUint32(place + 4);
    return {
      rank: data.getUint32(place),
      key: this.bytes.subarray(place + HEAD_BYTES, valueAt),
      value: this.bytes.subarray(valueAt, valueAt + data.getUint32(place + 8)),
      writtenAt: data.getFloat64(place + 12),
    };
  }
}

/** The disk takes no more pages, so the copy would fill the memory. Try again later. */
export class NoRoomError extends Error {
  override readonly name = "NoRoomError";
}
