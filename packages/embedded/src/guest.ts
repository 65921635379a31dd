/** Opens a session with the process that holds a folder. */
import { connect, type Socket } from "node:net";
import type { Socket as Link, SocketHandlers } from "@sealane/client/platform";
import { errorCode, fieldsOf, fromUtf8, safeText, utf8 } from "@sealane/wire";
import { FolderError } from "./errors.js";
import { receive, SOCKET, send, VERSION, withAddresses } from "./pipe.js";

/** Nobody listens, the holder has just ended, or it is too busy to take a connection. */
const TRY_AGAIN = /^(ENOENT|ENOTDIR|ECONNREFUSED|ECONNRESET|EPIPE|EAGAIN)$/;

/**
 * @param app - From `versionOf`. A visitor names none, and takes any application.
 * @returns undefined if no process answers there, or when the signal aborts.
 * @throws {FolderError} `other-app`, and the error of a socket that this user may not use.
 */
export async function visit(
  folder: string,
  app: string | undefined,
  handlers: SocketHandlers,
  signal: AbortSignal,
): Promise<Link | undefined> {
  try {
    const socket = await withAddresses(folder, (addressOf) => connected(addressOf(SOCKET)));
    return await greet(socket.unref(), app, handlers, signal);
  } catch (error) {
    if (TRY_AGAIN.test(errorCode(error) ?? "")) return undefined;
    throw error;
  }
}

function connected(path: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket: Socket = connect(path, () => resolve(socket)).on("error", reject);
  });
}

function greet(socket: Socket, app: string | undefined, handlers: SocketHandlers, signal: AbortSignal) {
  return new Promise<Link | undefined>((resolve, reject) => {
    let state: "greeting" | "open" | "closed" = "greeting";
    const close = (): void => {
      state = "closed";
      socket.destroy();
      resolve(undefined);
    };
    if (signal.aborted || socket.destroyed) return close();
    signal.addEventListener("abort", close, { once: true });
    socket.once("close", () => {
      signal.removeEventListener("abort", close);
      if (state === "open") handlers.closed({ isRefusal: false, cause: socket.errored ?? undefined });
      resolve(undefined);
    });
    receive(socket, (message) => {
      if (state === "open") return handlers.received(message);
      const { version, app: theirs, lastCommit } = fieldsOf(JSON.parse(fromUtf8(message)));
      if (version !== VERSION || (app !== undefined && app !== theirs)) {
        const what =
          version === VERSION ? `the application ${safeText(`${theirs}`)}, and this one has ${app}` : "another release";
        reject(new FolderError("other-app", `the process that holds the folder has ${what}. End that process first`));
        return close();
      }
      state = "open";
      resolve({ send: (bytes) => send(socket, bytes), close });
      handlers.opened(`${lastCommit}`);
    });
    send(socket, utf8(JSON.stringify({ version: VERSION, app })));
  });
}
