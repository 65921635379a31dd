/** The local disk, through `node:fs`. */
import { fstatSync, type Stats } from "node:fs";
import {
  constants,
  type FileHandle,
  lstat,
  mkdir,
  open,
  readdir,
  realpath,
  rename,
  stat,
  unlink,
} from "node:fs/promises";
import { basename, dirname, normalize } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { errorCode } from "@sealane/wire";
import { type Disk, type DiskFile, unlessMissing } from "./disk.js";

/** One writev call takes at most IOV_MAX buffers, which is 1,024 on Linux and macOS. */
const WRITE_PARTS_MAX = 512;

const FLAGS = {
  read: constants.O_RDONLY,
  write: constants.O_RDWR,
  create: constants.O_RDWR | constants.O_CREAT | constants.O_EXCL,
} as const;

/**
 * With this flag, each write also does what fdatasync does (open(2)). Two calls would pass through
 * the thread pool twice, and a lone write to the ledger does little else on a backup. Only Linux
 * promises as much for the flag as for fdatasync.
 */
const SYNCS_WRITES = process.platform === "linux" ? constants.O_DSYNC : 0;

/** With these codes, Windows refuses to change the name of a file that a process has open. */
const IN_USE: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY"]);
/** A backup or a virus scanner closes a file soon. Together, the pauses take about 10 s. */
const IN_USE_PAUSES_MS = [5, 10, 20, 50, 100, 200, ...Array.from({ length: 20 }, () => 500)];

/** With these codes, a file system says that it cannot sync a directory, as PostgreSQL knows. */
const NO_DIRECTORY_SYNC: ReadonlySet<unknown> = new Set(["EINVAL", "EBADF"]);
/** Whether this process has met such a file system, as a shared folder of VirtualBox is. */
let hasUnsyncedDirectory = false;

/** A real disk. It also tells when a file was changed, and opens one with any flags. */
export interface LocalDisk extends Disk {
  /** Like `open` of `node:fs/promises`. */
  openHandle(path: string, flags: number, permissions?: number): Promise<FileHandle>;
  /** Like `stat` of `node:fs/promises`. */
  status(path: string): Promise<Stats>;
}

export const nodeDisk: LocalDisk = {
  openHandle: (path, flags, permissions) => open(path, flags, permissions),
  status: (path) => stat(path),
  // A recursive `mkdir` would give the parents these permissions too.
  async makeDirectory(directory, permissions) {
    if (await isDirectory(directory)) return;
    if (dirname(directory) !== directory) await nodeDisk.makeDirectory(dirname(directory));
    await mkdir(directory, permissions).catch(async (error: unknown) => {
      if (!(await isDirectory(directory))) throw error;
    });
    await nodeDisk.syncDirectory(dirname(directory));
  },
  async list(directory, filesOnly = false) {
    const found = await readdir(directory, { withFileTypes: true });
    return found.filter((each) => !(filesOnly && each.isDirectory())).map(({ name }) => name);
  },
  open: openWith((path, flags, permissions) => open(path, flags, permissions)),
  async rename(from, to) {
    await whenFree(() => rename(from, to));
    await syncNewName(to);
  },
  remove: (path) => whenFree(() => unlink(path)),
  locate,
  async syncDirectory(directory) {
    if (process.platform === "win32") return; // See `syncNewName`.
    const handle = await open(directory, "r");
    try {
      await handle.sync();
    } catch (error) {
      if (!NO_DIRECTORY_SYNC.has(errorCode(error))) throw error;
      const warning = `the file system of ${directory} cannot sync a directory, so a power cut may lose new files`;
      if (!hasUnsyncedDirectory) process.emitWarning(`${warning}. Keep real data on a local disk`, "Sealane");
      hasUnsyncedDirectory = true;
    } finally {
      await handle.close();
    }
  },
};

/**
 * Call this after a file has got a new name. Windows cannot sync a directory, and NTFS may write
 * its journal long after a rename. But a sync of the file under its new name writes the journal
 * too. So this does that wherever a directory cannot be synced, like PostgreSQL's `durable_rename`.
 */
