/**
 * Checks the invariants of docs/spec/consensus.md §15 on all nodes of a network, after each message
 * or tick. It remembers the primary of every view and all entries that were ever committed. It
 * looks only at nodes that have changed.
 */
import type { NodeId } from "@sealane/wire";
import { checkPair, checkTogether } from "./cluster-invariants.js";
import { checkNode } from "./node-invariants.js";
import { fail, type Observed } from "./observed.js";
import { ObservedLog } from "./observed-log.js";
import { checkStep, type Remembered, remember } from "./step-properties.js";
import { type StoredEntry, sameEntry } from "./stored-entry.js";

/** A commit seqno of a primary, and the primary's view. */
interface CommitPoint {
  readonly seqno: number;
  readonly view: number;
}

/** Each of these excuses a network from some checks (docs/spec/consensus.md §15). */
interface Circumstances {
  /** A NACK may lower `matchSeqno`. */
  readonly hasWindows?: boolean;
  /** Disks lose durable entries, so a majority need not hold what is committed. */
  readonly hasGaps?: boolean;
}

export class Invariants {
  /** The primary of each view. A view never has two, not even one after the other. */
  readonly #leaders = new Map<number, NodeId>();
  /** All entries that a node has ever committed. */
  readonly #committed = new ObservedLog();
  readonly #before = new Map<NodeId, Remembered>();
  /** For each node, the last entry that was compared with `#committed`. */
  readonly #compared = new Map<NodeId, number>();
  /** Invariant: both the seqnos and the views ascend. */
  readonly #commitPoints: CommitPoint[] = [];
  readonly #service: boolean;
  readonly #circumstances: Circumstances;
  #checks = 0;

  /**
   * @param start - With `fiat`, the nodes have a configuration that no entry contains. That breaks
   * the invariants of single nodes, so they are not checked.
   */
  constructor(start: "service" | "fiat" = "service", circumstances: Circumstances = {}) {
    this.#circumstances = circumstances;
    this.#service = start === "service";
  }

  get committed(): readonly StoredEntry[] {
    return this.#committed.entries;
  }

  /** The number of checks that found a change. */
  get checks(): number {
    return this.#checks;
  }

  /** Must be called when a node restarts, because it may have forgotten some of its state. */
  forget(node: NodeId): void {
    this.#before.delete(node);
    this.#compared.delete(node);
  }

  /** Whether a node has changed since its last check, in a way that matters to an invariant. */
  hasChanged({ id, replica, log }: Observed): boolean {
    const before = this.#before.get(id);
    return (
      before === undefined ||
      before.changes !== log.changes ||
      before.commitSeqno !== replica.commitSeqno ||
      before.view !== replica.view ||
      before.role !== replica.role ||
      before.votedFor !== replica.votedFor ||
      before.phase !== replica.retirementPhase ||
      before.lastSeqno !== replica.lastSeqno ||
      before.durableSeqno !== replica.durableSeqno
    );
  }

  /**
   * @param resting - Nodes that are down. Only their logs count.
   * @throws {InvariantError} with the invariant and the nodes.
   */
  check(nodes: readonly Observed[], resting: readonly Observed[] = []): void {
    const changed = nodes.filter((node) => this.hasChanged(node));
    if (changed.length === 0) return;
    this.#checks += 1;
    const { hasWindows = false, hasGaps = false } = this.#circumstances;
    for (const node of changed) {
      if (this.#service) checkNode(node);
      this.#checkCommitted(node);
      this.#checkLeader(node);
      const before = this.#before.get(node.id);
      if (before !== undefined) checkStep(before, node, hasWindows || hasGaps);
      this.#before.set(node.id, remember(node));
    }
    for (const node of nodes) this.#checkCompleteness(node);
    for (const a of changed) {
      for (const b of nodes) if (b !== a && (!changed.includes(b) || a.id < b.id)) checkPair(a, b);
      for (const b of resting) checkPair(a, b);
    }
    if (!hasGaps) checkTogether(nodes, resting);
  }

  /**
   * Checks LogInv for all entries that were ever committed. It compares each entry of a node once.
   * After that, it compares only a hash of all entries.
   */
  #checkCommitted({ id, replica: { commitSeqno }, log }: Observed): void {
    const known = this.#committed;
    for (let seqno = (this.#compared.get(id) ?? 0) + 1; seqno <= commitSeqno; seqno++) {
      const entry = log.at(seqno);
      if (entry === undefined) fail("CommittedLogAppendOnlyProp", `${id} lacks committed ${seqno}`);
      const before = known.at(seqno);
      if (before === undefined) known.append(entry);
      else if (!sameEntry(before, entry)) fail("LogInv", `${id} has ${text(entry)} at ${seqno}, not ${text(before)}`);
    }
    if (!log.holdsPrefix(known, commitSeqno))
      fail("LogInv", `${id} has changed one of its first ${commitSeqno} entries`);
    this.#compared.set(id, commitSeqno);
  }

  #checkLeader({ id, replica }: Observed): void {
    if (replica.role !== "primary") return;
    const leader = this.#leaders.get(replica.view) ?? id;
    if (leader !== id) fail("MoreThanOneLeaderInv", `${leader} and ${id} in view ${replica.view}`);
    this.#leaders.set(replica.view, id);
  }

  /** Checks LeaderCompletenessInv for all entries that were ever committed. */
  #checkCompleteness({ id, replica, log }: Observed): void {
    if (replica.role !== "primary") return;
    const { commitSeqno, view } = replica;
    const newest = this.#commitPoints.at(-1);
    if (log.viewAt(commitSeqno) === view && commitSeqno > (newest?.seqno ?? 0) && view >= (newest?.view ?? 0)) {
      this.#commitPoints.push({ seqno: commitSeqno, view });
    }
    // The newest of these commit points covers the entries of all earlier ones.
    const point = this.#commitPoints.findLast((each) => each.view <= view);
    if (point === undefined || log.holdsPrefix(this.#committed, point.seqno)) return;
    fail(
      "LeaderCompletenessInv",
      `primary ${id} lacks some of the first ${point.seqno} entries, committed in view ${point.view}`,
    );
  }
}

function text(entry: StoredEntry): string {
  return `${entry.view}.${entry.seqno} ${entry.data}`;
}
