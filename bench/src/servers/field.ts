/**
 * The contestants of the table: services of three nodes, and a load generator for each. All of them
 * run during a benchmark, but only one is under load at a time.
 */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClientName } from "../load/clients.js";
import type { Load, LoadFunctions, LoadResult } from "../load/load-process.js";
import { makeDirectory } from "../measure/directory.js";
import { table } from "../measure/report.js";
import { Worker } from "../measure/worker.js";
import type { Cost } from "./costs.js";
import { etcdVersion, startEtcd } from "./etcd.js";
import { type SealaneServers, startSealane } from "./sealane.js";
import { type Servers, untilIdle } from "./servers.js";

export const NODES = 3;
const COSTS_SHOWN = 40;
/** At least so many, so that the profile shows more than the start. */
const PROFILED_OPERATIONS = 5_000;

const OURS = ["P-384", "P-256"] as const;
const THEIRS = ["etcd", "etcd (JSON)"] as const;
export type OurName = (typeof OURS)[number];
export type ContestantName = OurName | (typeof THEIRS)[number];

type Generator = Worker<LoadFunctions>;

/** @param inFlight - How many operations are under way at the same time, at most. */
export async function startGenerator(client: ClientName, servers: Servers, inFlight: number): Promise<Generator> {
  const generator: Generator = new Worker(new URL("../load/load-process.js", import.meta.url));
  await generator.call("connect", client, servers.target, inFlight);
  await generator.call("watch", servers.pids);
  return generator;
}

export class Field {
  readonly #dir: string;
  readonly #ours = new Map<OurName, SealaneServers>();
  #etcd: Servers | undefined;
  readonly #generators = new Map<ContestantName, Generator>();
  #keys = 0;

  private constructor(dir: string) {
    this.#dir = dir;
  }

  /** Leaves out etcd if it is not installed. @param inFlight - See `startGenerator`. */
  static async open(inFlight: number): Promise<Field> {
    const field = new Field(await makeDirectory());
    try {
      for (const name of OURS) {
        const servers = await startSealane(join(field.#dir, name), NODES, name);
        field.#ours.set(name, servers);
        field.#generators.set(name, await startGenerator("sealane", servers, inFlight));
      }
      if ((await etcdVersion()) === undefined) return field;
      field.#etcd = await startEtcd(join(field.#dir, "etcd"), NODES);
      field.#generators.set("etcd", await startGenerator("etcd over gRPC", field.#etcd, inFlight));
      field.#generators.set("etcd (JSON)", await startGenerator("etcd over JSON", field.#etcd, inFlight));
      return field;
    } catch (error) {
      await field.close();
      throw error;
    }
  }

  get names(): readonly ContestantName[] {
    return [...this.#generators.keys()];
  }

  run(name: ContestantName, load: Load): Promise<LoadResult> {
    return this.#generator(name).call("run", load);
  }

  /** Fills every service until it holds so many keys. */
  async fill(keys: number): Promise<void> {
    // The last contestant uses the same service as the one before it.
    for (const name of [...OURS, "etcd"] as const) await this.#generators.get(name)?.call("fill", this.#keys, keys);
    this.#keys = keys;
    await this.#untilIdle();
  }

  /**
   * Lets each contestant work once and without a break. Each Sealane service does at least
   * `load.operations`, and etcd works for as long as the slower one.
   * @throws {Error} if a Sealane service has completed no snapshot meanwhile.
   */
  async runThroughSnapshot(load: Load): Promise<ReadonlyMap<ContestantName, LoadResult>> {
    const results = new Map<ContestantName, LoadResult>();
    let ms = 0;
    for (const [name, { nodes }] of this.#ours) {
      const lastSnapshot = async () => (await nodes[0]?.worker.call("progress"))?.lastSnapshot;
      await this.#untilIdle();
      const before = await lastSnapshot();
      const result = await this.run(name, load);
      if ((await lastSnapshot()) === before) throw new Error(`${name} has completed no snapshot: write more`);
      results.set(name, result);
      ms = Math.max(ms, (1000 * result.operations) / result.perSecond);
    }
    for (const name of this.#etcd === undefined ? [] : THEIRS) {
      await this.#untilIdle();
      results.set(name, await this.run(name, { ...load, ms, operations: 1 }));
    }
    return results;
  }

  /**
   * Runs a load once more while every Sealane node takes a CPU profile, and writes the profiles and
   * a text with the most expensive functions.
   */
  async profile(directory: string, title: string, load: Load): Promise<void> {
    await mkdir(directory, { recursive: true });
    for (const [name, { nodes }] of this.#ours) {
      const file = join(directory, `${title} ${name}`.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-"));
      for (const { worker } of nodes) await worker.call("startProfile");
      const { operations, serverUs } = await this.run(name, { ...load, operations: PROFILED_OPERATIONS });
      const texts = [`${title}, ${name}: ${operations} operations, ${serverUs.toFixed(0)} µs of all nodes for each`];
      for (const [index, { worker }] of nodes.entries()) {
        const costs = await worker.call("stopProfile", `${file}-node${index}.cpuprofile`);
        texts.push(index === 0 ? "The primary" : `Backup ${index}`, costTable(costs));
      }
      await writeFile(`${file}.txt`, `${texts.join("\n\n")}\n`);
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#generators.values()].map((generator) => generator.stop()));
    await Promise.all([...this.#ours.values(), this.#etcd].map((servers) => servers?.stop()));
    await rm(this.#dir, { recursive: true, force: true });
  }

  /** A service that still writes a snapshot would take processor time from the next contestant. */
  async #untilIdle(): Promise<void> {
    await Promise.all([...this.#ours.values(), this.#etcd].map((servers) => servers && untilIdle(servers.pids)));
  }

  #generator(name: ContestantName): Generator {
    const generator = this.#generators.get(name);
    if (generator === undefined) throw new RangeError(`${name} does not take part`);
    return generator;
  }
}

function costTable(costs: readonly Cost[]): string {
  const totalUs = costs.reduce((sum, { us }) => sum + us, 0);
  const rows = costs.slice(0, COSTS_SHOWN).map(({ name, us }) => [((100 * us) / totalUs).toFixed(1), name]);
  return table(["%", "function"], rows).join("\n");
}
