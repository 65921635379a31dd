/**
 * A place for the backups of one service: a directory, or a prefix in an object store
 * (docs/spec/ledger.md §1.5).
 *
 * A name says which entries a file has, and every node has the same bytes for them. So no file ever
 * changes, and runs that overlap write the same. A tail gives way to a longer one, or to its chunk.
 *
 * All of it is as the nodes store it. Private maps are encrypted, and no secret is among the files.
 */

import { errorCode } from "@sealane/wire";
import { asOpenChunk } from "../chunks/chunk-walk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import {
  chunkNamed,
  LEDGER_FOLDER,
  openChunkName,
  parseCheckpointName,
  parsePieceName,
  parseSnapshotName,
  SNAPSHOTS_FOLDER,
  type SnapshotName,
} from "../names.js";

/** Where a backup is. `read` throws an error with the code `ENOENT` for a file that is gone. */
export interface BackupPlace {
  /** All files, with names such as `ledger/ledger_1-20.committed`. */
  files(): Promise<readonly LedgerFile[]>;
  /**
   * Writes a whole file. It appears under its name when it is complete and durable. If another run
   * writes the same file at the same time, either may win.
   */
  write(file: LedgerFile): Promise<void>;
  /** Removes a file. Succeeds if it is gone already. */
  remove(name: string): Promise<void>;
}

/** A file with the entries `first` to `last`. */
export interface Stretch {
  readonly name: string;
  readonly first: number;
  readonly last: number;
}

/** What the names in a place say. */
export interface PlaceNames {
  /** Oldest first. */
  readonly chunks: readonly Stretch[];
  /** Only the last one counts. Runs that were interrupted may have left others. */
  readonly tails: readonly Stretch[];
  /** The pieces of tails that no reader needs, or that follow a lost one. */
  readonly pieces: readonly Stretch[];
  /** Oldest first. */
  readonly snapshots: readonly SnapshotName[];
  /** The seqnos of the checkpoints, oldest first. */
  readonly checkpoints: readonly number[];
  /** The last entries of the tails that were verified, oldest first. */
  readonly ends: readonly number[];
}

/** Sorts the names of files in a place. Names that are not part of a backup are skipped. */
export function readNames(names: readonly string[]): PlaceNames {
  const chunks: Stretch[] = [];
  const tails: Stretch[] = [];
  const pieces: Stretch[] = [];
  const snapshots: SnapshotName[] = [];
  const checkpoints: number[] = [];
  const ends: number[] = [];
  for (const name of names) {
    const checkpoint = parseCheckpointName(name);
    if (checkpoint !== undefined) (checkpoint.isEnd ? ends : checkpoints).push(checkpoint.seqno);
    if (name.startsWith(SNAPSHOTS_FOLDER)) {
      const snapshot = parseSnapshotName(name.slice(SNAPSHOTS_FOLDER.length));
      if (snapshot?.committed === true) snapshots.push(snapshot);
    }
    if (!name.startsWith(LEDGER_FOLDER)) continue;
    const short = name.slice(LEDGER_FOLDER.length);
    const chunk = chunkNamed(short);
    if (chunk?.committed && chunk.last !== undefined) chunks.push({ name, first: chunk.first, last: chunk.last });
    const piece = parsePieceName(name);
    if (piece !== undefined) (piece.offset === 0 ? tails : pieces).push({ name, first: piece.first, last: piece.last });
  }
  return {
    chunks: chunks.sort((a, b) => a.first - b.first),
    tails: tails.sort((a, b) => a.first - b.first || a.last - b.last),
    pieces,
    snapshots: snapshots.sort((a, b) => a.seqno - b.seqno),
    checkpoints: checkpoints.sort((a, b) => a - b),
    ends: ends.sort((a, b) => a - b),
  };
}

/** A run writes a checkpoint after its entries. So the backup has once reached that far. */
export function lastCheckpoint(files: readonly LedgerFile[]): number {
  const { checkpoints, ends } = readNames(files.map(({ name }) => name));
  return Math.max(checkpoints.at(-1) ?? 0, ends.at(-1) ?? 0);
}

/** The tail that continues the chunks. */
export function currentTail({ chunks, tails }: PlaceNames): Stretch | undefined {
  const next = (chunks.at(-1)?.last ?? 0) + 1;
  return tails.findLast(({ first }) => first === next || chunks.length === 0);
}

/** The ledger and the snapshots in a place, as in the directory of a node. */
export interface BackupContents {
  readonly ledger: LedgerSource;
  readonly snapshots: LedgerSource;
}

/**
 * Opens a backup for readers such as `verifyLedger`.
 * @example
 * const { ledger, snapshots } = backupContents(backupDirectory("/mnt/backup"));
 * const result = await verifyLedger(ledger, { suite, snapshots, serviceCertificate });
 */
export function backupContents(place: Pick<BackupPlace, "files">): BackupContents {
  return {
    ledger: {
      async files() {
        const files = await place.files();
        const names = readNames(files.map(({ name }) => name));
        const tail = currentTail(names);
        return files.flatMap((file) => {
          if (file.name === tail?.name) return [followed(place, file, tail)];
          return names.chunks.some(({ name }) => name === file.name)
            ? [renamed(file, file.name.slice(LEDGER_FOLDER.length))]
            : [];
        });
      },
    },
    snapshots: {
      async files() {
        // In an object store, anyone who can write chooses the names, such as "snapshots/../x".
        const files = await filesIn(place, SNAPSHOTS_FOLDER).files();
        return files.filter(({ name }) => parseSnapshotName(name)?.committed === true);
      },
    },
  };
}

/**
 * A tail as an open chunk. A backup that runs meanwhile replaces the tail with a longer one, or
 * with its chunk. Both begin with the same entries.
 */
function followed(place: Pick<BackupPlace, "files">, listed: LedgerFile, tail: Stretch): LedgerFile {
  let file = listed;
  async function read(offset: number, length: number, into?: Uint8Array): Promise<Uint8Array> {
    const tried = file;
    try {
      return await tried.read(offset, Math.max(0, Math.min(length, listed.size - offset)), into);
    } catch (error) {
      if (errorCode(error) !== "ENOENT") throw error;
      const files = await place.files();
      const { chunks, tails } = readNames(files.map(({ name }) => name));
      const longest = [...tails, ...chunks].findLast(({ first, last }) => first === tail.first && last >= tail.last);
      const next = files.find(({ name }) => name === longest?.name);
      if (next === undefined || next.name === tried.name) throw error;
      file = next;
      return read(offset, length, into);
    }
  }
  const own = renamed(listed, openChunkName(tail.first));
  // The header of the tail itself stays as it is, so that the verifier checks it.
  const replaced = asOpenChunk({ ...own, read });
  return {
    ...own,
    read: (offset, length, into) =>
      own.read(offset, length, into).catch((error: unknown) => {
        if (errorCode(error) !== "ENOENT") throw error;
        return replaced.read(offset, length, into);
      }),
  };
}

/** The files in one folder of a place, without its name. */
export function filesIn(place: Pick<BackupPlace, "files">, folder: string): LedgerSource {
  return {
    async files() {
      const files = (await place.files()).filter(({ name }) => name.startsWith(folder));
      return files.map((file) => renamed(file, file.name.slice(folder.length)));
    },
  };
}

/** The same file under another name. */
export function renamed(file: LedgerFile, name: string): LedgerFile {
  return {
    name,
    size: file.size,
    read: (offset, length, into) => file.read(offset, length, into),
    locate: async () => file.locate?.(),
  };
}
