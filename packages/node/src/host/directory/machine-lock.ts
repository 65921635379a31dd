/**
 * Chooses the lock that keeps the processes of one machine out of a directory
 * (docs/spec/node.md §4.2).
 *
 *     Windows, macOS    the system's file lock
 *     Linux             a socket in the directory, or a mark of the process where none can be made
 *
 * Two processes may not have the same choice, as in a sandbox or with two releases. So each lock
 * has a scope, and shows only that the holders of this scope have ended.
 */
import { createHash, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { readlink } from "node:fs/promises";
import { hostname } from "node:os";
import type { LocalDisk } from "@sealane/ledger/files";
import { type DirectoryLock, type Found, lockWithSocket } from "./directory-lock.js";
import { hasFileLocks, lockWithFile } from "./file-lock.js";
import { lockWithAbstractSocket, lockWithPipe } from "./named-lock.js";
import { ProcessMark } from "./process-mark.js";

export interface MachineLock extends DirectoryLock {
  /** One line. No other process with this scope holds the directory. */
  readonly scope: string;
  /** One line, from which other processes of this machine can tell that this one lives. */
  readonly mark: string;
  /** Whether the process that has written this scope and mark is known to hold the directory. */
  isAlive(scope: string, mark: string): boolean;
}

/**
 * @param confined - The disk of a directory that an enemy writes. No other way leads there then.
 * @throws the error of the file system.
 */
export async function lockOnMachine(directory: string, confined?: LocalDisk): Promise<MachineLock | "held"> {
  const boot = bootId();
  if (process.platform !== "linux") return lockElsewhere(directory, boot);
  if (confined === undefined) return lockOnLinux(directory, boot);
  // Each network namespace has abstract sockets of its own, so it counts as another machine.
  const network = await readlink("/proc/self/ns/net").catch(uniqueScope);
  return withScope(`${boot} ${network}`, await lockWithAbstractSocket(await confined.status(directory)));
}

async function lockOnLinux(directory: string, boot: string): Promise<MachineLock | "held"> {
  const mark = await ProcessMark.open(directory, boot);
  let lock: MachineLock | "held" = "held";
  try {
    const socket = await lockWithSocket(directory, machineOf(boot));
    const hasNoSocket = socket === "unsupported" && mark !== undefined;
    lock = hasNoSocket ? withScope(`${boot} ${mark.scope}`, await mark.lock(directory)) : withScope(boot, socket);
  } finally {
    if (lock === "held") await mark?.close();
  }
  if (lock === "held" || mark === undefined) return lock;
  const { release } = lock;
  return {
    ...lock,
    mark: mark.text,
    isAlive: (_, other) => mark.isOtherAlive(other),
    release: () => inTurn(release, () => mark.close()),
  };
}

/** Releases up to 0.4.0 know only a pipe or a socket. This takes that too, to keep them out. */
async function lockElsewhere(directory: string, boot: string): Promise<MachineLock | "held"> {
  const file = hasFileLocks(process.platform) ? await lockWithFile(directory) : "unsupported";
  if (file === "held") return file;
  const isWindows = process.platform === "win32";
  const taking = isWindows ? lockWithPipe(directory) : lockWithSocket(directory, machineOf(boot));
  if (file === "unsupported") return withScope(boot, await taking);
  const older = await taking.catch(async (cause: unknown) => {
    await file.release();
    throw cause;
  });
  const lock = typeof older === "string" ? undefined : older;
  return {
    ...lock,
    scope: `${boot} file`,
    mark: "",
    // Any account can take the name of a pipe. So that counts only if the directory names its user.
    isAlive: (scope) => older === "held" && scope === boot,
    release: () => inTurn(async () => lock?.release(), file.release),
  };
}

/** Runs the second also if the first fails. */
async function inTurn(first: () => Promise<void>, second: () => Promise<void>): Promise<void> {
  try {
    await first();
  } finally {
    await second();
  }
}

function withScope(scope: string, found: Found): MachineLock | "held" {
  if (found === "held") return found;
  // Without a lock, this process counts as a machine of its own.
  const lock = found === "unsupported" ? { scope: uniqueScope(), async release() {} } : { scope, ...found };
  return { ...lock, mark: "", isAlive: () => false };
}

/** Identifies this machine until it restarts. All its containers get the same id. */
function bootId(): string {
  // Only Linux has containers that share a kernel.
  if (process.platform !== "linux") return hostname();
  try {
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return uniqueScope(); // A sandbox may hide it.
  }
}

function machineOf(boot: string): string {
  return createHash("sha256").update(boot).digest("hex").slice(0, 8);
}

function uniqueScope(): string {
  return randomBytes(16).toString("hex");
}
