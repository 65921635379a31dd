/**
 * A disk in memory. Tests tell it when to fail and when to crash.
 *
 * A power failure (`crash`) keeps everything that was synced. Unsynced changes may be kept or lost
 * in part: each sector of a file, its length, and the last changes of the directory. So the end of
 * a file may be missing, a write may be torn, or a later write may be there without an earlier one.
 * A journaling file system does nothing worse.
 *
 * A failed sync loses what it should have made durable, as on Linux: programs still read the new
 * bytes, but a later sync does not store them unless somebody writes them again.
 *
 * Tests can also damage files (`rot`, `cut`), let operations fail (`fault`), and let a sync succeed
 * without effect (`syncLies`).
 */
import { concatBytes, equalBytes } from "@sealane/wire";
import type { Disk, DiskFile } from "../files/disk.js";

const SECTOR_BYTES = 512;

interface Inode {
  current: Uint8Array;
  durable: Uint8Array;
  /** What was written since the last sync. */
  written: { readonly from: number; readonly to: number }[];
}

function inodeOf(bytes: Uint8Array): Inode {
  return { current: bytes, durable: bytes, written: [] };
}

/** An operation that fails, and how. */
export interface DiskFault {
  readonly operation: keyof Disk | keyof DiskFile;
  /** `EIO`, `ENOSPC`, `EMFILE`, … */
  readonly code: string;
  /** How many calls succeed before. Default 0. */
  readonly after?: number;
  /** How many calls fail. Default: all. */
  readonly times?: number;
  /**
   * How many bytes of a failing write are stored anyway, as on a disk that becomes full. Default 0.
   */
  readonly bytes?: number;
}

export class MemoryDisk implements Disk {
  #durable = new Map<string, Inode>();
  #current = new Map<string, Inode>();
  #directoryChanges: ((entries: Map<string, Inode>) => void)[] = [];
  #fault: DiskFault | undefined;
  /** How many calls of the failing operation there were. */
  #met = 0;
  /** The operations in their order. */
  readonly log: string[] = [];
  /** Syncs of files succeed without effect, as on some bad hardware. */
  syncLies = false;
  /** Offers files that sync each write (`DiskFile.syncsWrites`). */
  syncsWrites = false;
  /** Awaited before every sync and every read, so that a test can delay one. */
  beforeSync: () => Promise<void> = async () => undefined;
  beforeRead: () => Promise<void> = async () => undefined;
  /** Called before each operation that changes something. A test can crash the disk here. */
  onChange: () => void = () => undefined;

  /** Sets the fault from now on. `undefined`: no operation fails. */
  set fault(fault: DiskFault | undefined) {
    this.#fault = fault;
    this.#met = 0;
  }

