/**
 * The variables of one replica (docs/spec/consensus.md §3.2).
 *
 * `Membership`, `Primary`, `Backup` and `Elections` contain the rules. These classes can read the
 * role, view, vote and primary, but cannot assign them. They call methods of this class, which keep
 * the invariants below.
 */
import { type NodeId, type Seqno, seqno, type TxId, type View, view } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { assert } from "./assert.js";
import type { Entry, HardState, ReplicaOptions, Role } from "./interface.js";
import { Log } from "./log/log.js";
import { type Settings, settingsOf } from "./options.js";
import { AppendSender } from "./sending/append-sender.js";
import { DurabilityGate } from "./sending/durability-gate.js";
import { OutputQueue } from "./sending/output-queue.js";
import { type PeerProgress, Peers, type Round } from "./sending/peers.js";
import { CrashSchedule } from "./timing/crash-schedule.js";
import { ElectionTimer } from "./timing/election-timer.js";
import { PrimaryContact } from "./timing/primary-contact.js";
import { ReadLease } from "./timing/read-lease.js";
import { ViewAllowance } from "./timing/view-allowance.js";
import { reaches, type VoteMark } from "./votes.js";

export class ReplicaState<E extends Entry> {
  readonly options: Settings<E>;

  // Each of these parts keeps its own invariants.
  readonly log: Log;
  readonly peers = new Peers();
  readonly sender: AppendSender;
  readonly gate: DurabilityGate;
  readonly outputs = new OutputQueue<E>();
  readonly timer: ElectionTimer;
  readonly contact: PrimaryContact;
  readonly crash: CrashSchedule;
  readonly allowance = new ViewAllowance();
  /** Undefined without the option `readLease`. */
  readonly lease: ReadLease | undefined;

  /** The time of the current input. `Replica` sets it, and it never goes back. */
  nowMs: number;

  #role: Role = "none";
  /** Invariants: the view never falls. A vote never changes within its view. */
  #hardState: HardState = { view: view(0), votedFor: undefined };
  /**
   * Invariants: this is the node's own id if and only if its role is "primary". A candidate knows
   * no primary.
   */
  #primary: NodeId | undefined;
  /** Invariant: empty unless this node is a candidate. */
  readonly #votes = new Map<NodeId, VoteMark>();
  /** The last round that this primary has begun in its view. */
  #round: Round | undefined;
  /** Whether this node may still truncate its log once, after a proven conflict. */
  #isNewFollower: boolean;
  /** When the promises from before the restart end. Undefined once they have ended. */
  #oldPromiseEndsMs: number | undefined;
  /** A commit that the hard state still lacks. */
  #unnotedCommit: Seqno | undefined;

  constructor(options: ReplicaOptions<E>) {
    this.options = settingsOf(options);
    const { id, restored, nowMs = 0, electionTimeoutMs, heartbeatMs, durability } = this.options;
    this.log = new Log(id, restored);
    this.sender = new AppendSender(this.log, this.options);
    this.gate = new DurabilityGate(durability, this.log.lastSeqno);
    this.nowMs = nowMs;
    this.timer = new ElectionTimer(electionTimeoutMs, options.random, nowMs);
    this.contact = new PrimaryContact(electionTimeoutMs);
    this.crash = new CrashSchedule(heartbeatMs);
    this.lease = options.readLease && new ReadLease(this.contact.minTimeoutMs, options.readLease);
    // A restarted node does not know whether it has truncated its log in this view. It may do so
    // again, because every conflict is proven. Otherwise it could be stuck until the next view.
    this.#isNewFollower = restored !== undefined;
    if (restored === undefined) return;
    this.#hardState = restored.hardState;
    assert(this.view >= this.log.viewOf(this.log.lastSeqno), "the restored view is at least that of the last entry");
    if (this.view > 0 && !this.isRetiredCommitted) this.#role = "backup";
  }

  get id(): NodeId {
    return this.options.id;
  }

  get role(): Role {
    return this.#role;
  }

  /** Invariant: no entry in the log has a later view. */
  get view(): View {
    return this.#hardState.view;
  }

