/** The process that holds a folder runs its node, for itself and for all other processes. */
import { createServer, type Server, type Socket } from "node:net";
import { clearTimeout, setTimeout } from "node:timers";
import type { SocketHandlers } from "@sealane/client/platform";
import type { App, NodeEvent } from "@sealane/node";
import { type EmbeddedNode, type OpenSession, type SessionLink, startEmbeddedNode } from "@sealane/node/embedded";
import { naming } from "@sealane/node/embedded/internal";
import type { FileStore } from "@sealane/operate/store";
import { fieldsOf, fromUtf8, utf8 } from "@sealane/wire";
import { newSecret, openDoor } from "./door.js";
import { type Admitted, neighbours, type OwnHolder } from "./neighbours.js";
import { Pipe } from "./pipe.js";
import { versionOf } from "./version.js";

/** A guest has stopped reading when this many bytes wait for it. */
const UNSENT_BYTES_MAX = 256 * 1024;
const GUESTS_MAX = 1_024;
/** A connection that has not proven the secret by then loses its place. */
const GREETING_MS_MAX = 10_000;

export interface HolderOptions {
  readonly folder: string;
  readonly app: App | undefined;
  readonly clock: (() => number) | undefined;
  readonly isVisitor: boolean;
  /** Nobody else knows such a folder, so it gets no guests. */
  readonly isTemporary: boolean;
  /** Whether a folder without a ledger gets one. */
  readonly create: boolean;
  readonly cacheBytes?: number | undefined;
  /** The node repairs damaged files from there. */
  readonly backup?: string | FileStore | undefined;
  readonly observer: ((event: NodeEvent) => void) | undefined;
}

export class Holder implements OwnHolder {
  /** Resolves when the folder is free again. */
  readonly ended: Promise<void>;
  /** Whether it has stopped so that a program with another application can hold the folder. */
  hasGivenWay = false;
  readonly #options: HolderOptions;
  readonly #node: EmbeddedNode;
  readonly #version: string;
  readonly #secret = newSecret();
  /** Jest empties the globals of a test file, while a holder that it has forgotten still runs. */
  readonly #holders = neighbours().holders;
  readonly #guests = new Set<Socket>();
  #server: Server | undefined;
  #closeDoor = async (): Promise<void> => {};
  #stopping: Promise<void> | undefined;

  private constructor(options: HolderOptions, node: EmbeddedNode) {
    this.#options = options;
    this.#node = node;
    this.#version = versionOf(node.app, options.clock !== undefined);
    // After a failure, the next call starts a node again, and reports what is still wrong.
    this.ended = node.closed
      .catch(() => {})
      .then(() => {
        this.#holders.delete(this.#secret);
        this.#server?.close();
        for (const guest of this.#guests) guest.destroy();
      });
  }

  /** @throws NodeError `data-dir-in-use` if another process is faster. */
  static async start(options: HolderOptions, signal: AbortSignal): Promise<Holder> {
    const { folder, app, clock, isVisitor, isTemporary, create, cacheBytes, observer, backup } = options;
    const given = { dataDir: folder, app: app ?? (isVisitor ? "unknown" : undefined), naming, create, signal } as const;
    const node = await startEmbeddedNode({
      ...given,
      clock,
      isTemporary,
      cacheBytes,
      ...(observer && { observer }),
      ...(backup && { archives: [backup] }),
    });
    const holder = new Holder(options, node);
    try {
      if (!isTemporary) await holder.#listen();
      return holder;
    } catch (cause) {
      await holder.stop().catch(() => {}); // The first error says why.
      throw cause;
    }
  }

  admit(wanted: string | undefined, handlers: SocketHandlers): Admitted | undefined {
    const link = { send: handlers.received, end: () => handlers.closed({ isRefusal: false }) };
    const session = this.#openSession(wanted, link);
    return session && { link: { send: session.handleMessage, close: session.handleClosed }, ...this.#welcome };
  }

  /** @throws NodeError if the node could not save its state. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  get #welcome(): Omit<Admitted, "link"> {
    return { app: this.#version, lastCommit: this.#node.lastCommit };
  }

  async #stop(): Promise<void> {
    await this.#closeDoor();
    await this.#node.stop();
    await this.ended;
    await this.#node.closed;
  }

  async #listen(): Promise<void> {
    this.#server = createServer((socket) => this.#handleGuest(socket)).unref();
    this.#server.maxConnections = GUESTS_MAX;
    this.#holders.set(this.#secret, this);
    this.#closeDoor = await openDoor(this.#options.folder, this.#secret, this.#server);
  }

  #handleGuest(socket: Socket): void {
    let session: OpenSession | undefined;
    this.#guests.add(socket);
    const timer = setTimeout(() => socket.destroy(), GREETING_MS_MAX).unref();
    socket.unref().on("error", () => {}); // It also closes, and only that matters.
    socket.once("close", () => {
      clearTimeout(timer);
      this.#guests.delete(socket);
      session?.handleClosed();
    });
    const setBlocked = (isBlocked: boolean): void => {
      if (isBlocked) socket.pause().once("drain", () => setBlocked(false));
      else socket.resume();
      session?.handleBlocked(isBlocked);
    };
    const reply = (message: Uint8Array): void => {
      pipe.send(message);
      if (socket.writableLength > UNSENT_BYTES_MAX && !socket.isPaused()) setBlocked(true);
    };
    const welcome = (message: Uint8Array): void => {
      clearTimeout(timer);
      const { app: wanted } = fieldsOf(JSON.parse(fromUtf8(message)));
      session = this.#openSession(wanted, { send: reply, end: () => socket.end() });
      if (session === undefined) socket.destroy();
      else pipe.send(utf8(JSON.stringify(this.#welcome)));
    };
    const pipe = new Pipe(socket, this.#secret, "holder", {
      received: (message) => (session === undefined ? welcome(message) : session.handleMessage(message)),
    });
  }

  /** @returns undefined if the node is stopping. */
  #openSession(wanted: unknown, link: SessionLink): OpenSession | undefined {
    // A command such as `sealane console` must not keep the program of the folder from starting.
    if (this.#options.isVisitor && wanted !== undefined && wanted !== this.#version) {
      this.hasGivenWay = true;
      this.stop().catch(() => {}); // The next holder reports what is wrong.
    }
    return this.#stopping === undefined ? this.#node.openSession(link) : undefined;
  }
}
