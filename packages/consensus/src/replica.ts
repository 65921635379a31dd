/**
 * One node of the replicated log. It is a state machine: inputs and the time go into `handle`, and
 * `pollOutput` returns what the owner must do. It does no I/O.
 *
 * docs/spec/consensus.md describes the rules, and each file names its section:
 *   - `backup.ts`: receive entries (docs/spec/consensus.md §8)
 *   - `primary.ts`: append, send and commit entries (docs/spec/consensus.md §6 and §7)
 *   - `elections.ts`: vote, win and step down (docs/spec/consensus.md §9)
 *   - `gap.ts`: vote after a loss of entries (docs/spec/consensus.md §9.11)
 *   - `membership.ts`: add and remove nodes (docs/spec/consensus.md §10 and §11)
 *   - `reads.ts`: answer linearizable reads (not in CCF)
 *   - `transfer.ts`: hand over to a chosen primary (not in CCF)
 *   - `replica-state.ts`: the state that all of these share
 */
import { type NodeId, type Seqno, type TxId, VIEW_MAX, type View, view } from "@sealane/wire";
import type { TxStatus } from "@sealane/wire/api";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { assert } from "./assert.js";
import { Backup } from "./backup.js";
import { Elections } from "./elections.js";
import { OwnGap } from "./gap.js";
import type {
  Configuration,
  Entry,
  HardState,
  Input,
  LeasePromise,
  Output,
  ReplicaOptions,
  RetirementPhase,
  Role,
  ViewStart,
} from "./interface.js";
import { Membership } from "./membership.js";
import { Primary } from "./primary.js";
import { Reads } from "./reads.js";
import { ReplicaState } from "./replica-state.js";
import type { PeerProgress } from "./sending/peers.js";
import { Transfers } from "./transfer.js";
import { isWellFormed } from "./well-formed.js";

/** The first view of a service is 2. */
const STARTING_VIEW_INCREMENT = 2;
/** With `skipsStalls`, a longer gap between two inputs shows that this node did not run. */
const GAP_HEARTBEATS_MAX = 2;

/** What a primary knows about another node. Times are those of the owner's clock. */
export interface PeerState extends Readonly<PeerProgress> {
  readonly node: NodeId;
  /**
   * Set while the node keeps refusing the entries after this seqno. It needs a finite
   * `inFlightBytesMax`.
   */
  readonly refusesAfter?: Seqno;
}

/**
 * The replication core of one node. After every `handle`, poll all outputs and carry them out in
 * order. No message from a peer makes `handle` throw. It throws when the owner makes a mistake,
 * such as acknowledging a token that was never given out.
 * @example
 * const replica = new Replica({ id, random: (max) => randomInt(max + 1) });
 * replica.handle({ type: "tick" }, performance.now());
 * for (let output = replica.pollOutput(); output !== undefined; output = replica.pollOutput()) carryOut(output);
 */
export class Replica<E extends Entry = Entry> {
  readonly #state: ReplicaState<E>;
  readonly #membership: Membership<E>;
  readonly #primary: Primary<E>;
  readonly #backup: Backup<E>;
  readonly #elections: Elections<E>;
  readonly #transfers: Transfers<E>;
  readonly #reads: Reads<E>;
  readonly #gap: OwnGap<E>;
  #clockStarted = false;

  constructor(options: ReplicaOptions<E>) {
    this.#state = new ReplicaState(options);
    this.#membership = new Membership(this.#state);
    this.#gap = new OwnGap(this.#state);
    this.#transfers = new Transfers(this.#state);
    this.#reads = new Reads(this.#state);
    this.#primary = new Primary(this.#state, this.#membership);
    this.#backup = new Backup(this.#state, this.#membership, this.#gap);
    this.#elections = new Elections(this.#state, this.#membership, this.#primary, this.#gap);
    if (options.nowMs !== undefined) this.#setClock(options.nowMs);
    this.#membership.refreshPeers();
    if (options.restored !== undefined) this.#state.announce();
  }

  get id(): NodeId {
    return this.#state.id;
  }

