/**
 * The page file of a node, `pages.cache`. The core reads and writes it in the middle of a turn, so
 * these calls wait for the system. A write only reaches the system's own cache. `sync` waits for
 * the disk, and does so on another thread.
 *
 * The file is made by the first write, so a small ledger has none.
 *
 * A file that has to be built again stays as `pages.cache.old` until that has worked. If the ledger
 * is damaged too, that file has the only copy of some values.
 */

import { join } from "node:path";
import { promisify } from "node:util";
import type { CryptoSuite, PrivateKey } from "@sealane/crypto";
import { LostPageError, PageFile, PageKeys, type PageStorage } from "@sealane/kv/internal";
import type { LedgerSecret } from "@sealane/ledger";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { concatBytes, errorCode, utf8 } from "@sealane/wire";
import { isNoRoom } from "@sealane/wire/internal";
import type { Clock } from "../shared/clock.js";
import type { BlockingDisk } from "../shared/environment.js";
import type { Problems } from "../shared/problems.js";
import type { DataDir } from "./data-dir.js";
import { reserveOf } from "./room.js";

export const PAGES_FILE = NODE_FILES.pages;
const KEY_LABEL = utf8("sealane page file");
const WRITE = `write ${PAGES_FILE}, so its state takes more memory and its next start more time`;
/** The file grows by this much between two looks at the free room. */
const GROWTH_BYTES = 1024 * 1024;
/** The system frees this much in some milliseconds. */
const SHRINK_BYTES_MAX = 16 * 1024 * 1024;
/** Pages, and the blocks of a snapshot, are read into the same memory each time. */
const BUFFER_BYTES = 16 * 1024;

export class NodePages implements PageStorage {
  readonly cacheBytes: number;
  readonly clock: Clock;
  readonly randomBytes: PageStorage["randomBytes"];
  /** Why the store cannot go on, until `discardFrom(0)`. */
  lost: string | undefined;
  onLoss: () => void = () => {};
  readonly #fs: BlockingDisk;
  readonly #suite: CryptoSuite;
  readonly #nodeKey: PrivateKey;
  readonly #file: PageFile;
  #keys: PageKeys | undefined;
  readonly #dataDir: DataDir;
  readonly #path: string;
  readonly #oldPath: string;
  readonly #problems: Problems;
  readonly #buffer = new Uint8Array(BUFFER_BYTES);
  #descriptor: number | undefined;
  /** A file that is of no use stays until it is in the way, in case the start is refused. */
  #isDiscarded = false;
  #isNew = false;
  #isClosed = false;
  /** The file belongs to the machine that has taken the directory. */
  #isTaken = false;
  /** Writes up to here need no look at the free room. */
  #allowedBytes = 0;

