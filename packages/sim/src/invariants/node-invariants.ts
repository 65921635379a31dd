/** The invariants of docs/spec/consensus.md §15.1 that concern a single node. */
import { isSignature } from "../deprecated/entry.js";
import { fail, type Observed } from "./observed.js";

export function checkNode(node: Observed): void {
  checkTypes(node);
  checkRole(node);
  checkMonoLog(node);
  checkCommit(node);
  checkConfigurations(node);
  checkMembership(node);
  checkRetirements(node);
}

/** TypeInv, where TypeScript does not check it. The stored log also matches the replica's state. */
function checkTypes({ id, replica, log }: Observed): void {
  const { lastSeqno, commitSeqno, durableSeqno } = replica;
  if (log.length !== lastSeqno)
    fail("TypeInv", `${id} holds ${log.length} entries, but its last seqno is ${lastSeqno}`);
  if (commitSeqno > lastSeqno) fail("TypeInv", `${id}: commit beyond the end`);
  if (durableSeqno > lastSeqno) fail("TypeInv", `${id}: durable beyond the end`);
}

/**
 * NoLeaderBeforeInitialTerm, and the part of MembershipStateConsistentInv about roles. A learner
 * never leads. A node that is being removed may, until the second entry.
 */
function checkRole({ id, replica: { role, view, retirementPhase, configurations } }: Observed): void {
  if (role === "primary" && view < 2) fail("NoLeaderBeforeInitialTerm", `${id} leads view ${view}`);
  if (retirementPhase === "retired-committed" && (role === "candidate" || role === "primary")) {
    fail("MembershipStateConsistentInv", `${id} is ${role} and retired-committed`);
  }
  const learns = configurations.length > 0 && !configurations.some(({ nodes }) => nodes.includes(id));
  if (learns && retirementPhase === undefined && (role === "candidate" || role === "primary")) {
    fail("MembershipStateConsistentInv", `${id} is ${role} and a learner`);
  }
}

function checkMonoLog({ id, replica, log }: Observed): void {
  if (log.viewAt(log.length) > replica.view) fail("MonoLogInv", `${id}: entry above view ${replica.view}`);
  if (log.firstMisplaced !== undefined) fail("MonoLogInv", `${id} at ${log.firstMisplaced}`);
}

/** SignatureInv, CommitCommittableIndices. */
function checkCommit({ id, replica: { commitSeqno, lastCommittableSeqno }, log }: Observed): void {
  if (commitSeqno > 0 && !isSignature(log.at(commitSeqno) ?? {})) fail("SignatureInv", `${id} at ${commitSeqno}`);
  if (lastCommittableSeqno !== log.lastSignature) {
    fail("CommitCommittableIndices", `${id} says ${lastCommittableSeqno}, its log has ${log.lastSignature}`);
  }
}

/**
 * LogConfigurationConsistentInv. A configuration at seqno 0 comes from a test, not from an entry.
 */
function checkConfigurations({ id, replica, log }: Observed): void {
  const { configurations, commitSeqno } = replica;
  const [current, second] = configurations;
  if (replica.role === "none" || current === undefined) return;
  for (const { seqno, nodes } of configurations) {
    const named = [...(log.at(seqno)?.configuration ?? [])].sort();
    if (seqno > 0 && named.join() !== nodes.join()) {
      fail("LogConfigurationConsistentInv", `${id}: configuration at ${seqno}`);
    }
  }
  if (second !== undefined && commitSeqno >= second.seqno)
    fail("LogConfigurationConsistentInv", `${id}: the configuration at ${current.seqno} is not dropped`);
  // An entry with the same nodes as the newest configuration does not start a new one
  // (docs/spec/consensus.md §10.1).
  let newest = [...current.nodes].join();
  for (const { seqno, configuration = [] } of log.configurations) {
    if (seqno <= current.seqno) continue;
    const nodes = [...configuration].sort().join();
    if (nodes !== newest && !configurations.some((active) => active.seqno === seqno)) {
      fail("LogConfigurationConsistentInv", `${id}: the configuration at ${seqno} is not active`);
    }
    newest = nodes;
  }
}

function checkMembership({ id, replica, log }: Observed): void {
  const removed = log.removalOf(id);
  const { retirementPhase: phase, commitSeqno } = replica;
  const isLeaving = removed > 0 && removed <= log.length;
  const later = log.retirements.filter(({ seqno }) => seqno > removed && seqno <= commitSeqno);
  const isRetired = later.some(({ retired }) => retired?.includes(id) === true);
  const isSpare = later.some(({ spares }) => spares?.includes(id) === true);
  const consistent = {
    active: !isLeaving || isSpare,
    ordered: isLeaving && removed > log.lastSignature,
    signed: isLeaving && removed <= log.lastSignature,
    completed: isLeaving && removed <= commitSeqno && !isRetired && !isSpare,
    "retired-committed": removed <= commitSeqno && isRetired,
  }[phase ?? "active"];
  if (!consistent) fail("MembershipStateConsistentInv", `${id} is ${phase}, removed at ${removed}`);
}

/** RetiredCommittedInv, RetirementCompletedNotInConfigsInv. */
function checkRetirements({ id, replica, log }: Observed): void {
  for (const { seqno, retired = [], spares = [] } of log.retirements) {
    for (const node of [...retired, ...spares]) {
      const removed = log.removalOf(node, seqno);
      if (removed > replica.commitSeqno) {
        fail("RetiredCommittedInv", `${id}: the entry at ${seqno} names ${node}, removed at ${removed}`);
      }
    }
  }
  for (const node of replica.removedNodes) {
    if (replica.configurations.some(({ nodes }) => nodes.includes(node))) {
      fail("RetirementCompletedNotInConfigsInv", `${id} still has ${node} in a configuration`);
    }
  }
}
