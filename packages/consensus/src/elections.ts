/** How a replica becomes primary, votes for others, and steps down (docs/spec/consensus.md §9). */
import { type NodeId, seqno, VIEW_MAX, type View } from "@sealane/wire";
import {
  ELECTION_PRE_VOTE,
  ELECTION_REGULAR,
  type ElectionType,
  type ProposeRequestVote,
  type RequestVote,
  type RequestVoteResponse,
} from "@sealane/wire/messages";
import type { OwnGap } from "./gap.js";
import type { Entry } from "./interface.js";
import type { Membership } from "./membership.js";
import type { Primary } from "./primary.js";
import type { ReplicaState } from "./replica-state.js";
import { FREE_VIEWS } from "./timing/view-allowance.js";
import { elects, reaches, rulesOutLoss, type VoteMark } from "./votes.js";

export class Elections<E extends Entry> {
  readonly #state: ReplicaState<E>;
  readonly #membership: Membership<E>;
  readonly #primary: Primary<E>;
  readonly #gap: OwnGap<E>;
  /** The last view that this node has won although too many voters had a gap to rule out a loss. */
  wonInDoubt: View | undefined;

  constructor(state: ReplicaState<E>, membership: Membership<E>, primary: Primary<E>, gap: OwnGap<E>) {
    this.#state = state;
    this.#membership = membership;
    this.#primary = primary;
    this.#gap = gap;
  }

  /** Whether this replica may stand for election (docs/spec/consensus.md §9.1). */
  get mayCampaign(): boolean {
    const { log, isRetiredCommitted, view } = this.#state;
    // A lone node that knows of lost entries must not elect itself. Those entries may have added
    // other nodes.
    if (this.#ownMark === "known" && this.#state.isAlone) return false;
    return !isRetiredCommitted && log.ticking && log.configurations.newest !== undefined && view < VIEW_MAX;
  }

  get #ownMark(): VoteMark {
    return this.#gap.markFor(this.#state.log.lastCommittable);
  }

  /** The process of a node seems to have ended (docs/spec/consensus.md §9.10). */
  handlePeerDown(node: NodeId): void {
    const state = this.#state;
    const { id, role, primary, options, log, lease, contact, nowMs } = state;
    if (role !== "backup" || node !== primary || !options.preVote || !options.leaderStickiness) return;
    const backups = log.configurations.nodes.filter((other) => other !== node);
    // A candidate votes for itself, so it must first wait for the end of its promise.
    const fromMs = lease === undefined ? nowMs : Math.max(nowMs, contact.endsMs);
    state.crash.begin(fromMs, Math.max(0, backups.indexOf(id)), backups.length);
    state.forgetPrimary();
  }

  /** The election timer has run out, or it is this node's turn after a crash. */
  start(): void {
    const { options, view, keepsOldPromise, isAlone, timer, crash, nowMs } = this.#state;
    crash.handleAsked(nowMs);
    if (keepsOldPromise && !isAlone)
      timer.restart(nowMs); // a candidate votes for itself
    else if (options.preVote || view >= FREE_VIEWS) this.#startPreVote();
    else this.#startElection();
  }

