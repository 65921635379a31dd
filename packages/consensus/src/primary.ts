/**
 * What a primary does: it appends entries, sends them, and commits what enough nodes hold
 * (docs/spec/consensus.md §6 and §7).
 */
import { type NodeId, type Seqno, seqno, type View } from "@sealane/wire";
import type { AppendEntriesResponse } from "@sealane/wire/messages";
import type { Entry, Input } from "./interface.js";
import type { Membership } from "./membership.js";
import type { ReplicaState } from "./replica-state.js";
import type { PeerProgress } from "./sending/peers.js";

export class Primary<E extends Entry> {
  readonly #state: ReplicaState<E>;
  readonly #membership: Membership<E>;

  constructor(state: ReplicaState<E>, membership: Membership<E>) {
    this.#state = state;
    this.#membership = membership;
  }

  /** Appends entries that the owner has written for `view`. */
  replicate(view: View, entries: readonly E[]): void {
    const state = this.#state;
    const { sender, options } = state;
    if (state.role !== "primary" || view !== state.view) {
      this.#refuse();
      return;
    }
    for (const entry of entries) {
      if (!this.#membership.isNext(entry, view)) {
        this.#refuse();
        return;
      }
      this.#membership.append(entry);
      if (sender.batch.add(entry.bytes) && !options.eagerSend) this.sendToAll();
    }
    if (state.isAlone) this.updateCommit();
  }