  get view(): View {
    return this.#state.view;
  }

  get votedFor(): NodeId | undefined {
    return this.#state.votedFor;
  }

  /** @internal What the last `persist` output with a hard state said, or what was restored. */
  get hardState(): HardState {
    return this.#state.hardState;
  }

  get role(): Role {
    return this.#state.role;
  }

  /** The primary of the current view, if known. */
  get primary(): NodeId | undefined {
    return this.#state.primary;
  }

  /** Whether elections are allowed (docs/spec/consensus.md §9.1). */
  get ticking(): boolean {
    return this.#state.log.ticking;
  }

  get lastSeqno(): Seqno {
    return this.#state.log.lastSeqno;
  }

  get commitSeqno(): Seqno {
    return this.#state.log.commitSeqno;
  }

  /** The last signature in the log, or the commit seqno if none follows it. */
  get lastCommittableSeqno(): Seqno {
    return this.#state.log.lastCommittableSeqno;
  }

  /** The signatures above the commit seqno, in ascending order. */
  get committableSeqnos(): readonly Seqno[] {
    return this.#state.log.committable.all;
  }

  /** Entries up to here survive a restart. In `ephemeral` mode this is the last entry. */
  get durableSeqno(): Seqno {
    return this.#state.gate.durableSeqno(this.#state.log.lastSeqno);
  }

  get viewHistory(): readonly ViewStart[] {
    return this.#state.log.history.starts;
  }

  /** The active configurations, oldest first. */
  get configurations(): readonly Configuration[] {
    return this.#state.log.configurations.all;
  }

  /** The nodes of all active configurations, in ascending order. */
  get activeNodes(): readonly NodeId[] {
    return this.#state.log.configurations.nodes;
  }

  /** How far this node's own removal has come. Undefined for a voter, and for a learner. */
  get retirementPhase(): RetirementPhase | undefined {
    return this.#state.log.retirementPhase;
  }

  /** Removed nodes that may not be switched off yet, in ascending order. */
  get removedNodes(): readonly NodeId[] {
    return this.#state.log.removedNodes.removed.filter((node) => !this.#state.log.configurations.includes(node));
  }

  /**
   * Whether this primary should sign now. It should if it has not signed in its view yet, or if a
   * transfer waits for a signature.
   */
  get shouldSign(): boolean {
    if (this.#state.role !== "primary") return false;
    return this.#state.shouldSign || this.#transfers.needsSignature;
  }

  /**
   * The node to which this primary is handing over. Hold back new writes meanwhile, or that node
   * never catches up.
   */
  get transferringTo(): NodeId | undefined {
    return this.#transfers.target;
  }

  /** @internal The last view that this node has won without votes that rule out a loss. */
  get wonInDoubt(): View | undefined {
    return this.#elections.wonInDoubt;
  }

  /** Whether there are enough views left for the input `start`. */
  get mayStart(): boolean {
    return this.view + STARTING_VIEW_INCREMENT <= VIEW_MAX;
  }

  /** Whether too many entries are uncommitted. Then refuse writes, and let clients try again. */
  get atCapacity(): boolean {
    const { uncommittedMax } = this.#state.options;
    return uncommittedMax !== 0 && this.lastSeqno - this.commitSeqno >= uncommittedMax;
  }

  /** What this primary knows about its peers, in ascending order of their ids. */
  get peers(): readonly PeerState[] {
    return Array.from(this.#state.peers, ([node, progress]) => {
      const refusesAfter = this.#state.sender.windowOf(progress)?.refusesAfter;
      return { node, ...progress, ...(refusesAfter !== undefined && { refusesAfter }) };
    });
  }

  /**
   * What this backup promises its primary, with `readLease`. It is a new object for each
   * round. It is undefined until the hard state is durable, because a restart must keep it.
   */
  get promise(): LeasePromise | undefined {
    const { lease, gate, view } = this.#state;
    return lease?.own?.view === view && gate.hardStateDurable ? lease.own : undefined;
  }

  /** The view of an entry, or 0 if it is not in the log. */
  viewAt(seqno: Seqno): View {
    return this.#state.log.viewOf(seqno);
  }

