/**
 * The snapshots of a node on disk (docs/spec/ledger.md §10.1). The node writes a snapshot and its
 * receipt to a file with a temporary name. When the file is durable, it gets its final name. So a
 * file with its final name is always complete and never changes. A crash leaves only temporary
 * files, which `open` removes. A disk can still damage a file later. `newest` skips such files and
 * reports them.
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { commitProvisional, readWhole, storeWhole } from "../deprecated/whole-files.js";
import { LedgerError } from "../errors.js";
import {
  committedSnapshotName,
  PREFIX,
  parseSnapshotName,
  provisionalSnapshotName,
  SNAPSHOT_DRAFT_SUFFIX,
  type SnapshotName,
  snapshotDraftName,
} from "../names.js";
import type { Disk, DiskFile } from "./disk.js";
import { guarded, unless, withFile } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { writeAtomically } from "./whole-file.js";

/**
 * A growing file is synced each time it has this many new bytes. One sync of gigabytes would delay
 * the syncs of the ledger.
 */
const SYNC_BYTES = 2 * 1024 * 1024;

/** A snapshot file that was skipped, and the reason. */
export interface UnusableSnapshot {
  readonly name: string;
  readonly error: LedgerError;
}

export class SnapshotDirectory {
  readonly #directory: string;
  readonly #disk: Disk;

  private constructor(directory: string, disk: Disk) {
    this.#directory = directory;
    this.#disk = disk;
  }

  /**
   * Opens a directory of snapshots, and creates it if it is missing. Removes temporary files that a
   * crash left. Only one process may have it open.
   * @throws {LedgerError} `storage-failed`.
   * @example
   * const snapshots = await SnapshotDirectory.open("data/snapshots");
   * const file = await snapshots.create(snapshot.seqno);
   * await file.append(snapshot.bytes);
   * await file.append(receipt); // once its evidence is committed
   * await file.keep(evidence.seqno);
   */
  static async open(directory: string, disk: Disk = nodeDisk): Promise<SnapshotDirectory> {
    return guarded("open the snapshots", async () => {
      await disk.makeDirectory(directory);
      const parts = (await disk.list(directory)).filter(
        (name) => name.startsWith(PREFIX.snapshot) && name.endsWith(SNAPSHOT_DRAFT_SUFFIX),
      );
      for (const name of parts) await disk.remove(`${directory}/${name}`);
      return new SnapshotDirectory(directory, disk);
    });
  }

  /** Opens a directory only to read it. Nothing is created or removed. */
  static inspect(directory: string, disk: Disk = nodeDisk): Pick<SnapshotDirectory, "list" | "file"> {
    const names = (): Promise<string[]> => disk.list(directory).catch(unless("ENOENT", []));
    const snapshots = new SnapshotDirectory(directory, disk);
    return {
      list: () => guarded("list the snapshots", async () => orderNames(await names())),
      file: (name) => snapshots.file(name),
    };
  }

