/**
 * Connects the core of a node with the network, the disk and the clock. It decides nothing itself.
 * Inputs go to the core as they arrive. At the end of each turn the core gets a `flush`, and this
 * class carries out all outputs in their order.
 */
import type { FileLedger } from "@sealane/ledger/files";
import type { Frame, FrameVerdict, Transport } from "@sealane/transport";
import type { Seqno } from "@sealane/wire";
import type { IssuerKeys, NodeState, UpgradeState } from "@sealane/wire/api";
import { SESSION_END } from "@sealane/wire/session";
import { RequestError } from "../base/errors.js";
import type { NodeEvent } from "../base/events.js";
import { type Answer, type Caller, type ClientRequest, refusal } from "../base/request.js";
import type { Vitals } from "../base/vitals.js";
import type { Input } from "../core/input.js";
import type { CertificateOutput } from "../core/log/log-output.js";
import type { NodeCore } from "../core/node-core.js";
import type { Output } from "../core/output.js";
import type { MovedNode } from "../core/peers/peers.js";
import type { ApiRequest, FileAnswer } from "./api/api-server.js";
import type { OpenSession, SessionLink } from "./api/session-server.js";
import { SnapshotEndpoint } from "./api/snapshot-endpoint.js";
import { ClockWatch } from "./clock-watch.js";
import type { Room } from "./directory/room.js";
import type { SnapshotFileOutput, SnapshotStore } from "./directory/snapshot-store.js";
import type { Storage, StorageHandlers } from "./directory/storage.js";
import type { AskedNetwork } from "./joining/ask-network.js";
import { nowMs } from "./shared/clock.js";
import { Deferred } from "./shared/deferred.js";
import { asNodeError, codeOf, type NodeError } from "./shared/errors.js";
import { nodeIdIn } from "./shared/node-id-in.js";
import type { Problems } from "./shared/problems.js";

/** Node.js fires a timer at once if its delay is too long. The core never needs more than this. */
const TIMER_MS_MAX = 60_000;
/** The core learns the time of day again when somebody has changed it by this many ms. */
const CLOCK_STEP_MS = 1_000;

export interface HostParts {
  readonly core: NodeCore;
  readonly transport: Transport;
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
  readonly room: Room;
  readonly observer: ((event: NodeEvent) => void) | undefined;
  readonly problems: Problems;
  /**
   * Asks the node at an API address which nodes the service has, and what time it is.
   * @returns undefined if there is no valid answer.
   */
  askNetwork(address: string): Promise<AskedNetwork | undefined>;
  /** Whether anyone may fetch snapshots, and not only nodes for which members have signed. */
  readonly showsSnapshots: boolean;
  /** Called after each turn in which the node takes part in its service. */
  readonly onReady: () => void;
  /** Called when the service has a new certificate for the node, or for itself. */
  onCertificate(issued: CertificateOutput): void;
  /** Called after each turn once the service has removed the node and no longer needs it. */
  readonly onRetired: () => void;
  onFailed(error: NodeError): void;
  /** Fetches the keys of an issuer of tokens now. */
  fetchKeys(issuer: string): void;
}

