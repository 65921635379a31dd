/** How one process reaches a virtual disk. A call takes effect at once, and ends soon after. */
import type { Stats } from "node:fs";
import { normalize } from "node:path/posix";
import type { DiskFile, LocalDisk } from "@sealane/ledger/files";
import type { BlockingDisk, Clock, FileStatus } from "@sealane/node/internal";
import type { SeededRandom } from "@sealane/sim";
import { concatBytes } from "@sealane/wire";
import type { StoredFile } from "./stored-file.js";
import { systemError, type VirtualDisk } from "./virtual-disk.js";

const CALL_MS = 1 / 16;

export interface Caller {
  readonly clock: Clock;
  readonly random: SeededRandom;
  /** Whether its system offers files that sync each write, as Linux does. */
  readonly syncsWrites: boolean;
  /** A sync takes from one to this many ms. */
  readonly syncMsMax: number;
}

export function localDisk(disk: VirtualDisk, { clock, random, syncsWrites: offersSync, syncMsMax }: Caller): LocalDisk {
  function call<T>(effect: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      try {
        const result = effect();
        clock.after(CALL_MS, () => resolve(result));
      } catch (error) {
        clock.after(CALL_MS, () => reject(error));
      }
    });
  }

  /** A process that is killed before the end leaves its bytes unsynced. */
  function synced(effect: () => void): Promise<void> {
    return new Promise((resolve) => {
      clock.after(1 + random.below(syncMsMax), () => {
        effect();
        resolve();
      });
    });
  }

  function opened(path: string, file: StoredFile, syncsWrites: boolean): DiskFile {
    const sync = (): Promise<void> => synced(() => file.sync());
    return {
      syncsWrites,
      size: async () => file.cached.length,
      read: (position, length) => call(() => disk.read(path, file, position, length).slice()),
      async write(parts, position) {
        await call(() => disk.write(path, file, concatBytes(...parts), position, clock.timeOfDayMs()));
        if (syncsWrites) await sync();
      },
      truncate: (size) =>
        call(() => {
          file.truncate(size);
          disk.onChange();
        }),
      sync,
      async close() {},
    };
  }

  return {
    makeDirectory: (path) => call(() => disk.makeDirectory(normalize(path))),
    list: async (path, filesOnly = false) => disk.list(normalize(path), filesOnly),
    open: (given, mode, syncsWrites = false) =>
      call(() => {
        const path = normalize(given);
        return opened(path, mode === "create" ? disk.create(path) : disk.file(path), syncsWrites && offersSync);
      }),
    rename: (from, to) => call(() => disk.rename(normalize(from), normalize(to))),
    remove: (path) => call(() => disk.remove(normalize(path))),
    syncDirectory: (path) => synced(() => disk.syncDirectory(normalize(path))),
    async status(path) {
      const found = statusOf(disk, path);
      if (found === undefined) throw systemError("ENOENT", path);
      return found as Stats; // The disk code reads no other field.
    },
    openHandle: (path) => Promise.reject(systemError("ENOSYS", path)),
  };
}

export function blockingDisk(disk: VirtualDisk, { clock, random, syncMsMax }: Caller): BlockingDisk {
  const open = new Map<number, { readonly path: string; readonly file: StoredFile }>();
  let lastDescriptor = 2;

  function behind(descriptor: number): { readonly path: string; readonly file: StoredFile } {
    const found = open.get(descriptor);
    if (found === undefined) throw systemError("EBADF", `${descriptor}`);
    return found;
  }

  return {
    openSync(path, flags) {
      open.set(++lastDescriptor, { path, file: flags === "wx+" ? disk.create(path) : disk.file(path) });
      return lastDescriptor;
    },
    readSync(descriptor, into, offset, length, position) {
      const { path, file } = behind(descriptor);
      const bytes = disk.read(path, file, position, length);
      into.set(bytes, offset);
      return bytes.length;
    },
    writevSync(descriptor, parts, position) {
      const { path, file } = behind(descriptor);
      const bytes = concatBytes(...parts);
      disk.write(path, file, bytes, position, clock.timeOfDayMs());
      return bytes.length;
    },
    fstatSync: (descriptor) => fileStatus(behind(descriptor).file),
    ftruncateSync: (descriptor, size) => behind(descriptor).file.truncate(size),
    fdatasync(descriptor, done) {
      const { file } = behind(descriptor);
      clock.after(1 + random.below(syncMsMax), () => {
        file.sync();
        done(null);
      });
    },
    close: (descriptor) => void open.delete(descriptor),
    closeSync: (descriptor) => void open.delete(descriptor),
    statSync: (path) => statusOf(disk, path),
    existsSync: (path) => statusOf(disk, path) !== undefined,
    renameSync: (from, to) => disk.rename(from, to),
    rmSync(path, options) {
      if (options?.force !== true || disk.names.has(path)) disk.remove(path);
    },
    statfsSync: () => ({ bavail: disk.space.freeBytes, blocks: disk.space.sizeBytes, bsize: 1 }),
  };
}

function statusOf(disk: VirtualDisk, given: string): FileStatus | undefined {
  const path = normalize(given);
  const file = disk.names.get(path);
  if (file !== undefined) return fileStatus(file);
  if (!disk.directories.has(path)) return undefined;
  // The time of a real directory changes with its names. Here its size does.
  return { ino: 0, size: disk.list(path, false).join().length, mtimeMs: 0, isFile: () => false };
}

function fileStatus({ ino, cached, mtimeMs }: StoredFile): FileStatus {
  return { ino, size: cached.length, mtimeMs, isFile: () => true };
}
