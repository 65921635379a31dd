/** A real `NodeCore` on a simulated host, with a simulated clock, network and disk. */
import {
  ClockComparisons,
  type CoreConfig,
  endorseNode,
  type Input,
  NodeCore,
  newServiceKeys,
  type Output,
  type Replication,
  type Role,
  type Start,
} from "@sealane/node/core";
import type { InMemoryNetwork, Transport } from "@sealane/transport";
import { type NodeId, type Seqno, seqno, type View } from "@sealane/wire";
import type { DiskState, IssuerKeys, NetworkNode, NodeState, UpgradeState } from "@sealane/wire/api";
import type { SeededRandom } from "../random.js";
import type { Chunk } from "./chunk-files.js";
import { NodeClock } from "./node-clock.js";
import type { NodeObserver } from "./node-observer.js";
import { Processor, type WorkCosts } from "./processor.js";
import { type ReadBack, readBack } from "./read-back.js";
import type { RunTrace } from "./run-trace.js";
import { SimulatedDisk } from "./simulated-disk.js";
import { SimulatedPast } from "./simulated-past.js";
import { SimulatedSnapshots, type SnapshotFile } from "./simulated-snapshots.js";
import type { PowerLoss } from "./stored-ledger.js";

export interface Answer {
  readonly status: number;
  readonly body: Uint8Array;
  readonly location?: string;
}

export interface SimulatedRequest {
  readonly method: string;
  readonly path: string;
  /** Names are in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** DER. */
  readonly callerCertificate?: Uint8Array;
}

/** The client's end of a session. */
export interface SessionClient {
  handleMessage(message: Uint8Array): void;
  /** The node has ended the session, or its process has. */
  handleEnd(): void;
}

export type SimulatedConfig = Omit<CoreConfig, "start" | "observe">;

/** The software of a node. */
export type Program = Partial<Pick<CoreConfig, "app" | "release">>;

/** What the service tells a node that joins. */
export interface JoinInfo {
  readonly nodes: readonly NetworkNode[];
  readonly view: View;
}

/** What a node answers when another one asks which nodes the service has. */
export type NetworkAnswer = Omit<Extract<Input, { type: "network" }>, "type">;

/** The parts of the simulation that all nodes share. */
export interface SimulatedWorld {
  readonly hasEvents?: boolean | undefined;
  readonly network: InMemoryNetwork;
  readonly trace: RunTrace;
  /** Used only by the disk. */
  readonly random: SeededRandom;
  readonly observer?: NodeObserver | undefined;
  /** Without them, work takes no time. */
  readonly costs?: WorkCosts | undefined;
  /**
   * Asks the node with this API address for the service's nodes. Undefined if it does not answer.
   */
  networkAt(apiAddress: string): NetworkAnswer | undefined;
  /** The time of day of each other voter; undefined for those that do not answer. */
  timesOfOthers?(self: NodeId): readonly (number | undefined)[];
  /** The node that answers at this API address. Without this, a node reads only its own disk. */
  nodeAt?(apiAddress: string): SimulatedNode | undefined;
}

/**
 * The result of a restart:
 * - `unreadable`: the disk cannot be read now.
 * - `damaged`: no crash explains the state of the disk, so the node refuses to start.
 * - `lost`: synced data is missing. A real node might not notice, so the simulation does not start
 *   it (docs/guarantees.md).
 */
export type RestartOutcome = "up" | "unreadable" | "damaged" | "lost";

/** The most turns in one call of `run`. Without disk latency, each sync causes another turn. */
const TURNS_MAX = 1_000;
/** Like a real host, a node tells its core when the time of day has jumped by at least this. */
const CLOCK_STEP_MS = 1_000;
/** How long other nodes need to tell their time of day. */
const COMPARISON_MS = 20;
/** How long one chunk of the past is on its way. */
const FETCH_MS = 20;

