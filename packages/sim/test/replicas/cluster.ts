/**
 * A cluster of consensus replicas with simulated disks and a simulated network. Every step is
 * random, and after each one it checks the invariants of docs/spec/consensus.md §15.
 */

import { type Durability, type HardState, type Input, type Output, Replica, replayLog } from "@sealane/consensus";
import { type NodeId, type Seqno, seqno, type TxId, view } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { reaches } from "../../../consensus/src/votes.js";
import { Invariants } from "../../src/invariants/invariants.js";
import { ObservedLog } from "../../src/invariants/observed-log.js";
import { checkRead } from "../../src/invariants/reads.js";
import type { StoredEntry } from "../../src/invariants/stored-entry.js";
import { SeededRandom } from "../../src/random.js";
import { CCF_OPTIONS } from "../../src/scenario/ccf-options.js";

const ELECTION_TIMEOUT_MS = 100;
const HEARTBEAT_MS = 10;
const IN_FLIGHT_MAX = 200;
/** Without pre-votes, it takes many elections until all nodes vote for the same one. */
const SETTLE_ROUNDS_MAX = 2_000;
const SETTLE_STEPS = 250;
const NO_ENTRY: TxId = { view: view(0), seqno: seqno(0) };

export interface ClusterOptions {
  readonly seed: number;
  readonly replicas: number;
  readonly durability: Durability;
  /** Replaces members during the run. */
  readonly reconfigure?: boolean;
  /** Removed members stay as learners, and replace others later. */
  readonly spares?: boolean;
  readonly preVote?: boolean;
  readonly eagerSend?: boolean;
  readonly inFlightBytesMax?: number;
  readonly leaderStickiness?: boolean;
  /** Longer partitions and fewer writes give a disconnected primary time to answer reads. */
  readonly quiet?: boolean;
  /**
   * Now and then the primary hears nothing, and its clock stands still. So it does not notice that
   * another node replaces it. The first messages that it hears again are old answers. Not together
   * with `leaseDrift`.
   */
  readonly deafPrimaries?: boolean;
  /** Nodes use leases for reads, and clocks drift by up to this factor. */
  readonly leaseDrift?: number;
  /** Disks may lose acknowledged entries, so that their nodes start with gaps. */
  readonly gaps?: boolean;
}

/**
 * A request to a disk. After a crash, the disk has carried out any number of the oldest requests.
 */
type DiskRequest =
  | { readonly type: "append"; readonly entries: readonly StoredEntry[] }
  | { readonly type: "truncate"; readonly to: Seqno }
  | { readonly type: "hard-state"; readonly hardState: HardState }
  | { readonly type: "token"; readonly token: number };

class Disk {
  ledger: StoredEntry[] = [];
  hardState: HardState = { view: view(0), votedFor: undefined };
  requests: DiskRequest[] = [];

  carryOut(request: DiskRequest): void {
    if (request.type === "append") this.ledger.push(...request.entries);
    if (request.type === "truncate") this.ledger.length = Math.min(this.ledger.length, request.to);
    if (request.type === "hard-state") this.hardState = request.hardState;
  }

  holds({ view, seqno }: TxId): boolean {
    return this.ledger[seqno - 1]?.view === view;
  }

  /** What a start knows to be missing, if the ledger ends after `length` entries. */
  missingAfter(length: number): TxId {
    const { gap: { had } = { had: NO_ENTRY }, reconfiguredBy = NO_ENTRY } = this.hardState;
    const last = this.ledger.slice(0, length).findLast(({ isSignature }) => isSignature) ?? NO_ENTRY;
    return reaches(last, reconfiguredBy) || reaches(had, reconfiguredBy) ? had : reconfiguredBy;
  }

  /**
   * Loses all but `length` entries. The owner knows nothing about them, except that they are lost.
   */
  lose(length: number): void {
    const gap = { view: this.hardState.view, had: this.hardState.gap?.had ?? NO_ENTRY };
    this.ledger.length = length;
    this.hardState = { ...this.hardState, gap };
  }
}

