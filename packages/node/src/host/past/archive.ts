/** One place with old chunks: a folder of chunks, a backup, or the directory of another node. */
import { type FileStore, type FinishedChunk, finishedChunk } from "@sealane/ledger/backup";
import { nowMs } from "../shared/clock.js";
import type { Problems } from "../shared/problems.js";

/** A question that finds no chunk lists the place again, but not more often than this, in ms. */
const LISTED_MS_MIN = 1_000;
/** A bucket or a mounted folder may hang. Nobody waits for it for longer than this, in ms. */
const ANSWER_MS_MAX = 30_000;

export type ArchiveStore = Pick<FileStore, "location" | "list">;

export class Archive {
  readonly name: string;
  readonly #store: ArchiveStore;
  readonly #problems: Problems;
  #chunks: readonly FinishedChunk[] = [];
  #listing: Promise<void> | undefined;
  /** When the last listing began. */
  #listedMs = Number.NEGATIVE_INFINITY;

  constructor(store: ArchiveStore, problems: Problems) {
    this.name = store.location;
    this.#store = store;
    this.#problems = problems;
  }

  /** As last listed. The array is another one after each listing. */
  get chunks(): readonly FinishedChunk[] {
    return this.#chunks;
  }

  /** Lists the place unless that was begun after `sinceMs`. A failure goes to the log. */
  async list(sinceMs: number): Promise<void> {
    while (this.#listing !== undefined) await this.#listing;
    if (this.#listedMs > sinceMs) return;
    this.#listedMs = nowMs();
    this.#listing = this.#problems.watch(`use the archive ${this.name}`, this.#find()).then((chunks = []) => {
      this.#chunks = chunks;
      this.#listing = undefined;
    });
    await this.#listing;
  }

  /** @param changedMs - When chunks last moved here. */
  async chunkWith(seqno: number, changedMs: number): Promise<FinishedChunk | undefined> {
    const find = () => this.#chunks.find(({ first, last }) => first <= seqno && seqno <= last);
    if (find() === undefined) await this.list(Math.max(changedMs, nowMs() - LISTED_MS_MIN));
    return find();
  }

  async #find(): Promise<FinishedChunk[]> {
    const files = await inTime(this.#store.list(["ledger_", "ledger/ledger_"]));
    const chunks = files.flatMap((file) => finishedChunk(file) ?? []);
    if (chunks.length > 0) return chunks;
    throw new Error("it has no files ledger_….committed. Check its name, and that it is mounted");
  }
}

/** @throws what `work` throws, or an error when it takes too long. */
export async function inTime<T>(work: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error("it does not answer")), ANSWER_MS_MAX).unref();
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}
