/**
 * The process of a simulated node. Like a real host, it gives inputs to the core and carries out
 * its outputs, but in virtual time. `SimulatedNode` says what each public method means.
 */
import { ClockComparisons, type Input, NodeCore, type Output, type Start } from "@sealane/node/core";
import type { Transport } from "@sealane/transport";
import { type Seqno, seqno } from "@sealane/wire";
import type { Answer, HostMachine, HostWorld, SessionClient, SimulatedRequest } from "./host-world.js";
import { Processor } from "./processor.js";
import type { PowerLoss } from "./stored-ledger.js";

/** The most turns in one call of `run`. Without disk latency, each sync causes another turn. */
const TURNS_MAX = 1_000;
/** Like a real host, a node tells its core when the time of day has jumped by at least this. */
const CLOCK_STEP_MS = 1_000;
/** How long other nodes need to tell their time of day. */
const COMPARISON_MS = 20;
/** How long a snapshot, or one chunk of the past, is on its way. */
const FETCH_MS = 20;

export type ReadOutput = Extract<Output, { type: "read" }>;
export type FetchOutput = Extract<Output, { type: "fetch-past" }>;
export type SkipOutput = Extract<Output, { type: "skip-ahead" }>;

export interface ReadEntries {
  readonly entries: readonly Uint8Array[];
  readonly problem?: string;
}

/** The entries on this node's disk, in its archive, and on other nodes. */
export interface HostFiles {
  read(output: ReadOutput): ReadEntries;
  /** Takes a chunk from another node. @returns whether that has worked. */
  fetch(output: FetchOutput, nowMs: number): boolean;
  /** Starts the node again from a snapshot of another one. @returns false if none helps. */
  skipAhead(output: SkipOutput, nowMs: number): boolean;
}

export class SimulatedHost {
  readonly #node: HostMachine;
  readonly #world: HostWorld;
  readonly #files: HostFiles;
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
  /** The chunk that is on its way from another node, and when it arrives. */
  #fetching: (FetchOutput & { readonly dueMs: number }) | undefined;
  /** The snapshot that is on its way from another node, and when it arrives. */
  #skipping: (SkipOutput & { readonly dueMs: number }) | undefined;
  #committed = seqno(0);
  #commits = 0;

  constructor(node: HostMachine, world: HostWorld, files: HostFiles) {
    this.#node = node;
    this.#world = world;
    this.#files = files;
    this.#certificate = node.config.certificate;
    this.#processor = world.costs && new Processor(world.costs);
  }

  /** Undefined while the node is down. */
  get core(): NodeCore | undefined {
    return this.#core;
  }

  get certificate(): Uint8Array {
    return this.#certificate;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  get committed(): Seqno {
    return this.#committed;
  }

  get commits(): number {
    return this.#commits;
  }

