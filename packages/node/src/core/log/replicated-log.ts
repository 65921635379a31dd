/**
 * The node's log. The consensus replica decides what is appended, rolled back and committed. This
 * class applies its decisions to the state in memory at once, and tells storage and the rest of the
 * core. It knows no feature. The only entries of its own are signatures and evidence of snapshots.
 */
import type { LeasePromise, Replica, Input as ReplicaInput, Output as ReplicaOutput } from "@sealane/consensus";
import type { Store } from "@sealane/kv";
import type { DecodedEntry, LedgerSecret } from "@sealane/ledger";
import type { LedgerEntry } from "@sealane/ledger/append";
import { snapshotEvidence } from "@sealane/ledger/snapshot";
import { type NodeId, type Seqno, seqno, type TxId, type WriteSet } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { overloaded } from "../../base/errors.js";
import { formatsIn } from "../../base/tables.js";
import type { QueueState } from "../../base/vitals.js";
import { type LogConfig, patienceOf } from "../state/config.js";
import { FORMATS_WITH_GAPS } from "../state/formats.js";
import { type CurrentService, KnownServices } from "../state/known-services.js";
import { type LogEntry, LogState, logEntry } from "../state/log-state.js";
import type { Machine } from "../state/machine.js";
import { configurationIn, serviceInfo, singleIn, succession } from "../state/tables.js";
import { HandOver } from "./hand-over.js";
import { lagsIn } from "./lags.js";
import { LogChanges } from "./log-changes.js";
import type { LogListeners } from "./log-output.js";
import { openReplica } from "./open-replica.js";
import { OwnCertificate } from "./own-certificate.js";
import { PendingAppends } from "./pending-appends.js";
import { SealingPolicy } from "./sealing-policy.js";
import { SigningPolicy } from "./signing-policy.js";
import { Snapshots } from "./snapshots.js";
import { OwnStanding } from "./standing.js";
import { WriteTimer } from "./write-timer.js";

export class ReplicatedLog {
  readonly replica: Replica<LogEntry>;
  readonly standing: OwnStanding;
  readonly state: LogState;
  readonly snapshots: Snapshots;
  /** Until then this node's ACKs are lost, so that the primary sends it no more entries. */
  acknowledgesFromMs = 0;
  readonly #config: LogConfig;
  readonly #machine: Machine;
  readonly #outputs: LogListeners["outputs"];
  readonly #tell: LogListeners["tell"];
  readonly #signing: SigningPolicy;
  readonly #sealing: SealingPolicy;
  /** That of the last `persist` which had one. */
  #hardState: Replica["hardState"] | undefined;
  readonly #pending = new PendingAppends();
  readonly #changes: LogChanges;
  readonly #services: KnownServices;
  readonly #certificate: OwnCertificate;
  readonly #timer: WriteTimer;
  readonly #handOver = new HandOver();
  /** Nodes that take part, but are not in the configuration. */
  #learners: readonly NodeId[] = [];
  #waitUntilMs = Number.POSITIVE_INFINITY;
  /** The commit seqno in the last message from a primary, and when that arrived. */
  #heard = { commitSeqno: 0, atMs: 0 };
  /** The time of the input that the replica is handling. */
  #inputMs = 0;

