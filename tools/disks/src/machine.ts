/** A machine with one virtual disk, on which the real host of a node runs. */
import type { CryptoSuite, KeyWrapping } from "@sealane/crypto";
import type { NodeEvent, NodeOptions, RunningNode } from "@sealane/node";
import {
  type ApiRequest,
  type Environment,
  type NodePorts,
  type PortHandlers,
  settingsOf,
  startWith,
} from "@sealane/node/internal";
import type { SeededRandom } from "@sealane/sim";
import type { NodeId } from "@sealane/wire";
import type { Entries } from "./holdings.js";
import type { Network, Reply } from "./network.js";
import { blockingDisk, type Caller, localDisk } from "./system-calls.js";
import { VirtualDisk } from "./virtual-disk.js";
import type { ProcessClock, VirtualTime } from "./virtual-time.js";

export const DATA_DIR = "/node";

/** What all machines of a run share. */
export interface World extends Pick<Caller, "syncsWrites" | "syncMsMax"> {
  readonly random: SeededRandom;
  readonly time: VirtualTime;
  readonly network: Network;
  readonly suite: CryptoSuite;
  readonly wrapping: KeyWrapping;
  readonly options: Partial<NodeOptions>;
  readonly entries: Entries;
  /** Aborts after the run. Node.js keeps a signal with listeners, and so its node, until then. */
  readonly signal: AbortSignal;
  /** Adds a line to the story of the run. */
  tell(line: string): void;
}

export class Machine {
  readonly name: string;
  readonly disk = new VirtualDisk();
  /** Set once the node has started, until its process ends. */
  node: RunningNode | undefined;
  /** It was told to stop, so it repairs nothing. */
  isStopping = false;
  /** Hears why a node has refused to start, or has stopped by itself. */
  onFailed: (error: unknown, wasRunning: boolean) => void = () => {};
  onEvent: (event: NodeEvent) => void = () => {};
  /** Hears that the node begins to write a chunk again. */
  onRepair: () => void = () => {};
  readonly #world: World;
  #process: ProcessClock | undefined;
  /** Programs beside the node, such as a backup. */
  #others: ProcessClock[] = [];
  #nodeId: NodeId | undefined;

  constructor(name: string, world: World) {
    this.name = name;
    this.#world = world;
    const watch = world.entries.watch();
    this.disk.onWrite = (path, bytes, at, { cached }) => {
      watch(path, bytes, at);
      // Only a repair writes a page within a chunk, or the draft of a whole one.
      const isInPlace =
        /\/ledger_\d+$/.test(path) && at % 4_096 === 0 && at + bytes.length <= cached.length && bytes.length > 8;
      if (isInPlace || path.includes("/fetched-")) this.onRepair();
    };
  }

  /** Whether the node runs, or starts. */
  get isUp(): boolean {
    return this.#process !== undefined;
  }

  /** Hands a client's request to the node. */
  serve(request: ApiRequest): Promise<Reply | undefined> {
    return this.#world.network.serve(this.name, request);
  }

  /** @returns the environment of another program on this machine. */
  program(): Environment {
    const clock = this.#world.time.newProcess();
    this.#others.push(clock);
    return this.#environment(clock);
  }

  /** Resolves when the node listens or has failed, and never if it is killed before. */
  async start(service: NodeOptions["service"] = { type: "resume" }): Promise<void> {
    const { time, options: shared, signal, tell } = this.#world;
    const clock = time.newProcess();
    this.#process = clock;
    this.isStopping = false;
    const [node, api] = [1, 2].map((port) => ({ host: this.name, port }));
    const observer = (event: NodeEvent): void => this.#observe(event);
    const options = { ...shared, dataDir: DATA_DIR, service, observer, observeTraffic: false, signal };
    const fail = (error: unknown): void => {
      if (clock.hasEnded) return;
      const wasRunning = this.node !== undefined;
      tell(`${this.name} ${wasRunning ? "fails" : "does not start"}: ${error}`);
      this.kill();
      this.onFailed(error, wasRunning);
    };
    try {
      const settings = settingsOf({ ...options, ...(node && api && { node, api }) }, this.#environment(clock));
      const started = await startWith(options, settings, async ({ keys }, _, handlers) => {
        if (clock.hasEnded) throw new Error("the process has ended");
        return this.#open(keys.id, handlers);
      });
      if (!clock.hasEnded) this.node = started;
      started.closed.then(() => clock.hasEnded || this.kill(), fail);
    } catch (error) {
      fail(error);
    }
  }

  /** Ends the node's process at once. The system keeps what it has written. */
  kill(): void {
    this.#process?.end();
    this.#process = undefined;
    this.node = undefined;
    if (this.#nodeId !== undefined) this.#world.network.leave(this.name, this.#nodeId);
    this.#nodeId = undefined;
  }

  /** @returns the paths of the files that have lost a sector. */
  cutPower(): string[] {
    this.kill();
    for (const clock of this.#others.splice(0)) clock.end();
    return this.disk.cutPower(this.#world.random);
  }

  #environment(clock: ProcessClock): Environment {
    const { random, suite, wrapping, network } = this.#world;
    const caller = { ...this.#world, clock };
    return {
      disk: localDisk(this.disk, caller),
      blockingDisk: blockingDisk(this.disk, caller),
      meter: () => async () => this.disk.space,
      isShared: false,
      clock,
      random: () => random.float(),
      suite,
      wrapping,
      request: (url, request, certificate) => network.request(this.name, clock, url, request, certificate),
    };
  }

  #open(nodeId: NodeId, handlers: PortHandlers): NodePorts {
    const { name } = this;
    const transport = this.#world.network.enter(name, nodeId, handlers);
    this.#nodeId = nodeId;
    const addresses = { nodeAddress: `${name}:1`, apiAddress: `${name}:2` };
    return {
      whereabouts: { nodeId, node: { host: name, port: 1 }, api: { host: name, port: 2 }, ...addresses },
      webAddress: undefined,
      certificateEnds: new Map(),
      queues: [],
      transport,
      setPeer: (id, address) => transport.setPeer(id, address),
      setCertificate() {},
      async close() {},
    };
  }

  #observe(event: NodeEvent): void {
    const { type, atMs: _, ...details } = event;
    this.onEvent(event);
    const isTold = !["synced", "appended", "exchange", "channel", "clock", "rejected"].includes(type);
    if (isTold) this.#world.tell(`  ${this.name} ${type} ${JSON.stringify(details)}`);
  }
}
