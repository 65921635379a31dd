/**
 * A simulated machine with a real `NodeCore`. This file has what outlives a process: the disk, the
 * archive and the clock, and the ways to start from them. `SimulatedHost` runs the process.
 */
import {
  type CoreConfig,
  endorseNode,
  type NodeCore,
  newServiceKeys,
  type Replication,
  type Role,
  type Start,
} from "@sealane/node/core";
import { type NodeId, type Seqno, seqno, type View } from "@sealane/wire";
import type { DiskState, IssuerKeys, NetworkNode, NodeState, UpgradeState } from "@sealane/wire/api";
import type { SeededRandom } from "../random.js";
import type { Chunk } from "./chunk-files.js";
import type { Answer, HostWorld, SessionClient, SimulatedConfig, SimulatedRequest } from "./host-world.js";
import { NodeClock } from "./node-clock.js";
import { canStartFrom, type ReadBack, readBack } from "./read-back.js";
import { SimulatedDisk } from "./simulated-disk.js";
import {
  type FetchOutput,
  type ReadEntries,
  type ReadOutput,
  SimulatedHost,
  type SkipOutput,
} from "./simulated-host.js";
import { SimulatedPages } from "./simulated-pages.js";
import { SimulatedPast } from "./simulated-past.js";
import { SimulatedSnapshots, type SnapshotFile } from "./simulated-snapshots.js";
import type { PowerLoss } from "./stored-ledger.js";

export type { Answer, NetworkAnswer, SessionClient, SimulatedConfig, SimulatedRequest } from "./host-world.js";

/** The software of a node. */
export type Program = Partial<Pick<CoreConfig, "app" | "release">>;

/** What the service tells a node that joins. */
export interface JoinInfo {
  readonly nodes: readonly NetworkNode[];
  readonly view: View;
}

export interface SimulatedWorld extends HostWorld {
  /** Used only by the disk. */
  readonly random: SeededRandom;
  readonly cacheBytes?: number | undefined;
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

export class SimulatedNode {
  readonly snapshots: SimulatedSnapshots;
  readonly disk: SimulatedDisk;
  /** @internal An attested node has none, like a real one. */
  readonly pages: SimulatedPages | undefined;
  readonly clock = new NodeClock();
  #config: SimulatedConfig;
  readonly #world: SimulatedWorld;
  readonly #host: SimulatedHost;
  /** The service's nodes when this node joined. A real node keeps them in a file. */
  #knownNodes: readonly NetworkNode[] = [];
  readonly #past: SimulatedPast;
  #startsFromSnapshot = 0;
  #unusableSnapshots = 0;
  /** While an attacker has the node's place: says which nodes the service has. */
  impostor: (() => readonly NetworkNode[]) | undefined;
  /** Called when the node goes down without being killed. */
  onDownfall: () => void = () => {};

