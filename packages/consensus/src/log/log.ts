/**
 * What consensus knows about a node's log (docs/spec/consensus.md §3.2). Everything that is
 * appended, rolled back and committed together is here, so that none of it can be forgotten. This
 * class sends nothing and decides nothing.
 */
import { type NodeId, type Seqno, seqno, type TxId, type View, view } from "@sealane/wire";
import type { TxStatus } from "@sealane/wire/api";
import { assert } from "../assert.js";
import { isSignature } from "../deprecated/entry.js";
import type { Configuration, Entry, HardState, RestoredState, RetirementPhase, ViewStart } from "../interface.js";
import { CommittableSeqnos } from "./committable-seqnos.js";
import { Configurations } from "./configurations.js";
import { EntrySizes } from "./entry-sizes.js";
import { type Released, RemovedNodes } from "./removed-nodes.js";
import { ViewHistory } from "./view-history.js";

/** The effects of a commit, and the nodes on which nothing depends any longer. */
export interface Committed extends Released {
  readonly configurationDropped: boolean;
}

export class Log {
  readonly id: NodeId;
  readonly history: ViewHistory;
  readonly committable = new CommittableSeqnos();
  readonly configurations: Configurations;
  readonly removedNodes: RemovedNodes;
  readonly sizes: EntrySizes;
  /** Invariant: at most `#lastSeqno`, and either 0, a signature, or the seqno of a snapshot. */
  #commitSeqno: Seqno;
  #lastSeqno: Seqno;
  #ticking: boolean;
  /** Whether this node's removal for good is committed. This never becomes false again. */
  #isRetired: boolean;