  constructor(config: LogConfig, parts: LogListeners & { readonly machine: Machine }, nowMs: number) {
    const { start, id } = config;
    this.#config = config;
    ({ machine: this.#machine, outputs: this.#outputs, tell: this.#tell } = parts);
    this.state = "replay" in start ? start.replay.state : new LogState(config);
    this.#signing = new SigningPolicy(config.signing);
    this.#sealing = new SealingPolicy(config, this.state.store, this.#outputs);
    this.#timer = new WriteTimer(this.state.housekeeping, this.#machine);
    this.#services = new KnownServices(config);
    this.#certificate = new OwnCertificate(config, this.#services, this.#outputs);
    const begunFrom = "replay" in start ? start.replay.snapshotSeqno : undefined;
    this.snapshots = new Snapshots(this.state, parts, config.snapshotEvery, begunFrom);
    this.#changes = new LogChanges(this.state, this.snapshots, this.#pending, parts);
    this.replica = openReplica(config, nowMs, {
      take: (entry, from) => this.#take(entry, from),
      isInMemory: (at) => this.#isInMemory(at),
    });
    this.standing = new OwnStanding(id, this.replica, () =>
      this.state.nodes.some((node) => node.spare && node.id === id),
    );
    if ("replay" in start) {
      this.state.compact(this.replica.commitSeqno);
      // The records of a service that is being recovered hold the previous identity's certificate.
      if (start.type === "resume") this.#certificate.follow(this.store);
      if (start.replay.secretsAreStale) this.#changes.keepSecrets();
    }
    this.#drain(nowMs);
  }

  get waitUntilMs(): number {
    if (this.standing.wasRemoved) return Number.POSITIVE_INFINITY;
    const dueMs = Math.min(this.#waitUntilMs, this.snapshots.dueMs);
    return this.#leads ? Math.min(dueMs, this.#signing.dueMs) : dueMs;
  }

  /** This node's certificate, DER. At first it is the one in `config`, later the committed one. */
  get certificate(): Uint8Array {
    return this.#certificate.current.der;
  }

  get store(): Store {
    return this.state.store;
  }

  /** The formats that the service uses after the latest entry. */
  get formats(): number {
    return formatsIn(this.store.read("latest"));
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
   * Whether this node leads, and `append` works. It refuses while too much is uncommitted, and
   * while this primary hands its role to another node, because more writes would delay that.
   */
  get acceptsWrites(): boolean {
    const { replica } = this;
    if (this.#machine.awaitsTime) return false;
    return this.#leads && !replica.atCapacity && !this.#changes.uncommitted.isFull && !replica.transferringTo;
  }

  /** Whether this node may have lost entries that it had confirmed. */
  get hasGap(): boolean {
    return this.replica.hardState.gap !== undefined;
  }

  get queue(): QueueState {
    return this.#changes.uncommitted.queue;
  }

  /** On the primary: how many entries each other node has not confirmed. */
  get behind(): ReadonlyMap<NodeId, number> {
    return this.#leads ? lagsIn(this.replica) : new Map();
  }

  /** The newest entry. A transaction that runs now can see everything up to it. */
  get lastTxId(): TxId {
    return this.#txIdAt(this.replica.lastSeqno);
  }

  get committedTxId(): TxId {
    return this.#txIdAt(this.replica.commitSeqno);
  }

  /** Whether the transaction that brought the latest ledger secret is committed. */
  get isSecretSettled(): boolean {
    return this.state.secrets.latest.from <= this.replica.commitSeqno + 1;
  }

  /** Entries that storage does not have yet. */
  get pendingAppends(): readonly LedgerEntry[] {
    return this.#pending.entries;
  }

  /**
   * Appends what a transaction wrote. Only the primary may call this.
   * @param claimsDigest - SHA-256 of the application's claims. Default: no claims.
   * @param flags - The same as in `Ledger.append`.
   * @throws RequestError `overloaded` unless `acceptsWrites`.
   */
  append(changes: WriteSet, nowMs: number, claimsDigest?: Uint8Array, flags = 0): TxId {
    if (!this.acceptsWrites) {
      if (this.#machine.awaitsTime) throw overloaded("The primary is comparing its clock with those of the others.");
      const isTransferring = this.replica.transferringTo !== undefined;
      throw overloaded(
        isTransferring ? "The primary is handing over to another node." : "Too many writes wait for their commit.",
      );
    }
    const { view } = this.replica;
    const time = this.#machine.agreedTime(nowMs);
    const { writeSet, commitment, sealing } = this.state.stamped(view, changes, time, this.#sealing.next(changes));
    const entry = this.state.ledger.append({ view, writeSet, flags, claimsDigest, commitment, sealing });
    this.#signing.handleEntry(configurationIn(writeSet) !== undefined, nowMs, changesIn(writeSet));
    this.#timer.handleEntry(writeSet, nowMs);
    this.#replicate(entry, writeSet, nowMs);
    return { view: entry.view, seqno: entry.seqno };
  }

  handleMessage(from: NodeId, message: ConsensusMessage, decoded: readonly DecodedEntry[], nowMs: number): void {
    if (this.standing.wasRemoved) return;
    // This node would only hand the role on.
    if (message.type === "propose-request-vote" && this.#avoidsLeading) return;
    const entries = decoded.map((entry) => logEntry(entry, entry.writeSet, entry));
    this.#give({ type: "message", from, message, entries }, nowMs);
    if (message.type === "append-entries" && message.view === this.replica.view)
      this.#heard = { commitSeqno: message.commitSeqno, atMs: nowMs };
  }

  /** How far a primary has said that the log is committed; 0 if none has spoken lately. */
  primaryCommit(nowMs: number): number {
    const { commitSeqno, atMs } = this.#heard;
    return nowMs - atMs < patienceOf(this.#config.timing) ? commitSeqno : 0;
  }

  /**
   * Asks whether the committed state is the newest. The answer is the output `read-ready` or
   * `read-refused` with the same token.
   */
  read(token: number, nowMs: number): void {
    this.#give({ type: "read", token }, nowMs);
  }

  handlePromise(from: NodeId, promise: LeasePromise, nowMs: number): void {
    this.#give({ type: "promise", from, promise }, nowMs);
  }

  handlePeerDown(node: NodeId, nowMs: number): void {
    if (!this.standing.wasRemoved) this.#give({ type: "peer-down", node }, nowMs);
  }

  handlePersisted(token: number, nowMs: number): void {
    this.#timer.handlePersisted(token, nowMs);
    this.#give({ type: "persisted", token }, nowMs);
  }

  handleLoaded(token: number, from: Seqno, entryBytes: readonly number[], nowMs: number): void {
    if (!this.standing.wasRemoved) this.#give({ type: "loaded", token, from, entryBytes }, nowMs);
  }

  /** Makes another node the primary, if that is possible now. */
  handOver(to: NodeId, nowMs: number): void {
    if (this.replica.transferringTo === undefined) this.#give({ type: "transfer", to }, nowMs);
  }

  /** Call this when the records of nodes have changed. */
  followLearners(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    const nodes = this.state.nodes.flatMap(({ id, learns }) => (learns ? [id] : []));
    if (nodes.join() === this.#learners.join()) return;
    this.#learners = nodes;
    this.#give({ type: "learners", nodes }, nowMs);
  }

  /** Other nodes say that the service has removed this node. From now on it sends nothing. */
  handleRemoved(): void {
    this.standing.handleRemoved();
    this.#tellRole();
  }

  handleTick(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    this.#give({ type: "tick" }, nowMs);
  }

  /**
   * Ends a turn. Signs if a signature is due. Then the replica sends and stores everything that the
   * turn appended, together.
   */
  handleFlush(nowMs: number): void {
    if (this.standing.wasRemoved) return;
    this.#workOnSnapshot(nowMs);
    this.#handOverUnwanted(nowMs);
    if (this.#leads && this.#signatureIsDue(nowMs)) this.#sign(nowMs);
    if (this.#holdsEntriesBack) return;
    this.#give({ type: "flush" }, nowMs);
    this.#changes.store();
    const token = this.#pending.takeHeldToken();
    if (token !== undefined) this.#persist(token, false);
  }

  /** Makes a new ledger secret for the next entry. */
  beginSecret(): { readonly previous: LedgerSecret; readonly current: LedgerSecret } {
    const { secrets } = this.state;
    const previous = secrets.current.keyFor(this.replica.lastSeqno);
    secrets.makeSecret(seqno(this.replica.lastSeqno + 1));
    this.#changes.keepSecrets();
    return { previous, current: secrets.latest };
  }

  get #leads(): boolean {
    return this.standing.role === "primary";
  }

  /** Whether this primary holds back unsigned entries until their signature (`PendingAppends`). */
  get #holdsEntriesBack(): boolean {
    return this.#leads && !this.#config.signing.fixed && this.#pending.awaitSignature;
  }

  get #avoidsLeading(): boolean {
    return this.#machine.avoidsLeading(this.replica.activeNodes.length);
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
    if (to !== undefined) this.handOver(to, nowMs);
  }

  /**
   * Encodes a piece of the snapshot. As primary, writes the evidence of a complete one
   * (docs/spec/ledger.md §10.3).
   */
  #workOnSnapshot(nowMs: number): void {
    this.snapshots.handleTurn(this.replica.commitSeqno, nowMs);
    const snapshot = this.snapshots.wantsEvidence;
    if (snapshot === undefined || !this.acceptsWrites) return;
    const { writeSet, claimsDigest } = snapshotEvidence(snapshot);
    this.append(writeSet, nowMs, claimsDigest);
    this.snapshots.handleTurn(this.replica.commitSeqno, nowMs);
  }

  #signatureIsDue(nowMs: number): boolean {
    // The first transaction of a service cannot be a signature (docs/spec/ledger.md §7.2).
    if (this.replica.lastSeqno === 0) return false;
    return this.replica.shouldSign || this.#signing.isDue(nowMs) || this.snapshots.wantsSignature;
  }

  #sign(nowMs: number): void {
    const { id, keyPair } = this.#config;
    const entry = this.state.ledger.appendSignature({
      view: this.replica.view,
      nodeId: id,
      keyPair,
      // Receipts need a certificate from the identity that signs with the node.
      certificatePem: this.state.certificateOf(id) ?? this.#certificate.current.pem,
      endsChunk: this.snapshots.isDue(seqno(this.replica.lastSeqno + 1)),
      sealing: this.#sealing.next([]),
      namesCommit: true,
    });
    this.#signing.handleSignature(entry.seqno, nowMs);
    this.#replicate(entry, entry.writeSet, nowMs);
  }

  /** Passes a new entry of this primary's ledger to the maps and to the replica. */
  #replicate(entry: LedgerEntry, writeSet: WriteSet, nowMs: number): void {
    this.#changes.handleOwn(entry, writeSet);
    this.replica.handle({ type: "replicate", view: entry.view, entries: [logEntry(entry, writeSet)] }, nowMs);
    const successor = singleIn(writeSet, succession)?.node;
    if (successor !== undefined) this.replica.handle({ type: "transfer", to: successor }, nowMs);
    this.#drain(nowMs);
  }

  /**
   * The replica calls this before it appends an entry from another node.
   * @returns whether the entry continues the ledger.
   */
  #take({ decoded }: LogEntry, from: NodeId): boolean {
    this.#drain(this.#inputMs); // the ledger must first follow the replica's earlier decisions
    if (decoded === undefined || !this.#changes.handleReplicated(decoded, from)) return false;
    if (!decoded.isSignature) this.#timer.handleEntry(decoded.writeSet, this.#inputMs);
    return true;
  }

  #isInMemory(at: Seqno): boolean {
    if (at > this.replica.commitSeqno) return true;
    this.#drain(this.#inputMs); // a commit frees memory
    return at >= this.state.ledger.firstSeqno;
  }

  #give(input: ReplicaInput<LogEntry>, nowMs: number): void {
    this.#inputMs = nowMs;
    this.replica.handle(input, nowMs);
    this.#drain(nowMs);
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
      case "persist": {
        const hasChanged = output.hardState !== undefined && this.#isNews(output.hardState);
        const isOnlyNote = !hasChanged && output.hardState !== undefined;
        if (isOnlyNote && this.replica.durableSeqno === this.replica.lastSeqno) break; // Nothing waits for it.
        if (!hasChanged && this.#holdsEntriesBack) {
          this.#pending.holdToken(output.token);
          break;
        }
        this.#pending.takeHeldToken(); // acknowledging this `persist` acknowledges that one too
        this.#changes.store();
        this.#persist(output.token, hasChanged);
        break;
      }
      case "commit":
        this.#signing.handleCommit(this.replica.commitSeqno, nowMs);
        this.#changes.handleCommit(output.seqno, this.#reconfigures(output.seqno));
        this.#certificate.follow(this.store);
        this.#outputs.observeTraffic?.({ type: "commit", txId: this.#txIdAt(output.seqno) });
        break;
      case "role":
        this.#tellRole();
        break;
      case "peers":
        this.#tell({ type: "membership" });
        break;
      case "wait":
        this.#waitUntilMs = output.untilMs;
        break;
      case "send":
        if (nowMs >= this.acknowledgesFromMs || !isAck(output.message))
          this.#tell({ ...output, message: this.#readable(output.message) });
        break;
      case "load":
      case "read-ready":
      case "read-refused":
      case "cleanup-retired":
        this.#tell(output);
        break;
      case "transfer":
        this.#outputs.observe?.({ ...output });
        break;
      case "view-refused":
        this.#outputs.observe?.({ type: "rejected", peer: output.from, code: "view-too-far" });
        break;
      default:
        output satisfies never;
    }
  }

  /** The host keeps its own notes on a reconfiguration, so those of the replica need no write. */
  #isNews(hardState: Replica["hardState"]): boolean {
    const before = this.#hardState;
    this.#hardState = hardState;
    const fields = ["view", "votedFor", "promisedMs", "gap"] as const;
    return before === undefined || fields.some((field) => hardState[field] !== before[field]);
  }

  /**
   * While a reconfiguration is pending, the host also notes how far the ledger is durable. A node
   * that lost those entries without knowing it could otherwise lead the previous configuration.
   */
  #persist(token: number, hasChanged: boolean): void {
    const { reconfiguredBy: _, ...hardState } = this.replica.hardState;
    const { commitSeqno, configurations } = this.replica;
    this.#timer.handlePersist(token);
    if (!hasChanged && configurations.length <= 1) this.#outputs.push({ type: "persist", token });
    // A gap that has ended is named too, so that a host may merge this into what it has stored.
    else this.#outputs.push({ type: "persist", token, hardState: { ...hardState, gap: hardState.gap, commitSeqno } });
  }