  /** What a client may be told about a transaction (docs/spec/consensus.md §4). */
  status(txId: TxId): TxStatus {
    return this.#state.log.status(txId);
  }

  /** @param nowMs - The owner's monotonic clock. If it steps back, no time has passed. */
  handle(input: Input<E>, nowMs: number): void {
    this.#state.outputs.resume();
    this.#setClock(nowMs);
    switch (input.type) {
      case "tick":
        this.#tick();
        break;
      case "message":
        this.#receive(input.from, input.message, input.entries ?? []);
        break;
      case "replicate":
        this.#primary.replicate(input.view, input.entries);
        break;
      case "flush":
        if (this.#state.options.eagerSend) this.#flush();
        break;
      case "persisted":
        this.#persisted(input.token);
        break;
      case "loaded":
        this.#primary.receiveLoaded(input);
        break;
      case "start":
        this.#start();
        break;
      case "join":
        this.#join(input);
        break;
      case "read":
        this.#reads.request(input.token);
        break;
      case "promise":
        this.#reads.receivePromise(input.from, input.promise);
        break;
      case "learners":
        this.#membership.setLearners(input.nodes);
        break;
      case "peer-down":
        this.#elections.handlePeerDown(input.node);
        break;
      case "transfer":
        this.#transfers.request(input.to);
        break;
      case "nominate":
        this.#membership.nominate();
        break;
      case "start-ticking":
        this.#state.log.startTicking();
        break;
      default:
        input satisfies never;
    }
    this.#endInput();
  }

  /**
   * Returns the next output, or undefined if there is none. The last one of each input is `wait`.
   */
  pollOutput(): Output<E> | undefined {
    return this.#state.outputs.poll();
  }

  #setClock(nowMs: number): void {
    const state = this.#state;
    if (this.#clockStarted) {
      this.#skipStall(nowMs - state.nowMs - this.#gapMsMax);
      state.nowMs = Math.max(state.nowMs, nowMs);
      state.expirePromises();
      return;
    }
    this.#clockStarted = true;
    state.nowMs = nowMs;
    const { role, timer, allowance, view, lease, contact, log, options } = state;
    allowance.handleStart(view, nowMs);
    // A restarted node may have promised a primary not to vote, just before it stopped.
    if (lease !== undefined && view > 0) contact.heard(nowMs);
    state.resumePromises();
    if (role === "none") timer.zero(nowMs);
    // Nobody else can lead, so a node that is alone stands for election at once.
    else if (log.configurations.newest !== undefined && state.isAlone) timer.zero(nowMs - options.electionTimeoutMs);
    // The timeout is random, so that nodes that restart together do not campaign together.
    else timer.restart(nowMs);
  }

