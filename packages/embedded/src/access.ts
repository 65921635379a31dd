/**
 * Brings the calls of a client to the node of a folder. If no other process holds the folder, this
 * one does. The client repeats its open calls after a change of the holder, as after a failover.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Socket as Link, Platform, SocketHandlers } from "@sealane/client/platform";
import { ClientError } from "@sealane/client/platform";
import { readFolder } from "@sealane/node/embedded";
import { errorCode, errorMessage } from "@sealane/wire";
import { FolderError } from "./errors.js";
import { visit } from "./guest.js";
import { Holder, type HolderOptions } from "./holder.js";
import { atIdleEnd } from "./idle-end.js";
import { headersFor } from "./naming.js";
import { versionOf } from "./pipe.js";

/** The pause while another process starts or stops its node. Chance adds up to as much again. */
const PAUSE_MS = 15;
/** A visitor that has given way leaves the folder to the program for this long. */
const GIVE_WAY_MS = 2_000;
/** A folder that is locked for this long, and is not marked as embedded, has a node with ports. */
const SERVICE_MS = 2_000;
const NOBODY: SocketHandlers = { opened() {}, received() {}, closed() {} };

export class Access implements Platform {
  readonly folder: NonNullable<Platform["folder"]>;
  readonly #options: HolderOptions;
  readonly #app: string | undefined;
  readonly #closing = new AbortController();
  #holder: Holder | undefined;
  #starting: Promise<void> | undefined;
  #notBeforeMs = 0;

  constructor(options: HolderOptions) {
    this.#options = options;
    this.#app = options.isVisitor ? undefined : versionOf(options.app);
    this.folder = { path: options.folder, headersFor };
  }

  /** Returns once a node answers. @throws what keeps this process from using the folder. */
  async open(timeoutMs: number): Promise<void> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), timeoutMs); // It also keeps the process alive.
    const link = await this.#reach(NOBODY, late.signal).finally(() => clearTimeout(timer));
    if (link !== undefined) return link.close();
    const what = `another process holds ${this.folder.path}, and has not answered in ${timeoutMs} ms`;
    throw new ClientError("timeout", `${what}. It may be suspended`, { retryable: true });
  }

  readonly openSocket: Platform["openSocket"] = (_url, handlers) => {
    const closed = new AbortController();
    let link: Link | undefined;
    let lastCommit: string | undefined;
    const held: SocketHandlers = {
      opened: (txId) => {
        lastCommit = txId;
      },
      received: (bytes) => closed.signal.aborted || handlers.received(bytes),
      closed: (end) => closed.signal.aborted || handlers.closed(end),
    };
    this.#reach(held, closed.signal).then(
      (reached) => {
        link = reached;
        if (closed.signal.aborted) link?.close();
        else if (link !== undefined) handlers.opened(lastCommit);
      },
      (cause: unknown) => held.closed({ isRefusal: false, cause: new Unusable(errorMessage(cause), { cause }) }),
    );
    return {
      send: (bytes) => link?.send(bytes),
      close() {
        closed.abort();
        link?.close();
      },
    };
  };

  readonly fetch: Platform["fetch"] = () => Promise.reject(new TypeError("no holder refuses a session"));
  /** The node gathers the calls of a whole turn by itself. */
  readonly afterTurn: Platform["afterTurn"] = (callback) => process.nextTick(callback);
  readonly distrust: Platform["distrust"] = (error) =>
    error instanceof Unusable ? { mayEnd: false, reason: `cannot be used: ${error.message}` } : undefined;

  close(): void {
    this.#closing.abort();
  }

  /** Leaves the folder to other processes. */
  async release(): Promise<void> {
    await this.#starting?.catch(() => {}); // Its caller has got the error.
    await this.#holder?.stop();
  }

  /** @returns undefined after an abort. */
  async #reach(handlers: SocketHandlers, signal: AbortSignal): Promise<Link | undefined> {
    const { folder } = this.#options;
    for (const beganMs = performance.now(); !signal.aborted && !this.#closing.signal.aborted; ) {
      const link = this.#holder ? this.#holder.link(handlers) : await visit(folder, this.#app, handlers, signal);
      if (link !== undefined || signal.aborted || this.#closing.signal.aborted) return link;
      if (this.#holder === undefined && performance.now() >= this.#notBeforeMs) {
        this.#starting ??= this.#hold().finally(() => {
          this.#starting = undefined;
        });
        await this.#starting;
        const own = this.#ownLink(handlers);
        if (own !== undefined) return own;
        if (performance.now() - beganMs > SERVICE_MS) await refuseService(folder);
      }
      await delay(PAUSE_MS * (1 + Math.random()), undefined, { ref: false });
    }
    return undefined;
  }

  #ownLink(handlers: SocketHandlers): Link | undefined {
    return this.#holder?.link(handlers);
  }

  /** Does nothing if another process has the lock. Nobody takes it from a process that lives. */
  async #hold(): Promise<void> {
    if (this.#holder !== undefined) return;
    const holder = await Holder.start(this.#options).catch((error: unknown) => {
      if (errorCode(error) !== "data-dir-in-use") throw error;
    });
    if (holder === undefined) return;
    this.#holder = holder;
    // Otherwise a backup would not know that the last writes are committed.
    const cancel = atIdleEnd(() => holder.stop().catch(() => {}));
    void holder.ended.then(() => {
      cancel();
      this.#holder = undefined;
      if (holder.hasGivenWay) this.#notBeforeMs = performance.now() + GIVE_WAY_MS;
    });
  }
}

async function refuseService(folder: string): Promise<void> {
  const found = await readFolder(folder);
  if (found === undefined || found.embeddedApp !== undefined) return;
  const message = `a node of a service runs in ${folder}. Use \`connect\` with https://${found.apiAddress}`;
  throw new FolderError("not-embedded", message);
}

/** Another attempt would fail in the same way. */
class Unusable extends Error {}