  /**
   * An earlier release drops a message that tells of a gap. That is right for a marked vote, but
   * its primary must still get answers. The gap then stays until the next view or the new formats.
   */
  #readable(message: ConsensusMessage): ConsensusMessage {
    if (!("gapNonce" in message) || this.formats >= FORMATS_WITH_GAPS) return message;
    const { gapNonce: _, ...plain } = message;
    return plain;
  }

  #txIdAt(at: Seqno): TxId {
    return { view: this.replica.viewAt(at), seqno: at };
  }

  #tellRole(): void {
    this.#outputs.observe?.({ type: "role", role: this.standing.role, view: this.replica.view });
    this.#tell({ type: "role" });
  }

  /** Whether the commit of entries up to `at` brings a configuration or service key into force. */
  #reconfigures(at: Seqno): boolean {
    const isCommittedNow = (changedAt = 0): boolean => changedAt > this.store.committedSeqno && changedAt <= at;
    const serviceChangedAt = this.store.read("latest").changedAt(serviceInfo.name);
    return isCommittedNow(this.replica.configurations[0]?.seqno) || isCommittedNow(serviceChangedAt);
  }
}

function isAck(message: ConsensusMessage): boolean {
  return message.type === "append-entries-response" && message.success;
}

function changesIn(writeSet: WriteSet): number {
  let count = 0;
  for (const { writes, removes } of writeSet) count += writes.length + removes.length;
  return count;
}