  get #gapMsMax(): number {
    const { skipsStalls, heartbeatMs } = this.#state.options;
    return skipsStalls ? GAP_HEARTBEATS_MAX * heartbeatMs : Number.POSITIVE_INFINITY;
  }

  /**
   * A node that did not run cannot tell whether the others were silent. Their messages may wait in
   * its sockets, or the whole machine has stood still (docs/spec/consensus.md §9.2).
   */
  #skipStall(stalledMs: number): void {
    if (stalledMs <= 0) return;
    const { role, peers, timer } = this.#state;
    if (role === "primary") peers.postponeAckTimers(stalledMs);
    else timer.postpone(stalledMs);
  }

  /**
   * Ends the outputs of one input. The owner must store before it sends. The gate holds back each
   * message until everything that it depends on is durable.
   */
  #endInput(): void {
    this.#gap.settle();
    this.#state.settleCommit();
    const { gate, hardState, log, outputs } = this.#state;
    this.#state.announce();
    this.#reads.settle();
    // With `eagerSend`, all reads of the owner's turn share a round, which begins with its `flush`.
    if (!this.#state.options.eagerSend && this.#reads.beginRound()) this.#primary.sendToAll();
    this.#transfers.settle();
    const request = gate.nextToken(log.lastSeqno);
    if (request !== undefined) {
      outputs.push({ type: "persist", token: request.token, ...(request.hardState ? { hardState } : {}) });
    }
    for (const { to, message } of gate.release()) outputs.push({ type: "send", to, message });
    outputs.push({ type: "wait", untilMs: this.#dueMs() });
  }

  /** When the next tick has something to do. */
  #dueMs(): number {
    const { role, isLearning, timer, crash, nowMs, options } = this.#state;
    if (role === "primary") return timer.reachesMs(options.heartbeatMs);
    const { mayCampaign } = this.#elections;
    if (!mayCampaign && !isLearning) return this.#transfers.deadlineMs;
    const silentMs = Math.min(timer.reachesMs(options.electionTimeoutMs), nowMs + this.#gapMsMax);
    return Math.min(silentMs, mayCampaign ? crash.dueMs : silentMs, this.#transfers.deadlineMs);
  }

  /** Sends new entries, and asks all peers whether this node still leads if reads wait for that. */
  #flush(): void {
    if (this.#reads.beginRound()) this.#primary.sendToAll();
    else this.#primary.sendUnsent();
  }

  #tick(): void {
    const { role, timer, crash, nowMs, options } = this.#state;
    const elapsedMs = timer.elapsedMs(nowMs);
    if (role === "primary") {
      if (elapsedMs >= options.heartbeatMs) {
        this.#reads.beginRound(); // the owner may hold back its next `flush`
        this.#primary.heartbeat();
      }
      this.#elections.checkQuorum();
    } else if (elapsedMs >= options.electionTimeoutMs || nowMs >= crash.dueMs) {
      if (this.#elections.mayCampaign) this.#elections.start();
      else this.#state.forgetPrimary();
    }
  }

  /** Gives a message to the part that has its rules (docs/spec/consensus.md §14). */
  #receive(from: NodeId, message: ConsensusMessage, entries: readonly E[]): void {
    if (from === this.id || !isWellFormed(message) || !this.#admits(from, message)) return;
    switch (message.type) {
      case "append-entries":
        this.#backup.receiveAppendEntries(from, message, entries);
        break;
      case "append-entries-response":
        this.#primary.receiveResponse(from, message);
        break;
      case "request-vote":
        this.#elections.receiveRequestVote(from, message);
        break;
      case "request-vote-response":
        this.#elections.receiveRequestVoteResponse(from, message);
        break;
      case "propose-request-vote":
        this.#elections.receiveProposeRequestVote(message);
        break;
      default:
        message satisfies never;
    }
  }

  /** Refuses a message whose view is too far ahead, before any rule follows that view. */
  #admits(from: NodeId, { view }: ConsensusMessage): boolean {
    const { allowance, outputs, nowMs } = this.#state;
    if (allowance.admits(this.view, view, nowMs)) return true;
    allowance.handleRefused(nowMs);
    outputs.push({ type: "view-refused", from, view });
    return false;
  }

  #persisted(token: number): void {
    this.#state.gate.persisted(token);
    if (this.#state.role === "candidate") this.#elections.countOwnVote();
    if (this.#state.role === "primary") this.#primary.updateCommit();
  }

  /** Starts a new or recovered service (docs/spec/consensus.md §12). */
  #start(): void {
    const state = this.#state;
    assert(state.primary === undefined, "a service is started only where no primary is known");
    assert(this.mayStart, "a service is started only while there are views left");
    state.setHardState(view(state.view + STARTING_VIEW_INCREMENT), state.id);
    this.#elections.becomePrimary();
  }

  /** Starts a node from a snapshot or from nothing (docs/spec/consensus.md §12). */
  #join({ seqno, view, viewHistory, configurations = [] }: Extract<Input<E>, { type: "join" }>): void {
    const state = this.#state;
    assert(state.view === 0 && view > 0, "only a node without any state joins");
    state.log.join(seqno, viewHistory, configurations);
    state.gate.startAt(seqno);
    this.#membership.refreshPeers();
    // the owner vouches for this view, so it uses up no allowance
    state.setHardState(view, undefined);
    state.becomeAwareOfNewView(view);
  }
}
