/**
 * The two contestants, each with three servers and a load generator. Only one is measured at a
 * time. The other keeps running, because a service that is frozen holds an election afterwards.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Generator, type LoadResult, measureLoad, startGenerator } from "../load/generator.js";
import type { Load } from "../load/load.js";
import { withDirectory } from "../measure/directory.js";
import { type Curve, type SealaneServers, startSealane } from "../servers/sealane.js";
import { type Servers, untilIdle } from "../servers/servers.js";
import type { Peer } from "./peer.js";

/** The primary fails after this time and up to as much again, so at any phase of its heartbeats. */
const FAULT_AFTER_MS = 500;

export type ContestantName = "Sealane" | "peer";
/** SIGKILL closes the connections of a process. SIGSTOP leaves them open, like a lost machine. */
export type Fault = "SIGKILL" | "SIGSTOP";

interface Contestant {
  readonly servers: Servers;
  readonly generator: Generator;
  /** The only server that the client was given, if there is one. */
  connectedTo?: number | undefined;
}

export interface FieldOptions {
  /** Undefined measures Sealane alone. */
  readonly peer: Peer | undefined;
  /** Undefined is Sealane's default. */
  readonly curve?: Curve | undefined;
  readonly snapshotEvery?: number;
}

export class Field {
  readonly sealane: SealaneServers;
  readonly #contestants = new Map<ContestantName, Contestant>();
  #keys = 0;

  private constructor(sealane: SealaneServers) {
    this.sealane = sealane;
  }

  /** Starts new services for `work`, and removes them afterwards. */
  static with<T>({ peer, ...options }: FieldOptions, work: (field: Field) => Promise<T>): Promise<T> {
    return withDirectory(async (dir) => {
      const field = new Field(await startSealane(join(dir, "sealane"), options));
      try {
        field.#contestants.set("Sealane", {
          servers: field.sealane,
          generator: await startGenerator(field.sealane.target),
        });
        if (peer !== undefined) {
          const servers = await peer.start(join(dir, "peer"), options);
          field.#contestants.set("peer", { servers, generator: await peer.startGenerator(servers.target) });
        }
        return await work(field);
      } finally {
        for (const { generator, servers } of field.#contestants.values()) {
          await generator.stop();
          await servers.stop();
        }
      }
    });
  }

  get names(): readonly ContestantName[] {
    return [...this.#contestants.keys()];
  }

  contestant(name: ContestantName): Contestant {
    const contestant = this.#contestants.get(name);
    if (contestant === undefined) throw new RangeError(`${name} does not take part`);
    return contestant;
  }

  /** Fills every service until it holds so many keys. */
  async fill(keys: number): Promise<void> {
    await Promise.all([...this.#contestants.values()].map(({ generator }) => generator.fill(this.#keys, keys)));
    this.#keys = Math.max(this.#keys, keys);
  }

  /**
   * Loads all services at the same time. One that had to wait for the other's warm-up would be
   * slower afterwards, even with the same code.
   */
  async warmUp(load: Load): Promise<void> {
    const contestants = await Promise.all(this.names.map((name) => this.#atPrimary(name, load)));
    await Promise.all(contestants.map(({ generator }) => generator.run(load)));
  }

  /** Runs a load over one connection to the primary. */
  async run(name: ContestantName, load: Load): Promise<LoadResult> {
    const { servers, generator } = await this.#atPrimary(name, load);
    await this.#untilIdle();
    return measureLoad(generator, servers.pids, load);
  }

  /**
   * Lets the primary fail under a load, and starts it again afterwards. The client is new, and has
   * the addresses of all servers. The primary's comes first, as in `run`.
   */
  async runThrough(fault: Fault, name: ContestantName, load: Load): Promise<Pick<LoadResult, "worstMs">> {
    const contestant = this.contestant(name);
    const { servers, generator } = contestant;
    await this.#untilIdle();
    const primary = await servers.primary();
    const [{ urls }, pid] = [servers.target, servers.pids[primary]];
    if (!pid) throw new Error("the primary has a process");
    await generator.connect({ ...servers.target, urls: [...urls.slice(primary), ...urls.slice(0, primary)] });
    contestant.connectedTo = undefined;
    await generator.run({ ...load, ms: FAULT_AFTER_MS });
    const running = generator.run({ ...load, ms: 3 * FAULT_AFTER_MS });
    const isOver = await Promise.race([running.then(() => true), sleep(FAULT_AFTER_MS * (1 + Math.random()), false)]);
    if (isOver) throw new Error("the load ended before the primary failed. Use an idle machine");
    process.kill(pid, fault);
    const { worstMs } = await running;
    await servers.revive(primary);
    return { worstMs };
  }

  async #atPrimary(name: ContestantName, load: Load): Promise<Contestant> {
    const contestant = this.contestant(name);
    const { servers, generator } = contestant;
    const primary = await servers.primary();
    if (contestant.connectedTo !== primary) {
      await generator.connect({ ...servers.target, urls: servers.target.urls.slice(primary, primary + 1) });
      await generator.run({ ...load, ms: 0, operations: 1 });
      contestant.connectedTo = primary;
    }
    return contestant;
  }

  /** A service that still writes a snapshot would take processor time from the next contestant. */
  async #untilIdle(): Promise<void> {
    await Promise.all([...this.#contestants.values()].map(({ servers }) => untilIdle(servers.pids)));
  }
}