  /** Tells the owner to drop what it has written beyond this log. */
  #refuse(): void {
    this.#state.outputs.push({ type: "rollback", to: this.#state.log.lastSeqno });
  }

  heartbeat(): void {
    const { timer, sender, peers, nowMs, options } = this.#state;
    timer.zero(nowMs);
    sender.batch.update();
    for (const [, peer] of peers) {
      const window = sender.windowOf(peer);
      window?.handleHeartbeat();
      // A backup without windows ignores a probe below its commit seqno, but answers this one.
      if (window?.interruptedAt !== undefined && nowMs - peer.lastAckMs >= options.patienceMs)
        peer.sentSeqno = window.interruptedAt;
    }
    this.sendToAll();
  }

  /** Sends each peer a message, with entries if there are new ones. */
  sendToAll(): void {
    for (const [node, peer] of this.#state.peers) this.#state.sendAppendEntries(node, peer);
  }

  /** Sends each peer its unsent entries. Only the option `eagerSend` needs this. */
  sendUnsent(): void {
    if (this.#state.role !== "primary") return;
    for (const [node, peer] of this.#state.peers) this.#sendBacklog(node, peer);
  }

  #sendBacklog(node: NodeId, peer: PeerProgress): void {
    if (this.#state.sender.hasNext(peer)) this.#state.sendAppendEntries(node, peer);
    else this.#state.loadFor(node, peer);
  }

  /** Sends the entries that the owner has read for a peer (docs/spec/consensus.md §7.7). */
  receiveLoaded({ token, from, entryBytes }: Extract<Input, { type: "loaded" }>): void {
    const { sender, peers, gate, role, view, round } = this.#state;
    if (role !== "primary") return;
    for (const [node, peer] of peers) {
      const window = sender.windowOf(peer);
      if (window?.load !== token) continue;
      // The owner keeps the loaded entries only during this input. So the load counts as failed if
      // its messages would have to wait for the disk.
      window.load = entryBytes.length > 0 && gate.hardStateDurable ? undefined : "failed";
      if (window.load === "failed") return;
      for (const message of sender.loaded(peer, from, entryBytes, view, round)) this.#state.send(node, message);
      this.#sendBacklog(node, peer);
    }
  }

  /** Learns from a response how far a peer's log agrees (docs/spec/consensus.md §8.8). */
  receiveResponse(from: NodeId, message: AppendEntriesResponse): void {
    const { log, peers, role, view, round, nowMs, sender } = this.#state;
    const peer = peers.get(from);
    if (peer === undefined || role !== "primary") return;
    peer.lastAckMs = nowMs;
    if (message.view > view) {
      this.#state.becomeAwareOfNewView(message.view);
      return;
    }
    this.#noteGap(peer, message.gapNonce);
    if (!message.success) {
      const { sentSeqno } = peer;
      this.#goBack(peer, message);
      if (sender.windowOf(peer)?.probe(peer.sentSeqno, sentSeqno)) this.#state.sendAppendEntries(from, peer);
      return;
    }
    if (message.view !== view) return;
    // No peer can hold an entry that does not exist yet. Such a claim must not count later either.
    if (message.lastSeqno > log.lastSeqno) return;
    if (round !== undefined && message.round === round.number) peer.round = round;
    this.#moveWindow(peer, message.lastSeqno);
    if (message.lastSeqno >= peer.matchSeqno) {
      // A node can have entries from a snapshot that were never sent to it.
      if (sender.bounded || !log.configurations.includes(from))
        peer.sentSeqno = seqno(Math.max(peer.sentSeqno, message.lastSeqno));
      peer.matchSeqno = message.lastSeqno;
      this.updateCommit();
    }
    if (this.#state.role === "primary" && sender.bounded) this.#sendBacklog(from, peer);
  }

  /**
   * A peer with a gap has restarted before it sent this nonce. So it has acknowledged nothing
   * beyond the current end of this log (docs/spec/consensus.md §9.11).
   */
  #noteGap(peer: PeerProgress, nonce: number | undefined): void {
    if (nonce === peer.fill?.nonce) return;
    if (nonce === undefined) delete peer.fill;
    else peer.fill = { nonce, seqno: this.#state.log.lastSeqno };
  }

  /** Makes room in a peer's window after an ACK, and ends a probe (docs/spec/consensus.md §7.7). */
  #moveWindow(peer: PeerProgress, acknowledged: Seqno): void {
    const { sender, log, options } = this.#state;
    const window = sender.windowOf(peer);
    if (window === undefined) return;
    window.handleAcknowledged(acknowledged);
    const { interruptedAt } = window;
    if (interruptedAt === undefined) {
      // If the sizes of the entries were unknown, the owner may have sent fewer entries than the
      // message named. Such a message fills the whole window, so no other message is in flight.
      // Sending can therefore continue right after the acknowledged entry.
      const mayBeCut = options.isInMemory === undefined && !log.sizes.isKnownAfter(acknowledged);
      if (!mayBeCut || acknowledged <= peer.matchSeqno) return;
      peer.sentSeqno = acknowledged;
      window.restart();
    } else if (acknowledged === peer.sentSeqno) {
      window.restart();
    } else if (acknowledged > peer.sentSeqno) {
      // The peer holds more than its NACK said, so it may still accept the messages in flight.
      if (window.bytes > 0) peer.sentSeqno = interruptedAt;
      window.resume();
    }
  }

  /**
   * Chooses where to continue after a NACK. A NACK is only a hint, because it may be old. It never
   * shows that a peer holds an entry, so it never raises `matchSeqno`.
   */
  #goBack(peer: PeerProgress, { view, lastSeqno, gapNonce }: AppendEntriesResponse): void {
    const match = this.#state.log.highestPossibleMatch(view, lastSeqno);
    // The peer's disk may have lost entries, so `matchSeqno` may fall. If the NACK was only
    // delayed, the next ACK raises it again. Without send windows and without a reported gap, it
    // never falls, as in CCF.
    if (this.#state.sender.bounded || gapNonce !== undefined) peer.matchSeqno = seqno(Math.min(peer.matchSeqno, match));
    peer.sentSeqno = seqno(Math.max(Math.min(match, peer.sentSeqno), peer.matchSeqno));
    // A peer whose owner refused an entry (`ReplicaOptions.take`) has dropped its unsigned entries,
    // even those it has acknowledged. It still holds every signature, so `matchSeqno` remains right
    // for commits.
    if (view === this.#state.view)
      peer.sentSeqno = seqno(Math.min(peer.sentSeqno, Math.max(match, this.#signedSeqno(peer.matchSeqno))));
  }

  /** The last signature up to `limit`, or 0 if this node no longer knows it. */
  #signedSeqno(limit: Seqno): Seqno {
    const { commitSeqno, committable } = this.#state.log;
    return committable.highestAtOrBelow(limit) ?? (commitSeqno <= limit ? commitSeqno : seqno(0));
  }

  /**
   * Commits the last signature that a majority of every active configuration holds
   * (docs/spec/consensus.md §8.9).
   */
  updateCommit(): void {
    const { id, log, peers, gate, view } = this.#state;
    const own = gate.durableSeqno(log.lastSeqno);
    const reached = (node: NodeId): Seqno => (node === id ? own : (peers.get(node)?.matchSeqno ?? seqno(0)));
    const agreed = log.configurations.agreedSeqno(reached);
    const to = agreed && log.committable.highestAtOrBelow(agreed);
    // An entry of an older view is committed only together with one of this view. Otherwise a later
    // primary could still replace it.
    if (to !== undefined && log.viewOf(to) === view) this.#membership.commit(to);
  }
}
