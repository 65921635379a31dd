/**
 * The chunks of a node that has skipped ahead to a snapshot (docs/spec/node.md §9). A ledger has no
 * gap, so they wait under names that readers skip, until the entries after them are fetched:
 *
 *     ledger/ledger_1-22.committed.aside.ignored
 *     ledger/aside_90000.ignored        exists while the chunks before this snapshot are renamed
 */
import { join } from "node:path";
import { type FinishedChunk, finishedChunk } from "@sealane/ledger/backup";
import { ledgerFile, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { ASIDE_SUFFIX, asideMarkName, chunkNamed, parseAsideMark } from "@sealane/ledger/names/internal";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import type { DataDir } from "./data-dir.js";

/** Sets all chunks aside, so that the node resumes from this snapshot. It must be durable. */
export async function setChunksAside(dataDir: DataDir, snapshot: number): Promise<void> {
  await dataDir.checkLately();
  await writeAtomically(join(dataDir.ledgerPath, asideMarkName(snapshot)), [], { disk: dataDir.disk });
  await finishSettingAside(dataDir);
}

/**
 * Continues after a crash. The oldest chunk goes first. So an earlier release, which does not know
 * the mark, finds every acknowledged entry or refuses to start.
 */
export async function finishSettingAside(dataDir: DataDir): Promise<void> {
  const { disk, ledgerPath } = dataDir;
  const names = await dataDir.names("ledger");
  for (const mark of names) {
    const at = parseAsideMark(mark);
    if (at === undefined) continue;
    const snapshots = (await dataDir.names("snapshots")).map(parseSnapshotName);
    // A snapshot ends a chunk, so no entry after it is in these files.
    const isCovered = snapshots.some((name) => name?.committed === true && name.seqno === at);
    const chunks = names.filter((name) => isCovered && firstOf(name) <= at).sort((a, b) => firstOf(a) - firstOf(b));
    for (const name of chunks) {
      await dataDir.checkLately();
      await disk.rename(join(ledgerPath, name), join(ledgerPath, name + ASIDE_SUFFIX)).catch(unlessMissing);
    }
    await disk.syncDirectory(ledgerPath);
    await disk.remove(join(ledgerPath, mark));
    await disk.syncDirectory(ledgerPath);
  }
}

/** The chunks that are aside while a node runs. It reads them as it reads an archive. */
export class AsideChunks {
  readonly location: string;
  readonly #dataDir: DataDir;
  /** By their names in the ledger, oldest first. Only a committed chunk can be read. */
  #files: { readonly name: string; readonly chunk: FinishedChunk | undefined }[] = [];
  #finding: Promise<void> | undefined;

  constructor(dataDir: DataDir) {
    this.#dataDir = dataDir;
    this.location = join(dataDir.ledgerPath, `*${ASIDE_SUFFIX}`);
  }

  get isEmpty(): boolean {
    return this.#files.every(({ chunk }) => chunk === undefined);
  }

  list(): Promise<FinishedChunk["file"][]> {
    return Promise.resolve(this.#files.flatMap(({ chunk }) => chunk?.file ?? []));
  }

  /** Finds the files. No further ones come while the node runs, so this looks only once. */
  find(): Promise<void> {
    this.#finding ??= this.#find().catch((error: unknown) => {
      this.#finding = undefined;
      throw error;
    });
    return this.#finding;
  }

  /** Removes the files whose entries are in the ledger again. */
  async removeFrom(firstOnDisk: number): Promise<void> {
    for (let last = this.#files.at(-1); last && firstOf(last.name) >= firstOnDisk; last = this.#files.at(-1)) {
      await this.#dataDir.disk.remove(this.#pathOf(last.name)).catch(unlessMissing);
      this.#files.pop();
    }
  }

  /** The newest chunk, if it ends with this entry. */
  endingWith(last: number): FinishedChunk | undefined {
    const chunk = this.#files.at(-1)?.chunk;
    return chunk?.last === last ? chunk : undefined;
  }

  /** Gives a chunk its name in the ledger. */
  async restore({ name }: FinishedChunk): Promise<void> {
    const { disk, ledgerPath } = this.#dataDir;
    await disk.rename(this.#pathOf(name), join(ledgerPath, name));
    await disk.syncDirectory(ledgerPath);
  }

  /** Takes back `restore`. */
  async setAside({ name }: FinishedChunk): Promise<void> {
    const { disk, ledgerPath } = this.#dataDir;
    await disk.rename(join(ledgerPath, name), this.#pathOf(name)).catch(unlessMissing);
  }

  /** The file stays where it is, and the node fetches these entries from another one. */
  forget(chunk: FinishedChunk): void {
    this.#files = this.#files.filter((file) => file.chunk !== chunk);
  }

  async #find(): Promise<void> {
    const aside = (await this.#dataDir.names("ledger")).filter((name) => name.endsWith(ASIDE_SUFFIX));
    const names = aside.map((name) => name.slice(0, -ASIDE_SUFFIX.length)).filter(chunkNamed);
    const files = [];
    for (const name of names.sort((a, b) => firstOf(a) - firstOf(b)))
      files.push({ name, chunk: finishedChunk(await ledgerFile(this.#dataDir.disk, this.#pathOf(name), name)) });
    this.#files = files;
  }

  #pathOf(name: string): string {
    return join(this.#dataDir.ledgerPath, name + ASIDE_SUFFIX);
  }
}

/** NaN unless this is the name of a chunk. */
function firstOf(name: string): number {
  return chunkNamed(name)?.first ?? Number.NaN;
}
