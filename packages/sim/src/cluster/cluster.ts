/**
 * A whole service in one process, in virtual time. The nodes are real `NodeCore`s. The network, the
 * disks and the clocks are simulated, and one seed decides everything.
 */

import { type CryptoSuite, pemEncode, withRandom } from "@sealane/crypto";
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { simulatedSuite } from "@sealane/crypto/simulated";
import type { BackupPlace } from "@sealane/ledger/backup";
import { type TestUser, userWithKey } from "@sealane/node/core";
import { type InMemoryNetwork, inMemoryNetwork, NO_FAULTS } from "@sealane/transport";
import { fromUtf8, type NodeId, parseAddress, type Seqno, type TxId, View } from "@sealane/wire";
import { type GovernanceAction, type NetworkState, parseNetworkState } from "@sealane/wire/api";
import { checkOptions } from "@sealane/wire/internal";
import type { Fault, FaultKind, TimedFault } from "../faults/fault.js";
import { FaultInjector } from "../faults/injector.js";
import { Timeline } from "../faults/timeline.js";
import { SeededRandom } from "../random.js";
import { readBackup } from "./backups.js";
import { checkAgreement } from "./check-agreement.js";
import type { ClusterOptions } from "./cluster-options.js";
import { OF_CLUSTER } from "./cluster-options.js";
import { Consortium } from "./consortium.js";
import { ELECTION_TIMEOUT_MS, Fleet } from "./fleet.js";
import type { Trust } from "./joining.js";
import { Milestones } from "./milestones.js";
import { observeAll } from "./node-observer.js";
import { Programs } from "./programs.js";
import { RunTrace } from "./run-trace.js";
import type { Answer, Program, SimulatedNode, SimulatedRequest } from "./simulated-node.js";

/** The time at which a simulation starts. It leaves room to set clocks back. */
const START_MS = 1_000_000;
/** The shortest step of virtual time, so that no loop can stop the clock. */
const STEP_MS = 1;
/** In one step, a node that always has more work gets at most this many turns. */
const TURNS_PER_STEP_MAX = 1_000;
/**
 * Faults and disks have their own random numbers, so that a change in the faults does not change
 * the nodes' random numbers.
 */
const FAULTS_STREAM = 0x6661756c;
const DISKS_STREAM = 0x6469736b;

/** What the consortium can replace. A new service key comes with a new ledger secret. */
export type Rotation = "rotate-ledger-secret" | "rotate-service-key";

export class Cluster {
  readonly random: SeededRandom;
  /** A hash of everything that has happened. */
  readonly trace = new RunTrace();
  readonly network: InMemoryNetwork;
  readonly #options: ClusterOptions;
  readonly #suite: CryptoSuite;
  readonly #programs: Programs;
  readonly #fleet: Fleet;
  readonly #consortium: Consortium;
  readonly #timeline = new Timeline();
  /** Actions of the cluster's user, such as simulated clients. */
  readonly #agenda = new Timeline();
  readonly #faults: FaultInjector;
  /** The nodes of the service since its last recovery or restore begin at this index. */
  #firstOfService = 0;
  /** The number of commits that all nodes had reported at the last check. */
  #checkedCommits = 0;
  #nowMs = START_MS;

