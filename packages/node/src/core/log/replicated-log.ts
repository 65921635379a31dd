/**
 * The node's log. The consensus replica decides what is appended, rolled back and committed. This
 * class applies its decisions to the state in memory at once, and collects the outputs for storage,
 * the network and the rest of the core. As primary, it also writes entries that no client asks for:
 * signatures, evidence of snapshots, entries of governance, and what the application has scheduled.
 */

import type { LeasePromise, Replica, Output as ReplicaOutput } from "@sealane/consensus";
import { pemDecode, pemEncode } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import type { DecodedEntry } from "@sealane/ledger";
import { FLAG_CHUNK_ENDS_BEFORE, type LedgerEntry } from "@sealane/ledger/append";
import { snapshotEvidence } from "@sealane/ledger/snapshot";
import { equalBytes, type NodeId, type Seqno, seqno, type TxId, type WriteSet } from "@sealane/wire";
import type { DiskState } from "@sealane/wire/api";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { Schedule } from "../../app/schedule.js";
import { overloaded } from "../../base/errors.js";
import type { QueueState } from "../../base/vitals.js";
import { EarlyBallots } from "../features/governance/ballots.js";
import { Renewals } from "../features/governance/renewals.js";
import { recoveryOf } from "../features/governance/service-recovery.js";
import { Retirements } from "../features/membership/retirements.js";
import { Migrator } from "../features/upgrades/migrator.js";
import type { CoreConfig } from "../state/config.js";
import { assertMayMigrate } from "../state/formats.js";
import { type CurrentService, KnownServices } from "../state/known-services.js";
import { type LogEntry, LogState, logEntry } from "../state/log-state.js";
import { configurationIn, endorsedCertificates, SINGLE, serviceInfo, successorIn } from "../state/tables.js";
import { TimeOfDay } from "../state/time-of-day.js";
import { HandOver } from "./hand-over.js";
import { LogChanges } from "./log-changes.js";
import type { LogOutput } from "./log-output.js";
import { openReplica } from "./open-replica.js";
import { PendingAppends } from "./pending-appends.js";
import { SigningPolicy } from "./signing-policy.js";
import { Snapshots } from "./snapshots.js";
import { Standing } from "./standing.js";

export class ReplicatedLog {
  readonly replica: Replica<LogEntry>;
  readonly standing: Standing;
  readonly state: LogState;
  /**
   * This node's certificate. At first it is the one in `config`, later the latest committed one.
   */
  readonly certificate: { der: Uint8Array; pem: string };
  readonly snapshots: Snapshots;
  readonly timeOfDay = new TimeOfDay();
  /** Whether there is room on this node's disk. */
  disk: DiskState = "ok";
  /** This node will stop soon, so it does not want to lead. */
  isLeaving = false;
  readonly migrator: Migrator;
  readonly #config: CoreConfig;
  readonly #signing: SigningPolicy;
  readonly #pending = new PendingAppends();
  readonly #changes: LogChanges;
  readonly #retirements = new Retirements();
  readonly #renewals: Renewals;
  readonly #services: KnownServices;
  /** The service certificate that the host knows, DER. */
  #shownService: Uint8Array;
  /** Whether the host has got an introduction from this core. */
  #showsIntroduction = false;
  readonly #earlyBallots = new EarlyBallots();
  readonly #schedule: Schedule;
  readonly #handOver = new HandOver();
  /** Nodes that take part, but are not in the configuration. */
  #learners: readonly NodeId[] = [];
  readonly #outputs: LogOutput[] = [];
  #waitUntilMs = Number.POSITIVE_INFINITY;
  /** When the message arrived that the replica is handling. */
  #messageMs = 0;

