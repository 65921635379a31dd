/**
 * Sorts more entries of leaves than fit into memory, by their tree and then by their key. It sorts
 * one _run_ at a time in memory, stores the runs, and merges them at the end.
 *
 * A run is a list of blocks. They pass through the cache, and reach the page file only if there is
 * no room for them, so they are encrypted like all pages. A block is freed as soon as it has been
 * read, and the new trees take its slots. It has records in this form:
 *
 *     u32 number of the tree | u32 length of the entry | entry
 */
import { getU32, setU32 } from "@sealane/wire/codec";
import { compareEntries } from "../pages/page.js";
import type { PageRef } from "../pages/page-file.js";
import { BLOCK_BYTES, type Pages } from "../pages/pages.js";

const HEAD_BYTES = 4 + 4;
/** The merge holds one block of each run, and takes as much memory for that as a run has. */
const RUN_BYTES_MAX = 16 * 1024 * 1024;
const RUN_BYTES_MIN = 2 * BLOCK_BYTES;
/** Nothing else happens while a run is sorted. This many records take about a tenth of a second. */
const RUN_RECORDS_MAX = 100_000;
/** This many records take some milliseconds to merge. */
const STEP_RECORDS = 2_048;

/** @param entry - Borrowed for the call. */
export type TakeEntry = (tree: number, entry: Uint8Array) => void;
type TakeRecord = (bytes: Uint8Array, at: number) => void;
type Steps = Generator<undefined, void, undefined>;

export class Sorter {
  readonly #pages: Pages;
  readonly #runBytes: number;
  readonly #runs: Run[] = [];
  /** The records of the next run, and where each one begins. */
  #bytes = new Uint8Array(BLOCK_BYTES);
  #length = 0;
  #starts: number[] = [];

  constructor(pages: Pages) {
    this.#pages = pages;
    const cacheBytes = pages.file?.storage.cacheBytes ?? Number.POSITIVE_INFINITY;
    this.#runBytes = Math.min(RUN_BYTES_MAX, Math.max(RUN_BYTES_MIN, cacheBytes));
  }

  /** @param entry - It is copied. */
  add(tree: number, entry: Uint8Array): void {
    const recordBytes = HEAD_BYTES + entry.length;
    if (this.#length + recordBytes > this.#runBytes || this.#starts.length === RUN_RECORDS_MAX) this.#endRun();
    if (this.#length + recordBytes > this.#bytes.length) {
      const longer = new Uint8Array(Math.min(4 * this.#bytes.length, this.#runBytes));
      longer.set(this.#bytes);
      this.#bytes = longer;
    }
    this.#starts.push(this.#length);
    setU32(this.#bytes, this.#length, tree);
    setU32(this.#bytes, this.#length + 4, entry.length);
    this.#bytes.set(entry, this.#length + HEAD_BYTES);
    this.#length += recordBytes;
  }

  /** Hands out all entries in order. Add nothing afterwards. @throws {LostPageError} */
  *drain(take: TakeEntry): Steps {
    this.#endRun();
    this.#bytes = new Uint8Array(0);
    const runs = this.#runs;
    const mergedMax = Math.floor(this.#runBytes / BLOCK_BYTES);
    while (runs.length > mergedMax) {
      const longer = new Run(this.#pages);
      const count = Math.min(mergedMax, runs.length - mergedMax + 1);
      yield* merge(runs.splice(0, count), (bytes, at) => longer.add(bytes, at));
      runs.push(longer.end());
    }
    yield* merge(runs.splice(0), (bytes, at) =>
      take(getU32(bytes, at), bytes.subarray(at + HEAD_BYTES, endOf(bytes, at))),
    );
  }

  #endRun(): void {
    if (this.#length === 0) return;
    const bytes = this.#bytes;
    const run = new Run(this.#pages);
    for (const at of this.#starts.sort((a, b) => compare(bytes, a, bytes, b))) run.add(bytes, at);
    this.#runs.push(run.end());
    this.#starts = [];
    this.#length = 0;
  }
}

/** Records in order. All are added before the first is read, and each is read once. */
class Run {
  readonly #pages: Pages;
  /** After `end`, the last block comes first. */
  readonly #blocks: (PageRef & { readonly length: number })[] = [];
  /** The block that is being written or read, and the place in it. */
  bytes: Uint8Array = new Uint8Array(BLOCK_BYTES);
  at = 0;

  constructor(pages: Pages) {
    this.#pages = pages;
  }

  add(bytes: Uint8Array, at: number): void {
    const record = bytes.subarray(at, endOf(bytes, at));
    if (this.at + record.length > BLOCK_BYTES) this.#store();
    this.bytes.set(record, this.at);
    this.at += record.length;
  }

  end(): this {
    this.#store();
    this.#blocks.reverse();
    this.bytes = new Uint8Array(0);
    return this;
  }

  /** Goes to the first record, and then to the next one. @returns false after the last. */
  next(): boolean {
    if (this.at < this.bytes.length) this.at = endOf(this.bytes, this.at);
    if (this.at < this.bytes.length) return true;
    const block = this.#blocks.pop();
    if (block === undefined) return false;
    this.bytes = this.#pages.copyOf(block, block.length);
    this.at = 0;
    this.#pages.freeLoose(block, block.length);
    return true;
  }

  #store(): void {
    const { slot, version } = this.#pages.createLoose(this.bytes.subarray(0, this.at));
    this.#blocks.push({ slot, version, length: this.at });
    this.at = 0;
  }
}

function* merge(runs: readonly Run[], take: TakeRecord): Steps {
  // A sorted list is a heap too.
  const heap = runs.filter((run) => run.next()).sort(compareRuns);
  for (let count = 1, least = heap[0]; least !== undefined; count++, least = heap[0]) {
    take(least.bytes, least.at);
    const moved = least.next() ? least : heap.pop();
    if (moved !== undefined && heap.length > 0) replaceTop(heap, moved);
    if (count % STEP_RECORDS === 0) yield;
  }
}

function replaceTop(heap: Run[], run: Run): void {
  let index = 0;
  for (let left = 1; left < heap.length; left = 2 * index + 1) {
    const first = heap[left] ?? run;
    const second = left + 1 < heap.length ? heap[left + 1] : undefined;
    const child = second !== undefined && compareRuns(second, first) < 0 ? second : first;
    if (compareRuns(run, child) <= 0) break;
    heap[index] = child;
    index = child === first ? left : left + 1;
  }
  heap[index] = run;
}

function compareRuns(a: Run, b: Run): number {
  return compare(a.bytes, a.at, b.bytes, b.at);
}

function compare(a: Uint8Array, atA: number, b: Uint8Array, atB: number): number {
  return getU32(a, atA) - getU32(b, atB) || compareEntries(a, atA + HEAD_BYTES, b, atB + HEAD_BYTES);
}

function endOf(bytes: Uint8Array, at: number): number {
  return at + HEAD_BYTES + getU32(bytes, at + 4);
}
