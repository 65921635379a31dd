/** The properties of docs/spec/consensus.md §15.2: how a node may change in one step. */
import type { Role } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";
import { fail, type Observed } from "./observed.js";

/** The state of a node before a step. */
export interface Remembered {
  readonly view: number;
  readonly votedFor: NodeId | undefined;
  readonly lastSeqno: number;
  readonly durableSeqno: number;
  readonly commitSeqno: number;
  readonly role: Role;
  readonly phase: string | undefined;
  /** `ObservedLog.changes`. */
  readonly changes: number;
  readonly length: number;
  readonly lastSignature: number;
  /** Hashes of the log up to the commit seqno, up to the last signature, and up to its end. */
  readonly committed: number | undefined;
  readonly signed: number | undefined;
  readonly all: number | undefined;
  readonly matches: ReadonlyMap<NodeId, number>;
}

export function remember({ replica, log }: Observed): Remembered {
  return {
    view: replica.view,
    votedFor: replica.votedFor,
    lastSeqno: replica.lastSeqno,
    durableSeqno: replica.durableSeqno,
    commitSeqno: replica.commitSeqno,
    role: replica.role,
    phase: replica.retirementPhase,
    changes: log.changes,
    length: log.length,
    lastSignature: log.lastSignature,
    committed: log.prefixHash(replica.commitSeqno),
    signed: log.prefixHash(log.lastSignature),
    all: log.prefixHash(log.length),
    matches: new Map(replica.peers.map((peer) => [peer.node, peer.matchSeqno])),
  };
}

export function checkStep(before: Remembered, node: Observed, matchesMayFall = false): void {
  const { id, replica, log } = node;
  if (replica.commitSeqno < before.commitSeqno) fail("MonotonicCommitIndexProp", id);
  if (replica.view < before.view) fail("MonotonicTermProp", id);
  if (log.prefixHash(before.commitSeqno) !== before.committed) fail("CommittedLogAppendOnlyProp", id);
  if (before.phase === "retired-committed" && replica.retirementPhase !== before.phase) {
    fail("MembershipStateTransitionsProp", `${id} is ${replica.retirementPhase} again`);
  }
  if (before.role === "none" && replica.role === "none" && replica.retirementPhase === undefined) {
    const voter = replica.configurations.some(({ nodes, seqno }) => seqno > 0 && nodes.includes(id));
    if (voter) fail("PendingBecomesFollowerProp", id);
  }
  checkLogChange(before, node);
  if (before.role === "primary" && replica.role === "primary" && before.view === replica.view)
    checkPrimary(before, node, matchesMayFall);
}

/**
 * PermittedLogChangesProp. A node that changes its role more than once is judged by the last role.
 */
function checkLogChange(before: Remembered, { id, replica, log }: Observed): void {
  if (log.prefixHash(log.length) === before.all && log.length === before.length) return;
  if (replica.role === "none" || replica.role === "backup") return;
  if (replica.role === "primary") {
    const [kept, prefix] =
      before.role === "primary" ? [before.length, before.all] : [before.lastSignature, before.signed];
    if (log.prefixHash(kept) !== prefix) fail("PermittedLogChangesProp", `primary ${id} changed its log`);
    // One turn can contain several steps, so a new primary may have written entries of its view.
    const isOwn = log.length === kept || log.viewAt(kept + 1) === replica.view;
    if (before.role !== "primary" && before.commitSeqno > 0 && !isOwn) {
      fail("PermittedLogChangesProp", `new primary ${id} has ${log.length}, not ${kept}`);
    }
  } else if (before.role === replica.role) fail("PermittedLogChangesProp", `${replica.role} ${id} changed its log`);
}

/** MonotonicMatchIndexProp and NeverCommitEntryPrevTermsProp, while a node stays primary. */
function checkPrimary(before: Remembered, { id, replica, log }: Observed, matchesMayFall: boolean): void {
  for (const { node, matchSeqno } of matchesMayFall ? [] : replica.peers) {
    if (matchSeqno < (before.matches.get(node) ?? 0)) fail("MonotonicMatchIndexProp", `${id} of ${node}`);
  }
  if (replica.commitSeqno > before.commitSeqno && log.viewAt(replica.commitSeqno) !== replica.view) {
    fail("NeverCommitEntryPrevTermsProp", `${id} at ${replica.commitSeqno}`);
  }
}

/**
 * StateTransitionsProp. The start of a service and a transfer of the primary's role add some
 * transitions (docs/spec/consensus.md §14 and §18).
 */
const NEXT_ROLES: Readonly<Record<Role, readonly Role[]>> = {
  none: ["none", "backup", "pre-vote-candidate", "candidate", "primary"],
  backup: ["none", "backup", "pre-vote-candidate", "candidate"],
  "pre-vote-candidate": ["backup", "pre-vote-candidate", "candidate"],
  candidate: ["backup", "pre-vote-candidate", "candidate", "primary"],
  primary: ["none", "backup", "candidate", "primary"],
};

/** Must be called for every change of a replica's role, even within one step. */
export function checkRoleChange(id: NodeId, before: Role, after: Role, phase: string | undefined): void {
  if (!NEXT_ROLES[before].includes(after)) fail("StateTransitionsProp", `${id}: ${before} to ${after}`);
  if (after === "none" && before !== "none" && phase !== "retired-committed") {
    fail("StateTransitionsProp", `${id}: ${before} to none, and not retired`);
  }
}