  constructor(options: ClusterOptions) {
    checkOptions("Cluster", options, OF_CLUSTER);
    this.#options = options;
    this.random = new SeededRandom(options.seed);
    const draw = (length: number): Uint8Array => this.random.bytes(length);
    const suite = options.suite === undefined ? simulatedSuite(draw) : withRandom(options.suite, draw);
    this.#suite = { ...suite, mlKem: mlKemOf(suite) };
    const network = inMemoryNetwork({ random: () => this.random.float() });
    this.network = network;
    this.network.advance(this.#nowMs);
    this.#consortium = new Consortium(this.#suite, options.shares, options.curve);
    const cluster = this;
    const milestones = new Milestones();
    this.#programs = new Programs(options);
    this.#fleet = new Fleet(options, this.#programs, {
      get nowMs() {
        return cluster.#nowMs;
      },
      suite: this.#suite,
      random: this.random,
      disks: new SeededRandom(options.seed ^ DISKS_STREAM),
      network,
      trace: this.trace,
      timeline: this.#timeline,
      consortium: this.#consortium,
      observer: options.observer === undefined ? milestones : observeAll([options.observer, milestones]),
      onStarted: () => this.#faults.refresh(),
    });
    this.#faults = new FaultInjector({
      network,
      calm: { ...NO_FAULTS, ...options.network },
      random: new SeededRandom(options.seed ^ FAULTS_STREAM),
      timeline: this.#timeline,
      roster: this.#fleet.roster,
      places: this.#fleet.places,
      get nowMs() {
        return cluster.#nowMs;
      },
      change: (node) => this.#programs.change(node),
      hasLeft: (node) => milestones.hasLeft(node),
      isAttested: options.attested === true,
      join: (place) => this.#fleet.join(place),
      bringBack: (old) => this.#fleet.join(this.#fleet.places.indexOf(old), undefined, old),
      remove: (node, whenRetired) => this.#fleet.remove(node, whenRetired),
    });
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** The cluster's timeout, or that of a slower node. A node waits up to twice as long. */
  get electionTimeoutMs(): number {
    const own = this.#fleet.places.map(({ config }) => config.timing.electionTimeoutMs);
    return Math.max(this.#options.electionTimeoutMs ?? ELECTION_TIMEOUT_MS, ...own);
  }

  /** All nodes that were ever created, in order. A node that was recovered counts as new. */
  get nodes(): readonly SimulatedNode[] {
    return this.#fleet.nodes;
  }

  /** The current node at each place. Faults name nodes by their place. */
  get places(): readonly SimulatedNode[] {
    return this.#fleet.places;
  }

  /** How often each kind of fault has had an effect. */
  get reached(): ReadonlyMap<FaultKind, number> {
    return this.#faults.reached;
  }

  /** The number of nodes that are joining or leaving. */
  get changing(): number {
    return this.#fleet.roster.changing;
  }

  /**
   * Causes a fault now, or as soon as its condition holds. A fault that no service could survive
   * does nothing (docs/guarantees.md).
   */
  inject(fault: Fault): void {
    this.#faults.inject(fault);
  }

  /** Causes a list of faults. Their times start now. */
  schedule(plan: readonly TimedFault[]): void {
    for (const { atMs, fault } of plan) this.#timeline.at(this.#nowMs + atMs, () => this.inject(fault));
  }

  /**
   * Ends all active faults, and restarts all nodes that are down. A new node replaces
   * each node that has lost its disk, which takes some time: see `changing`.
   */
  healAll(): void {
    this.#faults.healAll();
  }

  /** Restarts each node that still runs the program from before the upgrade. */
  upgradeAll(): void {
    for (const node of this.#fleet.places)
      if (this.#programs.isOld(node)) this.inject({ kind: "restart", node: this.#fleet.places.indexOf(node) });
    for (const node of this.#fleet.places) node.install(this.#programs.current);
  }

  /** New nodes run this program from now on, and each other node after its next start. */
  install(program: Program): void {
    this.#programs.install(program);
    for (const node of this.#fleet.places) node.install(this.#programs.current);
  }

  /** Sets the calendar of all nodes and of the member forward. No timer notices it. */
  skip(durationMs: number): void {
    this.#consortium.skippedMs += durationMs;
    for (const { clock } of this.#fleet.nodes) clock.sleep(durationMs);
  }

  /** Whether the service uses the newest formats, and the data has been through all migrations. */
  get isUpgraded(): boolean {
    const upgrade = this.primary?.upgrade;
    return upgrade?.next === null && upgrade.application.migrations === this.#programs.current.app.migrations.length;
  }

  /** Calls back at a later time, between the turns of the nodes. */
  at(atMs: number, action: () => void): void {
    this.#agenda.at(atMs, action);
  }

  /** Starts the service with its first node. */
  found(): SimulatedNode {
    const config = this.#consortium.founderConfig(this.#fleet.ownConfig());
    const node = this.#fleet.add(config, this.#fleet.places.length);
    node.start({ type: "new", members: this.#consortium.members }, this.#nowMs);
    this.#fleet.roster.addFounder(node);
    if (config.attested !== undefined) this.#decide(node, this.ballot({ type: "allow", rule: "returns" }));
    return node;
  }

  /**
   * Adds a new node, which asks `via` to let it join. The consortium's only member votes for it.
   * @param ballot - With `trust-spare`, the node is a spare.
   * @throws {Error} when the node is not active in time.
   */
  join(via: SimulatedNode, ballot: Trust = "trust-node"): SimulatedNode {
    const joining = this.#fleet.join(this.#fleet.places.length, via, ballot);
    this.until(() => joining.active !== undefined);
    if (joining.active === undefined) throw new Error("the node is active by now");
    return joining.active;
  }

  /**
   * Removes a node from the service, and runs until it may be switched off. `via` gets the ballot.
   * @throws {Error} when that takes too long.
   */
  remove(node: SimulatedNode, via: SimulatedNode): void {
    let isRetired = false;
    const whenRetired = (): void => {
      isRetired = true;
    };
    this.#fleet.remove(node, whenRetired, via);
    this.until(() => isRetired);
  }

  /**
   * Replaces the ledger secret, or also the service key, and runs until the change is committed.
   * `via` gets the ballot.
   * @throws {Error} when that takes too long.
   */
  rotate(via: SimulatedNode, what: Rotation = "rotate-ledger-secret"): void {
    this.#decide(via, this.rotationOf(this.#networkOf(via), what));
    this.#consortium.follow(this.#networkOf(via).serviceCertificate);
  }

  /**
   * Replaces the member by one with new keys, and runs until the change is committed.
   * @throws {Error} when that takes too long.
   */
  replaceMember(via: SimulatedNode): void {
    const next = this.#consortium.newMember();
    for (const ballot of this.#consortium.replacementBy(next, this.#nowMs)) this.#decide(via, ballot);
    this.#consortium.handOver(next);
  }

  /**
   * Continues the service with this node alone, under a new identity. All other nodes are lost.
   * @throws {Error} when the node cannot start from its disk.
   */
  recover(node: SimulatedNode): void {
    this.#continueWith(node);
  }

  /**
   * Loses all nodes, and continues the service with a new one from a backup. The member opens the
   * backup, so the cluster needs the option `shares`.
   * @param serviceCertificate - The one that the service had when it was backed up last, in PEM.
   * @param to - Nothing after this transaction is kept. Default: the end of the backup.
   * @throws {LedgerError} when the backup cannot be used.
   */
  async restore(backup: BackupPlace, serviceCertificate: string, to?: TxId): Promise<SimulatedNode> {
    const found = await readBackup(backup, this.#consortium, { suite: this.#suite, serviceCertificate, to });
    const node = this.#fleet.add(
      { ...this.#consortium.founderConfig(this.#fleet.ownConfig()), ledgerSecrets: found.secrets },
      0,
    );
    node.disk.fill(found.first, found.entries, found.view);
    for (const snapshot of found.snapshots) node.snapshots.keep(snapshot);
    this.#continueWith(node, true);
    return node;
  }

  #continueWith(node: SimulatedNode, fromBackup?: true): void {
    for (const each of this.#fleet.nodes) each.kill();
    // The lost nodes may have committed other entries than the service will.
    this.#fleet.nodes.push(...this.#fleet.nodes.splice(this.#fleet.nodes.indexOf(node), 1));
    this.#firstOfService = this.#fleet.nodes.length - 1;
    this.#fleet.places.splice(0, this.#fleet.places.length, node);
    this.#fleet.roster.startOver(node);
    // The core stamps the recovery at once. In a real process, timers begin with the time of day.
    node.clock.jump(node.clock.timeOfDay(this.#nowMs) - node.clock.read(this.#nowMs));
    const outcome = node.recover(this.#nowMs, {
      former: this.#consortium.identities,
      ...(fromBackup && { fromBackup }),
    });
    if (outcome !== "up") throw new Error(`the node cannot continue the service, because its disk is ${outcome}`);
    this.#consortium.follow(pemEncode("CERTIFICATE", node.config.service.certificate));
  }

  /** @deprecated Use `rotate`. */
  rotateSecret(via: SimulatedNode): void {
    this.rotate(via);
  }

  /** @param network - The current secret and key, as a node shows them. */
  rotationOf(network: NetworkState, what: Rotation): SimulatedRequest;
  /** @deprecated Pass the state of the network and `"rotate-ledger-secret"`. */
  rotationOf(current: Seqno): SimulatedRequest;
  rotationOf(network: NetworkState | Seqno, what: Rotation = "rotate-ledger-secret"): SimulatedRequest {
    if (typeof network === "number") return this.ballot({ type: "rotate-ledger-secret", current: network });
    const { ledgerSecretSeqno, serviceCertificate } = network;
    this.#consortium.follow(serviceCertificate);
    if (what === "rotate-service-key") return this.#consortium.serviceBallot(this.#nowMs);
    return this.ballot({ type: what, current: ledgerSecretSeqno });
  }

  #networkOf(node: SimulatedNode): NetworkState {
    const state = this.ask(node, { method: "GET", path: "/node/network" });
    return parseNetworkState(JSON.parse(fromUtf8(state?.body ?? new Uint8Array())));
  }

  /**
   * Adds a user of the application, who proves who they are with an API key. `via` gets the ballot.
   * @throws {Error} when that takes too long.
   */
  addUser(via: SimulatedNode, userId: string, user: TestUser): void {
    this.#decide(via, this.ballot({ type: "set-user", userId, user: userWithKey(this.#suite, user) }));
  }

  /** Repeats a ballot until the service accepts it. */
  #decide(via: SimulatedNode, ballot: SimulatedRequest): void {
    this.until(() => this.ask(via, ballot)?.status === 200);
  }

  /** The member's ballot for any action. */
  ballot(action: GovernanceAction): SimulatedRequest {
    return this.#consortium.ballot(action, this.#nowMs);
  }

  /** The ballot to trust or remove a node. */
  ballotFor(nodeId: NodeId, type: Trust | "remove-node"): SimulatedRequest {
    const { apiAddress = "" } = this.#fleet.nodes.find(({ id }) => id === nodeId)?.config ?? {};
    const action = type === "remove-node" ? { type, nodeId } : { type, nodeId, host: parseAddress(apiAddress).host };
    return this.ballot(action);
  }

  /** The ballot to make a node the primary. It counts only in the given view. */
  transferBallot(nodeId: NodeId, view: number): SimulatedRequest {
    return this.ballot({ type: "transfer-primary", nodeId, view: View.parse(view) });
  }

  /**
   * Runs for some virtual time.
   * @throws {ViolationError} `agreement` when two nodes have committed different entries.
   */
  run(durationMs: number): void {
    for (const endMs = this.#nowMs + durationMs; this.#nowMs < endMs;) this.#step(endMs);
  }

  /** Runs until a condition holds. @throws {Error} when it does not hold in time. */
  until(holds: () => boolean, withinMs = 60_000): void {
    const endMs = this.#nowMs + withinMs;
    while (!holds()) {
      if (this.#nowMs >= endMs) throw new Error(`seed ${this.#options.seed}: no success within ${withinMs} ms`);
      this.#step(endMs);
    }
  }

  /**
   * Sends a request to a node, and runs until the node answers.
   * @returns undefined when the node went down first.
   */
  ask(node: SimulatedNode, request: SimulatedRequest): Answer | undefined {
    let answer: Answer | undefined;
    node.request(request, this.#nowMs, (given) => {
      answer = given;
    });
    this.until(() => answer !== undefined || !node.isUp);
    return answer;
  }

  /** The primary of the highest view that has one. */
  get primary(): SimulatedNode | undefined {
    let found: SimulatedNode | undefined;
    let highest = 0;
    for (const node of this.#fleet.nodes) {
      const { role, view = 0 } = node.replication ?? {};
      if (role !== "primary" || view <= highest) continue;
      found = node;
      highest = view;
    }
    return found;
  }

  #step(endMs: number): void {
    this.#timeline.runDue(this.#nowMs);
    this.#agenda.runDue(this.#nowMs);
    for (let turns = 0; turns < TURNS_PER_STEP_MAX; turns++) {
      let isQuiet = true;
      for (const node of this.#fleet.nodes) {
        if (node.wakeMs > this.#nowMs) continue;
        isQuiet = false;
        node.run(this.#nowMs);
      }
      if (isQuiet) break;
    }
    let wakeMs = Math.min(
      this.#timeline.nextMs,
      this.#agenda.nextMs,
      this.network.nextDueMs ?? Number.POSITIVE_INFINITY,
    );
    for (const node of this.#fleet.nodes) wakeMs = Math.min(wakeMs, node.wakeMs);
    this.#nowMs = Math.min(endMs, Math.max(this.#nowMs + STEP_MS, Math.ceil(wakeMs)));
    this.network.advance(this.#nowMs);
    this.#checkAgreement();
  }

  /** Nodes that agree still agree until one of them commits more. */
  #checkAgreement(): void {
    let commits = 0;
    for (const node of this.#fleet.nodes) commits += node.commits;
    if (commits === this.#checkedCommits) return;
    this.#checkedCommits = commits;
    checkAgreement(this.#fleet.nodes.slice(this.#firstOfService), this.#options.seed);
  }
}