  /** Who got this node's vote in the current view. */
  get votedFor(): NodeId | undefined {
    return this.#hardState.votedFor;
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  /** The primary of the current view, if known. */
  get primary(): NodeId | undefined {
    return this.#primary;
  }

  /** Who has voted for this candidate, including itself. */
  get votes(): ReadonlyMap<NodeId, VoteMark> {
    return this.#votes;
  }

  get round(): Round | undefined {
    return this.#round;
  }

  get isNewFollower(): boolean {
    return this.#isNewFollower;
  }

  get isRetiredCommitted(): boolean {
    return this.log.retirementPhase === "retired-committed";
  }

  /** Whether no other node is in an active configuration. */
  get isAlone(): boolean {
    return this.log.configurations.nodes.every((node) => node === this.id);
  }

  /** Whether this node is primary and has not yet signed in its view. */
  get shouldSign(): boolean {
    return this.#role === "primary" && this.log.viewOf(this.log.lastCommittableSeqno) < this.view;
  }

  // Changes of view and role (docs/spec/consensus.md §9.3, §9.4 and §9.5).

  setHardState(view: View, votedFor: NodeId | undefined): void {
    if (view === this.view && votedFor === this.votedFor) return;
    this.#hardState = { ...this.#hardState, view, votedFor };
    this.gate.hardStateSet();
  }

  endGap(): void {
    const { gap: _, ...rest } = this.#hardState;
    this.#hardState = rest;
    this.gate.hardStateSet();
  }

  /**
   * A signature follows a reconfiguration that is not committed. The acknowledgement of it may help
   * to commit that, so a node that later loses the signature must know (docs/spec/consensus.md
   * §9.11).
   */
  noteSignature(signature: TxId): void {
    const { reconfiguredBy } = this.#hardState;
    if (reconfiguredBy === undefined || !reaches(reconfiguredBy, signature)) this.#note({ reconfiguredBy: signature });
  }

  /** This commit has ended a configuration. A restart must not wait for the nodes of that one. */
  noteCommit(): void {
    this.#unnotedCommit = this.log.commitSeqno;
  }

  /**
   * Call this at the end of each input. A commit enters the hard state only when its entries are
   * durable. Otherwise it could cover entries on the disk that were rolled back.
   */
  settleCommit(): void {
    const commitSeqno = this.#unnotedCommit;
    if (commitSeqno === undefined || commitSeqno > this.gate.durableSeqno(this.log.lastSeqno)) return;
    this.#unnotedCommit = undefined;
    this.#note({ commitSeqno });
  }

  #note(fields: Partial<HardState>): void {
    this.#hardState = { ...this.#hardState, ...fields };
    this.gate.hardStateNoted();
  }

  /** Whether this node must refuse votes because of a promise from before its restart. */
  get keepsOldPromise(): boolean {
    return this.#oldPromiseEndsMs !== undefined;
  }

  /** Call this with the first reading of the clock. */
  resumePromises(): void {
    const { promisedMs = 0 } = this.#hardState;
    if (promisedMs > 0) this.#oldPromiseEndsMs = this.nowMs + promisedMs;
    this.#storePromise(Math.max(promisedMs, this.#ownPromiseMs));
  }

  /** Call this with each later reading of the clock. */
  expirePromises(): void {
    if (this.#oldPromiseEndsMs === undefined || this.nowMs < this.#oldPromiseEndsMs) return;
    this.#oldPromiseEndsMs = undefined;
    this.#storePromise(this.#ownPromiseMs);
  }

  get #ownPromiseMs(): number {
    return this.lease === undefined ? 0 : this.contact.minTimeoutMs;
  }