  /** @param old - A node that has stopped. This one gets its files. */
  constructor(config: SimulatedConfig, world: SimulatedWorld, old?: SimulatedNode) {
    this.#config = config;
    this.#world = world;
    this.disk = old?.disk ?? new SimulatedDisk(world.random);
    this.snapshots = old?.snapshots ?? new SimulatedSnapshots();
    const { cacheBytes } = world;
    this.pages = cacheBytes && !config.attested ? new SimulatedPages(config.suite, config.id, cacheBytes) : undefined;
    this.#past = old === undefined ? new SimulatedPast(this.disk.ledger) : old.#past;
    this.#host = new SimulatedHost(this, world, {
      read: (output) => this.#read(output),
      fetch: (output, nowMs) => this.#fetch(output, nowMs),
      skipAhead: (output, nowMs) => this.#skipAhead(output, nowMs),
    });
  }

  get config(): SimulatedConfig {
    return this.#config;
  }

  get id(): NodeId {
    return this.#config.id;
  }

  /** The certificate that clients see. DER. */
  get certificate(): Uint8Array {
    return this.#host.certificate;
  }

  get startsFromSnapshot(): number {
    return this.#startsFromSnapshot;
  }

  /** The number of snapshots that the node could not use when it started. */
  get unusableSnapshots(): number {
    return this.#unusableSnapshots;
  }

  get isUp(): boolean {
    return this.#host.core !== undefined;
  }

  /** A paused node is connected, but it gets no turns. */
  get isPaused(): boolean {
    return this.#host.isPaused;
  }

  /**
   * The highest seqno that this node has reported as committed since its last start. After a crash
   * it can be lower than before, because the node may not have stored those entries.
   */
  get committed(): Seqno {
    return this.#host.committed;
  }

  /** The number of commits that the node has reported since its first start. */
  get commits(): number {
    return this.#host.commits;
  }

  /** The node can never lose the entries up to this seqno in a crash. */
  get secured(): Seqno {
    return seqno(
      Math.max(this.disk.hardState.commitSeqno, Math.min(this.#host.committed, this.disk.ledger.syncedSeqno)),
    );
  }

  /** When the node needs its next turn, in simulation time; `Infinity` while it is down. */
  get wakeMs(): number {
    return this.#host.wakeMs;
  }

  /** The node's ledger as a real node stores it, with the chunks in its archive. */
  get chunks(): readonly Chunk[] {
    return this.#past.chunks(this.#host.committed);
  }

  /** Moves the chunks that the oldest snapshot covers to the node's archive. */
  archive(nowMs: number): void {
    this.#past.archive(this.snapshots.oldest?.seqno ?? 0, this.#host.committed);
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
    return this.#host.core?.vitals;
  }

  /** The node runs this program from its next start on. */
  install(program: Required<Program>): void {
    this.#config = { ...this.#config, ...program };
  }

  start(start: Start, nowMs: number): void {
    this.snapshots.discard();
    if (!("replay" in start)) this.pages?.discardFrom(0);
    if (start.type === "join") this.#knownNodes = start.nodes;
    this.#host.start(start, nowMs);
    this.#tellHeld(nowMs);
  }

  /** Starts again with the data on its disk. */
  restart(nowMs: number): RestartOutcome {
    const found = readBack(this);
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
    const found = readBack(this, "recover");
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
    const found = readBack(this);
    if (found.type !== "read") throw new Error(`a valid snapshot cannot be used: ${found.type}`);
    this.#begin(found, nowMs);
  }

  /** Starts with the files of the node before it, or without them if they cannot be used. */
  inherit(info: JoinInfo, nowMs: number): void {
    this.#knownNodes = info.nodes;
    this.disk.passOn(info.view);
    const found = readBack(this);
    if (found.type === "read" && !found.lostSynced) {
      this.#begin(found, nowMs);
      return;
    }
    this.snapshots.committed.clear();
    this.disk.startOver(seqno(0), info.view);
    this.#past.replaceArchive([]);
    this.start({ type: "join", ...info }, nowMs);
  }

  #begin({ replay, unusable, isFromSnapshot }: Extract<ReadBack, { type: "read" }>, nowMs: number): void {
    if (isFromSnapshot) this.#startsFromSnapshot += 1;
    this.#unusableSnapshots += unusable;
    this.start({ type: "resume", replay, nodes: this.#knownNodes }, nowMs);
  }

  /**
   * The node loses power. Requests get no answer, and `how` says what is left of unsynced writes.
   */
  kill(how: PowerLoss = "lost-suffix"): void {
    this.#host.kill(how);
  }

  /** The node will stop soon. If it is the primary, it hands its role over. */
  leave(nowMs: number): void {
    this.#host.handle({ type: "leave" }, nowMs);
  }

  /** The process ends in order: it answers the clients that wait. */
  stop(nowMs: number): void {
    this.#host.stop(nowMs);
  }

  /** Stops the process until `resume`. Frames that arrive wait. */
  pause(): void {
    this.#host.pause();
  }

  resume(): void {
    this.#host.resume();
  }

  /** Undefined while the node is down. */
  get role(): Role | undefined {
    return this.#host.core?.role;
  }

  /** Undefined while the node is down. */
  get replication(): Replication | undefined {
    return this.#host.core?.replication;
  }

  get upgrade(): UpgradeState | undefined {
    return this.#host.core?.upgrade;
  }

  state(nowMs: number): NodeState | undefined {
    return this.#host.core?.state(this.clock.read(nowMs));
  }

  /**
   * @param answered - Never called when the node is down, or goes down before it answers.
   * @param gone - Aborted when the client disconnects. Then it gets no answer.
   */
  request(request: SimulatedRequest, nowMs: number, answered: (answer: Answer) => void, gone?: AbortSignal): void {
    this.#host.request(request, nowMs, answered, gone);
  }

  /** The room on the node's disk has changed. */
  handleRoom(state: DiskState, nowMs: number): void {
    this.#host.handle({ type: "disk", state }, nowMs);
  }

  /** The host has fetched the keys with which an issuer signs tokens. */
  handleIssuerKeys(issuer: string, keys: IssuerKeys, nowMs: number): void {
    this.#host.handle({ type: "issuer-keys", issuer, keys }, nowMs);
  }

  /** @returns the number of the session; undefined when the node is down. */
  openSession(client: SessionClient, nowMs: number): number | undefined {
    return this.#host.openSession(client, nowMs);
  }

  /** A message from the client of a session. */
  handleSessionMessage(session: number, message: Uint8Array, nowMs: number): void {
    this.#host.handle({ type: "session-message", session, message }, nowMs, message.length);
  }

  /** The connection of a session is broken. */
  closeSession(session: number, nowMs: number): void {
    this.#host.closeSession(session, nowMs);
  }

  /** Runs the host's loop until there is nothing left to do at this time. */
  run(nowMs: number): void {
    this.#host.run(nowMs);
  }

  #tellHeld(nowMs: number): void {
    if (this.#world.nodeAt !== undefined) this.#host.handle(this.#past.held, nowMs);
  }

  #fetch({ apiAddress, last }: FetchOutput, nowMs: number): boolean {
    const other = this.#world.nodeAt?.(apiAddress);
    const chunks = other === undefined ? [] : [...other.#past.aside, ...other.chunks];
    const chunk = chunks.find((each) => each.isCommitted && each.last === last);
    const hasWorked = chunk !== undefined && this.#past.prepend(this.config.suite, chunk);
    this.#tellHeld(nowMs);
    return hasWorked;
  }

  #skipAhead({ apiAddresses, since, bytesMax }: SkipOutput, nowMs: number): boolean {
    const { disk } = this;
    const keys = { ...this.config, ledgerSecrets: disk.secrets ?? this.config.ledgerSecrets };
    const helps = (file: SnapshotFile): boolean =>
      file.seqno >= since && file.seqno > disk.ledger.lastSeqno && file.bytes.length <= bytesMax;
    const file = apiAddresses
      .flatMap((address) => this.#world.nodeAt?.(address)?.snapshots ?? [])
      .flatMap((files) => (files.newest === undefined || files.isDamaged(files.newest) ? [] : files.newest))
      .find((each) => helps(each) && canStartFrom(keys, each));
    if (file === undefined || disk.failsToRead || disk.failsToWrite) return false;
    const { committed } = this;
    this.kill();
    this.snapshots.keep(file);
    this.#past.setAside(committed);
    disk.ledger.startOver(file.seqno);
    const found = readBack(this);
    if (found.type !== "read") throw new Error(`a valid snapshot cannot be used: ${found.type}`);
    this.#begin(found, nowMs);
    return true;
  }

  #read(output: ReadOutput): ReadEntries {
    const { source } = output;
    if (source === undefined) return { entries: this.disk.read(output) };
    if ("archive" in source) return { entries: this.#past.read(output) };
    const other = this.#world.nodeAt?.(source.apiAddress);
    if (other === undefined) return { entries: [], problem: "it does not answer" };
    const range = { ...output, through: seqno(Math.min(output.through, other.committed)) };
    return { entries: output.from < other.disk.ledger.firstSeqno ? other.#past.read(range) : other.disk.read(range) };
  }
}