export async function syncNewName(path: string): Promise<void> {
  if (process.platform !== "win32" && !hasUnsyncedDirectory) return;
  // Another process may have moved the file on. Windows syncs only what is open for writing.
  const found = await lstat(path).catch(unlessMissing);
  if (found?.isFile() !== true || (found.mode & 0o200) === 0) return;
  const flags = constants.O_RDWR | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  const handle = await whenFree(() => open(path, flags)).catch(unlessMissing);
  try {
    await handle?.sync();
  } finally {
    await handle?.close();
  }
}

export function openWith(openHandle: LocalDisk["openHandle"]): Disk["open"] {
  return async (path, mode, syncsWrites = false, permissions = 0o666) => {
    const flag = syncsWrites ? SYNCS_WRITES : 0;
    const handle = await openHandle(path, FLAGS[mode] | flag, permissions);
    const file = diskFile(handle, flag !== 0);
    return syncsWrites && process.platform === "win32" ? { ...file, sync: syncUnlessRemoved(handle, path) } : file;
  };
}

/**
 * Windows may list a removed file until its last handle is closed, and `stat` then finds it too.
 * But its handle counts no link any more ([MS-FSA], FileStandardInformation).
 */
function syncUnlessRemoved(handle: FileHandle, path: string): DiskFile["sync"] {
  const hasLinks = (): boolean => fstatSync(handle.fd).nlink > 0;
  const areLinksCounted = hasLinks(); // Not by every network drive.
  return async () => {
    await handle.datasync();
    if (!areLinksCounted || hasLinks()) return;
    throw Object.assign(new Error(`${path} was removed while it was open`), { code: "ENOENT" });
  };
}

export async function isDirectory(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isDirectory() === true;
}

/** On Windows, tries again while another process has the file open. */
async function whenFree<T>(change: () => Promise<T>): Promise<T> {
  for (const pauseMs of process.platform === "win32" ? IN_USE_PAUSES_MS : []) {
    try {
      return await change();
    } catch (error) {
      if (!IN_USE.has(errorCode(error))) throw error;
      await delay(pauseMs);
    }
  }
  return change();
}

/** A directory is named by its device and inode, and anything else by its name in its directory. */
async function locate(path: string): Promise<string[]> {
  const real = await realpath(path).catch(unlessMissing);
  // The path may lead into a directory that has yet to be made, and out of it again.
  if (real === undefined && normalize(path) !== path) return locate(normalize(path));
  const found = real === undefined ? undefined : await stat(real, { bigint: true });
  const parent = dirname(real ?? path);
  const above = parent === (real ?? path) ? [] : await locate(parent);
  return [
    found?.isDirectory() === true ? `${found.dev}:${found.ino}` : `${above[0]}/${basename(real ?? path)}`,
    ...above,
  ];
}

function diskFile(handle: FileHandle, syncsWrites: boolean): DiskFile {
  return {
    syncsWrites,
    size: async () => (await handle.stat()).size,
    read: (position, length, into = new Uint8Array(length)) => readAll(handle, position, length, into),
    write: (parts, position) => writeAll(handle, parts, position),
    truncate: (size) => handle.truncate(size),
    sync: () => handle.datasync(),
    close: () => handle.close(),
  };
}

async function readAll(handle: FileHandle, position: number, length: number, bytes: Uint8Array): Promise<Uint8Array> {
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await handle.read(bytes, filled, length - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}

/**
 * One writev call may write only a part of the data. This continues until everything is written.
 */
async function writeAll(handle: FileHandle, parts: readonly Uint8Array[], position: number): Promise<void> {
  let at = position;
  let queue = parts.filter(({ length }) => length > 0);
  while (queue.length > 0) {
    let { bytesWritten } = await handle.writev(queue.slice(0, WRITE_PARTS_MAX), at);
    at += bytesWritten;
    let done = 0;
    for (const part of queue) {
      if (bytesWritten < part.length) break;
      bytesWritten -= part.length;
      done++;
    }
    queue = queue.slice(done);
    const [cut, ...rest] = queue;
    if (cut !== undefined && bytesWritten > 0) queue = [cut.subarray(bytesWritten), ...rest];
  }
}
