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

type Votes = ReadonlyMap<NodeId, VoteMark>;

/** Whether these granted votes elect a candidate in one configuration. */
export function elects(configuration: Configuration, votes: Votes): boolean {
  const { nodes } = configuration;
  const marks = marksIn(configuration, votes);
  if (marks.length < quorum(nodes.length)) return false;
  if (rulesOutLoss(configuration, votes)) return true;
  // Otherwise all nodes must vote. Then no node holds more than the candidate, and it wins unless a
  // node knows that the candidate lacks a lost entry.
  return marks.length === nodes.length && !marks.includes("known");
}

/** Whether each majority that has committed an entry includes a voter that still holds it. */
export function rulesOutLoss(configuration: Configuration, votes: Votes): boolean {
  const { length } = configuration.nodes;
  const marks = marksIn(configuration, votes);
  return marks.filter((mark) => mark === undefined).length > length - quorum(length);
}

function marksIn({ nodes }: Configuration, votes: Votes): VoteMark[] {
  return nodes.filter((node) => votes.has(node)).map((node) => votes.get(node));
}

/** Whether a log that ends with the signature `a` is at least as new as one that ends with `b`. */
export function reaches(a: TxId, b: TxId): boolean {
  return a.view > b.view || (a.view === b.view && a.seqno >= b.seqno);
}
