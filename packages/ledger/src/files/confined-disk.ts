/**
 * A disk for a directory that an enemy can change at any moment, such as the host of an attested
 * node. Whatever the enemy puts there, no call reaches a file outside.
 *
 * A check before `open` would not do, because the enemy can swap the file after the check. So each
 * call walks down from `/`, and holds each folder open while it looks up the next name in it.
 * Node.js has no `openat`, but on Linux the path `/proc/self/fd/N/NAME` does the same. A file is
 * first opened with `O_PATH`, which neither starts a device nor waits for a pipe. Only a regular
 * file is then opened for use, through that descriptor and not through its name.
 *
 * Other systems lack these means, and run no protected node. There a call only checks the names
 * below the root before it uses them, which does not stop an enemy who is fast enough.
 */
import { existsSync, type Stats } from "node:fs";
import { constants, type FileHandle, lstat, mkdir, open, stat, unlink } from "node:fs/promises";
import { basename, dirname, join, resolve, sep } from "node:path";
import { errorCode } from "@sealane/wire";
import { unless, unlessMissing } from "./disk.js";
import { type LocalDisk, nodeDisk, openWith } from "./node-disk.js";

const { O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW } = constants;
/** From open(2) of Linux. Node.js does not name this flag. */
const O_PATH = 0o10000000;
const DESCRIPTORS = "/proc/self/fd";
const IS_LINUX = process.platform === "linux";

/**
 * Follows no link, opens only regular files that have one name, and stays below `root`. On Linux,
 * the path of `root` itself must not contain a link either. A call that is refused throws an error
 * with the code `EPERM`.
 * @example
 * const backup = backupDirectory("/host/backup", confinedDisk("/host/backup"));
 */
export function confinedDisk(root: string): LocalDisk {
  const top = resolve(root);

  function inside(path: string): string {
    const whole = resolve(path);
    if (isBelow(whole, top)) return whole;
    throw refusal(whole, `lies outside ${top}`);
  }

  /** Calls `use` with a path of the folder that nobody can redirect. */
  function inFolder<T>(folder: string, use: (held: string) => Promise<T>): Promise<T> {
    return IS_LINUX ? holding(folder, use) : checking(top, folder, use);
  }

  /** `use` must not follow the last part of the path that it gets. */
  function atName<T>(whole: string, use: (held: string) => Promise<T>): Promise<T> {
    return inFolder(dirname(whole), (held) => use(join(held, basename(whole))));
  }

  async function makeDirectory(whole: string, permissions?: number): Promise<void> {
    if (await inFolder(whole, async () => true).catch(unlessMissing)) return;
    await makeDirectory(dirname(whole));
    await atName(whole, (held) => mkdir(held, permissions).catch(unless("EEXIST", undefined)));
    await inFolder(dirname(whole), nodeDisk.syncDirectory);
  }

  async function locate(whole: string): Promise<string[]> {
    const above = dirname(whole) === whole ? [] : await locate(dirname(whole));
    const found = await inFolder(whole, (held) => stat(held, { bigint: true })).catch(() => undefined);
    return [found === undefined ? `${above[0]}/${basename(whole)}` : `${found.dev}:${found.ino}`, ...above];
  }

  const openHandle: LocalDisk["openHandle"] = async (path, flags, permissions) =>
    atName(inside(path), (held) => openRegular(held, resolve(path), flags, permissions));

  return {
    openHandle,
    open: openWith(openHandle),
    async status(path) {
      const found = await atName(inside(path), (held) => lstat(held));
      if (!found.isDirectory()) assertRegular(found, resolve(path));
      return found;
    },
    makeDirectory: async (path, permissions) => makeDirectory(inside(path), permissions),
    list: async (path, filesOnly) => inFolder(inside(path), (held) => nodeDisk.list(held, filesOnly)),
    rename: async (from, to) =>
      atName(inside(from), (source) => atName(inside(to), (held) => nodeDisk.rename(source, held))),
    remove: async (path) => atName(inside(path), (held) => unlink(held)),
    syncDirectory: async (path) => inFolder(inside(path), nodeDisk.syncDirectory),
    locate: async (path) => locate(inside(path)),
  };
}

async function holding<T>(folder: string, use: (held: string) => Promise<T>): Promise<T> {
  // Without this check, every file would seem to be missing.
  if (!existsSync(DESCRIPTORS)) throw refusal(folder, "cannot be opened safely. Mount /proc");
  let handle = await open(sep, O_PATH | O_DIRECTORY);
  let reached: string = sep;
  try {
    for (const name of folder.split(sep).filter((part) => part !== "")) {
      const above = handle;
      handle = await openFolder(join(pathOf(above), name), join(reached, name));
      reached = join(reached, name);
      await above.close();
    }
    return await use(pathOf(handle));
  } catch (error) {
    // People should read the name that they know.
    if (error instanceof Error)
      error.message = error.message.replace(RegExp(`${pathOf(handle)}\\b`, "g"), () => reached);
    throw error;
  } finally {
    await handle.close();
  }
}

async function openFolder(held: string, shown: string): Promise<FileHandle> {
  try {
    return await open(held, O_PATH | O_DIRECTORY | O_NOFOLLOW);
  } catch (error) {
    if (errorCode(error) === "ENOTDIR" && (await lstat(held)).isSymbolicLink()) throw linkRefusal(shown);
    throw error;
  }
}

async function checking<T>(top: string, folder: string, use: (held: string) => Promise<T>): Promise<T> {
  for (let path = folder; isBelow(path, top) && dirname(path) !== path; path = dirname(path)) {
    if ((await lstat(path)).isSymbolicLink()) throw linkRefusal(path);
  }
  await stat(folder);
  return use(folder);
}

async function openRegular(held: string, shown: string, flags: number, permissions?: number): Promise<FileHandle> {
  // With O_EXCL, the system makes a new file or fails. It follows no link.
  const create = (): Promise<FileHandle> => open(held, flags | O_EXCL, permissions);
  if ((flags & O_EXCL) !== 0) return create();
  let named: FileHandle | undefined;
  try {
    named = IS_LINUX ? await open(held, O_PATH | O_NOFOLLOW) : undefined;
    assertRegular(await (named?.stat() ?? lstat(held)), shown);
    return await open(named === undefined ? held : pathOf(named), flags & ~(O_CREAT | O_NOFOLLOW));
  } catch (error) {
    if (errorCode(error) === "ENOENT" && (flags & O_CREAT) !== 0) return await create();
    throw error;
  } finally {
    await named?.close();
  }
}

function assertRegular(found: Stats, shown: string): void {
  if (found.isSymbolicLink()) throw linkRefusal(shown);
  if (!found.isFile()) throw refusal(shown, "is not a regular file");
  if (found.nlink > 1) throw refusal(shown, "is a hard link, whose other name may be anywhere. Use a copy");
}

function isBelow(path: string, top: string): boolean {
  return path === top || path.startsWith(top.endsWith(sep) ? top : `${top}${sep}`);
}

function pathOf({ fd }: FileHandle): string {
  return `${DESCRIPTORS}/${fd}`;
}

function linkRefusal(shown: string): Error {
  return refusal(shown, "is a symbolic link, and none is followed here");
}

function refusal(shown: string, why: string): Error {
  return Object.assign(new Error(`${shown} ${why}`), { code: "EPERM" });
}
