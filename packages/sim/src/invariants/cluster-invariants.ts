/** The invariants of docs/spec/consensus.md §15.1 that concern more than one node. */
import { fail, type Observed } from "./observed.js";

/** Checks the invariants that concern two nodes. */
export function checkPair(a: Observed, b: Observed): void {
  checkLogMatching(a, b);
  checkLogs(a, b);
  checkOneLeader(a, b);
  for (const [leader, other] of [[a, b] as const, [b, a] as const]) {
    if (leader.replica.role !== "primary") continue;
    checkElectionSafety(leader, other);
    checkLeaderCompleteness(leader, other);
  }
}

/**
 * Checks the invariants that concern all nodes.
 * @param resting - Nodes that are down. Only their logs count.
 */
export function checkTogether(nodes: readonly Observed[], resting: readonly Observed[] = []): void {
  const all = resting.length === 0 ? nodes : [...nodes, ...resting];
  for (const node of nodes) {
    checkQuorumLog(node, all);
    if (node.replica.role === "candidate") checkCandidate(node, all);
  }
  checkReplication(all);
}

/**
 * LogMatchingInv: if two logs have the same view at a seqno, they are equal up to that seqno. It is
 * enough to check the last such seqno.
 */
function checkLogMatching(a: Observed, b: Observed): void {
  let seqno = Math.min(a.log.length, b.log.length);
  while (seqno > 0 && a.log.viewAt(seqno) !== b.log.viewAt(seqno)) seqno -= 1;
  if (!a.log.holdsPrefix(b.log, seqno))
    fail("LogMatchingInv", `${a.id} and ${b.id} differ within their first ${seqno} entries`);
}

/** LogInv: of two committed logs, one is the start of the other. */
function checkLogs(a: Observed, b: Observed): void {
  const common = Math.min(a.replica.commitSeqno, b.replica.commitSeqno);
  if (!a.log.holdsPrefix(b.log, common))
    fail("LogInv", `${a.id} and ${b.id} differ within their first ${common} entries`);
}

function checkOneLeader(a: Observed, b: Observed): void {
  if (a.replica.role !== "primary" || b.replica.role !== "primary" || a.replica.view !== b.replica.view) return;
  fail("MoreThanOneLeaderInv", `${a.id} and ${b.id} in ${a.replica.view}`);
}

/** ElectionSafetyInv: no log has a later entry of a primary's view than the primary's own log. */
function checkElectionSafety(leader: Observed, other: Observed): void {
  const { view } = leader.replica;
  if (other.log.lastOf(view) > leader.log.lastOf(view))
    fail("ElectionSafetyInv", `${other.id} is ahead of primary ${leader.id}`);
}

/**
 * LeaderCompletenessInv: a primary has all entries that were committed in its view or an earlier
 * one.
 *
 * The view of the entries says nothing about that. In figure 8 of the Raft paper, old entries are
 * committed in a later view, and a primary of a view in between never had them. A backup may learn
 * of only a part of that commit, which ends with an old signature. So the commit of a node in a
 * later view proves nothing here. `Invariants` checks it by the view in which it was made.
 */
function checkLeaderCompleteness(leader: Observed, { id, replica, log }: Observed): void {
  const { commitSeqno } = replica;
  if (Math.max(replica.view, log.viewAt(commitSeqno)) > leader.replica.view) return;
  if (!leader.log.holdsPrefix(log, commitSeqno)) {
    fail("LeaderCompletenessInv", `primary ${leader.id} lacks part of ${commitSeqno}, committed on ${id}`);
  }
}

/**
 * QuorumLogInv: every quorum of the current configuration has a node with all committed entries. So
 * the nodes without them are not a majority.
 */
function checkQuorumLog({ id, replica, log }: Observed, nodes: readonly Observed[]): void {
  const current = replica.configurations[0];
  if (current === undefined) return;
  const lacking = current.nodes.filter((voter) => {
    const holder = nodes.find((node) => node.id === voter);
    return holder === undefined || !holder.log.holdsPrefix(log, replica.commitSeqno);
  });
  if (lacking.length > current.nodes.length / 2) fail("QuorumLogInv", `${id}, commit ${replica.commitSeqno}`);
}

/** CandidateTermNotInLogInv: no log has an entry of a view in which a candidate can still win. */
function checkCandidate({ id, replica }: Observed, nodes: readonly Observed[]): void {
  const electable = replica.configurations.every((configuration) => {
    const supporters = configuration.nodes.filter((voter) =>
      nodes.some((node) => node.id === voter && node.replica.view === replica.view && node.replica.votedFor === id),
    );
    return supporters.length > configuration.nodes.length / 2;
  });
  if (!electable) return;
  const holder = nodes.find(({ log }) => log.lastOf(replica.view) > 0);
  if (holder !== undefined) fail("CandidateTermNotInLogInv", `${holder.id} holds an entry of candidate ${id}`);
}

/** ReplicationInv: a majority of the last committed configuration holds all committed entries. */
function checkReplication(nodes: readonly Observed[]): void {
  const [first] = nodes;
  if (first === undefined) return;
  const greatest = nodes.reduce(
    (best, node) => (node.replica.commitSeqno > best.replica.commitSeqno ? node : best),
    first,
  );
  const { id, replica, log } = greatest;
  const committed = log.configurations.findLast(({ seqno }) => seqno <= replica.commitSeqno);
  const voters = committed?.configuration ?? [];
  const holders = nodes.filter((node) => voters.includes(node.id) && node.log.holdsPrefix(log, replica.commitSeqno));
  if (voters.length > 0 && holders.length <= voters.length / 2) {
    fail("ReplicationInv", `commit ${replica.commitSeqno} of ${id}`);
  }
}
