/**
 * The system's own lock on a file, where Node.js can reach one: on Windows, on macOS and on the
 * BSDs. It ends with its process, and does not depend on what that process is doing.
 */
import { constants, type FileHandle, open, unlink } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import type { Found } from "./directory-lock.js";

/** Windows locks only files. The other systems lock the directory itself. */
const FILE = NODE_FILES.occupantLock;
/** libuv's UV_FS_O_EXLOCK, with which nobody else can open the file. */
const WINDOWS_ALONE = 0x1000_0000;
/** O_EXLOCK of open(2), which does what flock(2) does. Node.js has no name for either flag. */
const BSD_EXLOCK = 0x20;
/** A virus scanner may have the file open for a moment, or Windows may still be removing it. */
const WINDOWS_PAUSES_MS = [10, 30, 100];

export function hasFileLocks(platform: string): boolean {
  return /^(win32|darwin|freebsd|netbsd|openbsd)$/.test(platform);
}

/** @throws the error of the file system, if this user cannot write there. */
export function lockWithFile(directory: string): Promise<Found> {
  if (process.platform === "win32") return lockOnWindows(join(directory, FILE));
  // A file system without such locks says ENOTSUP or EINVAL.
  return lockWithFlags(directory, constants.O_RDONLY | constants.O_NONBLOCK | BSD_EXLOCK, "EAGAIN").catch((error) => {
    if (/^(ENOTSUP|EOPNOTSUPP|EINVAL|ENOLCK)$/.test(errorCode(error) ?? "")) return "unsupported";
    throw error;
  });
}

async function lockOnWindows(path: string): Promise<Found> {
  const attempt = () => lockWithFlags(path, constants.O_RDWR | constants.O_CREAT | WINDOWS_ALONE, "EBUSY");
  let found = attempt();
  for (const pauseMs of WINDOWS_PAUSES_MS) {
    if ((await found.catch(() => "held")) !== "held") break;
    found = delay(pauseMs).then(attempt);
  }
  const lock = await found;
  // The removal fails if another process has the file by then.
  const remove = () => unlink(path).catch(() => {});
  if (lock === "unsupported") await remove();
  return typeof lock === "string" ? lock : { release: () => lock.release().then(remove) };
}

/** @param heldCode - The error with which the system says that another has the lock. */
async function lockWithFlags(path: string, flags: number, heldCode: string): Promise<Found> {
  const take = (): Promise<FileHandle | undefined> =>
    open(path, flags).catch((error: unknown) => (errorCode(error) === heldCode ? undefined : Promise.reject(error)));
  const handle = await take();
  if (handle === undefined) return "held";
  let isReal = false;
  try {
    // Another runtime or file system may ignore the flag. Only a refusal shows that it works.
    const second = await take();
    await second?.close();
    isReal = second === undefined;
  } finally {
    if (!isReal) await handle.close();
  }
  return isReal ? { release: () => handle.close() } : "unsupported";
}
