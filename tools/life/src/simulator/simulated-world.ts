/**
 * A service in the simulator: real cores on simulated disks, in virtual time. An
 * earlier release is today's core that knows only the formats of that release.
 */
import type { RecordsClient } from "@sealane/client";
import type { CryptoSuite } from "@sealane/crypto";
import { simulatedSuite } from "@sealane/crypto/simulated";
import { entriesFrom, LedgerError } from "@sealane/ledger";
import { type BackupPlace, backUp, backupContents } from "@sealane/ledger/backup";
import { WitnessError } from "@sealane/ledger/witness";
import { THIS_RELEASE } from "@sealane/node/core";
import { FIRST_RELEASE } from "@sealane/release-data/programs";
import { backupSourceOf, Cluster, memoryPlace, type SimulatedNode, trueTimeOfDay } from "@sealane/sim/cluster";
import { fieldsOf, fromUtf8, hex, parseTxId } from "@sealane/wire";
import { accountsApp, firstAccountsApp, ROLE } from "../app.js";
import * as library from "../library.js";
import {
  headersOf,
  type NodeNumber,
  type Put,
  Refusal,
  SNAPSHOT_EVERY,
  TODAY,
  type User,
  type World,
} from "../world.js";
import { MemoryLog } from "./memory-log.js";
import { SimulatedAuthority } from "./simulated-authority.js";
import { ask, simulatedClient } from "./simulated-client.js";

/** The releases whose formats are older than today's. */
const FORMATS: Readonly<Record<string, number>> = { "0.1.0": 1, "0.2.0": 2 };
const PAUSE_MS = 50;
/** A life has about twenty steps, and so about ten years. */
const STEP_MS = 183 * 86_400_000;
/** Nodes notice a new time with the next heartbeat, and use it once they have compared clocks. */
const CLOCKS_COMPARED_MS = 150;
/** What a write costs the primary during a burst. At all other times, work takes no time. */
const SLOW_WRITE_MS = 60;
/** An idle node has written its checkpoint after this time. */
const CHECKPOINT_MS = 1_200;
/** A bad line loses larger frames. Heartbeats and key exchanges pass. */
const BAD_LINE_BYTES = 4_000;