class Node {
  readonly id: NodeId;
  readonly disk = new Disk();
  replica: Replica<StoredEntry>;
  log = new ObservedLog();
  nowMs = 0;
  /** The speed of the clock. */
  rate = 1;
  toCleanUp: readonly NodeId[] = [];
  learners: readonly NodeId[] = [];

  constructor(id: NodeId, replica: Replica<StoredEntry>) {
    this.id = id;
    this.replica = replica;
  }
}

interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ConsensusMessage;
  /** Undefined when the message gets its entries on arrival (docs/spec/consensus.md §7.5). */
  readonly entries: readonly StoredEntry[] | undefined;
}

export class Cluster {
  readonly invariants: Invariants;
  readonly #options: ClusterOptions;
  readonly #random: SeededRandom;
  readonly #nodes = new Map<NodeId, Node>();
  #inFlight: InFlight[] = [];
  /** Nodes with different numbers are disconnected. */
  #side = new Map<NodeId, number>();
  /** The primary that hears nothing now. */
  #deaf: Node | undefined;
  /** One answer of each node to each round, which the network can repeat much later. */
  readonly #answers = new Map<string, InFlight>();
  #written = 0;
  restarts = 0;
  /** The number of answered reads. */
  reads = 0;
  /** The number of completed transfers of the primary's role. */
  transfers = 0;
  /** How often a removed node became a member again. */
  returns = 0;
  /** How often a disk has lost a committed entry. */
  losses = 0;
  /** The nodes that have ever had each signature on their disks. */
  readonly #holders = new Map<StoredEntry, Set<Node>>();