  get wakeMs(): number {
    if (this.#core === undefined || this.#isPaused) return Number.POSITIVE_INFINITY;
    if (this.#turnEndsMs !== undefined) return this.#turnEndsMs;
    if (this.#turnIsDue) return 0;
    const fetchedMs = Math.min(this.#fetching?.dueMs ?? Infinity, this.#skipping?.dueMs ?? Infinity);
    const { clock, disk, pages } = this.#node;
    const checkpointMs = pages?.isWaiting === false ? this.#core.checkpoints?.dueMs : undefined;
    const untilMs = clock.timeOf(Math.min(this.#untilMs, checkpointMs ?? Infinity));
    return Math.min(untilMs, disk.dueMs, pages?.dueMs ?? Infinity, this.#compareMs, fetchedMs);
  }

  start(start: Start, nowMs: number): void {
    const { config, pages } = this.#node;
    const core = new NodeCore(
      { ...config, start, pages: pages?.file, tellsHost: true, observe: this.#world.hasEvents !== false },
      this.#node.clock.read(nowMs),
    );
    this.#core = core;
    this.#aheadMs = 0;
    this.#node.clock.takeSleep();
    this.#certificate = this.#node.config.certificate;
    this.#transport = this.#world.network.transport({
      self: this.#node.id,
      onFrame: ({ from, type, payload, stranger }) => {
        this.#turnIsDue = true;
        const { nowMs: atMs } = this.#world.network;
        this.#world.observer?.handleArrival?.(this.#node, from, payload);
        const localMs = this.#readClock(atMs, payload.length);
        const verdict = this.#core?.handleFrame(from, type, payload, localMs, stranger) ?? "unproven";
        this.#world.trace.handleArrival(atMs, from, this.#node.id, verdict);
        return verdict;
      },
      onPeerDown: (node) => this.handle({ type: "peer-down", node }, this.#world.network.nowMs),
    });
    this.#turnIsDue = true;
    this.#world.observer?.handleStart(this.#node, core, this.#node.clock.read(nowMs));
  }

  kill(how: PowerLoss = "lost-suffix"): void {
    if (this.#core === undefined) return;
    this.resume();
    this.#world.network.crash(this.#node.id);
    this.#core = undefined;
    this.#transport = undefined;
    this.#turnEndsMs = undefined;
    this.#fetching = undefined;
    this.#skipping = undefined;
    this.#answers.clear();
    for (const client of this.#sessions.values()) client.handleEnd();
    this.#sessions.clear();
    this.#node.disk.crash(how);
    this.#node.pages?.crash();
    this.#committed = this.#node.disk.hardState.commitSeqno;
    this.#world.observer?.handleEnd(this.#node);
  }

  stop(nowMs: number): void {
    this.resume();
    this.handle({ type: "stop" }, nowMs);
    const localMs = this.#readClock(nowMs);
    this.#core?.handle({ type: "flush" }, localMs);
    this.#carryOut(nowMs, localMs);
    this.#workDisk(nowMs, localMs);
    this.kill();
  }

  pause(): void {
    if (this.#core === undefined) return;
    this.#isPaused = true;
    this.#world.network.hold(this.#node.id);
  }

  resume(): void {
    this.#isPaused = false;
    this.#world.network.release(this.#node.id);
  }

  request(request: SimulatedRequest, nowMs: number, answered: (answer: Answer) => void, gone?: AbortSignal): void {
    if (this.#core === undefined) return;
    const id = this.#nextRequestId++;
    gone?.addEventListener("abort", () => {
      if (this.#answers.delete(id)) this.handle({ type: "gone", id }, this.#world.network.nowMs);
    });
    this.#answers.set(id, answered);
    const { body = new Uint8Array(0) } = request;
    this.handle({ type: "request", request: { ...request, body, id } }, nowMs, body.length);
  }

  openSession(client: SessionClient, nowMs: number): number | undefined {
    if (this.#core === undefined) return undefined;
    const session = this.#nextSession++;
    this.#sessions.set(session, client);
    this.handle({ type: "session-opened", session, caller: {} }, nowMs);
    return session;
  }

  closeSession(session: number, nowMs: number): void {
    this.#sessions.delete(session);
    this.handle({ type: "session-closed", session }, nowMs);
  }

  /** @param bytes - The size of the input, which decides what it costs. */
  handle(input: Input, nowMs: number, bytes = 0): void {
    this.#core?.handle(input, this.#readClock(nowMs, bytes));
    this.#turnIsDue = true;
  }

  /** Runs the host's loop until there is nothing left to do at this time. */
  run(nowMs: number): void {
    for (let turns = 0; turns < TURNS_MAX && this.wakeMs <= nowMs; turns++) {
      if (this.#turnEndsMs === undefined) this.#takeSnapshot(nowMs);
      const endsMs = this.#turnEndsMs ?? this.#turn(nowMs);
      this.#turnEndsMs = endsMs > nowMs ? endsMs : undefined;
      if (endsMs > nowMs) return;
      const localMs = this.#readClock(nowMs);
      this.#carryOut(nowMs, localMs);
      this.#workDisk(nowMs, localMs);
      const { disk, pages } = this.#node;
      if (this.#core === undefined || pages?.work(this.#core, disk.syncedSeqno, nowMs, localMs) !== false) continue;
      this.kill();
      this.#node.onDownfall();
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
    return this.#processor?.timeOfNext(nowMs, this.#core?.replication) ?? nowMs;
  }

  /**
   * Returns the time for the core's timers. If the time of day has jumped, it first tells the core.
   * @param bytes - Of the input that arrives. The core gets it when the work before it is done.
   */
  #readClock(arrivedMs: number, bytes = 0): number {
    const nowMs = this.#processor?.timeOfNext(arrivedMs, this.#core?.replication, bytes) ?? arrivedMs;
    const localMs = this.#node.clock.read(nowMs);
    const wallMs = this.#node.clock.timeOfDay(nowMs);
    if (Math.abs(wallMs - localMs - this.#aheadMs) >= CLOCK_STEP_MS) {
      this.#aheadMs = wallMs - localMs;
      this.#core?.handle({ type: "clock", wallMs, sleptMs: this.#node.clock.takeSleep() }, localMs);
      this.#core?.handle({ type: "clock-compared", aheadMs: undefined }, localMs);
      this.#comparisons = new ClockComparisons();
      this.#compareMs = nowMs + COMPARISON_MS;
    }
    return localMs;
  }

  #compareClocks(nowMs: number, localMs: number): void {
    const ownMs = this.#node.clock.timeOfDay(nowMs);
    const answers = (this.#world.timesOfOthers?.(this.#node.id) ?? []).map((ms) =>
      ms === undefined ? undefined : ms - ownMs,
    );
    const { aheadMs, majority, againInMs } = this.#comparisons.handleAnswers(
      answers,
      this.#core?.replication.primary !== undefined,
    );
    this.#compareMs = nowMs + againInMs;
    if (aheadMs !== undefined) this.#core?.handle({ type: "clock-compared", aheadMs, majority }, localMs);
  }

  #takeFetched(nowMs: number): void {
    if (this.#fetching === undefined || this.#fetching.dueMs > nowMs) return;
    const fetching = this.#fetching;
    this.#fetching = undefined;
    const hasWorked = this.#files.fetch(fetching, nowMs);
    this.handle({ type: "past-fetched", hasWorked }, nowMs);
  }

  #takeSnapshot(nowMs: number): void {
    const skipping = this.#skipping;
    if (skipping === undefined || skipping.dueMs > nowMs) return;
    this.#skipping = undefined;
    if (!this.#files.skipAhead(skipping, nowMs)) this.handle({ type: "snapshot-missed" }, nowMs);
  }

  #carryOut(nowMs: number, localMs: number): void {
    const core = this.#core;
    if (core === undefined) return;
    // A callback that gets an answer may kill the node, which ends this loop.
    for (let output = core.pollOutput(); this.#core === core; output = core.pollOutput()) {
      this.#world.observer?.handleOutput(this.#node, output);
      switch (output.type) {
        case "append":
        case "truncate":
        case "secrets":
        case "persist":
        case "bind":
          this.#node.disk.handle(output);
          break;
        case "commit":
          this.#committed = output.seqno;
          this.#commits++;
          this.#node.disk.handle(output);
          break;
        case "snapshot-piece":
        case "snapshot-committed":
          this.#keepSnapshot(core, output, localMs);
          break;
        case "snapshot-dropped":
          this.#node.snapshots.handle(output);
          break;
        case "transmit":
          this.#world.trace.handleFrame(nowMs, this.#node.id, output.to, output.frameType, output.parts);
          this.#transport?.send(output.to, output.frameType, output.parts);
          break;
        case "peer":
          this.#transport?.setPeer(output.id, output.address);
          break;
        case "read":
          core.handle({ type: "entries", id: output.id, ...this.#files.read(output) }, localMs);
          break;
        case "check-entries": // Only a host that repairs its files gets this.
          break;
        case "fetch-past":
          this.#fetching = { ...output, dueMs: nowMs + FETCH_MS };
          break;
        case "skip-ahead":
          this.#skipping = { ...output, dueMs: nowMs + FETCH_MS };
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
          this.#world.trace.handleEvent(this.#node.id, output.event);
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
        // It has no keeper either, so the request ends at its deadline.
        case "ask-keeper":
          break;
        case "wait":
          this.#untilMs = output.untilMs;
          this.#world.observer?.handleTurn(this.#node);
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
    if (this.#node.disk.failsToWrite) {
      this.#node.snapshots.discard();
      core.handle({ ...stored, failure: "the disk fails to write" }, localMs);
    } else {
      this.#node.snapshots.handle(output);
      core.handle(stored, localMs);
    }
  }

  #workDisk(nowMs: number, localMs: number): void {
    for (let result = this.#node.disk.work(nowMs); result.type !== "idle"; result = this.#node.disk.work(nowMs)) {
      if (result.type === "durable") {
        const { token, boundTo } = result;
        if (token !== undefined) this.#core?.handle({ type: "persisted", token }, localMs);
        if (boundTo !== undefined) this.#core?.handle({ type: "bound", formats: boundTo }, localMs);
        this.#turnIsDue ||= token !== undefined || boundTo !== undefined;
      } else {
        // After a failed sync, nobody knows what reached the disk. So this counts as a power
        // failure.
        this.kill(result.type === "power-lost" ? result.how : "torn-write");
        this.#node.onDownfall();
        return;
      }
    }
  }
}
