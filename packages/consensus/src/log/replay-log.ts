/** Computes the state of a restarted replica from its stored entries. */

import { type NodeId, type Seqno, seqno } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { assert } from "../assert.js";
import type { Entry, HardState, RestoredState } from "../interface.js";
import { reaches } from "../votes.js";
import { Log } from "./log.js";

export interface ReplayOptions {
  readonly id: NodeId;
  readonly hardState: HardState;
  /**
   * A later commit seqno than that of the hard state, if the owner remembers one. It may be above
   * the last entry. But store it only after all earlier rollbacks are durable. Otherwise it could
   * make entries committed that the replica has rolled back.
   */
  readonly commitSeqno?: Seqno;
  /** All durable entries in order, from seqno 1 or from the one after `base`. */
  readonly entries: Iterable<Entry>;
  /** The state at a snapshot: what `replayLog` returns for the entries up to there. */
  readonly base?: RestoredState;
}

const KNOWN: Known<ReplayOptions> = { id: ANY, hardState: ANY, commitSeqno: ANY, entries: ANY, base: ANY };

/** Returns the state of a replica whose log has these entries, for `ReplicaOptions.restored`. */
export function replayLog(options: ReplayOptions): RestoredState {
  checkOptions("replayLog", options, KNOWN);
  const { id, hardState, commitSeqno, entries, base } = options;
  const replay = new LogReplay(id, base);
  for (const entry of entries) replay.handleEntry(entry);
  return replay.restoredState(hardState, commitSeqno);
}

/**
 * Like `replayLog`, for an owner that reads one entry at a time. A ledger can have millions of
 * entries, so this keeps only what a replica needs to know of them.
 *
 * The second entry of a removal is written only after the removal is committed. So a log with such
 * an entry proves that commit, even if `commitSeqno` is lower. This matters because the removed
 * nodes may be gone for ever. The replica must not wait for their votes.
 */
export class LogReplay {
  readonly #log: Log;
  /** The last commit that the entries prove. */
  #proven = seqno(0);

  /** @param base - The state at a snapshot. Default: the first entry is that of the log. */
  constructor(id: NodeId, base?: Omit<RestoredState, "hardState">) {
    this.#log = new Log(id, base);
  }

  /** @throws {Error} when the entries are not consecutive. That is a bug in the owner. */
  handleEntry(entry: Entry): void {
    const log = this.#log;
    assert(entry.view >= log.history.lastView, "views ascend in a log");
    if (entry.configuration !== undefined) log.configurations.add(entry.seqno, entry.configuration);
    log.append(entry);
    const { retired = [], spares = [] } = entry;
    const named = [...retired, ...spares];
    if (named.length > 0) this.#proven = seqno(Math.max(this.#proven, removalCommit(log, named)));
  }

  /** Call this once, after the last entry. @param commitSeqno - As in `ReplayOptions`. */
  restoredState(stored: HardState, commitSeqno: Seqno = seqno(0)): RestoredState {
    const log = this.#log;
    const hardState = withLostSignature(stored, log);
    const commit = log.committable.highestAtOrBelow(
      seqno(Math.max(this.#proven, commitSeqno, stored.commitSeqno ?? 0)),
    );
    if (commit !== undefined) log.commit(commit);
    // A crash can happen after an entry became durable but before its view did. The node had not
    // sent any message in that view yet, so nobody has its vote.
    const lastView = log.viewOf(log.lastSeqno);
    return log.restoredState(
      lastView > hardState.view ? { ...hardState, view: lastView, votedFor: undefined } : hardState,
    );
  }
}

/** A gap covers the signature that the hard state names, if the log lacks it. */
function withLostSignature(hardState: HardState, log: Log): HardState {
  const { gap, reconfiguredBy } = hardState;
  if (gap === undefined || reconfiguredBy === undefined) return hardState;
  if (reaches(log.lastCommittable, reconfiguredBy) || reaches(gap.had, reconfiguredBy)) return hardState;
  return { ...hardState, gap: { ...gap, had: reconfiguredBy } };
}

/** The signature that committed the removal of one of `nodes`, or 0 if the log does not show it. */
function removalCommit(log: Log, nodes: readonly NodeId[]): Seqno {
  const removal = log.configurations.all.findLast((configuration, index, all) =>
    nodes.some((node) => all[index - 1]?.nodes.includes(node) === true && !configuration.nodes.includes(node)),
  );
  return (removal && log.committable.firstAtOrAbove(removal.seqno)) ?? seqno(0);
}