  #storePromise(promisedMs: number): void {
    if (promisedMs === (this.#hardState.promisedMs ?? 0)) return;
    this.#hardState = { ...this.#hardState, promisedMs };
    this.gate.hardStateSet();
  }

  becomePreVoteCandidate(): void {
    this.timer.restart(this.nowMs);
    this.#become("pre-vote-candidate", undefined);
  }

  becomeCandidate(): void {
    this.#enterView(view(this.view + 1), this.id);
    this.timer.restart(this.nowMs);
    this.#become("candidate", undefined);
  }

  addVote(from: NodeId, mark: VoteMark): void {
    this.#votes.set(from, mark);
  }

  becomePrimary(): void {
    this.#round = undefined;
    this.lease?.forgetPromises();
    this.crash.end();
    this.timer.zero(this.nowMs);
    this.peers.restartAckTimers(this.nowMs);
    this.#become("primary", this.id);
  }

  /** Begins a round. All append-entries carry its number from now on. */
  beginRound(): void {
    this.#round = { number: (this.#round?.number ?? 0) + 1, startedMs: this.nowMs };
  }

  /**
   * Becomes backup in the same view. Unsigned entries are dropped. Signed ones stay even if they
   * are not committed here, because they may be committed elsewhere.
   */
  becomeBackup(): void {
    this.timer.restart(this.nowMs);
    this.rollback(this.log.lastCommittableSeqno);
    this.#become("backup", undefined);
  }

  /**
   * Becomes backup because another node is in this view or a later one. If the view stays the same,
   * this node also keeps its vote. Otherwise it could vote for a second primary in this view, after
   * a pre-vote has made it forget the first one.
   */
  becomeAwareOfNewView(view: View): void {
    if (view > this.view) this.#enterView(view, undefined);
    this.#isNewFollower = true;
    this.becomeBackup();
  }

  /**
   * Ends a pre-vote because the primary has sent a message, or another node goes first. Unsigned
   * entries stay in the log. If this node has acknowledged them in this view, the primary will not
   * send them again.
   */
  abandonPreVote(): void {
    this.#isNewFollower = true;
    this.#become("backup", undefined);
  }

  /** Accepts a message from the primary of the current view. */
  follow(primary: NodeId): void {
    this.timer.restart(this.nowMs);
    this.contact.heard(this.nowMs);
    this.crash.end();
    this.#primary = primary;
    this.announce();
  }

  /** Whether this node is a backup that cannot campaign, but wants to know its primary. */
  get isLearning(): boolean {
    return this.#role === "backup" && this.#primary !== undefined && !this.isRetiredCommitted;
  }

  /**
   * The primary seems to have crashed, or a learner has heard nothing from it for long. This node
   * says that it knows no primary.
   */
  forgetPrimary(): void {
    if (this.isLearning) this.#become("backup", undefined);
  }

  /** Ends this node's part in the service (docs/spec/consensus.md §11.5). */
  becomeRetired(): void {
    this.#become("none", undefined);
  }

  #become(role: Role, primary: NodeId | undefined): void {
    this.#role = role;
    this.#primary = primary;
    this.#votes.clear();
    this.announce();
  }

  /** Enters a later view because of an election. This uses up some of the allowance. */
  #enterView(view: View, votedFor: NodeId | undefined): void {
    this.allowance.handleEntered(this.view, view, this.nowMs);
    this.crash.handleElection(this.nowMs);
    this.setHardState(view, votedFor);
  }

  /** Reports role, view and primary, if one of them has changed. */
  announce(): void {
    this.outputs.announce({ type: "role", role: this.#role, view: this.view, primary: this.#primary });
  }

  // Changes of the log, and messages.

  rollback(to: Seqno): void {
    if (to === this.log.lastSeqno) return;
    const { reconfiguredBy } = this.#hardState;
    const dropsNoted = reconfiguredBy && reconfiguredBy.seqno > to && this.log.status(reconfiguredBy) === "pending";
    this.log.rollback(to);
    if (dropsNoted) this.#note({ reconfiguredBy: this.log.lastCommittable });
    this.gate.rolledBack(to);
    this.outputs.push({ type: "rollback", to });
  }

  /**
   * Drops the entries from `conflict` on, because the primary has another one there. This happens
   * at most once in a view (docs/spec/consensus.md §8.4).
   * @returns false when it has happened already.
   */
  truncateFrom(conflict: Seqno): boolean {
    if (!this.#isNewFollower) return false;
    this.#isNewFollower = false;
    this.rollback(seqno(conflict - 1));
    return true;
  }

  send(to: NodeId, message: ConsensusMessage): void {
    this.gate.send(to, message);
  }

  /** Sends the entries from `start` on, or a heartbeat if there are none. */
  sendAppendEntries(node: NodeId, peer: PeerProgress, start: Seqno = seqno(peer.sentSeqno + 1)): void {
    for (const message of this.sender.burst(peer, start, this.view, this.#round)) this.send(node, message);
    this.loadFor(node, peer);
  }

  /** Asks the owner for the peer's next entries, if they are not in memory. */
  loadFor(node: NodeId, peer: PeerProgress): void {
    const load = this.sender.beginLoad(peer);
    if (load !== undefined) this.outputs.push({ type: "load", to: node, ...load });
  }
}
