/** One place with old chunks: a folder of chunks, a backup, or the directory of another node. */
import { join } from "node:path";
import { LedgerError } from "@sealane/ledger";
import { type FileStore, type FinishedChunk, finishedChunk, readChunk } from "@sealane/ledger/backup";
import { directoryStore, type LocalDisk } from "@sealane/ledger/files";
import { LEDGER_FOLDER, NODE_FILES, PREFIX } from "@sealane/ledger/names/internal";
import { BoundedMap } from "../../base/bounded-map.js";
import type { DataDir } from "../directory/data-dir.js";
import type { Clock } from "../shared/clock.js";
import type { Environment } from "../shared/environment.js";
import type { Problems } from "../shared/problems.js";
import { Patience } from "./patience.js";

/** A question that finds no chunk lists the place again, but not more often than this, in ms. */
const LISTED_MS_MIN = 1_000;
/** A place that shows no change is listed again after this many ms. A bucket shows none. */
const LISTED_MS_MAX = 60_000;
/** This many damaged chunks are remembered. One is enough to end what the node counts as held. */
const DAMAGED_MAX = 16;

export type ArchiveStore = Pick<FileStore, "location" | "list">;

/** Whether these bytes are the entry that was committed at this seqno. */
export type EntryCheck = (bytes: Uint8Array, seqno: number) => boolean;

export function storeOf(dataDir: DataDir, given: string | ArchiveStore): ArchiveStore {
  return typeof given === "string" ? directoryStore(given, dataDir.diskFor(given)) : given;
}

export class Archive {
  readonly name: string;
  readonly #store: ArchiveStore;
  readonly #disk: LocalDisk;
  readonly #problems: Problems;
  readonly #isCommitted: EntryCheck;
  readonly #isFolder: boolean;
  readonly #clock: Clock;
  readonly #patience: Patience;
  #chunks: readonly FinishedChunk[] = [];
  #sound: readonly FinishedChunk[] = [];
  /** By the name of a chunk: an entry of it that did not open. */
  readonly #damaged = new BoundedMap<string, number>(DAMAGED_MAX);
  #listing: Promise<void> | undefined;
  /** When the last listing began. */
  #listedMs = Number.NEGATIVE_INFINITY;
  /** Differs after a file has come or gone. */
  #changes: string | undefined;

  /** @param disk - Shows whether a folder has changed. */
  constructor(
    store: ArchiveStore,
    { disk, clock }: Pick<Environment, "disk" | "clock">,
    problems: Problems,
    isCommitted: EntryCheck,
  ) {
    this.name = store.location;
    this.#store = store;
    this.#disk = disk;
    this.#problems = problems;
    this.#isCommitted = isCommitted;
    this.#isFolder = !/^[a-z0-9]+:\/\//.test(store.location);
    this.#clock = clock;
    this.#patience = new Patience(clock, this.#isFolder);
  }

  get isEmpty(): boolean {
    return this.#chunks.length === 0;
  }

  /** The chunks in which no damage is known. The array is another one after each change. */
  get sound(): readonly FinishedChunk[] {
    return this.#sound;
  }

  /** Notices files that have come, gone or been fixed. @param movedMs - When chunks last came. */
  async look(movedMs: number): Promise<void> {
    const changes = this.#isFolder
      ? await this.#patience.run(() => changesOf(this.#disk, this.name)).catch(() => "")
      : "";
    const hasChanged = changes !== this.#changes;
    this.#changes = changes;
    await this.#list(hasChanged ? this.#clock.nowMs() : Math.max(movedMs, this.#clock.nowMs() - LISTED_MS_MAX));
    if (!this.#isFolder && !hasChanged && this.#listedMs < this.#clock.nowMs() - LISTED_MS_MIN) return; // Requests cost money.
    for (const at of [...this.#damaged.values()]) await this.read(at, at, 1, movedMs).catch(() => {}); // It was told.
  }

  async chunkWith(seqno: number, movedMs: number): Promise<FinishedChunk | undefined> {
    const find = () => this.#chunks.find(({ first, last }) => first <= seqno && seqno <= last);
    if (find() === undefined) await this.#list(Math.max(movedMs, this.#clock.nowMs() - LISTED_MS_MIN));
    return find();
  }

  /** @returns no entries if the archive lacks the first one. @throws why it cannot be read. */
  async read(from: number, through: number, bytesMax: number, movedMs: number): Promise<Uint8Array[]> {
    const listed = await this.chunkWith(from, movedMs);
    if (listed === undefined) return [];
    return this.#read(listed, from, through, bytesMax).catch(async (cause: unknown) => {
      // The file may be gone, or another one may have its name now.
      await this.#list(cause instanceof LedgerError ? this.#clock.nowMs() - LISTED_MS_MIN : this.#clock.nowMs());
      const chunk = await this.chunkWith(from, movedMs);
      if (chunk === undefined) return [];
      if (chunk.file.size === listed.file.size) throw cause;
      return this.#read(chunk, from, through, bytesMax);
    });
  }

  async #read(chunk: FinishedChunk, from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
    const note = (isSound: boolean): void => {
      const known = this.#damaged.get(chunk.name);
      if (isSound ? known !== from : known !== undefined) return;
      if (isSound) this.#damaged.delete(chunk.name);
      else this.#damaged.set(chunk.name, from);
      this.#sort();
    };
    try {
      const entries = await readChunk(chunk, from, through, bytesMax);
      const [first = new Uint8Array()] = entries;
      if (!this.#isCommitted(first, from))
        throw new LedgerError("corrupt", `entry ${from} in ${chunk.name} is damaged, or belongs to another ledger`);
      note(true);
      return entries;
    } catch (error) {
      if (error instanceof LedgerError) note(false);
      throw error;
    }
  }

  /** Lists the place unless that was begun after `sinceMs`. A failure goes to the log. */
  async #list(sinceMs: number): Promise<void> {
    while (this.#listing !== undefined) await this.#listing;
    if (this.#listedMs > sinceMs) return;
    this.#listedMs = this.#clock.nowMs();
    this.#listing = this.#problems.watch(`use the archive ${this.name}`, this.#find()).then((chunks = []) => {
      this.#chunks = chunks;
      this.#listing = undefined;
      this.#sort();
    });
    await this.#listing;
  }

  #sort(): void {
    this.#sound = this.#chunks.filter(({ name }) => !this.#damaged.has(name));
  }

  async #find(): Promise<FinishedChunk[]> {
    const patience = this.#patience;
    const files = await patience.run(() => this.#store.list([PREFIX.chunk, LEDGER_FOLDER + PREFIX.chunk]));
    const chunks = files.flatMap((file) => {
      const read: typeof file.read = (...range) => patience.run(() => file.read(...range));
      return finishedChunk({ name: file.name, size: file.size, read }) ?? [];
    });
    if (chunks.length > 0) return chunks;
    throw new Error("it has no files ledger_….committed. Check its name, and that it is mounted");
  }
}

async function changesOf(disk: LocalDisk, folder: string): Promise<string> {
  const changesIn = (path: string) => disk.status(path).then(({ ino, mtimeMs }) => `${ino} ${mtimeMs}`, String);
  return `${await changesIn(folder)} ${await changesIn(join(folder, NODE_FILES.ledger))}`;
}