  constructor(id: NodeId, restored?: Omit<RestoredState, "hardState">) {
    this.id = id;
    this.history = ViewHistory.from(restored?.viewHistory ?? []);
    this.configurations = new Configurations(restored?.configurations);
    this.removedNodes = new RemovedNodes(restored?.removed, restored?.secondEntries);
    this.#isRetired = restored?.isRetired === true;
    this.#commitSeqno = restored?.commitSeqno ?? seqno(0);
    this.#lastSeqno = restored?.lastSeqno ?? seqno(0);
    this.sizes = new EntrySizes(this.#lastSeqno, restored?.entryBytes);
    for (const signature of restored?.signatures ?? []) {
      assert(
        signature > this.#commitSeqno && signature <= this.#lastSeqno,
        "restored signatures lie in (commit, last]",
      );
      this.committable.push(signature);
    }
    assert(this.#commitSeqno <= this.#lastSeqno, "a commit hint lies within the log");
    assert(this.#lastSeqno === 0 || this.viewOf(this.#lastSeqno) > 0, "the view of the last restored entry is known");
    this.#ticking = this.#signedAsMember();
  }

  get lastSeqno(): Seqno {
    return this.#lastSeqno;
  }

  get commitSeqno(): Seqno {
    return this.#commitSeqno;
  }

  /**
   * Whether elections are allowed (docs/spec/consensus.md §9.1). This becomes false again when this
   * node is a learner again: a spare, or a joiner whose configuration was rolled back.
   */
  get ticking(): boolean {
    return this.#ticking;
  }

  /**
   * How far the removal of this node has come (docs/spec/consensus.md §11.1). Undefined for a
   * voter, and for a learner.
   */
  get retirementPhase(): RetirementPhase | undefined {
    if (this.#isRetired) return "retired-committed";
    if (this.configurations.newest?.nodes.includes(this.id) === true) return undefined;
    const removal = this.configurations.removalOf(this.id);
    if (removal === undefined) return this.removedNodes.has(this.id) ? "completed" : undefined;
    return this.committable.firstAtOrAbove(removal) === undefined ? "ordered" : "signed";
  }

  /** The last signature in the log, or the commit seqno if none follows it. */
  get lastCommittableSeqno(): Seqno {
    return this.committable.last ?? this.#commitSeqno;
  }

  /** Elections compare logs by this. Unsigned entries do not count, as they are dropped anyway. */
  get lastCommittable(): TxId {
    return { view: this.viewOf(this.lastCommittableSeqno), seqno: this.lastCommittableSeqno };
  }

  /** The view of an entry, or 0 if the log does not hold it. */
  viewOf(seqno: Seqno): View {
    return seqno > this.#lastSeqno ? view(0) : this.history.viewAt(seqno);
  }

  /**
   * The last seqno at which this log may agree with another one that has an entry of `view` at
   * `position`. The answer skips whole views, so two logs find their common part in about one round
   * trip for each view in which they differ (docs/spec/consensus.md §8.7).
   */
  highestPossibleMatch(view: View, position: Seqno): Seqno {
    return this.history.lastUpTo(view, seqno(Math.min(position, this.#lastSeqno)));
  }

  /** What a client may be told about a transaction (docs/spec/consensus.md §4). */
  status({ view, seqno }: TxId): TxStatus {
    if (view === 0 || seqno === 0) return "unknown";
    const isHeld = this.viewOf(seqno) === view;
    if (seqno <= this.#commitSeqno) return isHeld ? "committed" : "invalid";
    if (isHeld) return "pending";
    return this.history.viewAt(this.#commitSeqno) > view ? "invalid" : "unknown";
  }

  startTicking(): void {
    this.#ticking = true;
  }

  /** Starts from a snapshot, whose seqno counts as a committed signature. */
  join(snapshot: Seqno, history: readonly ViewStart[], configurations: readonly Configuration[]): void {
    assert(this.#lastSeqno === 0, "a node joins with an empty log");
    for (const start of history) this.history.update(start.seqno, start.view);
    for (const configuration of configurations) this.configurations.add(configuration.seqno, configuration.nodes);
    this.sizes.startAfter(snapshot);
    this.#lastSeqno = snapshot;
    this.#commitSeqno = snapshot;
  }

  append(entry: Entry): void {
    assert(entry.seqno === this.#lastSeqno + 1, "entries are appended one after the other");
    this.#lastSeqno = entry.seqno;
    this.history.update(entry.seqno, entry.view);
    this.sizes.append(entry.bytes);
    const { retired = [], spares = [] } = entry;
    if (retired.length + spares.length > 0) this.removedNodes.mark({ seqno: entry.seqno, retired, spares });
    if (!isSignature(entry)) return;
    this.committable.push(entry.seqno);
    if (this.configurations.newest?.nodes.includes(this.id) === true) this.#ticking = true;
  }

  rollback(to: Seqno): void {
    assert(to >= this.#commitSeqno, "what is committed is never rolled back");
    this.#lastSeqno = to;
    this.history.rollback(to);
    this.sizes.rollback(to);
    this.committable.rollback(to);
    this.configurations.rollback(to);
    this.removedNodes.rollback(to);
    if (!this.configurations.includes(this.id)) this.#ticking = this.#signedAsMember();
  }

  commit(to: Seqno): Committed {
    assert(to > this.#commitSeqno && to <= this.#lastSeqno, "a commit moves forward within the log");
    this.committable.commit(to);
    this.#commitSeqno = to;
    this.sizes.commit(to);
    const released: Released[] = [];
    let configurationDropped = false;
    for (let next = this.configurations.next; next !== undefined && next.seqno <= to; next = this.configurations.next) {
      // A node can leave, come back and leave again. So the second entry of a removal applies only
      // to the removals that precede it.
      released.push(this.removedNodes.commit(seqno(next.seqno - 1)));
      this.removedNodes.reconfigure(this.configurations.commit(next.seqno) ?? [], next.nodes);
      configurationDropped = true;
    }
    released.push(this.removedNodes.commit(to));
    const retired = released.flatMap((each) => each.retired);
    const spares = released.flatMap((each) => each.spares);
    // In a correct log, no entry retires a voter.
    if (retired.includes(this.id) && !this.configurations.includes(this.id)) this.#isRetired = true;
    if (spares.includes(this.id)) this.#ticking = this.#signedAsMember();
    return { configurationDropped, retired, spares };
  }

  /** Returns plain data from which the constructor makes the same log. */
  restoredState(hardState: HardState): RestoredState {
    return {
      hardState,
      viewHistory: this.history.starts,
      lastSeqno: this.#lastSeqno,
      commitSeqno: this.#commitSeqno,
      signatures: this.committable.all,
      configurations: this.configurations.all,
      removed: this.removedNodes.removed,
      secondEntries: this.removedNodes.entries,
      ...(this.#isRetired && { isRetired: true }),
      entryBytes: this.sizes.all,
    };
  }

  /**
   * Whether this node was a voter when some signature was appended, as far as the log still knows.
   */
  #signedAsMember(): boolean {
    // A node that is being removed was a voter. The others need it until the second entry.
    if (this.retirementPhase !== undefined) return true;
    const signatures = [...(this.#commitSeqno > 0 ? [this.#commitSeqno] : []), ...this.committable.all];
    return signatures.some((signature) => {
      const newestThen = this.configurations.all.findLast((configuration) => configuration.seqno <= signature);
      return newestThen?.nodes.includes(this.id) === true;
    });
  }
}
