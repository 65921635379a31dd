/**
 * Which votes elect a candidate (docs/spec/consensus.md §9.4 and §9.11).
 *
 * Raft is safe because the majority that elects a primary overlaps the majority that has committed
 * an entry. The node that is in both refuses a candidate without that entry. A node with a gap can
 * no longer do that, so its votes have a mark, and count for less.
 */
import type { NodeId, TxId } from "@sealane/wire";
import type { RequestVoteResponse } from "@sealane/wire/messages";
import type { Configuration } from "./interface.js";
import { quorum } from "./log/configurations.js";

/** Undefined for the vote of a node without a gap. */
export type VoteMark = RequestVoteResponse["gap"];

/** Whether these granted votes elect a candidate in one configuration. */
export function elects({ nodes }: Configuration, votes: ReadonlyMap<NodeId, VoteMark>): boolean {
  const marks = nodes.filter((node) => votes.has(node)).map((node) => votes.get(node));
  const majority = quorum(nodes.length);
  if (marks.length < majority) return false;
  // With this many unmarked votes, each majority that committed an entry includes a voter that
  // still holds that entry.
  if (marks.filter((mark) => mark === undefined).length > nodes.length - majority) return true;
  // Otherwise all nodes must vote. Then no node holds more than the candidate, and it wins unless a
  // node knows that the candidate lacks a lost entry.
  return marks.length === nodes.length && !marks.includes("known");
}

/** Whether a log that ends with the signature `a` is at least as new as one that ends with `b`. */
export function reaches(a: TxId, b: TxId): boolean {
  return a.view > b.view || (a.view === b.view && a.seqno >= b.seqno);
}