  /** Returns the disk after a power failure. @param random - Uniform in [0, 1). */
  crash(random: () => number): MemoryDisk {
    const kept = Math.floor(random() * (this.#directoryChanges.length + 1));
    const entries = new Map(this.#durable);
    for (const change of this.#directoryChanges.slice(0, kept)) change(entries);
    const after = new MemoryDisk();
    after.syncsWrites = this.syncsWrites;
    for (const [path, inode] of entries) after.put(path, torn(inode, random));
    return after;
  }

  /** The contents of all files by name. Default: of all directories. */
  contents(directory = ""): Map<string, Uint8Array> {
    const files = [...this.#current].filter(([path]) => path.startsWith(directory));
    return new Map(files.map(([path, { current }]) => [path.split("/").at(-1) ?? "", current.slice()]));
  }

  /**
   * Flips one bit of a file. The storage notices only when it reads the file.
   * @throws {RangeError} when the file is shorter.
   */
  rot(path: string, bit: number): void {
    const bytes = this.#current.get(path)?.current.slice() ?? new Uint8Array();
    const byte = bytes[bit >> 3];
    if (byte === undefined) throw new RangeError(`${path} has ${bytes.length} bytes, so there is no bit ${bit}`);
    bytes[bit >> 3] = byte ^ (1 << (bit & 7));
    this.put(path, bytes);
  }

  /** Cuts off the end of a file without telling the storage. */
  cut(path: string, size: number): void {
    this.put(path, this.#current.get(path)?.current.slice(0, size) ?? new Uint8Array());
  }

  /** Replaces a file without telling the storage. */
  put(path: string, bytes: Uint8Array): void {
    const inode = inodeOf(bytes);
    this.#current.set(path, inode);
    this.#durable.set(path, inode);
  }

  async makeDirectory(): Promise<void> {
    this.#maybeFail("makeDirectory");
  }

  async list(directory: string): Promise<string[]> {
    this.#maybeFail("list");
    const prefix = `${directory}/`;
    return [...this.#current.keys()].flatMap((path) => (path.startsWith(prefix) ? [path.slice(prefix.length)] : []));
  }

  async open(path: string, mode: "read" | "write" | "create", syncsWrites = false): Promise<DiskFile> {
    this.#maybeFail("open");
    if (mode === "create") {
      if (this.#current.has(path)) throw failure("EEXIST");
      const inode = inodeOf(new Uint8Array());
      this.#change(`create ${path}`, (entries) => entries.set(path, inode));
    }
    const inode = this.#current.get(path);
    if (inode === undefined) throw failure("ENOENT");
    return this.#file(path, inode, syncsWrites && this.syncsWrites);
  }

  async rename(from: string, to: string): Promise<void> {
    this.#maybeFail("rename");
    this.#change(`rename ${from} ${to}`, (entries) => {
      const inode = entries.get(from);
      entries.delete(from);
      if (inode !== undefined) entries.set(to, inode);
    });
  }

  async remove(path: string): Promise<void> {
    this.#maybeFail("remove");
    this.#change(`remove ${path}`, (entries) => entries.delete(path));
  }

  async syncDirectory(): Promise<void> {
    this.#maybeFail("syncDirectory");
    this.log.push("sync directory");
    this.#directoryChanges = [];
    this.#durable = new Map(this.#current);
  }

  #change(what: string, change: (entries: Map<string, Inode>) => void): void {
    this.log.push(what);
    change(this.#current);
    this.#directoryChanges.push(change);
  }

  #file(path: string, inode: Inode, syncsWrites: boolean): DiskFile {
    return {
      syncsWrites,
      size: async () => inode.current.length,
      read: async (position, length) => {
        await this.beforeRead();
        this.#maybeFail("read");
        return inode.current.slice(position, position + length);
      },
      write: async (parts, position) => {
        const failed = this.#meets("write");
        this.log.push(`write ${path} ${parts.length}`);
        const arriving = concatBytes(...parts).subarray(0, failed && (failed.bytes ?? 0));
        const size = arriving.length;
        if (size > 0) {
          const bytes = new Uint8Array(Math.max(inode.current.length, position + size));
          bytes.set(inode.current);
          bytes.set(arriving, position);
          inode.current = bytes;
          inode.written.push({ from: position, to: position + size });
        }
        if (failed !== undefined) throw failure(failed.code);
        if (!syncsWrites) return;
        inode.durable = synced(inode.durable, inode.current, inode.written);
        inode.written = [];
      },
      truncate: async (size) => {
        this.#maybeFail("truncate");
        inode.current = inode.current.slice(0, size);
      },
      sync: async () => {
        const { current, written } = inode;
        inode.written = [];
        await this.beforeSync();
        this.#maybeFail("sync");
        this.log.push(`sync ${path}`);
        if (!this.syncLies) inode.durable = synced(inode.durable, current, written);
      },
      close: async () => undefined,
    };
  }

  #maybeFail(operation: DiskFault["operation"]): void {
    const fault = this.#meets(operation);
    if (fault !== undefined) throw failure(fault.code);
  }

  /** Returns the fault if this call must fail. */
  #meets(operation: DiskFault["operation"]): DiskFault | undefined {
    if (operation !== "read" && operation !== "list") this.onChange();
    const fault = this.#fault;
    if (fault?.operation !== operation) return undefined;
    const { after = 0, times = Number.POSITIVE_INFINITY } = fault;
    const index = this.#met++;
    return index >= after && index < after + times ? fault : undefined;
  }
}

/** What the disk has after a sync. It lacks what an earlier sync failed to store. */
function synced(durable: Uint8Array, current: Uint8Array, written: Inode["written"]): Uint8Array {
  const bytes = new Uint8Array(current.length);
  bytes.set(durable.subarray(0, bytes.length));
  for (const { from, to } of written) bytes.set(current.subarray(from, to), from);
  return equalBytes(bytes, current) ? current : bytes;
}

function torn({ current, durable }: Inode, random: () => number): Uint8Array {
  if (current === durable) return current.slice();
  const short = Math.min(current.length, durable.length);
  const bytes = new Uint8Array(short + Math.floor(random() * (Math.max(current.length, durable.length) - short + 1)));
  for (let start = 0; start < bytes.length; start += SECTOR_BYTES) {
    const sector = (random() < 0.5 ? current : durable).subarray(start, Math.min(start + SECTOR_BYTES, bytes.length));
    bytes.set(sector, start);
  }
  return bytes;
}

function failure(code: string): Error {
  return Object.assign(new Error(`${code}: injected`), { code });
}
