/** The one interface to wherever backups and published logs are kept. */
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { LEDGER_FOLDER, PREFIX, SNAPSHOTS_FOLDER } from "../names.js";
import { withJoinedPieces } from "./pieces.js";
import type { BackupPlace } from "./place.js";

/** Files by their names, such as `tile/0/017`. `openStore` of `@sealane/operate` opens one. */
export interface FileStore {
  /** What it was opened with, such as `/mnt/backup` or `s3://BUCKET/PREFIX`. */
  readonly location: string;
  /**
   * Lists the files whose names begin with one of the prefixes, and have no `/` after it. Reading a
   * listed file that is gone throws an error with the code `ENOENT`.
   */
  list(prefixes: readonly string[]): Promise<LedgerFile[]>;
  /** @returns at most the first `bytesMax` bytes, or undefined if there is no such file. */
  read(name: string, bytesMax: number): Promise<Uint8Array | undefined>;
  /**
   * Writes or replaces a file. It appears under its name when it is complete and durable.
   * @param content - Several processes may copy the same `LedgerFile` at the same time.
   * @param headers - What a bucket sends with the file.
   */
  write(name: string, content: Uint8Array | LedgerFile, headers?: FileHeaders): Promise<void>;
  /** Succeeds if the file is gone already. */
  remove(name: string): Promise<void>;
  /** Removes a folder with its files. Succeeds if it is gone already. */
  removeFolder(name: string): Promise<void>;
  /**
   * Names the store, and then each folder above it. So a store is inside another one if its names
   * include the first name of that one.
   */
  locate(): Promise<string[]>;
  /** Makes the calls fail that still wait for a server, so that the process can end. */
  abort?(): void;
}

export interface FileHeaders {
  readonly contentType?: string;
  readonly cacheControl?: string;
}

/** Chunks and snapshots at the top show that the store serves as something else. */
const PREFIXES = [
  ...[PREFIX.checkpoint, PREFIX.chunk, PREFIX.snapshot],
  ...[LEDGER_FOLDER + PREFIX.chunk, LEDGER_FOLDER + PREFIX.tail, SNAPSHOTS_FOLDER + PREFIX.snapshot],
];
/** The form of all names in a backup. Another one could lead out of a directory. */
const NAME = /^(ledger\/|snapshots\/)?[a-z]+_[0-9a-z._-]+$/;

/** The backup in a store. The directory of a node has the same folders. */
export function backupPlace(store: Pick<FileStore, "list" | "write" | "remove">): BackupPlace {
  return {
    files: async () => withJoinedPieces(await store.list(PREFIXES)),
    async write(file) {
      if (!NAME.test(file.name))
        throw new LedgerError("bad-file-name", `a backup has no file with the name ${file.name}`);
      await store.write(file.name, file);
    },
    remove: (name) => store.remove(name),
  };
}
