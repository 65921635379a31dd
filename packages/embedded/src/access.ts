/**
 * Brings the calls of a client to the node of a folder. If no other process holds the folder, this
 * one does. The client repeats its open calls after a change of the holder, as after a failover.
 */
import { mkdir, realpath } from "node:fs/promises";
import { performance } from "node:perf_hooks";
import { setImmediate } from "node:timers";
import { headersFor, realClock } from "@sealane/client/internal";
import type { Socket as Link, Platform, SocketHandlers } from "@sealane/client/platform";
import { recordsApp } from "@sealane/node/app";
import { readFolder } from "@sealane/node/embedded";
import { errorCode, errorMessage } from "@sealane/wire";
import { pause } from "./clocks.js";
import { FolderError } from "./errors.js";
import { explainCall, Unusable } from "./explain.js";
import { type NoAnswer, refuseOldHolder, visit } from "./guest.js";
import { Holder, type HolderOptions } from "./holder.js";
import { atIdleEnd } from "./idle-end.js";
import { type Neighbour, neighbours, replacedBy, successorOf } from "./neighbours.js";
import { SameLedger } from "./same-ledger.js";
import { versionOf } from "./version.js";

/** The pause while another process starts or stops its node. Chance adds up to as much again. */
const PAUSE_MS = 15;
/** A visitor that has given way leaves the folder to the program for this long. */
const GIVE_WAY_MS = 2_000;
/** If a folder is locked for this long and no holder answers, the handle looks for a reason. */
const LOCKED_MS = 2_000;
/** A guest waits this long for a greeting before it tries the lock, and twice as long next time. */
const PATIENCE_MS_MIN = 500;
const PATIENCE_MS_MAX = 60_000;
const NOBODY: SocketHandlers = { opened() {}, received() {}, closed() {} };

export interface HoldingOptions extends HolderOptions {
  /** The program's own functions, which `clock` and `observer` call. */
  readonly given: Pick<Neighbour, "clock" | "observer">;
}

export interface AccessOptions extends HoldingOptions {
  /** The newest transaction that the client has been told is committed. */
  confirmed(): string | undefined;
}

/** What one attempt to reach a holder tells the next one. */
interface Attempt {
  patienceMs: number;
  problem: NoAnswer["problem"];
}

export class Access implements Platform {
  readonly folder: NonNullable<Platform["folder"]>;
  readonly ledger: SameLedger;
  readonly clock = realClock;
  /** Set when `open` has succeeded. Until then, other handles do not depend on this one. */
  isOpen = false;
  readonly #options: AccessOptions;
  /** A visitor and a temporary ledger are not among the neighbours. */
  #self: Neighbour | undefined;
  readonly #closing = new AbortController();
  #holder: Holder | undefined;
  #starting: Promise<void> | undefined;
  /** Ends a start of this process that nobody needs any more. */
  #endStart = (): void => {};
  #notBeforeMs = 0;
  /** Whether the last start has found the lock of another process. */
  #hasLostRace = false;

  constructor(options: AccessOptions) {
    const { folder } = options;
    this.#options = options;
    this.folder = {
      path: folder,
      headersFor,
      explain: (error) => explainCall(folder, error, options.clock !== undefined),
    };
    this.ledger = new SameLedger(folder);
  }

  /** Whether this process is taking the folder itself, as far as it knows. */
  get isLoading(): boolean {
    return this.#holder !== undefined || (this.#starting !== undefined && !this.#hasLostRace);
  }

