/** The process that holds a folder runs its node, for itself and for all other processes. */
import { randomBytes } from "node:crypto";
import { chmod, lstat, mkdir, rename, unlink } from "node:fs/promises";
import { createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import type { Socket as Link, SocketHandlers } from "@sealane/client/platform";
import type { App, NodeEvent } from "@sealane/node";
import { type EmbeddedNode, type OpenSession, startEmbeddedNode } from "@sealane/node/embedded";
import { errorCode, fieldsOf, fromUtf8, utf8 } from "@sealane/wire";
import { naming } from "./naming.js";
import { GUESTS, receive, SOCKET, send, VERSION, versionOf, withAddresses } from "./pipe.js";

/** A guest has stopped reading when this many bytes wait for it. */
const UNSENT_BYTES_MAX = 256 * 1024;
const GUESTS_MAX = 1_024;

export interface HolderOptions {
  readonly folder: string;
  readonly app: App | undefined;
  readonly isVisitor: boolean;
  /** Whether a folder without a ledger gets one. */
  readonly create: boolean;
  readonly observer: ((event: NodeEvent) => void) | undefined;
}

export class Holder {
  /** Resolves when the folder is free again. */
  readonly ended: Promise<void>;
  /** Whether it has stopped so that a program with another application can hold the folder. */
  hasGivenWay = false;
  readonly #options: HolderOptions;
  readonly #node: EmbeddedNode;
  readonly #server: Server = createServer((socket) => this.#handleGuest(socket)).unref();
  readonly #guests = new Set<Socket>();
  #socketInode: bigint | undefined;
  #stopping: Promise<void> | undefined;

  private constructor(options: HolderOptions, node: EmbeddedNode) {
    this.#options = options;
    this.#node = node;
    this.#server.maxConnections = GUESTS_MAX;
    // After a failure, the next call starts a node again, and reports what is still wrong.
    this.ended = node.closed
      .catch(() => {})
      .then(() => {
        this.#server.close();
        for (const guest of this.#guests) guest.destroy();
      });
  }

  /** @throws NodeError `data-dir-in-use` if another process is faster. */
  static async start(options: HolderOptions, signal: AbortSignal): Promise<Holder> {
    const { folder, app, isVisitor, create, observer } = options;
    if (create) await mkdir(folder, { recursive: true, mode: 0o700 }).catch(() => {}); // The node says what is wrong.
    const given = { dataDir: folder, app: app ?? (isVisitor ? "unknown" : undefined), naming, create, signal } as const;
    const holder = new Holder(options, await startEmbeddedNode({ ...given, ...(observer && { observer }) }));
    try {
      await holder.#listen();
      return holder;
    } catch (cause) {
      await holder.stop().catch(() => {}); // The first error says why.
      throw cause;
    }
  }

  /** Opens a session for a client in this process. @returns undefined if the node is stopping. */
  link(handlers: SocketHandlers): Link | undefined {
    if (this.#stopping !== undefined) return undefined;
    const session = this.#node.openSession({
      send: handlers.received,
      end: () => handlers.closed({ isRefusal: false }),
    });
    if (session === undefined) return undefined;
    handlers.opened(this.#node.lastCommit);
    return { send: session.handleMessage, close: session.handleClosed };
  }

  /** @throws NodeError if the node could not save its state. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    // Tools that copy a folder stumble over a socket. The name is ours only while we have the lock,
    // and only if nobody has put another folder in this place.
    const socket = join(this.#options.folder, GUESTS, SOCKET);
    if (this.#server.listening && (await inodeOf(socket)) === this.#socketInode) await unlink(socket).catch(() => {});
    await this.#node.stop();
    await this.ended;
    await this.#node.closed;
  }

  /** Node.js removes the name of a server that closes. By then that name could be another's. */
  async #listen(): Promise<void> {
    const guests = join(this.#options.folder, GUESTS);
    await mkdir(guests, 0o700).catch((error: unknown) => {
      if (errorCode(error) !== "EEXIST") throw error;
    });
    await chmod(guests, 0o700);
    const own = randomBytes(8).toString("hex");
    await withAddresses(this.#options.folder, async (addressOf) => {
      // Without `exclusive`, workers of `node:cluster` would share one socket.
      await new Promise<void>((resolve, reject) =>
        this.#server.on("error", reject).listen({ path: addressOf(own), exclusive: true }, resolve),
      );
      if (addressOf(own) !== addressOf(SOCKET)) await rename(addressOf(own), addressOf(SOCKET));
    });
    this.#socketInode = await inodeOf(join(guests, SOCKET));
  }

  #handleGuest(socket: Socket): void {
    let session: OpenSession | undefined;
    this.#guests.add(socket);
    socket.unref().on("error", () => {}); // It also closes, and only that matters.
    socket.once("close", () => {
      this.#guests.delete(socket);
      session?.handleClosed();
    });
    const setBlocked = (isBlocked: boolean): void => {
      if (isBlocked) socket.pause().once("drain", () => setBlocked(false));
      else socket.resume();
      session?.handleBlocked(isBlocked);
    };
    const reply = (message: Uint8Array): void => {
      send(socket, message);
      if (socket.writableLength > UNSENT_BYTES_MAX && !socket.isPaused()) setBlocked(true);
    };
    receive(socket, (message) => {
      if (session !== undefined) return session.handleMessage(message);
      const app = versionOf(this.#node.app);
      const { app: wanted = app } = fieldsOf(JSON.parse(fromUtf8(message)));
      if (this.#options.isVisitor && wanted !== app) this.#giveWay();
      if (this.#stopping === undefined) session = this.#node.openSession({ send: reply, end: () => socket.end() });
      if (session === undefined) socket.destroy();
      else send(socket, utf8(JSON.stringify({ version: VERSION, app, lastCommit: this.#node.lastCommit })));
    });
  }

  /** A command such as `sealane console` must not keep the program of the folder from starting. */
  #giveWay(): void {
    this.hasGivenWay = true;
    this.stop().catch(() => {}); // The next holder reports what is wrong.
  }
}

async function inodeOf(path: string): Promise<bigint | undefined> {
  return (await lstat(path, { bigint: true }).catch(() => undefined))?.ino;
}