export class SimulatedNode {
  readonly snapshots: SimulatedSnapshots;
  readonly disk: SimulatedDisk;
  readonly clock = new NodeClock();
  #config: SimulatedConfig;
  readonly #world: SimulatedWorld;
  readonly #answers = new Map<number, (answer: Answer) => void>();
  #core: NodeCore | undefined;
  #transport: Transport | undefined;
  #nextRequestId = 0;
  readonly #sessions = new Map<number, SessionClient>();
  #nextSession = 0;
  /** Something has arrived, so the node needs a turn at once. */
  #turnIsDue = false;
  readonly #processor: Processor | undefined;
  /** While the node works on a turn: when that is over, in simulation time. */
  #turnEndsMs: number | undefined;
  /** When the core needs a tick, on the node's own clock. */
  #untilMs = 0;
  /** The time of day minus the time of the timers' clock, as last reported to the core. */
  #aheadMs = 0;
  #comparisons = new ClockComparisons();
  /** When the other nodes have next told their time of day, in simulation time. */
  #compareMs = Number.POSITIVE_INFINITY;
  #certificate: Uint8Array;
  #isPaused = false;
  /** The service's nodes when this node joined. A real node keeps them in a file. */
  #knownNodes: readonly NetworkNode[] = [];
  readonly #past: SimulatedPast;
  /** The chunk that is on its way from another node, and when it arrives. */
  #fetching: (Extract<Output, { type: "fetch-past" }> & { readonly dueMs: number }) | undefined;
  #committed = seqno(0);
  #commits = 0;
  #startsFromSnapshot = 0;
  #unusableSnapshots = 0;
  /** While an attacker has the node's place: says which nodes the service has. */
  impostor: (() => readonly NetworkNode[]) | undefined;
  /** Called when the node goes down without being killed. */
  onDownfall: () => void = () => {};

  /** @param old - A node that has stopped. This one gets its files. */
  constructor(config: SimulatedConfig, world: SimulatedWorld, old?: SimulatedNode) {
    this.#config = config;
    this.#certificate = config.certificate;
    this.#world = world;
    this.#processor = world.costs && new Processor(world.costs);
    this.disk = old?.disk ?? new SimulatedDisk(world.random);
    this.snapshots = old?.snapshots ?? new SimulatedSnapshots();
    this.#past = old === undefined ? new SimulatedPast(this.disk.ledger) : old.#past;
  }

  get config(): SimulatedConfig {
    return this.#config;
  }

  get id(): NodeId {
    return this.#config.id;
  }

  /** The certificate that clients see. DER. */
  get certificate(): Uint8Array {
    return this.#certificate;
  }

  get startsFromSnapshot(): number {
    return this.#startsFromSnapshot;
  }

  /** The number of snapshots that the node could not use when it started. */
  get unusableSnapshots(): number {
    return this.#unusableSnapshots;
  }

  get isUp(): boolean {
    return this.#core !== undefined;
  }

  /** A paused node is connected, but it gets no turns. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  /**
   * The highest seqno that this node has reported as committed since its last start. After a crash
   * it can be lower than before, because the node may not have stored those entries.
   */
  get committed(): Seqno {
    return this.#committed;
  }

  /** The number of commits that the node has reported since its first start. */
  get commits(): number {
    return this.#commits;
  }

