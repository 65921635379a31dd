/**
 * The rules for a node whose disk may have lost entries that it had acknowledged
 * (docs/spec/consensus.md §9.11). It marks its votes until a primary has filled the gap. CCF has no
 * such node.
 */
import type { Seqno, TxId } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import type { Entry } from "./interface.js";
import type { ReplicaState } from "./replica-state.js";
import { reaches, type VoteMark } from "./votes.js";

/** The wire has 32 bits for a nonce. */
const NONCE_MAX = 2 ** 32 - 1;

export class OwnGap<E extends Entry> {
  readonly #state: ReplicaState<E>;
  /** The primary repeats this nonce, so this node can ignore answers from before its restart. */
  readonly #nonce: number | undefined;
  /** The gap ends when this entry is durable. */
  #filledBy: TxId | undefined;

  constructor(state: ReplicaState<E>) {
    this.#state = state;
    this.#nonce = state.hardState.gap && state.options.random(NONCE_MAX);
  }

  /** What each answer to append-entries says about the gap. */
  get announcement(): { readonly gapNonce?: number } {
    return this.#state.hardState.gap === undefined || this.#nonce === undefined ? {} : { gapNonce: this.#nonce };
  }

  /** The mark of this node's vote for a candidate with this last signature. */
  markFor(candidate: TxId): VoteMark {
    const { gap } = this.#state.hardState;
    if (gap === undefined) return undefined;
    return reaches(candidate, gap.had) ? "possible" : "known";
  }

  /** This log agrees with that of the sender of `message`, up to `matched`. */
  handleMatch({ fill }: AppendEntries, matched: Seqno): void {
    if (fill === undefined || fill.nonce !== this.#nonce || matched < fill.seqno) return;
    this.#filledBy = { view: this.#state.log.viewOf(fill.seqno), seqno: fill.seqno };
  }

  /**
   * Call this at the end of each input. It ends the gap once the disk holds every entry that was or
   * may still be committed with an acknowledgement from before the loss.
   */
  settle(): void {
    const { hardState, role, log, gate } = this.#state;
    if (hardState.gap === undefined) return;
    const durable = gate.durableSeqno(log.lastSeqno);
    const last = this.#filledBy;
    const isFilled = last !== undefined && last.seqno <= durable && log.viewOf(last.seqno) === last.view;
    // The primary of a later view held all the lost entries that matter before it wrote its first
    // entry.
    if (role === "primary" || isFilled || log.viewOf(durable) > hardState.gap.view) this.#state.endGap();
  }
}