  constructor(dataDir: DataDir, suite: CryptoSuite, nodeKey: PrivateKey, cacheBytes: number, problems: Problems) {
    this.#dataDir = dataDir;
    ({ blockingDisk: this.#fs, clock: this.clock } = dataDir.environment);
    this.#path = join(dataDir.path, PAGES_FILE);
    this.#oldPath = join(dataDir.path, NODE_FILES.oldPages);
    this.#problems = problems;
    this.cacheBytes = cacheBytes;
    this.#suite = suite;
    this.#nodeKey = nodeKey;
    this.randomBytes = (length) => suite.randomBytes(length);
    this.#file = new PageFile(this);
    void dataDir.lost.then(() => {
      this.#isTaken = true;
    });
  }

  get key(): PageStorage["key"] {
    if (this.#keys === undefined) throw new TypeError("call `fileFor` before the first page is used");
    return this.#keys;
  }

  /**
   * Derives the secret of the file from two that never change. A quantum computer could find the
   * node key from its certificate, and a removed node knows the first ledger secret. Nobody else
   * has both.
   */
  fileFor(ledgerSecrets: readonly LedgerSecret[]): PageFile {
    if (this.#keys !== undefined) return this.#file;
    const first = ledgerSecrets.reduce((a, b) => (a.from <= b.from ? a : b));
    const nodeKey = this.#suite.exportPrivateKey(this.#nodeKey);
    const both = concatBytes(first.key, nodeKey);
    this.#keys = new PageKeys(this.#suite, this.#suite.hkdfExtract("SHA-256", KEY_LABEL, both));
    for (const bytes of [nodeKey, both]) this.#suite.wipe(bytes);
    return this.#file;
  }

  read(position: number, length: number): Uint8Array {
    const bytes = length <= BUFFER_BYTES ? this.#buffer : new Uint8Array(length);
    const descriptor = this.#isDiscarded ? undefined : this.#openExisting();
    let filled = 0;
    for (let count = 1; descriptor !== undefined && count > 0 && filled < length; filled += count)
      count = this.#fs.readSync(descriptor, bytes, filled, length - filled, position + filled);
    return bytes.subarray(0, filled);
  }

  write(position: number, parts: readonly Uint8Array[]): boolean {
    if (this.#isClosed || this.#isTaken) return false;
    try {
      const length = parts.reduce((sum, part) => sum + part.length, 0);
      if (this.#isDiscarded) this.#setAside();
      if (position + length > this.#allowedBytes) this.#requireRoom(position + length);
      const descriptor = this.#openExisting() ?? this.#create();
      if (this.#fs.writevSync(descriptor, parts, position) < length) throw noRoom("the disk has taken only a part");
      return true;
    } catch (cause) {
      // Without that room, the whole state would have to fit into the memory.
      if (isNoRoom(cause) && this.#removeOld()) return this.write(position, parts);
      this.#problems.failed(WRITE, cause);
      return false;
    }
  }

  discardFrom(position: number): boolean {
    if (position === 0) {
      this.#isDiscarded = true;
      this.lost = undefined;
    } else if (this.#descriptor !== undefined && !this.#isTaken) {
      try {
        const { size } = this.#fs.fstatSync(this.#descriptor);
        if (size < 1.25 * position + GROWTH_BYTES) return false;
        this.#allowedBytes = Math.max(position, size - SHRINK_BYTES_MAX);
        this.#fs.ftruncateSync(this.#descriptor, this.#allowedBytes);
        return true;
      } catch (cause) {
        this.#problems.failed(`shorten ${PAGES_FILE}`, cause);
      }
    }
    return false;
  }

  handleLoss(why: string): void {
    this.lost ??= why;
    this.onLoss();
  }

  /** Call this when the node has accepted its other files. */
  removeIfDiscarded(): void {
    this.#setAsideIfDiscarded();
    this.#removeOld();
  }

  /** @returns false if the disk has failed. Do not close the file meanwhile. */
  async sync(): Promise<boolean> {
    try {
      if (this.#descriptor === undefined || this.#dataDir.isTemporary) return true;
      await promisify(this.#fs.fdatasync)(this.#descriptor);
      if (this.#isNew) await this.#dataDir.disk.syncDirectory(this.#dataDir.path);
      this.#isNew = false;
      this.#problems.worked(WRITE);
      return true;
    } catch (cause) {
      this.#problems.failed(WRITE, cause);
      return false;
    }
  }

  /** Another process may have the directory afterwards, so every later read and write fails. */
  close(): void {
    this.#isDiscarded = this.lost !== undefined;
    this.#setAsideIfDiscarded();
    this.#isClosed = true;
    const descriptor = this.#descriptor;
    this.#descriptor = undefined;
    if (descriptor !== undefined) this.#fs.close(descriptor, () => {}); // All that counts has been synced.
  }

  #openExisting(): number | undefined {
    if (this.#isClosed) throw new Error("the node has stopped");
    try {
      this.#descriptor ??= this.#fs.openSync(this.#path, "r+");
      this.#allowedBytes ||= this.#fs.fstatSync(this.#descriptor).size;
    } catch (error) {
      if (errorCode(error) !== "ENOENT") throw error;
    }
    return this.#descriptor;
  }

  #create(): number {
    this.#descriptor = this.#fs.openSync(this.#path, "wx+", 0o600);
    this.#isNew = true;
    return this.#descriptor;
  }

  #setAsideIfDiscarded(): void {
    try {
      if (this.#isDiscarded && !this.#isTaken) this.#setAside();
    } catch (cause) {
      this.#problems.failed(WRITE, cause);
    }
  }

  #setAside(): void {
    if (this.#descriptor !== undefined) this.#fs.closeSync(this.#descriptor);
    this.#descriptor = undefined;
    this.#allowedBytes = 0;
    const isFile = this.#fs.statSync(this.#path, { throwIfNoEntry: false })?.isFile() === true;
    // Beside an old file, this one is only the beginning of its replacement.
    if (isFile && !this.#fs.existsSync(this.#oldPath)) this.#fs.renameSync(this.#path, this.#oldPath);
    else this.#fs.rmSync(this.#path, { force: true });
    this.#isDiscarded = false;
  }

  /** @returns whether it has removed a file. */
  #removeOld(): boolean {
    if (this.#isTaken || !this.#fs.existsSync(this.#oldPath)) return false;
    try {
      this.#fs.rmSync(this.#oldPath);
      return true;
    } catch (cause) {
      this.#problems.failed(`remove ${NODE_FILES.oldPages}`, cause);
      return false;
    }
  }

  /** The reserve of the disk belongs to the ledger. */
  #requireRoom(end: number): void {
    const { bavail, blocks, bsize } = roomAt(this.#fs, this.#dataDir.path);
    const space = { freeBytes: bavail * bsize, sizeBytes: blocks * bsize };
    if (space.freeBytes < reserveOf(space)) throw noRoom("the disk is nearly full");
    this.#allowedBytes = end + GROWTH_BYTES;
  }
}

/** For `catch`, in work that reads a core between its turns. The host has heard of a lost page. */
export function unlessLostPage(error: unknown): undefined {
  if (error instanceof LostPageError) return undefined;
  throw error;
}

function noRoom(message: string): Error {
  return Object.assign(new Error(message), { code: "ENOSPC" });
}

/** A disk that cannot be measured counts as empty. `Room` tells the operator. */
function roomAt(fs: BlockingDisk, path: string): { bavail: number; blocks: number; bsize: number } {
  try {
    return fs.statfsSync(path);
  } catch {
    return { bavail: 0, blocks: 0, bsize: 0 };
  }
}
