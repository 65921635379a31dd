/** Finds and reads the chunk files of a node, in its ledger and in the folders of its archives. */
import { basename, join } from "node:path";
import { LedgerError, type LedgerFile } from "@sealane/ledger";
import { ledgerFile, readArchiveNote, unlessMissing } from "@sealane/ledger/files";
import {
  aroundBadSectors,
  type CopyFile,
  type EntrySource,
  fileCopies,
  isRefusal,
  withJoinedPieces,
} from "@sealane/ledger/internal";
import { type ChunkName, chunkNamed, LEDGER_FOLDER, PREFIX } from "@sealane/ledger/names/internal";
import type { DataDir } from "../directory/data-dir.js";
import { type ArchiveStore, storeOf } from "../past/archive.js";
import { Patience } from "../past/patience.js";

export interface OwnChunk extends ChunkName {
  readonly folder: string;
}

/** The bytes of a file, with zeros where the disk has refused them. */
export interface Content {
  readonly bytes: Uint8Array;
  readonly isReadable: boolean;
}

const ARCHIVED = [PREFIX.chunk, LEDGER_FOLDER + PREFIX.chunk, LEDGER_FOLDER + PREFIX.tail];

export class OwnChunks {
  readonly #dataDir: DataDir;
  /** An archive may hang. */
  readonly #patience: Patience;

  constructor(dataDir: DataDir) {
    this.#dataDir = dataDir;
    this.#patience = new Patience(dataDir.environment.clock, true);
  }

  /**
   * @param from - Archives are listed only if the ledger begins after this entry.
   * @returns the chunks in their order, with one file for each first entry.
   */
  async list(from: number): Promise<OwnChunk[]> {
    const { disk, ledgerPath, attestation } = this.#dataDir;
    const byFirst = new Map<number, OwnChunk>();
    const add = (folder: string, names: readonly string[], below: number): void => {
      for (const chunk of names.flatMap((name) => chunkNamed(name) ?? [])) {
        const isNewer = byFirst.get(chunk.first)?.committed !== true;
        if (isNewer && (folder === ledgerPath || (chunk.last ?? below) < below))
          byFirst.set(chunk.first, { ...chunk, folder });
      }
    };
    // One listing may lack a file that is renamed meanwhile.
    add(ledgerPath, [...(await disk.list(ledgerPath)), ...(await disk.list(ledgerPath))], 0);
    const first = [...byFirst.keys()].reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
    // The host of an attested node must not choose which folders of the machine it uses.
    const note = from < first && attestation === undefined ? await readArchiveNote(ledgerPath, disk) : undefined;
    for (const folder of note?.folders.toReversed() ?? [])
      add(folder, (await this.#patience.run(() => disk.list(folder).catch(unlessMissing))) ?? [], first);
    return [...byFirst.values()].sort((a, b) => a.first - b.first);
  }

  /** @throws if the file is gone, or if the failure may pass. */
  read(folder: string, name: string): Promise<Content> {
    const { disk, ledgerPath } = this.#dataDir;
    const read = () => contentOf(this.#dataDir, () => ledgerFile(disk, join(folder, name), name));
    return folder === ledgerPath ? read() : this.#patience.run(read);
  }

  /** @param isIncluded - Chooses among the chunks and the copies that were set aside. */
  inLedger(name: string, isIncluded: (name: string) => boolean): EntrySource {
    const { disk, ledgerPath } = this.#dataDir;
    const copy = (each: string): CopyFile => ({
      name: each,
      bytes: async () => (await this.read(ledgerPath, each)).bytes,
    });
    return fileCopies(name, async () => (await disk.list(ledgerPath)).filter(isIncluded).map(copy));
  }

  /** A backup, a folder of chunks, or the directory of another node. */
  inArchive(given: string | ArchiveStore): EntrySource {
    const store = storeOf(this.#dataDir, given);
    const copy = (file: LedgerFile): CopyFile => ({
      name: basename(file.name),
      bytes: async () => (await this.#patience.run(() => contentOf(this.#dataDir, async () => file))).bytes,
    });
    return fileCopies(store.location, async () => {
      const files = await this.#patience.run(() => store.list(ARCHIVED));
      if (files.length === 0) throw new LedgerError("not-found", "it has no ledger files");
      return withJoinedPieces(files).map(copy);
    });
  }
}

async function contentOf(dataDir: DataDir, open: () => Promise<LedgerFile>): Promise<Content> {
  let isReadable = true;
  const onRefused = async (): Promise<void> => {
    await dataDir.requireReadable();
    isReadable = false;
  };
  const file = await open().catch(async (error: unknown) => {
    if (!isRefusal(error)) throw error;
    await onRefused();
  });
  const bytes = file ? await aroundBadSectors(file, onRefused).read(0, file.size) : new Uint8Array();
  return { bytes, isReadable };
}