  constructor(config: CoreConfig, nowMs: number) {
    const { start, id, suite } = config;
    this.#config = config;
    this.state = "replay" in start ? start.replay.state : new LogState(config);
    if (start.type === "resume") assertMayMigrate(this.store.read("latest"), config.app);
    this.certificate = { der: config.certificate, pem: pemEncode("CERTIFICATE", config.certificate) };
    this.#signing = new SigningPolicy(config.signing);
    this.#services = new KnownServices(config);
    this.#shownService = config.service.certificate;
    this.#renewals = new Renewals(suite, this.#services);
    this.#schedule = new Schedule(config.app, suite, (output) => this.#outputs.push(output));
    this.migrator = new Migrator(config.app, suite, (output) => this.#outputs.push(output));
    const begunFrom = "replay" in start ? start.replay.startedAt : undefined;
    this.snapshots = new Snapshots(suite, this.state, config.snapshotEvery, begunFrom);
    this.#changes = new LogChanges(this.state, this.snapshots, this.#pending, (output) => this.#outputs.push(output));
    this.replica = openReplica(config, nowMs, (entry, from) => this.#take(entry, from));
    this.standing = new Standing(id, this.replica, () => this.state.nodes.some((node) => node.spare && node.id === id));
    if ("replay" in start) {
      this.state.compact(this.replica.commitSeqno);
      // The records of a service that is being recovered hold the previous identity's certificate.
      if (start.type === "resume") this.#followCertificate();
      if (start.replay.secretsAreStale) this.#changes.keepSecrets();
    }
    this.#drain(nowMs);
    if (start.type === "recover") this.#recover(nowMs);
  }

  pollOutput(): LogOutput | undefined {
    return this.#outputs.shift() ?? this.snapshots.pollOutput();
  }

  get waitUntilMs(): number {
    if (this.standing.wasRemoved) return Number.POSITIVE_INFINITY;
    const dueMs = Math.min(this.#waitUntilMs, this.snapshots.dueMs);
    if (!this.#leads) return dueMs;
    // the next turn checks the next certificate
    if ((!this.#renewals.isDone || this.migrator.isBusy) && !this.refusesWrites) return 0;
    const waits = this.refusesWrites || !this.timeOfDay.isRight;
    const scheduledMs = waits ? Number.POSITIVE_INFINITY : this.timeOfDay.timerAt(this.#schedule.dueMs);
    return Math.min(dueMs, this.#signing.dueMs, scheduledMs);
  }

  get store(): Store {
    return this.state.store;
  }

  /** The identity of the service after the latest entry. */
  get service(): CurrentService {
    return this.#services.in(this.store.read("latest"));
  }

  /** The identity that signs receipts. A later one may still be rolled back. */
  get committedService(): CurrentService {
    return this.#services.in(this.store.read("committed"));
  }

  /**
   * Whether `append` would throw. It does so while too much is uncommitted, and while this primary
   * hands its role to another node, because more writes would delay that.
   */
  get refusesWrites(): boolean {
    return this.replica.atCapacity || this.#changes.uncommitted.isFull || this.replica.transferringTo !== undefined;
  }

  get queue(): QueueState {
    return this.#changes.uncommitted.queue;
  }

  /** On the primary: how many entries each other node has not confirmed. */
  get behind(): ReadonlyMap<NodeId, number> {
    const { peers, lastSeqno } = this.replica;
    return new Map(this.#leads ? peers.map(({ node, matchSeqno }) => [node, Math.max(0, lastSeqno - matchSeqno)]) : []);
  }

  /** The newest entry. A transaction that runs now can see everything up to it. */
  get lastTxId(): TxId {
    return { view: this.replica.viewAt(this.replica.lastSeqno), seqno: this.replica.lastSeqno };
  }

  /** Entries that storage does not have yet. */
  get pendingAppends(): readonly LedgerEntry[] {
    return this.#pending.entries;
  }

  /**
   * Appends what a transaction wrote. Only the primary may call this.
   * @param claimsDigest - SHA-256 of the application's claims. Default: no claims.
   * @param flags - The same as in `Ledger.append`.
   * @throws RequestError `overloaded` when `refusesWrites`.
   */
  append(writeSet: WriteSet, nowMs: number, claimsDigest?: Uint8Array, flags = 0): TxId {
    if (this.refusesWrites) {
      const isTransferring = this.replica.transferringTo !== undefined;
      throw overloaded(
        isTransferring ? "The primary is handing over to another node." : "Too many writes wait for their commit.",
      );
    }
    const entry = this.state.ledger.append({ view: this.replica.view, writeSet, flags, claimsDigest });
    this.#signing.handleEntry(configurationIn(writeSet) !== undefined, nowMs);
    this.#replicate(entry, writeSet, nowMs);
    return { view: entry.view, seqno: entry.seqno };
  }

  handleMessage(from: NodeId, message: ConsensusMessage, decoded: readonly DecodedEntry[], nowMs: number): void {
    if (this.standing.wasRemoved) return;
    // This node would only hand the role on.
    if (message.type === "propose-request-vote" && this.#avoidsLeading) return;
    const entries = decoded.map((entry) => logEntry(entry, entry.writeSet, entry));
    this.#messageMs = nowMs;
    this.replica.handle({ type: "message", from, message, entries }, nowMs);
    this.#drain(nowMs);
  }

  /**
   * Asks whether the committed state is the newest. The answer is the output `read-ready` or
   * `read-refused` with the same token.
   */
  read(token: number, nowMs: number): void {
    this.replica.handle({ type: "read", token }, nowMs);
    this.#drain(nowMs);
  }

  handlePromise(from: NodeId, promise: LeasePromise, nowMs: number): void {
    this.replica.handle({ type: "promise", from, promise }, nowMs);
    this.#drain(nowMs);
  }

  handlePersisted(token: number, nowMs: number): void {
    this.replica.handle({ type: "persisted", token }, nowMs);
    this.#drain(nowMs);
  }

  /** Makes another node the primary, if that is possible now. */
  handOver(to: NodeId, nowMs: number): void {
    if (this.replica.transferringTo === undefined) this.replica.handle({ type: "transfer", to }, nowMs);
    this.#drain(nowMs);
  }

  /** Call this when the records of nodes have changed. */
  followLearners(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    const nodes = this.state.nodes.flatMap(({ id, learns }) => (learns ? [id] : []));
    if (nodes.join() === this.#learners.join()) return;
    this.#learners = nodes;
    this.replica.handle({ type: "learners", nodes }, nowMs);
    this.#drain(nowMs);
  }

  /** Other nodes say that the service has removed this node. From now on it sends nothing. */
  handleRemoved(): void {
    this.standing.handleRemoved();
  }

  handleTick(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    this.replica.handle({ type: "tick" }, nowMs);
    this.#drain(nowMs);
  }

  /**
   * Ends a turn. Signs if a signature is due. Then the replica sends and stores everything that the
   * turn appended, together.
   */
  handleFlush(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    this.#writeUnasked(nowMs);
    this.#workOnSnapshot(nowMs);
    this.#handOverUnwanted(nowMs);
    if (this.#leads && this.#signatureIsDue(nowMs)) this.#sign(nowMs);
    if (this.#holdsEntriesBack) return;
    this.replica.handle({ type: "flush" }, nowMs);
    this.#drain(nowMs);
    this.#changes.store();
    const token = this.#pending.takeHeldToken();
    if (token !== undefined) this.#outputs.push({ type: "persist", token });
  }

  /**
   * Writes the first transaction of a recovered service. It begins a new chunk, and is encrypted
   * with a new ledger secret (docs/spec/ledger.md §11.3).
   */
  #recover(nowMs: number): void {
    const { secrets } = this.state;
    const previous = secrets.current.keyFor(this.replica.lastSeqno);
    secrets.makeSecret(seqno(this.replica.lastSeqno + 1));
    this.#changes.keepSecrets();
    const writeSet = recoveryOf(this.#config, this.store, { previous, current: secrets.latest });
    this.append(writeSet, nowMs, undefined, FLAG_CHUNK_ENDS_BEFORE);
  }

  get #leads(): boolean {
    return this.standing.role === "primary";
  }

  /** Whether this primary holds back unsigned entries until their signature (`PendingAppends`). */
  get #holdsEntriesBack(): boolean {
    return this.#leads && !this.#config.signing.fixed && this.#pending.awaitSignature;
  }

  /**
   * Writes the entries that no client asks for, as soon as this primary can write.
   */
  #writeUnasked(nowMs: number): void {
    if (!this.#leads) {
      this.#retirements.handleNoPrimary();
      this.#renewals.handleNoPrimary();
      this.migrator.handleNoPrimary();
    }
    const duties = [this.#retirements, this.#renewals, this.migrator];
    // A clock that is ahead would end entries too early. One that is behind would void ballots.
    for (const duty of this.timeOfDay.isRight ? [...duties, this.#earlyBallots, this.#schedule] : duties) {
      if (!this.#leads || this.refusesWrites) return;
      const writeSet = duty.take(this.store, this.timeOfDay.at(nowMs));
      if (writeSet.length > 0) this.append(writeSet, nowMs);
    }
  }

  get #avoidsLeading(): boolean {
    return this.disk !== "ok" || this.isLeaving || this.#hasWrongClock;
  }

  /** If there are only two clocks, nobody knows which one is wrong. */
  get #hasWrongClock(): boolean {
    return this.timeOfDay.isWrong && this.replica.activeNodes.length > 2;
  }

  /**
   * Another node takes over if this primary has no room for new writes, has the wrong time for what
   * is scheduled, or stops soon.
   */
  #handOverUnwanted(nowMs: number): void {
    if (!this.#leads || !this.#avoidsLeading || this.#config.readLease !== undefined) {
      this.#handOver.reset();
      return;
    }
    const to = this.#handOver.next(this.replica, nowMs);
    if (to === undefined) return;
    this.replica.handle({ type: "transfer", to }, nowMs);
    this.#drain(nowMs);
  }

  /**
   * Encodes a piece of the snapshot. As primary, writes the evidence of a complete one
   * (docs/spec/ledger.md §10.3).
   */
  #workOnSnapshot(nowMs: number): void {
    this.snapshots.handleTurn(this.replica.commitSeqno, nowMs);
    const snapshot = this.snapshots.wantsEvidence;
    if (snapshot === undefined || !this.#leads || this.refusesWrites) return;
    const { writeSet, claimsDigest } = snapshotEvidence(snapshot);
    this.append(writeSet, nowMs, claimsDigest);
    this.snapshots.handleTurn(this.replica.commitSeqno, nowMs);
  }

  #signatureIsDue(nowMs: number): boolean {
    // The first transaction of a service cannot be a signature (docs/spec/ledger.md §7.2).
    if (this.replica.lastSeqno === 0) return false;
    return this.replica.shouldSign || this.#signing.isDue(nowMs);
  }

  #sign(nowMs: number): void {
    const { id, keyPair } = this.#config;
    const entry = this.state.ledger.appendSignature({
      view: this.replica.view,
      nodeId: id,
      keyPair,
      // Receipts need a certificate from the identity that signs with the node.
      certificatePem: this.store.read("latest").map(endorsedCertificates).get(id) ?? this.certificate.pem,
      endsChunk: this.snapshots.isDue(seqno(this.replica.lastSeqno + 1)),
    });
    this.#signing.handleSignature(entry.seqno, nowMs);
    this.#replicate(entry, entry.writeSet, nowMs);
  }

  /** Passes a new entry of this primary's ledger to the maps and to the replica. */
  #replicate(entry: LedgerEntry, writeSet: WriteSet, nowMs: number): void {
    this.#changes.handleOwn(entry, writeSet);
    this.replica.handle({ type: "replicate", view: entry.view, entries: [logEntry(entry, writeSet)] }, nowMs);
    const successor = successorIn(writeSet);
    if (successor !== undefined) this.replica.handle({ type: "transfer", to: successor }, nowMs);
    this.#drain(nowMs);
  }

  /**
   * The replica calls this before it appends an entry from another node.
   * @returns whether the entry continues the ledger.
   */
  #take({ decoded }: LogEntry, from: NodeId): boolean {
    this.#drain(this.#messageMs); // the ledger must first follow the replica's earlier decisions
    return decoded !== undefined && this.#changes.handleReplicated(decoded, from);
  }

  #drain(nowMs: number): void {
    for (let output = this.replica.pollOutput(); output; output = this.replica.pollOutput())
      this.#carryOut(output, nowMs);
  }

  #carryOut(output: ReplicaOutput<LogEntry>, nowMs: number): void {
    switch (output.type) {
      case "append":
        break; // `#take` has done it
      case "rollback":
        this.#signing.handleRollback();
        this.#changes.handleRollback(output.to);
        break;
      case "persist":
        if (output.hardState === undefined && this.#holdsEntriesBack) {
          this.#pending.holdToken(output.token);
          break;
        }
        this.#pending.takeHeldToken(); // acknowledging this `persist` acknowledges that one too
        this.#changes.store();
        this.#outputs.push(
          output.hardState === undefined
            ? { type: "persist", token: output.token }
            : { ...output, hardState: { ...output.hardState, commitSeqno: this.replica.commitSeqno } },
        );
        break;
      case "send":
        this.#outputs.push({ type: "send", to: output.to, message: output.message });
        break;
      case "commit":
        this.#signing.handleCommit(this.replica.commitSeqno, nowMs);
        this.#changes.handleCommit(output.seqno, this.#reconfigures(output.seqno));
        this.#followCertificate();
        break;
      case "role":
        this.#outputs.push({ type: "role" });
        break;
      case "peers":
        this.#outputs.push({ type: "membership" });
        break;
      case "wait":
        this.#waitUntilMs = output.untilMs;
        break;
      case "read-ready":
      case "read-refused":
      case "transfer":
      case "view-refused":
        this.#outputs.push(output);
        break;
      case "cleanup-retired":
        this.#retirements.handleCleanup(output.nodes);
        break;
      default:
        output satisfies never;
    }
  }

  /** Whether the commit of entries up to `at` brings a configuration or service key into force. */
  #reconfigures(at: Seqno): boolean {
    const [current] = this.replica.configurations;
    const service = this.store.read("latest").map(serviceInfo).versionOf(SINGLE);
    return [current, service].some(
      (change) => change !== undefined && change.seqno > this.store.committedSeqno && change.seqno <= at,
    );
  }

  #followCertificate(): void {
    const committed = this.store.read("committed");
    const { certificate, introduction } = this.#services.in(committed);
    const isSameService = equalBytes(certificate, this.#shownService);
    // A joiner can have the introduction before its own record.
    const given = isSameService ? this.certificate.pem : undefined;
    const pem = committed.map(endorsedCertificates).get(this.#config.id) ?? given;
    const lacksIntroduction = introduction !== undefined && !this.#showsIntroduction;
    if (pem === undefined || (pem === given && !lacksIntroduction)) return;
    this.#showsIntroduction = introduction !== undefined;
    this.certificate.der = pemDecode("CERTIFICATE", pem);
    this.certificate.pem = pem;
    this.#shownService = certificate;
    this.#outputs.push({
      type: "certificate",
      certificate: this.certificate.der,
      serviceCertificate: certificate,
      ...(introduction === undefined ? {} : { introduction }),
    });
  }
}
