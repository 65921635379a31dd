/** Opens a session with the holder of a folder. */
import { connect, type Socket } from "node:net";
import { isAbsolute } from "node:path";
import { clearTimeout, setTimeout } from "node:timers";
import type { Socket as Link, SocketHandlers } from "@sealane/client/platform";
import { errorCode, errorMessage, fieldsOf, fromUtf8, safeText, utf8 } from "@sealane/wire";
import { oldAddress, placeOf, readDoor, withPath } from "./door.js";
import { FolderError } from "./errors.js";
import { type Admitted, neighbours } from "./neighbours.js";
import { askVersion, Pipe, VERSION } from "./pipe.js";

/** Nobody listens, the holder has just ended, or it is too busy to take a connection. */
const TRY_AGAIN = /^(ENOENT|ENOTDIR|ECONNREFUSED|ECONNRESET|EPIPE|EAGAIN|EBUSY|ETIMEDOUT)$/;
const VERSION_MS_MAX = 1_000;
const OTHER_RELEASE = "the process that holds the folder has another release. End that process first";

export interface Visit {
  readonly folder: string;
  /** From `versionOf`, the best one first. A visitor names none, and takes any application. */
  readonly versions: readonly string[];
  /** A stranger may listen at the address of a dead holder, and say nothing. */
  readonly patienceMs: number;
  readonly signal: AbortSignal;
}

/** No holder has answered. */
export interface NoAnswer {
  /** Whether somebody has taken the connection. */
  readonly isSilent?: boolean;
  /** Why another attempt will fail too, if the holder still lives. */
  readonly problem?: FolderError;
}

/** @throws {FolderError} `other-app`, and the error of a folder that this user may not read. */
export async function visit(request: Visit, handlers: SocketHandlers): Promise<Link | NoAnswer> {
  const { folder, versions } = request;
  const door = await readDoor(folder);
  if (door === undefined) return {};
  const isOriginal = door.place === (await placeOf(folder).catch(() => undefined));
  const own = isOriginal ? neighbours().holders.get(door.secret) : undefined;
  if (own !== undefined) return enter(own.admit(versions[0], handlers), versions, handlers);
  if (door.version !== VERSION) return { problem: new FolderError("other-app", OTHER_RELEASE) };
  // Another container may see other numbers. But a socket in the folder shows by itself whose it
  // is.
  if (!isOriginal && (door.address === undefined || isAbsolute(door.address))) return {};
  if (door.address === undefined)
    return { problem: alone(folder, `it can make no socket (${safeText(`${door.problem}`)})`) };
  let socket: Socket;
  try {
    socket = await withPath(folder, door.address, connected);
  } catch (cause) {
    if (TRY_AGAIN.test(errorCode(cause) ?? "")) return {};
    return { problem: alone(folder, `this one cannot connect to it (${errorMessage(cause)})`, cause) };
  }
  return greet(socket, door.secret, request, handlers);
}

/** A holder of 0.4.0 proves no secret, so it gets no call. @throws {FolderError} `other-app`. */
export async function refuseOldHolder(folder: string): Promise<void> {
  const socket = await oldAddress(folder)
    .then((address) => withPath(folder, address, connected))
    .catch(() => undefined);
  if (socket === undefined) return;
  const version = await new Promise((resolve) => {
    askVersion(socket.once("close", resolve).setTimeout(VERSION_MS_MAX, resolve.bind(null, undefined)), resolve);
  });
  socket.destroy();
  if (version === 1) throw new FolderError("other-app", OTHER_RELEASE);
}

function connected(path: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket: Socket = connect(path, () => resolve(socket.unref())).on("error", reject);
  });
}

function greet(socket: Socket, secret: string, { versions, patienceMs, signal }: Visit, handlers: SocketHandlers) {
  return new Promise<Link | NoAnswer>((resolve, reject) => {
    let state: "greeting" | "open" | "closed" = "greeting";
    const close = (): void => {
      state = "closed";
      socket.destroy();
      resolve({});
    };
    if (signal.aborted || socket.destroyed) return close();
    const timer = setTimeout(() => {
      resolve({ isSilent: true });
      close();
    }, patienceMs).unref();
    signal.addEventListener("abort", close, { once: true });
    socket.once("close", () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", close);
      if (state === "open") handlers.closed({ isRefusal: false, cause: socket.errored ?? undefined });
      resolve({});
    });
    const pipe: Pipe = new Pipe(socket, secret, "guest", {
      keyed: () => pipe.send(utf8(JSON.stringify({ app: versions[0] }))),
      received(message) {
        if (state === "open") return handlers.received(message);
        clearTimeout(timer);
        const { app, lastCommit } = fieldsOf(JSON.parse(fromUtf8(message)));
        const link = { send: (bytes: Uint8Array) => pipe.send(bytes), close };
        const admitted = { link, app: `${app}`, lastCommit: `${lastCommit}` };
        const refusal = refusalOf(admitted, versions, "the process that holds the folder", "End that process first");
        if (refusal !== undefined) {
          reject(refusal);
          return close();
        }
        state = "open";
        resolve(link);
        handlers.opened(admitted.lastCommit);
      },
    });
  });
}

function enter(admitted: Admitted | undefined, versions: readonly string[], handlers: SocketHandlers): Link | NoAnswer {
  if (admitted === undefined) return {};
  const refusal = refusalOf(admitted, versions, "a handle of this process", "Close that handle, or restart");
  if (refusal !== undefined) {
    admitted.link.close();
    throw refusal;
  }
  handlers.opened(admitted.lastCommit);
  return admitted.link;
}

function refusalOf({ app }: Admitted, versions: readonly string[], who: string, advice: string) {
  if (versions.length === 0 || versions.includes(app)) return undefined;
  const what = `${who} has the application ${safeText(app)}, and this one has ${versions[0]}`;
  return new FolderError("other-app", `${what}. ${advice}`);
}

function alone(folder: string, why: string, cause?: unknown): FolderError {
  const advice = "End that process first, or allow both to use sockets";
  return new FolderError("unreachable", `another process holds ${folder}, and ${why}. ${advice}`, { cause });
}