  /**
   * Returns all snapshots, oldest first. A provisional one comes before a committed one of the same
   * seqno.
   * @throws {LedgerError} `storage-failed`.
   */
  async list(): Promise<SnapshotName[]> {
    return guarded("list the snapshots", async () => orderNames(await this.#disk.list(this.#directory)));
  }

  /**
   * Starts a new file. It is not listed before `keep`.
   * @param at - The seqno of the snapshot. An unfinished file of the same seqno is replaced.
   * @throws {LedgerError} `storage-failed`.
   */
  async create(at: Seqno): Promise<GrowingSnapshot> {
    return guarded(`write the snapshot at ${at}`, async () => {
      const name = snapshotDraftName(at);
      const path = `${this.#directory}/${name}`;
      if ((await this.#disk.list(this.#directory)).includes(name)) await this.#disk.remove(path);
      return new GrowingSnapshot(this.#disk, this.#directory, at, await this.#disk.open(path, "create"));
    });
  }

  /** Returns the size of a file in bytes. @throws {LedgerError} `not-found`, `storage-failed`. */
  async size(name: string): Promise<number> {
    return this.#with(name, (file) => file.size());
  }

  /**
   * Reads a part of a file, piece by piece. If the file is removed meanwhile, reading continues.
   * @throws {LedgerError} `not-found`, `storage-failed`; `corrupt` when the file is too short.
   */
  async *pieces(name: string, position: number, length: number): AsyncGenerator<Uint8Array, void, undefined> {
    const path = this.#pathOf(name);
    const file = await guarded(`read ${name}`, () => this.#disk.open(path, "read"), true);
    try {
      for (let done = 0; done < length;) {
        const wanted = Math.min(PIECE_BYTES, length - done);
        const piece = await guarded(`read ${name}`, () => file.read(position + done, wanted));
        if (piece.length === 0) throw new LedgerError("corrupt", `${name} ends at offset ${position + done}`);
        yield piece;
        done += piece.length;
      }
    } finally {
      await file.close();
    }
  }

  /**
   * Finds the newest committed snapshot that `use` accepts.
   * @param use - Reads a snapshot. It throws a `LedgerError` if the snapshot cannot be used. Pass
   * `verifySnapshot`.
   * @param range - The first and last seqno to consider. Choose them so that there is no gap
   * between the snapshot and the ledger beside it. Default: all.
   * @returns `found` is the result of `use`, or `undefined` if no snapshot is usable. `unusable`
   * lists the snapshots that were skipped.
   * @throws {LedgerError} `storage-failed` when the directory cannot be listed. A file that cannot
   * be read is skipped.
   * @example
   * const range = { from: seqno(0), to: storage.lastSeqno };
   * const { found } = await snapshots.newest((file) => verifySnapshot(file, options), range);
   */
  async newest<T>(
    use: (file: LedgerFile, name: SnapshotName) => Promise<T>,
    range: { readonly from: number; readonly to: number } = { from: 1, to: Number.MAX_SAFE_INTEGER },
  ): Promise<{ readonly found: T | undefined; readonly unusable: readonly UnusableSnapshot[] }> {
    const unusable: UnusableSnapshot[] = [];
    const fitting = (await this.list()).filter(
      ({ committed, seqno: at }) => committed && at >= range.from && at <= range.to,
    );
    for (const name of fitting.reverse()) {
      try {
        return { found: await use(await this.file(name.name), name), unusable };
      } catch (error) {
        if (!(error instanceof LedgerError)) throw error;
        unusable.push({ name: name.name, error });
      }
    }
    return { found: undefined, unusable };
  }

  /**
   * Removes a snapshot.
   * @throws {LedgerError} `not-found`, `storage-failed`.
   */
  async remove(name: string): Promise<void> {
    const path = this.#pathOf(name);
    const remove = async () => {
      await this.#disk.remove(path);
      await this.#disk.syncDirectory(this.#directory);
    };
    await guarded(`remove ${name}`, remove, true);
  }

  /**
   * Keeps the newest `keep` committed snapshots and removes older ones. Also removes provisional
   * snapshots, except those that are newer than every committed one.
   * @returns The names of the removed files.
   * @throws {RangeError} unless `keep` is an integer of at least 1.
   * @throws {LedgerError} `storage-failed`.
   */
  async prune(keep: number): Promise<string[]> {
    if (!Number.isSafeInteger(keep) || keep < 1)
      throw new RangeError(`at least one snapshot must be kept, not ${keep}`);
    const names = await this.list();
    const committed = names.filter((name) => name.committed);
    const newest = seqno(committed.at(-1)?.seqno ?? 0);
    const old = new Set([
      ...committed.slice(0, -keep),
      ...names.filter((name) => !name.committed && name.seqno <= newest),
    ]);
    for (const { name } of old) await this.remove(name);
    return [...old].map(({ name }) => name);
  }

  /** @deprecated Use `create` and `append`. Keep the file open until you have its receipt. */
  write(
    { seqno: at, bytes }: { readonly seqno: Seqno; readonly bytes: Uint8Array },
    evidenceSeqno: Seqno,
  ): Promise<void> {
    const path = `${this.#directory}/${provisionalSnapshotName(at, evidenceSeqno)}`;
    const options = { disk: this.#disk, draft: `${path}${SNAPSHOT_DRAFT_SUFFIX}` };
    return guarded("write a snapshot", () => writeAtomically(path, bytes, options));
  }

  /** @deprecated Append the receipt to the file that `create` returned, and call `keep`. */
  commit(at: Seqno, evidenceSeqno: Seqno, receipt: Uint8Array): Promise<string> {
    return commitProvisional(this, at, evidenceSeqno, receipt);
  }

  /** @deprecated Use `create`, `append` and `keep`. */
  store(at: Seqno, evidenceSeqno: Seqno, file: Uint8Array): Promise<string> {
    return storeWhole(this, at, evidenceSeqno, [file]);
  }

  /** @deprecated Use `pieces`. */
  read(name: string): Promise<Uint8Array> {
    return readWhole(this, name);
  }

  /** Opens a snapshot for reading. @throws {LedgerError} `not-found`, `storage-failed`. */
  async file(name: string): Promise<LedgerFile> {
    const read = (position: number, length: number) => this.#with(name, (file) => file.read(position, length));
    return { name, size: await this.size(name), read };
  }

  async #with<T>(name: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
    const path = this.#pathOf(name);
    return guarded(`read ${name}`, () => withFile(this.#disk, path, use), true);
  }

  #pathOf(name: string): string {
    if (parseSnapshotName(name) === undefined) throw new LedgerError("not-found", `${name} is not a snapshot`);
    return `${this.#directory}/${name}`;
  }
}

function orderNames(names: readonly string[]): SnapshotName[] {
  const parsed = names.flatMap((name) => parseSnapshotName(name) ?? []);
  return parsed.sort((a, b) => a.seqno - b.seqno || Number(a.committed) - Number(b.committed));
}

const PIECE_BYTES = 1024 * 1024;

/**
 * A snapshot file that is being written. It can be read back and verified before it is kept. End it
 * with `keep` or `discard`. After an error, only `discard` is allowed.
 */
export class GrowingSnapshot implements Pick<LedgerFile, "size" | "read"> {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #file: DiskFile;
  readonly seqno: Seqno;
  #size = 0;
  #syncedSize = 0;

  /** @internal Use `SnapshotDirectory.create`. */
  constructor(disk: Disk, directory: string, at: Seqno, file: DiskFile) {
    this.#disk = disk;
    this.#directory = directory;
    this.seqno = at;
    this.#file = file;
  }

  /** How many bytes were written so far. */
  get size(): number {
    return this.#size;
  }

  /**
   * @param bytes - Must not change until the promise settles.
   * @throws {LedgerError} `storage-failed`.
   */
  async append(bytes: Uint8Array): Promise<void> {
    await guarded(this.#what, async () => {
      await this.#file.write([bytes], this.#size);
      this.#size += bytes.length;
      if (this.#size - this.#syncedSize >= SYNC_BYTES) await this.#sync();
    });
  }

  /** @throws {LedgerError} `storage-failed`. */
  read(position: number, length: number): Promise<Uint8Array> {
    return guarded(`read the snapshot at ${this.seqno}`, () => this.#file.read(position, length));
  }

  /**
   * Gives the file its final name, durably. If a file with this name exists already, that one stays
   * and this one is removed.
   * @param evidenceSeqno - The transaction whose receipt was appended.
   * @returns The name of the file.
   * @throws {LedgerError} `storage-failed`. The file then has its temporary name again, so call
   * `discard`.
   */
  async keep(evidenceSeqno: Seqno): Promise<string> {
    const name = committedSnapshotName(this.seqno, evidenceSeqno);
    await guarded(this.#what, async () => {
      if ((await this.#disk.list(this.#directory)).includes(name)) return this.discard();
      await this.#sync();
      await this.#file.close();
      const path = `${this.#directory}/${name}`;
      await this.#disk.rename(this.#path, path);
      try {
        await this.#disk.syncDirectory(this.#directory);
      } catch (cause) {
        // The caller counts this snapshot as lost, so it must not be listed.
        await this.#disk.rename(path, this.#path);
        throw cause;
      }
    });
    return name;
  }

  /**
   * Removes the file.
   * @throws {LedgerError} `storage-failed`. `SnapshotDirectory.open` will remove the file later.
   */
  async discard(): Promise<void> {
    await guarded(`remove the snapshot at ${this.seqno}`, async () => {
      await this.#file.close();
      await this.#disk.remove(this.#path);
    });
  }

  get #what(): string {
    return `write the snapshot at ${this.seqno}`;
  }

  get #path(): string {
    return `${this.#directory}/${snapshotDraftName(this.seqno)}`;
  }

  async #sync(): Promise<void> {
    await this.#file.sync();
    this.#syncedSize = this.#size;
  }
}
