/**
 * How a replica receives append-entries and answers them (docs/spec/consensus.md §8.1 to §8.6). It
 * also accepts them from an unknown sender, because a new node learns this way who its primary is.
 */

import { type NodeId, type Seqno, seqno, type View } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import { isSignature } from "./deprecated/entry.js";
import type { OwnGap } from "./gap.js";
import type { Entry } from "./interface.js";
import type { Membership } from "./membership.js";
import type { ReplicaState } from "./replica-state.js";

export class Backup<E extends Entry> {
  readonly #state: ReplicaState<E>;
  readonly #membership: Membership<E>;
  readonly #gap: OwnGap<E>;
  /** Whether a primary has continued the log with which this replica started. */
  #hasAppended = false;

  constructor(state: ReplicaState<E>, membership: Membership<E>, gap: OwnGap<E>) {
    this.#state = state;
    this.#membership = membership;
    this.#gap = gap;
  }

  /**
   * @param entries - The entries from `prevSeqno + 1` on, up to the first one that could not be
   * decoded.
   */
  receiveAppendEntries(from: NodeId, message: AppendEntries, entries: readonly E[]): void {
    const state = this.#state;
    const { log } = state;

    // docs/spec/consensus.md §8.1: compare the views.
    const sameView = message.view === state.view;
    if (sameView && state.role === "primary") return; // a view has only one primary
    if (message.view > state.view || (sameView && state.role === "candidate")) state.becomeAwareOfNewView(message.view);
    else if (sameView && state.role === "pre-vote-candidate") state.abandonPreVote();
    if (message.view < state.view) {
      this.#nack(from);
      return;
    }

    // docs/spec/consensus.md §8.2: both logs must have the same entry at `prevSeqno`.
    const prevView = log.viewOf(message.prevSeqno);
    if (prevView !== message.prevView) {
      if (prevView === 0) this.#nack(from);
      else this.#nackEstimate(from, message.prevView, message.prevSeqno);
      return;
    }

    // docs/spec/consensus.md §8.3: the sender is the primary.
    state.follow(from);
    if (message.round !== undefined) state.lease?.handleRound(message.view, message.round);
    if (message.prevSeqno < log.commitSeqno) {
      if (this.#continuesCommitted(message, entries)) {
        const rest = { ...message, prevSeqno: log.commitSeqno, prevView: message.viewOfSeqno };
        this.receiveAppendEntries(from, rest, entries.slice(log.commitSeqno - message.prevSeqno));
        return;
      }
      // This node may have fetched a snapshot, or the primary may probe after an old NACK. The
      // primary has everything that is committed here.
      if (state.sender.bounded || !log.configurations.includes(state.id)) this.#ack(from, log.commitSeqno, message);
      // A primary older than 0.5.0 needs a NACK before it skips the entries that this voter's
      // snapshot covers.
      if (state.sender.bounded && !this.#hasAppended && message.seqno > message.prevSeqno) this.#nack(from);
      return;
    }
    if (message.prevSeqno > log.lastSeqno) return;

    // docs/spec/consensus.md §8.4: truncate at the first entry that differs.
    const heldTo = seqno(Math.min(message.seqno, log.lastSeqno));
    const conflict = log.history.firstOutside(message.viewOfSeqno, message.prevSeqno, heldTo);
    if (conflict !== undefined && !state.truncateFrom(conflict)) return;
    if (log.lastSeqno < message.seqno && entries.length < message.seqno - message.prevSeqno) {
      this.#nack(from); // one entry could not be decoded, so append none
      return;
    }

    // docs/spec/consensus.md §8.5: append the missing entries.
    while (log.lastSeqno < message.seqno) {
      const entry = entries[log.lastSeqno - message.prevSeqno];
      if (entry === undefined || !this.#membership.isNext(entry, message.viewOfSeqno)) {
        this.#nack(from); // the primary's log changed after it wrote the message
        return;
      }
      if (!state.options.take(entry, from)) {
        // Entries after the last signature might come from a forger. Earlier ones were verified.
        state.rollback(log.lastCommittableSeqno);
        this.#nack(from);
        return;
      }
      this.#membership.append(entry);
      this.#hasAppended = true;
      state.outputs.append(entry);
      if (isSignature(entry)) this.#commitIfPossible(message);
    }
    this.#commitIfPossible(message);
    this.#ack(from, message.seqno, message);
  }

  /**
   * Whether a message contains the last committed entry and also later entries. A primary with send
   * windows counts the later entries as sent. If this node skipped them, it would have to refuse
   * every message that is already on its way.
   */
  #continuesCommitted({ prevSeqno, seqno: last, viewOfSeqno }: AppendEntries, entries: readonly E[]): boolean {
    const { log, sender } = this.#state;
    const isWhole = entries.length === last - prevSeqno;
    return sender.bounded && isWhole && last > log.commitSeqno && log.viewOf(log.commitSeqno) === viewOfSeqno;
  }

  /**
   * Commits the last signature that the primary has committed and this message covers. The log may
   * continue after the message with signatures of an older view. This node does not know yet
   * whether the primary has them too, so it waits for the next message.
   */
  #commitIfPossible(message: AppendEntries): void {
    const limit = seqno(Math.min(message.commitSeqno, message.seqno));
    const to = this.#state.log.committable.highestAtOrBelow(limit);
    if (to !== undefined) this.#membership.commit(to);
  }

  // The three answers (docs/spec/consensus.md §8.6).

  /**
   * Says that this node holds all entries up to `lastSeqno`, the last one of the message. Later
   * entries in this log may differ from the primary's. The round shows that this node was still in
   * the primary's view after that round began.
   */
  #ack(to: NodeId, lastSeqno: Seqno, message: AppendEntries): void {
    const { gate, view } = this.#state;
    const { round } = message;
    this.#gap.handleMatch(message, lastSeqno);
    const answer = { view, lastSeqno, success: true, ...(round !== undefined && { round }) };
    gate.send(to, { type: "append-entries-response", ...answer, ...this.#gap.announcement }, lastSeqno);
  }

  /** Says where this log ends. */
  #nack(to: NodeId): void {
    this.#refuse(to, this.#state.view, this.#state.log.lastSeqno);
  }

  /**
   * Names the last entry up to which the two logs may agree. The view in this answer is the view of
   * that entry, which may be much older than the current one.
   */
  #nackEstimate(to: NodeId, prevView: View, prevSeqno: Seqno): void {
    const { log } = this.#state;
    const lastSeqno = log.highestPossibleMatch(prevView, prevSeqno);
    this.#refuse(to, log.viewOf(lastSeqno), lastSeqno);
  }

  /**
   * With send windows, a NACK must not overtake the ACKs that wait for the disk. Otherwise the
   * primary would mistake one of those old ACKs for the answer to its probe (docs/spec/consensus.md
   * §7.7).
   */
  #refuse(to: NodeId, view: View, lastSeqno: Seqno): void {
    const { gate, log, sender } = this.#state;
    const after = sender.bounded ? log.lastSeqno : seqno(0);
    gate.send(
      to,
      { type: "append-entries-response", view, lastSeqno, success: false, ...this.#gap.announcement },
      after,
    );
  }
}