  constructor(options: ClusterOptions) {
    this.#options = options;
    const circumstances = { hasWindows: options.inFlightBytesMax !== undefined, hasGaps: options.gaps === true };
    this.invariants = new Invariants("service", circumstances);
    this.#random = new SeededRandom(options.seed);
    const members = Array.from({ length: options.replicas }, () => this.#addNode());
    const [first] = members;
    if (first === undefined) throw new Error("a cluster has replicas");
    this.#handle(first, { type: "start" });
    this.#write(first, { configuration: [first.id] });
    this.#write(first, { isSignature: true });
    this.#write(first, { configuration: members.map(({ id }) => id) });
    this.#write(first, { isSignature: true });
    this.settle();
  }

  get nodes(): readonly Node[] {
    return [...this.#nodes.values()];
  }

  get commitSeqno(): number {
    return this.invariants.committed.length;
  }

  get viewMax(): number {
    return Math.max(...this.nodes.map(({ replica }) => replica.view));
  }

  /**
   * Causes random events. Only a complete removal makes a spare, so with spares it settles often.
   * @param lossChance - How likely a disk loses its end before a step. It needs `gaps`.
   */
  run(steps: number, lossChance = 0): void {
    for (let step = 1; step <= steps; step++) {
      if (lossChance > 0 && this.#random.chance(lossChance)) this.#loseTail(this.#random.pick(this.nodes));
      this.step();
      if (this.#options.spares === true && step % SETTLE_STEPS === 0) this.settle();
    }
  }

  /** Causes a random event. */
  step(): void {
    const random = this.#random;
    const node = random.pick(this.nodes);
    const dice = random.upTo(999);
    if (this.#options.deafPrimaries === true) this.#changeHearing();
    if (random.chance(0.05)) this.#read((random.chance(0.8) ? this.primary : undefined) ?? node);
    if (dice < 600) this.#deliver(random.upTo(Math.max(this.#inFlight.length - 1, 0)));
    else if (dice < 720) this.#tick(node, random.chance(0.02) ? 110 : random.upTo(14));
    else if (dice < 840 && this.#options.quiet === true && random.chance(0.8)) this.#tick(node, random.upTo(14));
    else if (dice < 770) this.#writeSomewhere({});
    else if (dice < 840) this.#writeSomewhere({ isSignature: true });
    else if (dice < 960) this.#flush(node, random.upTo(node.disk.requests.length));
    else if (dice < 970) this.#handle(node, { type: "flush" });
    else if (dice < 972) this.#partition();
    else if (dice < 980) this.#heal();
    else if (dice < 984) this.handOver(random.pick(this.nodes).id);
    else if (dice < 990) this.#writeRetirement();
    else if (dice < 995) this.#reconfigure();
    else this.#crash(node);
  }

  /**
   * Runs without faults until all members have committed the same log and a read is answered.
   * @throws {Error} when that takes too long.
   */
  settle(): void {
    this.#side.clear();
    this.#deaf = undefined;
    const answered = this.reads;
    for (let round = 0; round < SETTLE_ROUNDS_MAX; round++) {
      for (const node of this.nodes) {
        this.#tick(node, HEARTBEAT_MS);
        this.#flush(node, node.disk.requests.length);
      }
      while (this.#inFlight.length > 0) {
        this.#deliver(0, true);
        for (const node of this.nodes) this.#flush(node, node.disk.requests.length);
      }
      const primary = this.primary;
      if (primary === undefined) continue;
      if (primary.toCleanUp.length > 0) this.#writeRetirement();
      if (primary.replica.shouldSign || !primary.log.entries.at(-1)?.isSignature)
        this.#write(primary, { isSignature: true });
      if (!this.#inSync(primary)) continue;
      if (this.reads > answered) return;
      this.#read(primary);
    }
    const states = this.nodes.map(
      ({ id, replica, disk }) =>
        `${id.slice(-2)} ${replica.role} ${replica.view}.${replica.lastSeqno} ${JSON.stringify(disk.hardState.gap ?? "")}`,
    );
    throw new Error(`no progress without faults: ${states.join("; ")}`);
  }

  get primary(): Node | undefined {
    const primaries = this.nodes.filter(({ replica }) => replica.role === "primary");
    return primaries.sort((a, b) => b.replica.view - a.replica.view)[0];
  }

  #inSync({ replica, log }: Node): boolean {
    if (replica.commitSeqno !== log.length || replica.removedNodes.length > 0) return false;
    return replica.activeNodes.every((id) => {
      const other = this.#nodes.get(id);
      return (
        other !== undefined &&
        other.disk.hardState.gap === undefined &&
        other.replica.view === replica.view &&
        other.replica.commitSeqno === replica.commitSeqno &&
        other.log.length === log.length &&
        other.log.holdsPrefix(log, log.length)
      );
    });
  }

  #check(): void {
    this.invariants.check(this.nodes);
  }

  #addNode(): Node {
    // 64 lower-case hex digits
    const id = this.#nodes.size.toString(16).padStart(64, "0") as NodeId;
    const node = new Node(id, this.#replica(id));
    const { leaseDrift = 0 } = this.#options;
    node.rate = 1 + leaseDrift * (this.#random.upTo(200) / 100 - 1);
    node.nowMs = [...this.#nodes.values()].at(-1)?.nowMs ?? 0;
    this.#nodes.set(id, node);
    return node;
  }

  #replica(id: NodeId, restored?: ReturnType<typeof replayLog>, nowMs = 0): Replica<StoredEntry> {
    const { durability, preVote = false, eagerSend = false, inFlightBytesMax, leaseDrift } = this.#options;
    const { leaderStickiness = false } = this.#options;
    return new Replica<StoredEntry>({
      ...CCF_OPTIONS,
      id,
      durability,
      preVote,
      leaderStickiness,
      eagerSend,
      electionTimeoutMs: ELECTION_TIMEOUT_MS,
      heartbeatMs: HEARTBEAT_MS,
      random: (max) => this.#random.upTo(max),
      nowMs,
      ...(inFlightBytesMax !== undefined && { inFlightBytesMax }),
      ...(leaseDrift !== undefined && { readLease: { clockDriftMax: leaseDrift } }),
      ...(restored !== undefined && { restored }),
    });
  }

  /** Without leases, clocks are independent. With leases, all clocks advance together. */
  #tick(node: Node, elapsedMs: number): void {
    if (node === this.#deaf) return;
    if (this.#options.leaseDrift === undefined) node.nowMs += elapsedMs;
    else for (const each of this.nodes) each.nowMs += (elapsedMs / this.nodes.length) * each.rate;
    this.#handle(node, { type: "tick" });
  }

  #handle(node: Node, input: Input<StoredEntry>): void {
    node.replica.handle(input, node.nowMs);
    for (let output = node.replica.pollOutput(); output !== undefined; output = node.replica.pollOutput()) {
      this.#carryOut(node, output);
    }
    this.#check();
    if (this.#options.spares === true) this.#followLearners(node);
  }

  /** Every removed node is a learner. */
  #followLearners(node: Node): void {
    const learners = this.nodes.map(({ id }) => id).filter((id) => isRemoved(node, id));
    if (learners.join() === node.learners.join()) return;
    node.learners = learners;
    this.#handle(node, { type: "learners", nodes: learners });
  }

  #carryOut(node: Node, output: Output<StoredEntry>): void {
    switch (output.type) {
      case "append":
        node.log.append(...output.entries);
        node.disk.requests.push({ type: "append", entries: output.entries });
        break;
      case "rollback":
        node.log.truncate(output.to);
        node.disk.requests.push({ type: "truncate", to: output.to });
        break;
      case "persist":
        if (output.hardState !== undefined)
          node.disk.requests.push({ type: "hard-state", hardState: output.hardState });
        node.disk.requests.push({ type: "token", token: output.token });
        break;
      case "send":
        this.#send(node, output.to, output.message);
        break;
      case "cleanup-retired":
        node.toCleanUp = output.nodes;
        break;
      case "read-ready":
        checkRead(node.id, output.token, output.seqno);
        this.reads += 1;
        break;
      case "transfer":
        if (output.outcome === "completed") this.transfers += 1;
        break;
      default: // The other outputs need no action.
    }
  }

  #send(node: Node, to: NodeId, message: ConsensusMessage): void {
    const early = this.#random.chance(0.5);
    const entries =
      message.type === "append-entries" && early ? attach(node, message.prevSeqno, message.seqno) : undefined;
    if (message.type === "append-entries" && early && entries === undefined) return;
    this.#inFlight.push({ from: node.id, to, message, entries });
    if (this.#inFlight.length > IN_FLIGHT_MAX) this.#inFlight.splice(this.#random.upTo(IN_FLIGHT_MAX), 1);
  }

  #deliver(index: number, reliable = false): void {
    const inFlight = this.#inFlight[index];
    if (inFlight === undefined || inFlight.to === this.#deaf?.id) return;
    // A message that stays in flight arrives a second time.
    if (reliable || !this.#random.chance(0.1)) this.#inFlight.splice(index, 1);
    const from = this.#nodes.get(inFlight.from);
    const to = this.#nodes.get(inFlight.to);
    if (from === undefined || to === undefined || this.#side.get(from.id) !== this.#side.get(to.id)) return;
    if (!reliable && this.#random.chance(0.05)) return; // lost
    const { message } = inFlight;
    if (message.type === "append-entries-response" && this.#options.deafPrimaries === true) {
      this.#answers.set([from.id, to.id, message.view, message.round].join(), inFlight);
    }
    let { entries } = inFlight;
    if (message.type === "append-entries") entries ??= attach(from, message.prevSeqno, message.seqno);
    if (message.type === "append-entries" && entries === undefined) return;
    this.#handle(to, { type: "message", from: from.id, message, entries: entries ?? [] });
    const { promise } = from.replica;
    if (promise !== undefined) this.#handle(to, { type: "promise", from: from.id, promise });
  }

  /** Carries out the oldest `count` requests, and acknowledges their last token. */
  #flush(node: Node, count: number): void {
    const done = node.disk.requests.splice(0, count);
    for (const request of done) this.#store(node, request);
    const token = done.findLast((request) => request.type === "token");
    if (token !== undefined) this.#handle(node, { type: "persisted", token: token.token });
  }

  #store(node: Node, request: DiskRequest): void {
    node.disk.carryOut(request);
    for (const entry of request.type === "append" ? request.entries : [])
      this.#holders.set(entry, (this.#holders.get(entry) ?? new Set()).add(node));
  }

  /** Cuts the power of all nodes. No durable entry is lost, but no node can be sure of that. */
  cutPower(): void {
    for (const node of this.nodes) this.#crash(node, () => node.disk.lose(node.disk.ledger.length));
  }

  /** Loses a few entries, or nearly all, unless that is more than a service must survive. */
  #loseTail(node: Node): void {
    this.#crash(node, () => this.#damage(node));
  }

  #damage(node: Node): void {
    const { ledger } = node.disk;
    const lost = this.#random.upTo(this.#random.chance(0.3) ? ledger.length : Math.min(8, ledger.length));
    const length = ledger.length - lost;
    const voters = this.nodes.filter((other) => other !== node && this.#staysVoter(other));
    const isKept = (entry: StoredEntry) => voters.some(({ disk }) => disk.holds(entry));
    // A signature that no other disk ever had is not committed, unless one node is a majority.
    const isOnlyHere = (entry: StoredEntry) => this.#holders.get(entry)?.size === 1;
    const signatures = ledger.slice(length).filter(({ isSignature }) => isSignature);
    if (!signatures.every((entry) => isKept(entry) || isOnlyHere(entry))) return;
    // A service waits if nobody can show that a missing signature was never committed. That happens
    // with two gaps, and in the configuration that has only the first node.
    const withGap = this.nodes.filter((each) => each === node || each.disk.hardState.gap !== undefined);
    const isMissed = (each: Node) => {
      const had = each.disk.missingAfter(each === node ? length : each.disk.ledger.length);
      return (
        had.seqno > this.commitSeqno || (had.seqno > 0 && this.invariants.committed[had.seqno - 1]?.view !== had.view)
      );
    };
    if ((withGap.length > 1 || node === this.nodes[0]) && withGap.some(isMissed)) return;
    if (this.invariants.committed.slice(length).some((entry) => node.disk.holds(entry))) this.losses += 1;
    node.disk.lose(length);
  }

  /** Whether no log has a reconfiguration that leaves this node out, or has yet to add it. */
  #staysVoter({ id }: Node): boolean {
    const committed = this.invariants.committed.findLast(({ configuration }) => configuration !== undefined);
    const later = this.nodes.flatMap(({ log }) => log.configurations.filter((each) => each.seqno > committed.seqno));
    return [committed, ...later].every(({ configuration }) => configuration.includes(id));
  }

  /** @param damage - Changes the disk while the node is down. */
  #crash(node: Node, damage?: () => void): void {
    if (this.#options.durability !== "durable") return;
    this.restarts += 1;
    for (const request of node.disk.requests.splice(0, this.#random.upTo(node.disk.requests.length))) {
      this.#store(node, request); // the disk did this, but the replica does not know
    }
    // An owner stores a commit seqno only after the rollbacks before it.
    const lostCuts = node.disk.requests.flatMap((request) => (request.type === "truncate" ? [request.to] : []));
    node.disk.requests = [];
    damage?.();
    node.log = new ObservedLog();
    node.log.append(...node.disk.ledger);
    const commitSeqno = seqno(Math.min(this.#random.upTo(node.replica.commitSeqno), ...lostCuts));
    const { id, disk, nowMs } = node;
    const { entries } = node.log;
    node.replica = this.#replica(id, replayLog({ id, hardState: disk.hardState, commitSeqno, entries }), nowMs);
    node.learners = [];
    node.toCleanUp = []; // After the restart, it may not yet know that the removal is committed.
    this.invariants.forget(id);
    this.#check();
  }

  /** Makes the primary deaf for about 300 steps. Then it gets a read, and hears old answers. */
  #changeHearing(): void {
    if (this.#deaf === undefined) {
      if (this.#random.chance(0.02)) this.#deaf = this.primary;
    } else if (this.#random.chance(1 / 300)) {
      const node = this.#deaf;
      this.#deaf = undefined;
      this.#read(node);
      for (const { from, to, message } of this.#answers.values()) {
        if (to === node.id) this.#handle(node, { type: "message", from, message });
      }
    }
  }

  #heal(): void {
    if (this.#options.quiet !== true || this.#random.chance(0.1)) this.#side.clear();
  }

  #partition(): void {
    this.#side = new Map(this.nodes.map(({ id }) => [id, this.#random.upTo(1)]));
  }

  /** Starts a read. Its token is the last entry that it must see. */
  #read(node: Node): void {
    this.#handle(node, { type: "read", token: this.commitSeqno });
    this.#signIfDue(node);
  }

  /** Asks the primary to hand over its role while it has unsigned entries. */
  handOver(to: NodeId): void {
    const node = this.primary ?? this.#random.pick(this.nodes);
    if (node.replica.role === "primary") this.#write(node, {});
    this.#handle(node, { type: "transfer", to });
    this.#signIfDue(node);
  }

  /** Usually writes a signature when the replica asks for one. */
  #signIfDue(node: Node): void {
    if (node.replica.shouldSign && this.#random.chance(0.7)) this.#write(node, { isSignature: true });
  }

  #writeSomewhere(parts: Partial<StoredEntry>): void {
    const primaries = this.nodes.filter(({ replica }) => replica.role === "primary");
    if (primaries.length > 0) this.#write(this.#random.pick(primaries), parts);
  }

  #write(node: Node, parts: Partial<StoredEntry>): void {
    const { view } = node.replica;
    const at = seqno(node.log.length + 1);
    const data = `${++this.#written}`;
    const entry: StoredEntry = { isSignature: false, bytes: this.#random.upTo(900), data, ...parts, view, seqno: at };
    node.log.append(entry);
    node.disk.requests.push({ type: "append", entries: [entry] });
    this.#handle(node, { type: "replicate", view, entries: [entry] });
  }

  #writeRetirement(): void {
    for (const node of this.nodes) {
      const { toCleanUp } = node;
      node.toCleanUp = [];
      if (node.replica.role !== "primary" || toCleanUp.length === 0) continue;
      this.#write(node, this.#options.spares === true ? { spares: toCleanUp } : { retired: toCleanUp });
    }
  }

  /** Replaces a member with a spare, or with a new node. */
  #reconfigure(): void {
    const primary = this.primary;
    const newest = primary?.replica.configurations.at(-1);
    if (this.#options.reconfigure !== true || primary === undefined || newest === undefined) return;
    const { activeNodes, removedNodes, configurations } = primary.replica;
    const spare = primary.learners.find((id) => !activeNodes.includes(id) && !removedNodes.includes(id));
    if (configurations.length > 2 || (spare === undefined && this.#nodes.size >= 9)) return;
    const leaving = this.#random.pick(newest.nodes);
    const staying = newest.nodes.filter((id) => id !== leaving);
    this.#write(primary, { configuration: [...staying, spare ?? this.#addNode().id] });
    if (spare !== undefined) this.returns += 1;
  }
}

function isRemoved({ log }: Node, id: NodeId): boolean {
  const removal = log.removalOf(id);
  return removal > 0 && removal <= log.length;
}

function attach(node: Node, after: Seqno, to: Seqno): readonly StoredEntry[] | undefined {
  const entries = node.log.entries.slice(after, to);
  return entries.length === to - after ? entries : undefined;
}