export class NodeHost {
  readonly #parts: HostParts;
  readonly #storage: Storage;
  readonly #snapshots: SnapshotEndpoint;
  readonly #answers = new Map<number, (answer: Answer) => void>();
  #nextRequestId = 0;
  readonly #sessions = new Map<number, SessionLink>();
  #nextSession = 0;
  #turnIsDue = false;
  #timer: NodeJS.Timeout | undefined;
  /** When the timer fires; `Infinity` if it is not set. */
  #timerMs = Number.POSITIVE_INFINITY;
  /** When the core wants the next input, if nothing happens before. */
  #dueMs = Number.POSITIVE_INFINITY;
  /** The time of day minus the clock for timers, as the core knows it. At first they are equal. */
  #aheadMs = 0;
  /** A joiner learns from its log which nodes there are. So this begins when the node is ready. */
  #comparesClocks = false;
  #stopped = false;
  #left: Deferred<void> | undefined;
  readonly #clocks = new ClockWatch({
    others: () => {
      const { nodeId, nodes } = this.state;
      return nodes.flatMap(({ id, status, apiAddress }) => (status === "trusted" && id !== nodeId ? apiAddress : []));
    },
    knowsPrimary: () => this.#parts.core.replication.primary !== undefined,
    ask: async (address) => (await this.#parts.askNetwork(address))?.aheadMs,
    onCompared: (aheadMs) => this.#handle({ type: "clock-compared", aheadMs }),
  });

  /** @param makeStorage - Gets the callbacks of this host. */
  constructor(parts: HostParts, makeStorage: (handlers: StorageHandlers) => Storage) {
    this.#parts = parts;
    this.#snapshots = new SnapshotEndpoint(
      parts.snapshots,
      () => parts.core.serviceSince,
      (certificate) => parts.core.isOnRecord(nodeIdIn(certificate)),
    );
    this.#storage = makeStorage({
      onPersisted: (token) => this.#handle({ type: "persisted", token }),
      onBound: (formats) => this.#handle({ type: "bound", formats }),
      onSynced: (durationMs) => parts.observer?.({ type: "synced", durationMs, atMs: nowMs() }),
      onFailed: (error) => this.#fail(error),
    });
    parts.room.watch((state, freeBytes, lacksDescriptors) => {
      parts.observer?.({
        type: "disk",
        state,
        freeBytes,
        ...(lacksDescriptors && { lacksDescriptors }),
        atMs: nowMs(),
      });
      this.#handle({ type: "disk", state });
    });
    this.#handle({ type: "clock-compared", aheadMs: undefined });
  }

  get state(): NodeState {
    return this.#parts.core.state(nowMs());
  }

  get upgrade(): UpgradeState {
    return this.#parts.core.upgrade;
  }

  get vitals(): Vitals {
    return this.#parts.core.vitals;
  }

  handleFrame({ from, type, payload, stranger }: Frame): FrameVerdict {
    return this.#give((core, timerMs) => core.handleFrame(from, type, payload, timerMs, stranger)) ?? "unproven";
  }

  /** @throws RequestError if the snapshot does not exist, or cannot be sent now. */
  handleSnapshotRequest(request: ApiRequest): Promise<Answer | FileAnswer> {
    if (this.#stopped) return Promise.resolve(stoppingAnswer());
    const { core, showsSnapshots } = this.#parts;
    const { callerCertificate } = request;
    if (showsSnapshots || (callerCertificate && core.isOnRecord(nodeIdIn(callerCertificate)))) {
      return this.#snapshots.handle(request);
    }
    // A joiner then asks to join without a snapshot. It gets one when members have signed for it.
    throw new RequestError("not-found", "This node shows its snapshots only to nodes of the service.");
  }

  get leads(): boolean {
    return this.#parts.core.role === "primary";
  }

  handleMoved(nodes: readonly MovedNode[]): void {
    this.#handle({ type: "moved", nodes });
  }

  handleIssuerKeys(issuer: string, keys: IssuerKeys): void {
    this.#handle({ type: "issuer-keys", issuer, keys });
  }

  handleIssuerFetched(issuer: string, problem: string | undefined): void {
    this.#handle({ type: "issuer-fetched", issuer, problem });
  }

  /**
   * Answers a client. The core limits how long that takes.
   * @param gone - Aborted when the client disconnects. Then the promise never settles.
   */
  handleRequest(request: Omit<ClientRequest, "id">, gone?: AbortSignal): Promise<Answer> {
    if (this.#stopped) return Promise.resolve(stoppingAnswer());
    const id = this.#nextRequestId++;
    return new Promise((resolve) => {
      this.#answers.set(id, resolve);
      gone?.addEventListener("abort", () => {
        if (this.#answers.delete(id)) this.#handle({ type: "gone", id });
      });
      this.#handle({ type: "request", request: { ...request, id } });
    });
  }

  /** @returns undefined if this node is stopping. */
  openSession(caller: Caller, link: SessionLink): OpenSession | undefined {
    if (this.#stopped) return undefined;
    const { core } = this.#parts;
    const session = this.#nextSession++;
    this.#sessions.set(session, link);
    this.#handle({ type: "session-opened", session, caller });
    return {
      get isBusy() {
        return core.isBusy(session);
      },
      handleMessage: (message) => this.#handle({ type: "session-message", session, message }),
      handleBlocked: (isBlocked) => this.#handle({ type: "session-blocked", session, isBlocked }),
      handleClosed: () => {
        this.#sessions.delete(session);
        this.#handle({ type: "session-closed", session });
      },
    };
  }

  /**
   * Resolves when this node is not the primary. It hands its role over if another node takes it.
   */
  leave(): Promise<void> {
    const left = new Deferred<void>();
    this.#left = left;
    this.#handle({ type: "leave" });
    return left.promise;
  }

  /**
   * Refuses new input, answers all waiting clients, and makes the decisions of the core durable.
   */
  async stop(): Promise<void> {
    if (!this.#stopped) {
      const isSound = this.#endCore();
      this.#stopped = true;
      clearTimeout(this.#timer);
      this.#clocks.stop();
      // If the core failed, nobody knows the outcome of a request. Then the client gets no answer,
      // and its connection closes.
      if (isSound) for (const answer of this.#answers.values()) answer(stoppingAnswer());
      this.#answers.clear();
      for (const link of this.#sessions.values()) link.end(SESSION_END.stopping, "This node is stopping.");
    }
    this.#parts.room.end();
    await this.#parts.snapshots.close();
    await this.#storage.close();
  }

  /**
   * Runs the last turn of the core, which answers the unfinished writes.
   * @returns false if the core failed.
   */
  #endCore(): boolean {
    const { core } = this.#parts;
    try {
      core.handle({ type: "stop" }, nowMs());
      core.handle({ type: "flush" }, nowMs());
      this.#carryOutAll();
      return true;
    } catch (cause) {
      this.#parts.problems.failed("answer its open requests while it stops", cause);
      return false;
    }
  }

  #handle(input: Input): void {
    this.#give((core, timerMs) => core.handle(input, timerMs));
  }

  /** Gives an input to the core, and makes sure that a turn follows. */
  #give<T>(input: (core: NodeCore, timerMs: number) => T): T | undefined {
    if (this.#stopped) return undefined;
    this.#scheduleTurn();
    try {
      return input(this.#parts.core, this.#now());
    } catch (error) {
      this.#fail(asNodeError(error));
      return undefined;
    }
  }

  /**
   * The time for the core. If somebody has set the clock of the machine, this tells the core first,
   * and compares the clock with those of the other nodes.
   */
  #now(): number {
    const timerMs = nowMs();
    const wallMs = Date.now();
    if (Math.abs(wallMs - timerMs - this.#aheadMs) >= CLOCK_STEP_MS) {
      this.#aheadMs = wallMs - timerMs;
      this.#parts.core.handle({ type: "clock", wallMs }, timerMs);
      this.#parts.core.handle({ type: "clock-compared", aheadMs: undefined }, timerMs);
      if (this.#comparesClocks) void this.#clocks.compare();
    }
    return timerMs;
  }

  #scheduleTurn(): void {
    if (this.#turnIsDue || this.#stopped) return;
    this.#turnIsDue = true;
    setImmediate(() => this.#turn());
  }

  #turn(): void {
    this.#turnIsDue = false;
    if (this.#stopped) return;
    const { core, onReady, onRetired } = this.#parts;
    try {
      core.handle({ type: "flush" }, this.#now());
      this.#dueMs = this.#carryOutAll();
      this.#wait();
      for (let issuer = core.pollWantedIssuer(); issuer; issuer = core.pollWantedIssuer())
        this.#parts.fetchKeys(issuer);
      if (core.role !== "primary" && core.replication.primary !== undefined) this.#left?.resolve();
      if (core.isReady) {
        if (!this.#comparesClocks) this.#beginToCompareClocks();
        onReady();
      }
      if (core.isRetired) onRetired();
    } catch (error) {
      this.#fail(asNodeError(error));
    }
  }

  #beginToCompareClocks(): void {
    this.#comparesClocks = true;
    void this.#clocks.compare();
  }

  /**
   * Makes sure that the core gets a tick when it wants one. Most turns ask for a later tick than
   * the turn before. Then the timer stays as it is, because setting it anew in each turn costs more
   * than one call that comes too early.
   */
  #wait(): void {
    const timerMs = nowMs();
    // A timer would wait for 1 ms at least.
    if (this.#dueMs <= timerMs) setImmediate(() => this.#handle({ type: "tick" }));
    if (this.#dueMs <= timerMs || this.#timerMs <= this.#dueMs) return;
    clearTimeout(this.#timer);
    const delayMs = Math.min(this.#dueMs - timerMs, TIMER_MS_MAX);
    this.#timerMs = timerMs + delayMs;
    this.#timer = setTimeout(() => {
      this.#timerMs = Number.POSITIVE_INFINITY;
      this.#wait();
    }, delayMs);
  }

  /** @returns the time at which the core wants the next input, if nothing happens before. */
  #carryOutAll(): number {
    for (;;) {
      const output = this.#parts.core.pollOutput();
      if (output.type === "wait") return output.untilMs;
      this.#carryOut(output);
    }
  }

  #carryOut(output: Exclude<Output, { type: "wait" }>): void {
    switch (output.type) {
      case "append":
        this.#observeAppend(output.entries.at(-1)?.seqno);
        this.#storage.handle(output);
        break;
      case "truncate":
      case "secrets":
      case "persist":
      case "commit":
      case "bind":
        this.#storage.handle(output);
        break;
      case "snapshot-piece":
      case "snapshot-dropped":
      case "snapshot-committed":
        void this.#keepSnapshot(output);
        break;
      case "certificate":
        this.#parts.onCertificate(output);
        break;
      case "transmit":
        this.#parts.transport.send(output.to, output.frameType, output.parts);
        break;
      case "peer":
        this.#parts.transport.setPeer(output.id, output.address);
        break;
      case "read":
        void this.#read(output);
        break;
      case "inquire":
        for (const address of output.addresses) void this.#inquire(address);
        break;
      case "respond":
        this.#answers.get(output.id)?.(output);
        this.#answers.delete(output.id);
        break;
      case "session-message":
        this.#sessions.get(output.session)?.send(output.message);
        break;
      case "session-end":
        this.#sessions.get(output.session)?.end(output.code, output.reason);
        break;
      case "event":
        this.#parts.observer?.(output.event);
        break;
      default:
        output satisfies never;
    }
  }

  #observeAppend(seqno: Seqno | undefined): void {
    if (seqno !== undefined) this.#parts.observer?.({ type: "appended", seqno, atMs: nowMs() });
  }

  async #read({ id, from, through, bytesMax }: Extract<Output, { type: "read" }>): Promise<void> {
    const { ledger, problems } = this.#parts;
    // If reading fails, the core gets no entries, as if they were lost.
    const reading = ledger.read(from, through, bytesMax).catch((cause: unknown) => {
      if (codeOf(cause) === "not-found") return []; // They were rolled back or archived.
      throw cause;
    });
    const entries = (await problems.watch("read its ledger", reading)) ?? [];
    this.#handle({ type: "entries", id, entries, firstHeld: ledger.firstSeqno });
  }

  async #keepSnapshot(output: SnapshotFileOutput): Promise<void> {
    const { room, snapshots } = this.#parts;
    const { seqno } = output;
    // What is left belongs to the ledger.
    const isRefused = output.type === "snapshot-piece" && room.state !== "ok";
    const problem = await snapshots.handle(isRefused ? { type: "snapshot-dropped", seqno } : output);
    if (output.type === "snapshot-dropped") return;
    const failure = isRefused ? "the disk is nearly full" : problem;
    this.#handle({ type: "snapshot-stored", seqno, ...(failure === undefined ? {} : { failure }) });
  }

  async #inquire(address: string): Promise<void> {
    const asked = await this.#parts.askNetwork(address);
    if (asked !== undefined) this.#handle({ type: "network", from: asked.from, nodes: asked.nodes });
  }

  #fail(error: NodeError): void {
    if (!this.#stopped) this.#parts.onFailed(error);
  }
}

function stoppingAnswer(): Answer {
  return refusal(new RequestError("stopping", "This node is stopping. Send this request to another node."));
}