export class SimulatedWorld implements World {
  readonly suite: CryptoSuite = simulatedSuite((length) => this.#cluster.random.bytes(length));
  certificate = "";
  backup: BackupPlace = memoryPlace();
  witnessed: MemoryLog;
  readonly authority = new SimulatedAuthority();
  readonly cutPowerInCheckpoint: World["cutPowerInCheckpoint"];
  readonly #cluster: Cluster;
  readonly #nodes: SimulatedNode[] = [];
  readonly #costs = { writeMs: 0, entryMs: 0, kibMs: 0 };
  #skippedMs = 0;

  constructor(seed: number) {
    // A cache of a few pages makes a life slower, so only every fifth one has it.
    const hasPageFiles = seed % 5 === 0;
    this.cutPowerInCheckpoint = hasPageFiles ? (node, steps) => this.#cutPower(this.#node(node), steps) : undefined;
    this.#cluster = new Cluster({
      seed,
      shares: true,
      snapshotEvery: SNAPSHOT_EVERY,
      ...(hasPageFiles && { cacheBytes: 64 * 1024 }),
      upgradeAfterMs: 1_000,
      replaceAfterMs: 2_000,
      costs: this.#costs,
    });
    this.witnessed = new MemoryLog(this.suite);
  }

  get nowMs(): number {
    return trueTimeOfDay(this.#cluster.nowMs) + this.#skippedMs;
  }

  async found(release: string): Promise<NodeNumber[]> {
    const cluster = this.#cluster;
    const app = release === FIRST_RELEASE ? firstAccountsApp(library) : accountsApp(library, 0);
    cluster.install({ app, release: { name: release, formats: FORMATS[release] ?? THIS_RELEASE.formats } });
    const first = cluster.found();
    this.#nodes.push(first, cluster.join(first), cluster.join(first));
    this.#readCertificate(first);
    return [...this.#nodes.keys()];
  }

  async install(version: number): Promise<void> {
    this.#cluster.install({ app: accountsApp(library, version), release: { ...THIS_RELEASE, name: TODAY } });
  }

  async pause(): Promise<void> {
    this.#cluster.run(PAUSE_MS);
  }

  async age(): Promise<void> {
    this.skip(STEP_MS);
  }

  skip(durationMs: number): void {
    this.#skippedMs += durationMs;
    this.#cluster.skip(durationMs);
    this.#cluster.run(CLOCKS_COMPARED_MS);
  }

  async close(): Promise<void> {}

  idOf(node: NodeNumber): string {
    return this.#node(node).id;
  }

  connect(node: NodeNumber, user: User | undefined): RecordsClient {
    return simulatedClient(this.#cluster, this.#node(node), this.certificate, user);
  }

  async put(node: NodeNumber, path: string, user: User | undefined): Promise<unknown> {
    return this.#ask(this.#node(node), "PUT", path, user);
  }

  async start(nodes: readonly NodeNumber[]): Promise<void> {
    for (const node of nodes) {
      const outcome = this.#node(node).restart(this.#cluster.nowMs);
      if (outcome !== "up") throw new Error(`node ${node} does not start: its disk is ${outcome}`);
    }
  }

  async stop(node: NodeNumber, how: "in order" | "killed"): Promise<void> {
    const stopping = this.#node(node);
    if (how === "killed") return stopping.kill();
    stopping.leave(this.#cluster.nowMs);
    this.#cluster.run(PAUSE_MS);
    stopping.stop(this.#cluster.nowMs);
  }

  async archive(node: NodeNumber): Promise<void> {
    this.#node(node).archive(this.#cluster.nowMs);
  }

  async loseArchive(node: NodeNumber): Promise<void> {
    this.#node(node).replaceArchive([]);
  }

  async loseCache(node: NodeNumber): Promise<void> {
    this.#node(node).pages?.discardFrom(0);
  }

  async lendBackup(node: NodeNumber, isLent: boolean): Promise<void> {
    const entries: Uint8Array[] = [];
    if (isLent) for await (const { bytes } of entriesFrom(backupContents(this.backup).ledger, 1)) entries.push(bytes);
    this.#node(node).replaceArchive(entries);
  }

  setDisk(node: NodeNumber, state: "ok" | "low"): void {
    this.#node(node).handleRoom(state, this.#cluster.nowMs);
  }

  setClock(node: NodeNumber, aheadMs: number): void {
    this.#node(node).clock.wrongByMs = this.#skippedMs + aheadMs;
  }

  burst(puts: readonly Put[]): unknown[] {
    const bodies = new Map<Put, unknown>();
    this.#costs.writeMs = SLOW_WRITE_MS;
    for (const put of puts) {
      const request = { method: "PUT", path: put.path, headers: headersOf(put.user) };
      this.#node(put.node).request(request, this.#cluster.nowMs, ({ body }) => {
        bodies.set(put, JSON.parse(fromUtf8(body)));
      });
    }
    this.#cluster.until(() => bodies.size === puts.length);
    this.#costs.writeMs = 0;
    return puts.map((put) => bodies.get(put));
  }

  startOnBadLine(node: NodeNumber): void {
    const late = this.#node(node);
    const cluster = this.#cluster;
    if (late.restart(cluster.nowMs) !== "up") throw new Error(`node ${node} does not start`);
    const before = late.startsFromSnapshot;
    cluster.network.setAdversary(({ to, payload }) =>
      to === late.id && payload.length > BAD_LINE_BYTES ? [] : undefined,
    );
    cluster.until(() => late.startsFromSnapshot > before);
    cluster.network.setAdversary(undefined);
  }

  async join(via: NodeNumber, as: "voter" | "spare"): Promise<NodeNumber> {
    return this.#nodes.push(this.#cluster.join(this.#node(via), as === "spare" ? "trust-spare" : "trust-node")) - 1;
  }

  async remove(via: NodeNumber, node: NodeNumber): Promise<void> {
    this.#cluster.remove(this.#node(node), this.#node(via));
    this.#node(node).kill();
  }

  async addUser(via: NodeNumber, id: string): Promise<User> {
    const apiKey = hex(this.#cluster.random.bytes(16));
    this.#cluster.addUser(this.#node(via), id, { apiKey, roles: [ROLE] });
    return { id, apiKey };
  }

  async replaceMember(via: NodeNumber): Promise<void> {
    this.#cluster.replaceMember(this.#node(via));
  }

  async rotate(via: NodeNumber, what: "secret" | "service-key"): Promise<void> {
    this.#cluster.rotate(this.#node(via), what === "secret" ? "rotate-ledger-secret" : "rotate-service-key");
    this.#readCertificate(this.#node(via));
  }

  async recover(node: NodeNumber): Promise<void> {
    this.#cluster.recover(this.#node(node));
    this.#readCertificate(this.#node(node));
  }

  async restore(to: string | undefined): Promise<NodeNumber> {
    const first = await this.#cluster.restore(this.backup, this.certificate, to === undefined ? to : parseTxId(to));
    this.#readCertificate(first);
    return this.#nodes.push(first) - 1;
  }

  async backUp(node: NodeNumber): Promise<void> {
    const options = { suite: this.suite, serviceCertificate: this.certificate };
    await backUp(backupSourceOf(this.#node(node)), this.backup, options).catch((cause: unknown) => {
      throw cause instanceof LedgerError ? new Refusal(cause.message, { cause }) : cause;
    });
  }

  changeBackup(): void {
    this.backup = memoryPlace();
  }

  async publish(): Promise<void> {
    await this.witnessed.publish(this.backup, this.certificate, this.#cluster.nowMs).catch((cause: unknown) => {
      const contradicts = cause instanceof WitnessError && (cause.code === "fork" || cause.code === "cut-off");
      throw contradicts ? new Refusal(cause.message, { cause }) : cause;
    });
    await this.witnessed.stamp(this.authority, Math.ceil(this.nowMs));
  }

  async changeLog(): Promise<void> {
    this.witnessed = new MemoryLog(this.suite, this.witnessed.log);
  }

  #cutPower(node: SimulatedNode, steps: number): boolean {
    const { pages } = node;
    if (pages === undefined) return false;
    const endMs = this.#cluster.nowMs + CHECKPOINT_MS;
    pages.stepsLeft = steps;
    this.#cluster.until(() => !node.isUp || this.#cluster.nowMs >= endMs);
    pages.stepsLeft = Number.POSITIVE_INFINITY;
    return !node.isUp;
  }

  #readCertificate(node: SimulatedNode): void {
    this.#cluster.until(() => node.state(this.#cluster.nowMs)?.phase === "active");
    this.certificate = String(fieldsOf(this.#ask(node, "GET", "/node/network")).serviceCertificate);
  }

  #ask(node: SimulatedNode, method: string, path: string, user?: User): unknown {
    const answer = ask(this.#cluster, node, { method, path, headers: headersOf(user) });
    const text = fromUtf8(answer.body);
    if (answer.status !== 200) throw new Error(`${method} ${path} has failed: ${text}`);
    return JSON.parse(text);
  }

  #node(number: NodeNumber): SimulatedNode {
    const found = this.#nodes[number];
    if (found === undefined) throw new RangeError(`there is no node ${number}`);
    return found;
  }
}
