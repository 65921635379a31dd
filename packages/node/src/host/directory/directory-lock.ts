/**
 * A lock on a directory that the kernel frees when its holder ends, even after a crash. On Linux,
 * Node.js has no file locks, and a process id means nothing in another container. So the lock is a
 * listening Unix socket in the directory. All containers of a machine see it, and it refuses
 * connections as soon as its process is dead.
 *
 * Each process that wants the lock listens on a socket with its own name, makes the socket visible,
 * and then looks for others (Lamport's bakery algorithm):
 *
 * - A socket gets its visible name only after it listens. So a visible socket that refuses
 *   connections belongs to a dead process. No name is used twice, so anyone may remove that socket.
 * - When two processes want the lock, at least one sees the other. The one with the greater name
 *   gives up at once.
 *   The other one waits for that decision.
 */
import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rename, rmdir, symlink, unlink } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { unlessMissing } from "@sealane/ledger/files";
import { errorCode } from "@sealane/wire";
import { Deferred } from "../shared/deferred.js";

const Name = /^lock\.[0-9a-f]{8}\.[0-9a-f]{16}$/;
const NAME_BYTES_MAX = "/lock.01234567.0123456789abcdef.new".length;
/**
 * The longest path of a Unix socket, in bytes: 104 on macOS and 108 on Linux, minus the final zero.
 */
const ADDRESS_BYTES_MAX = 103;
/**
 * If a live process does not say within this many ms whether it holds the lock, it counts as the
 * holder. It may be suspended.
 */
const ANSWER_MS_MAX = 5_000;
/** These errors mean that the other process ended or gave up while we asked. */
const GONE = new Set(["ECONNRESET", "ENOENT", "EPIPE"]);

export interface DirectoryLock {
  /** Idempotent. */
  release(): Promise<void>;
  /**
   * Removes the sockets that crashed processes have left. Call this only when no other machine runs
   * a node here. If another process is starting, it may lose its socket, but it cannot get the lock
   * anyway.
   */
  removeOthers?(): Promise<void>;
}

/** "held" if another process has the lock, "unsupported" if no such lock can be made here. */
export type Found = DirectoryLock | "held" | "unsupported";

/**
 * @param directory - Must exist.
 * @param machine - 8 hex digits, the same for all processes of one running kernel. On a shared
 *   volume, sockets of other machines refuse connections although their processes live.
 */
export async function lockWithSocket(directory: string, machine: string): Promise<Found> {
  let hasPath = false;
  const lock = async (short: string): Promise<Found> => {
    hasPath = true;
    const name = `lock.${machine}.${randomBytes(8).toString("hex")}`;
    const decision = new Deferred<boolean>();
    const server = await listen(join(short, `${name}.new`), decision.promise);
    if (server === undefined) return "unsupported";
    const release = async (): Promise<void> => {
      try {
        await removeSocket(join(directory, name));
      } finally {
        decision.resolve(false); // This has no effect if we held the lock.
        server.close();
      }
    };
    let outcome: Outcome = "held";
    try {
      outcome = await contend(short, name);
    } finally {
      if (outcome === "won") decision.resolve(true);
      else await release();
    }
    return outcome === "won" ? { release, removeOthers: () => removeOthers(directory, name) } : outcome;
  };
  return withShortPath(directory, lock).catch((cause: unknown) => (hasPath ? Promise.reject(cause) : "unsupported"));
}

type Outcome = "won" | "held" | "unsupported";

async function contend(short: string, name: string): Promise<Outcome> {
  try {
    await rename(join(short, `${name}.new`), join(short, name));
  } catch (cause) {
    // The holder has removed our socket, see `removeOthers`.
    if (errorCode(cause) === "ENOENT") return "held";
    throw cause;
  }
  const machine = name.slice(0, "lock.01234567.".length);
  for (const other of await readdir(short)) {
    if (!Name.test(other) || !other.startsWith(machine) || other === name) continue;
    // A live process with priority counts as the holder before it has decided.
    const found = await ask(join(short, other), other < name).catch((cause: Error) => cause);
    if (found === "held") return found;
    if (found === "gone") continue;
    // Some shared folders let a process make a socket, and refuse every connection to it.
    const own = await ask(join(short, name), true).catch(() => "refused");
    if (own !== "held") return own === "gone" ? "held" : "unsupported";
    if (found !== "refused") throw found;
    await removeSocket(join(short, other));
  }
  return "won";
}

export async function removeOthers(directory: string, own: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (name.startsWith("lock.") && name !== own) await removeSocket(join(directory, name));
  }
}

async function removeSocket(path: string): Promise<void> {
  await unlink(path).catch(unlessMissing);
}

/** @returns undefined if the file system has no sockets. */
function listen(path: string, decision: Promise<boolean>): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((visitor) => {
      visitor.on("error", () => {});
      visitor.unref();
      void decision.then((isHeld) => (isHeld ? visitor.end("held") : visitor.destroy()));
    });
    server.unref();
    server.on("error", () => resolve(undefined)); // Later errors, such as EMFILE, concern one visitor.
    // Without `exclusive`, workers of `node:cluster` would share one socket.
    server.listen({ path, exclusive: true }, () => resolve(server));
    // The callback needs `process.nextTick`, which the fake timers of Sinon stop.
    if (server.listening) resolve(server);
  });
}

function ask(path: string, hasPriority: boolean): Promise<"held" | "gone" | "refused"> {
  return new Promise((resolve, reject) => {
    const socket = connect(path);
    const answerHeld = (): void => {
      resolve("held");
      socket.destroy();
    };
    if (hasPriority) socket.on("connect", answerHeld);
    socket.on("data", answerHeld);
    socket.setTimeout(ANSWER_MS_MAX, answerHeld);
    // The other process closed without an answer, so it has given up or ended.
    socket.on("close", () => resolve("gone"));
    socket.on("error", (cause) => {
      const code = errorCode(cause) ?? "";
      if (code === "ECONNREFUSED") resolve("refused");
      // Its queue of connections is full, so the other process is alive.
      else if (code === "EAGAIN") resolve("held");
      else if (GONE.has(code)) resolve("gone");
      else reject(cause);
    });
  });
}

/**
 * Calls `use` with a path of the directory that is short enough for a socket. If the real path is
 * too long, `use` gets a link in the system's temporary directory.
 */
export async function withShortPath<T>(directory: string, use: (path: string) => Promise<T>): Promise<T> {
  const isShort = (path: string): boolean => Buffer.byteLength(path) + NAME_BYTES_MAX <= ADDRESS_BYTES_MAX;
  if (isShort(directory)) return use(directory);
  // The system takes no longer address.
  const place = await mkdtemp(join(isShort(join(tmpdir(), "sealane-XXXXXX", "d")) ? tmpdir() : "/tmp", "sealane-"));
  const link = join(place, "d");
  try {
    await symlink(resolve(directory), link);
    return await use(link);
  } finally {
    await unlink(link).catch(unlessMissing);
    await rmdir(place);
  }
}