  /** The node can never lose the entries up to this seqno in a crash. */
  get secured(): Seqno {
    return seqno(Math.max(this.disk.hardState.commitSeqno, Math.min(this.#committed, this.disk.ledger.syncedSeqno)));
  }

  /** When the node needs its next turn, in simulation time; `Infinity` while it is down. */
  get wakeMs(): number {
    if (this.#core === undefined || this.#isPaused) return Number.POSITIVE_INFINITY;
    if (this.#turnEndsMs !== undefined) return this.#turnEndsMs;
    if (this.#turnIsDue) return 0;
    const fetchedMs = this.#fetching?.dueMs ?? Number.POSITIVE_INFINITY;
    return Math.min(this.clock.timeOf(this.#untilMs), this.disk.dueMs, this.#compareMs, fetchedMs);
  }

  /** The node's ledger as a real node stores it, with the chunks in its archive. */
  get chunks(): readonly Chunk[] {
    return this.#past.chunks(this.#committed);
  }

  /** Moves the chunks that the oldest snapshot covers to the node's archive. */
  archive(nowMs: number): void {
    this.#past.archive(this.snapshots.oldest?.seqno ?? 0, this.#committed);
    this.#tellHeld(nowMs);
  }

  /**
   * Gives a node that is down another archive, such as a backup.
   * @param entries - A ledger from entry 1 on. With none, the node has lost its archive.
   */
  replaceArchive(entries: readonly Uint8Array[]): void {
    this.#past.replaceArchive(entries);
  }

  get vitals(): NodeCore["vitals"] | undefined {
    return this.#core?.vitals;
  }

  /** The node runs this program from its next start on. */
  install(program: Required<Program>): void {
    this.#config = { ...this.#config, ...program };
  }

  start(start: Start, nowMs: number): void {
    this.snapshots.discard();
    if (start.type === "join") this.#knownNodes = start.nodes;
    const core = new NodeCore(
      { ...this.config, start, tellsHost: true, observe: this.#world.hasEvents !== false },
      this.clock.read(nowMs),
    );
    this.#core = core;
    this.#aheadMs = 0;
    this.clock.takeSleep();
    this.#certificate = this.config.certificate;
    this.#transport = this.#world.network.transport({
      self: this.id,
      onFrame: ({ from, type, payload, stranger }) => {
        this.#turnIsDue = true;
        const { nowMs: atMs } = this.#world.network;
        this.#world.observer?.handleArrival?.(this, from, payload);
        const localMs = this.#readClock(atMs, payload.length);
        const verdict = this.#core?.handleFrame(from, type, payload, localMs, stranger) ?? "unproven";
        this.#world.trace.handleArrival(atMs, from, this.id, verdict);
        return verdict;
      },
      onPeerDown: (node) => this.#handle({ type: "peer-down", node }, this.#world.network.nowMs),
    });
    this.#turnIsDue = true;
    this.#world.observer?.handleStart(this, core, this.clock.read(nowMs));
    this.#tellHeld(nowMs);
  }

  /** Starts again with the data on its disk. */
  restart(nowMs: number): RestartOutcome {
    const found = readBack(this.config, this.disk, this.snapshots);
    if (found.type !== "read") return found.type;
    if (found.lostSynced) return "lost";
    this.#begin(found, nowMs);
    return "up";
  }

  /**
   * Continues the service alone, under a new identity. All other nodes must stay down, and the
   * cluster must cause no further faults.
   * @param options.former - How many identities the service has had so far.
   */
  recover(nowMs: number, { former = 0, fromBackup }: { former?: number; fromBackup?: true } = {}): RestartOutcome {
    const { suite, id, keyPair } = this.config;
    const found = readBack(this.config, this.disk, this.snapshots, "recover");
    if (found.type !== "read") return found.type;
    const service = newServiceKeys(suite, { former });
    const certificate = endorseNode(suite, service, { id, publicKey: keyPair.publicKey, hosts: [] });
    this.#config = { ...this.config, service, certificate };
    this.#knownNodes = [];
    this.start({ type: "recover", replay: found.replay, ...(fromBackup && { fromBackup }) }, nowMs);
    return "up";
  }

  /**
   * Starts from a snapshot with an empty ledger, like a node that joins.
   * @param config - Includes the secrets that the service sent.
   */
  startFrom(snapshot: SnapshotFile, config: SimulatedConfig, info: JoinInfo, nowMs: number): void {
    this.#config = config;
    this.#knownNodes = info.nodes;
    this.snapshots.keep(snapshot);
    this.disk.startOver(snapshot.seqno, info.view);
    this.#past.replaceArchive([]);
    const found = readBack(this.config, this.disk, this.snapshots);
    if (found.type !== "read") throw new Error(`a valid snapshot cannot be used: ${found.type}`);
    this.#begin(found, nowMs);
  }

  /** Starts with the files of the node before it, or without them if they cannot be used. */
  inherit(info: JoinInfo, nowMs: number): void {
    this.#knownNodes = info.nodes;
    this.disk.passOn(info.view);
    const found = readBack(this.config, this.disk, this.snapshots);
    if (found.type === "read" && !found.lostSynced) {
      this.#begin(found, nowMs);
      return;
    }
    this.snapshots.committed.clear();
    this.disk.startOver(seqno(0), info.view);
    this.#past.replaceArchive([]);
    this.start({ type: "join", ...info }, nowMs);
  }

  #begin({ replay, unusable }: Extract<ReadBack, { type: "read" }>, nowMs: number): void {
    if (replay.startedAt !== undefined) this.#startsFromSnapshot += 1;
    this.#unusableSnapshots += unusable;
    this.start({ type: "resume", replay, nodes: this.#knownNodes }, nowMs);
  }

  /**
   * The node loses power. Requests get no answer, and `how` says what is left of unsynced writes.
   */
  kill(how: PowerLoss = "lost-suffix"): void {
    if (this.#core === undefined) return;
    this.resume();
    this.#world.network.crash(this.id);
    this.#core = undefined;
    this.#transport = undefined;
    this.#turnEndsMs = undefined;
    this.#fetching = undefined;
    this.#answers.clear();
    for (const client of this.#sessions.values()) client.handleEnd();
    this.#sessions.clear();
    this.disk.crash(how);
    this.#committed = this.disk.hardState.commitSeqno;
    this.#world.observer?.handleEnd(this);
  }

  /** The node will stop soon. If it is the primary, it hands its role over. */
  leave(nowMs: number): void {
    this.#handle({ type: "leave" }, nowMs);
  }

  /** The process ends in order: it answers the clients that wait. */
  stop(nowMs: number): void {
    this.resume();
    this.#handle({ type: "stop" }, nowMs);
    const localMs = this.#readClock(nowMs);
    this.#core?.handle({ type: "flush" }, localMs);
    this.#carryOut(nowMs, localMs);
    this.#workDisk(nowMs, localMs);
    this.kill();
  }

  /** Stops the process until `resume`. Frames that arrive wait. */
  pause(): void {
    if (this.#core === undefined) return;
    this.#isPaused = true;
    this.#world.network.hold(this.id);
  }

  resume(): void {
    this.#isPaused = false;
    this.#world.network.release(this.id);
  }

  /** Undefined while the node is down. */
  get role(): Role | undefined {
    return this.#core?.role;
  }

  /** Undefined while the node is down. */
  get replication(): Replication | undefined {
    return this.#core?.replication;
  }

  get upgrade(): UpgradeState | undefined {
    return this.#core?.upgrade;
  }

  state(nowMs: number): NodeState | undefined {
    return this.#core?.state(this.clock.read(nowMs));
  }

  /**
   * @param answered - Never called when the node is down, or goes down before it answers.
   * @param gone - Aborted when the client disconnects. Then it gets no answer.
   */
  request(request: SimulatedRequest, nowMs: number, answered: (answer: Answer) => void, gone?: AbortSignal): void {
    if (this.#core === undefined) return;
    const id = this.#nextRequestId++;
    gone?.addEventListener("abort", () => {
      if (this.#answers.delete(id)) this.#handle({ type: "gone", id }, this.#world.network.nowMs);
    });
    this.#answers.set(id, answered);
    const { body = new Uint8Array(0) } = request;
    this.#handle({ type: "request", request: { ...request, body, id } }, nowMs, body.length);
  }

  /** The room on the node's disk has changed. */
  handleRoom(state: DiskState, nowMs: number): void {
    this.#handle({ type: "disk", state }, nowMs);
  }

  /** The host has fetched the keys with which an issuer signs tokens. */
  handleIssuerKeys(issuer: string, keys: IssuerKeys, nowMs: number): void {
    this.#handle({ type: "issuer-keys", issuer, keys }, nowMs);
  }

  /** @returns the number of the session; undefined when the node is down. */
  openSession(client: SessionClient, nowMs: number): number | undefined {
    if (this.#core === undefined) return undefined;
    const session = this.#nextSession++;
    this.#sessions.set(session, client);
    this.#handle({ type: "session-opened", session, caller: {} }, nowMs);
    return session;
  }

  /** A message from the client of a session. */
  handleSessionMessage(session: number, message: Uint8Array, nowMs: number): void {
    this.#handle({ type: "session-message", session, message }, nowMs, message.length);
  }

  /** The connection of a session is broken. */
  closeSession(session: number, nowMs: number): void {
    this.#sessions.delete(session);
    this.#handle({ type: "session-closed", session }, nowMs);
  }

  #handle(input: Input, nowMs: number, bytes = 0): void {
    this.#core?.handle(input, this.#readClock(nowMs, bytes));
    this.#turnIsDue = true;
  }

  /** Runs the host's loop until there is nothing left to do at this time. */
  run(nowMs: number): void {
    for (let turns = 0; turns < TURNS_MAX && this.wakeMs <= nowMs; turns++) {
      const endsMs = this.#turnEndsMs ?? this.#turn(nowMs);
      this.#turnEndsMs = endsMs > nowMs ? endsMs : undefined;
      if (endsMs > nowMs) return;
      const localMs = this.#readClock(nowMs);
      this.#carryOut(nowMs, localMs);
      this.#workDisk(nowMs, localMs);
    }
  }

  /** @returns when the work of this turn is over, so that its outputs can be carried out. */
  #turn(nowMs: number): number {
    let localMs = this.#readClock(nowMs);
    this.#turnIsDue = false;
    if (this.#compareMs <= nowMs) this.#compareClocks(nowMs, localMs);
    this.#takeFetched(nowMs);
    if (this.#untilMs <= localMs) this.#core?.handle({ type: "tick" }, localMs);
    for (; this.#core?.hasWork(localMs); localMs = this.#readClock(nowMs)) this.#core.handle({ type: "work" }, localMs);
    this.#core?.handle({ type: "flush" }, localMs);
    return this.#processor?.timeOfNext(nowMs, this.replication) ?? nowMs;
  }

  /**
   * Returns the time for the core's timers. If the time of day has jumped, it first tells the core.
   * @param bytes - Of the input that arrives. The core gets it when the work before it is done.
   */
  #readClock(arrivedMs: number, bytes = 0): number {
    const nowMs = this.#processor?.timeOfNext(arrivedMs, this.replication, bytes) ?? arrivedMs;
    const localMs = this.clock.read(nowMs);
    const wallMs = this.clock.timeOfDay(nowMs);
    if (Math.abs(wallMs - localMs - this.#aheadMs) >= CLOCK_STEP_MS) {
      this.#aheadMs = wallMs - localMs;
      this.#core?.handle({ type: "clock", wallMs, sleptMs: this.clock.takeSleep() }, localMs);
      this.#core?.handle({ type: "clock-compared", aheadMs: undefined }, localMs);
      this.#comparisons = new ClockComparisons();
      this.#compareMs = nowMs + COMPARISON_MS;
    }
    return localMs;
  }

  #compareClocks(nowMs: number, localMs: number): void {
    const ownMs = this.clock.timeOfDay(nowMs);
    const answers = (this.#world.timesOfOthers?.(this.id) ?? []).map((ms) =>
      ms === undefined ? undefined : ms - ownMs,
    );
    const { aheadMs, majority, againInMs } = this.#comparisons.handleAnswers(
      answers,
      this.replication?.primary !== undefined,
    );
    this.#compareMs = nowMs + againInMs;
    if (aheadMs !== undefined) this.#core?.handle({ type: "clock-compared", aheadMs, majority }, localMs);
  }

  #tellHeld(nowMs: number): void {
    if (this.#world.nodeAt !== undefined) this.#handle(this.#past.held, nowMs);
  }

  #takeFetched(nowMs: number): void {
    if (this.#fetching === undefined || this.#fetching.dueMs > nowMs) return;
    const { apiAddress, last } = this.#fetching;
    this.#fetching = undefined;
    const chunk = this.#world.nodeAt?.(apiAddress)?.chunks.find((each) => each.isCommitted && each.last === last);
    const hasWorked = chunk !== undefined && this.#past.prepend(this.config.suite, chunk);
    this.#tellHeld(nowMs);
    this.#handle({ type: "past-fetched", hasWorked }, nowMs);
  }

  #read(output: Extract<Output, { type: "read" }>): { entries: readonly Uint8Array[]; problem?: string } {
    const { source } = output;
    if (source === undefined) return { entries: this.disk.read(output) };
    if ("archive" in source) return { entries: this.#past.read(output) };
    const other = this.#world.nodeAt?.(source.apiAddress);
    if (other === undefined) return { entries: [], problem: "it does not answer" };
    const range = { ...output, through: seqno(Math.min(output.through, other.#committed)) };
    return { entries: output.from < other.disk.ledger.firstSeqno ? other.#past.read(range) : other.disk.read(range) };
  }

  #carryOut(nowMs: number, localMs: number): void {
    const core = this.#core;
    if (core === undefined) return;
    // A callback that gets an answer may kill the node, which ends this loop.
    for (let output = core.pollOutput(); this.#core === core; output = core.pollOutput()) {
      this.#world.observer?.handleOutput(this, output);
      switch (output.type) {
        case "append":
        case "truncate":
        case "secrets":
        case "persist":
        case "bind":
          this.disk.handle(output);
          break;
        case "commit":
          this.#committed = output.seqno;
          this.#commits++;
          this.disk.handle(output);
          break;
        case "snapshot-piece":
        case "snapshot-committed":
          this.#keepSnapshot(core, output, localMs);
          break;
        case "snapshot-dropped":
          this.snapshots.handle(output);
          break;
        case "transmit":
          this.#world.trace.handleFrame(nowMs, this.id, output.to, output.frameType, output.parts);
          this.#transport?.send(output.to, output.frameType, output.parts);
          break;
        case "peer":
          this.#transport?.setPeer(output.id, output.address);
          break;
        case "read":
          core.handle({ type: "entries", id: output.id, ...this.#read(output) }, localMs);
          break;
        case "fetch-past":
          this.#fetching = { ...output, dueMs: nowMs + FETCH_MS };
          break;
        case "inquire":
          for (const address of output.addresses) {
            const answer = this.#world.networkAt(address);
            if (answer !== undefined) core.handle({ type: "network", ...answer }, localMs);
          }
          break;
        case "respond":
          this.#answers.get(output.id)?.(output);
          this.#answers.delete(output.id);
          break;
        case "session-message":
          this.#sessions.get(output.session)?.handleMessage(output.message);
          break;
        case "session-end":
          this.#sessions.get(output.session)?.handleEnd();
          this.#sessions.delete(output.session);
          break;
        case "event":
          this.#world.trace.handleEvent(this.id, output.event);
          break;
        // After a restart, the node finds the new certificate in its ledger.
        case "certificate":
          this.#certificate = output.certificate;
          break;
        // An observer follows these three (milestones.ts).
        case "ready":
        case "left":
        case "retired":
          break;
        // A simulation has no issuers. A test gives their keys to `handleIssuerKeys`.
        case "fetch-keys":
          break;
        case "wait":
          this.#untilMs = output.untilMs;
          this.#world.observer?.handleTurn(this);
          return;
        default:
          output satisfies never;
      }
    }
  }

  #keepSnapshot(
    core: NodeCore,
    output: Extract<Output, { type: "snapshot-piece" | "snapshot-committed" }>,
    localMs: number,
  ): void {
    const stored = { type: "snapshot-stored", seqno: output.seqno } as const;
    if (this.disk.failsToWrite) {
      this.snapshots.discard();
      core.handle({ ...stored, failure: "the disk fails to write" }, localMs);
    } else {
      this.snapshots.handle(output);
      core.handle(stored, localMs);
    }
  }

  #workDisk(nowMs: number, localMs: number): void {
    for (let result = this.disk.work(nowMs); result.type !== "idle"; result = this.disk.work(nowMs)) {
      if (result.type === "durable") {
        const { token, boundTo } = result;
        if (token !== undefined) this.#core?.handle({ type: "persisted", token }, localMs);
        if (boundTo !== undefined) this.#core?.handle({ type: "bound", formats: boundTo }, localMs);
        this.#turnIsDue ||= token !== undefined || boundTo !== undefined;
      } else {
        // After a failed sync, nobody knows what reached the disk. So this counts as a power
        // failure.
        this.kill(result.type === "power-lost" ? result.how : "torn-write");
        this.onDownfall();
        return;
      }
    }
  }
}