  /** Asks the others whether they would vote for this node. View and vote stay as they are. */
  #startPreVote(): void {
    this.#state.becomePreVoteCandidate();
    this.#requestVotes(ELECTION_PRE_VOTE);
    this.#addVote(this.#state.id, this.#ownMark);
  }

  #startElection(): void {
    const state = this.#state;
    if (!state.allowance.admitsNext(state.view, state.nowMs)) {
      state.timer.restart(state.nowMs); // try again after the next timeout
      return;
    }
    state.becomeCandidate();
    this.#requestVotes(ELECTION_REGULAR);
    this.countOwnVote();
  }

  /** Counts this candidate's own vote once it is durable: a restart could otherwise forget it. */
  countOwnVote(): void {
    if (this.#state.gate.hardStateDurable) this.#addVote(this.#state.id, this.#ownMark);
  }

  #requestVotes(election: ElectionType): void {
    const { id, log, view } = this.#state;
    // The last signature counts, not the last entry: unsigned entries are dropped anyway.
    const { lastCommittableSeqno } = log;
    const viewOfLastCommittableSeqno = log.viewOf(lastCommittableSeqno);
    for (const node of log.configurations.nodes) {
      if (node === id) continue;
      const candidacy = { view, lastCommittableSeqno, viewOfLastCommittableSeqno, election };
      this.#state.send(node, { type: "request-vote", ...candidacy });
    }
  }

  /** A candidate wins when every active configuration has elected it. */
  #addVote(from: NodeId, mark: VoteMark): void {
    this.#state.addVote(from, mark);
    const { log, role, votes } = this.#state;
    if (!log.configurations.every((each) => elects(each, votes))) return;
    const isInDoubt = !log.configurations.every((each) => rulesOutLoss(each, votes));
    if (role === "candidate" && isInDoubt) this.wonInDoubt = this.#state.view;
    if (role === "pre-vote-candidate") this.#startElection();
    else if (role === "candidate") this.becomePrimary();
  }

  /** Takes over as primary (docs/spec/consensus.md §9.5). */
  becomePrimary(): void {
    const state = this.#state;
    const { log, peers } = state;
    if (state.isRetiredCommitted) return;
    // CCF keeps unsigned entries while nothing is committed, because of the genesis entry. Here
    // only a log without any signature keeps them. A restarted node may not know what it has
    // committed, and it must not continue the unsigned entries of an older view.
    if (log.lastCommittableSeqno > 0) state.rollback(log.lastCommittableSeqno);
    state.becomePrimary();
    if (state.isAlone) this.#primary.updateCommit();
    for (const [node, peer] of peers) {
      peer.matchSeqno = seqno(0);
      peer.round = undefined;
      delete peer.fill;
      peer.sentSeqno = log.lastSeqno;
      state.sender.forget(peer);
      state.sendAppendEntries(node, peer);
    }
    // The previous primary may have failed after a removal, before it wrote the second entry.
    this.#membership.askForCleanup();
  }

  /**
   * Steps down if some configuration has no majority that answers (docs/spec/consensus.md §9.6).
   */
  checkQuorum(): void {
    const { id, log, peers, nowMs, options } = this.#state;
    const heard = (node: NodeId) => nowMs - (peers.get(node)?.lastAckMs ?? 0) < options.patienceMs;
    if (log.configurations.newest === undefined) return;
    if (!log.configurations.everyQuorum((node) => node === id || heard(node))) this.#state.becomeBackup();
  }

  /**
   * Answers a candidate (docs/spec/consensus.md §9.7). This node also answers a candidate that it
   * does not know, and it answers even when it is retired.
   */
  receiveRequestVote(from: NodeId, message: RequestVote): void {
    const state = this.#state;
    const { election } = message;
    if (state.view > message.view || state.keepsOldPromise || this.#sticksToPrimary(election)) {
      this.#reply(from, false, election);
      return;
    }
    if (state.view < message.view) state.becomeAwareOfNewView(message.view);
    const regular = election !== ELECTION_PRE_VOTE;
    const free = state.primary === undefined && (state.votedFor === undefined || state.votedFor === from);
    const candidate = { view: message.viewOfLastCommittableSeqno, seqno: message.lastCommittableSeqno };
    const isUpToDate = reaches(candidate, state.log.lastCommittable);
    const granted = isUpToDate && (regular ? free : state.allowance.admitsNext(state.view, state.nowMs));
    if (granted && regular) {
      state.timer.restart(state.nowMs);
      state.setHardState(state.view, from);
    }
    if (granted && !regular) this.#giveWayTo(from);
    this.#reply(from, granted, election, granted ? this.#gap.markFor(candidate) : undefined);
  }

  /**
   * Lets another node go first after a crash. If two requests for pre-votes cross, only the node
   * with the lower id continues. Otherwise both would become candidates, and split the votes.
   */
  #giveWayTo(other: NodeId): void {
    const { id, role, crash, nowMs } = this.#state;
    crash.handleGranted(nowMs);
    if (crash.hasEvidence && role === "pre-vote-candidate" && other < id) this.#state.abandonPreVote();
  }

  /**
   * Whether this node refuses because it hears from a primary. The option `leaderStickiness`
   * refuses pre-votes, and `readLease` refuses all votes. The request then has no effect, even if
   * its view is later. The primary learns of that view when its next message is refused.
   * Evidence of a crash ends the refusal, but never the promise behind a lease.
   */
  #sticksToPrimary(election: ElectionType): boolean {
    const { role, contact, crash, nowMs, lease, options } = this.#state;
    if (crash.hasEvidence && lease === undefined) return false;
    const refuses = lease !== undefined || (options.leaderStickiness && election === ELECTION_PRE_VOTE);
    return refuses && (role === "primary" || contact.isRecent(nowMs));
  }

  #reply(to: NodeId, granted: boolean, election: ElectionType, gap?: VoteMark): void {
    this.#state.send(to, {
      type: "request-vote-response",
      view: this.#state.view,
      granted,
      election,
      ...(gap && { gap }),
    });
  }

  /** Counts the answer to a request for a vote (docs/spec/consensus.md §9.8). */
  receiveRequestVoteResponse(from: NodeId, message: RequestVoteResponse): void {
    const { peers, role, view } = this.#state;
    const awaited = message.election === ELECTION_PRE_VOTE ? "pre-vote-candidate" : "candidate";
    if (role !== awaited || peers.get(from) === undefined) return;
    if (message.view > view) this.#state.becomeAwareOfNewView(message.view);
    else if (message.view === view && message.granted) this.#addVote(from, message.gap);
  }

  /** Stands for election at once, because the primary has chosen this node as its successor. */
  receiveProposeRequestVote(message: ProposeRequestVote): void {
    if (message.view === this.#state.view && this.mayCampaign) this.#startElection();
  }
}
