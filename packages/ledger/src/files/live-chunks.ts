/**
 * Shows the chunks of a directory as they were at one moment, while a node continues to write
 * (docs/spec/ledger.md §1.7). The node appends to a chunk, finishes it and renames it, and
 * `archiveBelow` moves it. None of that changes an entry or its offset. So a reader finds a chunk
 * again by its first entry, and keeps only the size and the header that it saw first.
 *
 * No file stays open, because a ledger has thousands of chunks.
 */

import { basename, join } from "node:path";
import { performance } from "node:perf_hooks";
import { setTimeout } from "node:timers";
import { errorCode } from "@sealane/wire";
import { asOpenChunk, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { scanTail } from "../chunks/scan.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { chunkNamed, NODE_FILES, PREFIX } from "../names.js";
import { readArchiveNote } from "./archive-note.js";
import { type Disk, type DiskFile, unlessMissing, withFile } from "./disk.js";
import type { LocalDisk } from "./node-disk.js";

/** A node that has not finished its write after this long is dead, or its disk is full. */
const WRITE_MS_MAX = 5_000;
const LOOK_EVERY_MS = 5;
/** A chunk is renamed once, and archived once. The rest is room for a rollback. */
const SEARCHES_MAX = 4;
/** A listing is repeated only if all of its chunks have left the directory meanwhile. */
const LISTINGS_MAX = 10;

/** The part of a node's clock by which a reader waits for the rest of a write. */
export interface ReaderClock {
  fineMs(): number;
  timeOfDayMs(): number;
  after(delayMs: number, run: () => void, holdsProcess: true): unknown;
}

const systemClock: ReaderClock = {
  fineMs: () => performance.now(),
  timeOfDayMs: () => Date.now(),
  after: (delayMs, run) => setTimeout(run, delayMs),
};

/**
 * Lists the files whose names begin with `ledger_`, the chunks in their order.
 * @param from - Leaves out the chunks that are known to end before this entry.
 */
export async function liveChunks(disk: Disk, directory: string, clock = systemClock, from = 0): Promise<LedgerFile[]> {
  for (let listings = 1; ; listings++) {
    const names = (await listNames(disk, directory)).filter((name) => (chunkNamed(name)?.last ?? from) >= from);
    const files = new Map<string, LedgerFile>();
    // The oldest chunk is committed first, and archived first. So in this order no committed chunk
    // follows another kind, and the archived ones leave no gap.
    for (const name of names.toReversed()) {
      const file = await new MovingFile(disk, directory, name).describe(files.size === 0 ? clock : undefined);
      if (file !== undefined) files.set(file.name, file);
    }
    if (files.size > 0 || names.length === 0 || listings === LISTINGS_MAX) return [...files.values()].reverse();
  }
}

/**
 * A listing may lack a file that is made or renamed meanwhile (readdir(3)). But of two listings,
 * one has each chunk that existed before both. So the first two give the range of the chunks, and
 * the next two fill it. A chunk may be among the result with its old and its new name.
 */
async function listNames(disk: Disk, directory: string): Promise<string[]> {
  const twice = async (): Promise<string[]> =>
    [...(await disk.list(directory)), ...(await disk.list(directory))].filter((name) => name.startsWith(PREFIX.chunk));
  const firstOf = (name: string): number => chunkNamed(name)?.first ?? 0;
  const early = await twice();
  const firsts = early.map(firstOf).filter((first) => first > 0);
  const lowest = firsts.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const highest = firsts.reduce((a, b) => Math.max(a, b), 0);
  const late = (await twice()).filter((name) => firstOf(name) >= lowest && firstOf(name) <= highest);
  const names = [...new Set([...early, ...late])].map((name) => ({ name, first: firstOf(name) }));
  return names.sort((a, b) => a.first - b.first).map(({ name }) => name);
}

class MovingFile {
  readonly #disk: Disk & Partial<LocalDisk>;
  readonly #directory: string;
  #path: string;

  constructor(disk: Disk, directory: string, name: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.#path = `${directory}/${name}`;
  }

  /**
   * @param clock - Give it for the last chunk, which alone can be in the middle of a write.
   * @returns undefined if the file has left the directory, into an archive or in a rollback.
   */
  async describe(clock: ReaderClock | undefined): Promise<LedgerFile | undefined> {
    const listed = basename(this.#path);
    try {
      const file = await (clock === undefined ? this.#look() : this.#lookBetweenWrites(clock));
      return this.#path === `${this.#directory}/${basename(this.#path)}` ? file : undefined;
    } catch (error) {
      // A name that stays, but cannot be opened, is a link that leads nowhere.
      if (errorCode(error) !== "ENOENT" || (await this.#disk.list(this.#directory)).includes(listed)) throw error;
      return undefined;
    }
  }

  /** Half a write looks like the damage of a crash, which the verifier refuses. */
  async #lookBetweenWrites(clock: ReaderClock): Promise<LedgerFile> {
    let file = await this.#look();
    if (chunkNamed(file.name)?.committed !== false || !(await this.#hasNode())) return file;
    const changedMs = (await this.#disk.status?.(this.#path).catch(unlessMissing))?.mtimeMs;
    const untilMs =
      clock.fineMs() + WRITE_MS_MAX - Math.max(0, changedMs === undefined ? 0 : clock.timeOfDayMs() - changedMs);
    while (await endsInWrite(file)) {
      const isLate = clock.fineMs() >= untilMs;
      if (!isLate) await new Promise<void>((resolve) => clock.after(LOOK_EVERY_MS, resolve, true));
      file = await this.#look();
      if (isLate) break;
    }
    return file;
  }

  /** A node keeps the file `occupant` beside its ledger while it runs. */
  async #hasNode(): Promise<boolean> {
    // The directory above may be one that this user cannot list.
    return (await this.#disk.list(join(this.#directory, "..")).catch((): string[] => [])).includes(NODE_FILES.occupant);
  }

  #look(): Promise<LedgerFile> {
    return this.#use(async (opened) => {
      const name = basename(this.#path);
      // The header comes first, because the size is final once the header names a table.
      const header = chunkNamed(name)?.committed === false ? await opened.read(0, CHUNK_HEADER_BYTES) : undefined;
      const size = await opened.size();
      const file: LedgerFile = {
        name,
        size,
        read: (offset, length, into) =>
          this.#use((now) => now.read(offset, Math.max(0, Math.min(length, size - offset)), into)),
        locate: async () => (await this.#disk.locate?.(this.#path))?.[0],
      };
      return header?.every((byte) => byte === 0) === true ? asOpenChunk(file) : file;
    });
  }

  async #use<T>(work: (file: DiskFile) => Promise<T>): Promise<T> {
    for (let searches = 0; ; searches++) {
      try {
        return await withFile(this.#disk, this.#path, work);
      } catch (error) {
        const found = errorCode(error) === "ENOENT" && searches < SEARCHES_MAX ? await this.#search() : undefined;
        if (found === undefined) throw error;
        this.#path = found;
      }
    }
  }

  /** Looks in the order in which a chunk moves: in the directory, and then in its archives. */
  async #search(): Promise<string | undefined> {
    const known = chunkNamed(basename(this.#path));
    if (known === undefined) return undefined;
    const isSame = (name: string): boolean =>
      known.committed ? name === known.name : chunkNamed(name)?.first === known.first;
    const findIn = async (folder: string): Promise<string | undefined> => {
      const name = (await this.#disk.list(folder).catch(unlessMissing))?.find(isSame);
      return name && `${folder}/${name}`;
    };
    let found = await findIn(this.#directory);
    if (found !== undefined) return found;
    for (const folder of (await readArchiveNote(this.#directory, this.#disk)).folders.toReversed())
      found ??= await findIn(folder);
    return found;
  }
}

/** Whether an open chunk has no entry yet, ends with a part of one, or waits for its table. */
async function endsInWrite(file: LedgerFile): Promise<boolean> {
  try {
    const { end } = await scanTail(orderChunks([file]), 0, { durable: 0, isIntact: () => true });
    return end.type !== "whole";
  } catch (error) {
    if (error instanceof LedgerError) return true; // A rollback has cut the file meanwhile.
    throw error;
  }
}