  /**
   * Returns once a node answers, or after `close`. The caller must keep the process alive.
   * @throws what keeps this process from using the folder.
   */
  async open(): Promise<void> {
    const { folder, create, isVisitor, isTemporary } = this.#options;
    if (create) await mkdir(folder, { recursive: true, mode: 0o700 }).catch(() => {}); // The node says what is wrong.
    if (!isVisitor && !isTemporary) await this.#joinNeighbours(await realpath(folder).catch(() => folder));
    (await this.#reach(NOBODY, this.#closing.signal))?.close();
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
  readonly afterTurn: Platform["afterTurn"] = (callback) => void setImmediate(callback);
  readonly distrust: Platform["distrust"] = (error) =>
    error instanceof Unusable ? { mayEnd: false, reason: `cannot be used: ${error.message}` } : undefined;

  close(): void {
    this.#closing.abort();
    this.#endStart();
    if (this.#self !== undefined) neighbours().handles.delete(this.#self);
  }

  /** Leaves the folder to other processes. */
  async release(): Promise<void> {
    await this.#starting?.catch(() => {}); // Its caller has got the error.
    await this.#holder?.stop();
  }

  /** After a hot reload, the handles with the old handlers become guests of this one. */
  async #joinNeighbours(folder: string): Promise<void> {
    const { app, clock, given } = this.#options;
    if (this.#closing.signal.aborted) return;
    this.#self = {
      folder,
      app: app === recordsApp ? undefined : app,
      ...given,
      version: versionOf(app, clock !== undefined),
      hold: async () => (this.isOpen ? this.#start() : undefined),
      giveWay: () => this.release().catch(() => {}), // The next holder reports what is wrong.
    };
    neighbours().handles.add(this.#self);
    await Promise.all(replacedBy(this.#self).map((handle) => handle.giveWay()));
  }

  /** @returns undefined after an abort. */
  async #reach(handlers: SocketHandlers, signal: AbortSignal): Promise<Link | undefined> {
    const isOver = (): boolean => signal.aborted || this.#closing.signal.aborted;
    const last: Attempt = { patienceMs: PATIENCE_MS_MIN, problem: undefined };
    for (let lookedMs = performance.now(); !isOver();) {
      const link = await this.#checkedLink(handlers, signal, last);
      if (link !== undefined || isOver()) return link;
      if (this.#holder === undefined && performance.now() >= this.#notBeforeMs) {
        await this.#start();
        const own = await this.#checkedLink(handlers, signal, last);
        if (own !== undefined) return own;
        if (performance.now() - lookedMs > LOCKED_MS) {
          await refuseService(this.#options.folder);
          if (this.#hasLostRace) await refuseOldHolder(this.#options.folder);
          if (this.#hasLostRace && last.problem !== undefined) throw last.problem;
          lookedMs = performance.now();
        }
      }
      // Each caller that waits has a timer of its own, which keeps the process alive.
      await pause(PAUSE_MS * (1 + Math.random()), true);
    }
    return undefined;
  }

  #start(): Promise<void> {
    const successor = successorOf(this.#self);
    if (successor !== undefined) return successor.hold();
    this.#starting ??= this.#hold().finally(() => {
      this.#starting = undefined;
    });
    return this.#starting;
  }

  /**
   * The checks come after the link is made, so they see what it leads to or something newer. If the
   * folder changes later, its node confirms nothing more.
   * @throws {FolderError} `no-ledger`, `other-app`.
   */
  async #checkedLink(handlers: SocketHandlers, signal: AbortSignal, last: Attempt): Promise<Link | undefined> {
    if (!this.ledger.isKnown) return this.#link(handlers, signal, last);
    await this.ledger.requireFiles();
    let state: "checking" | "broken" | "open" = "checking";
    const closed: SocketHandlers["closed"] = (end) => {
      if (state === "open") handlers.closed(end);
      else state = "broken";
    };
    const link = await this.#link({ ...handlers, closed }, signal, last);
    if (link === undefined) return undefined;
    try {
      await this.ledger.requireFiles();
      const txId = this.#options.confirmed();
      const isRight =
        !txId || (await this.ledger.requireTransaction(txId, (own) => this.#link(own, signal, last), signal));
      if (isRight && state === "checking") state = "open";
    } catch (cause) {
      // This handle has no business in that folder.
      if (errorCode(cause) === "no-ledger") await this.#holder?.stop().catch(() => {});
      throw cause;
    } finally {
      if (state !== "open") link.close();
    }
    return state === "open" ? link : undefined;
  }

  async #link(handlers: SocketHandlers, signal: AbortSignal, last: Attempt): Promise<Link | undefined> {
    if (this.#holder !== undefined || this.#options.isTemporary) {
      const admitted = this.#holder?.admit(undefined, handlers);
      if (admitted !== undefined) handlers.opened(admitted.lastCommit);
      return admitted?.link;
    }
    const versions = [successorOf(this.#self), this.#self].flatMap((handle) => handle?.version ?? []);
    const found = await visit(
      { folder: this.#options.folder, versions, patienceMs: last.patienceMs, signal },
      handlers,
    );
    if ("send" in found) return found;
    if (found.isSilent) last.patienceMs = Math.min(2 * last.patienceMs, PATIENCE_MS_MAX);
    last.problem = found.problem;
    return undefined;
  }

  /** Does nothing if another process has the lock. Nobody takes it from a process that lives. */
  async #hold(): Promise<void> {
    if (this.#holder !== undefined || this.#closing.signal.aborted) return;
    const { folder } = this.#options;
    const create = this.#options.create && !this.ledger.isKnown;
    const starting = new AbortController();
    this.#endStart = () => starting.abort();
    const holder = await Holder.start({ ...this.#options, create }, starting.signal).catch((error: unknown) => {
      if (errorCode(error) === "data-dir-in-use") return undefined;
      if (create || errorCode(error) !== "data-dir-empty") throw error;
      const advice = this.ledger.isKnown ? "Put it back" : "Check the path, or leave out `create: false`";
      throw new FolderError("no-ledger", `${folder} holds no ledger. ${advice}`, { cause: error });
    });
    this.#endStart = () => {};
    this.#hasLostRace = holder === undefined;
    if (holder === undefined) return;
    this.#holder = holder;
    // Otherwise a backup would not know that the last writes are committed.
    const cancel = atIdleEnd("release", () => holder.stop().catch(() => {}));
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
