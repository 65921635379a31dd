/**
 * Asks other nodes who belongs to the service, when this node has not heard from a primary for a
 * long time. It asks through the API for clients.
 *
 * The service may have removed this node while it was away, or replaced all the nodes that it
 * knows. Then no node that could tell it has a channel to it. The answers decide only which nodes
 * it opens channels to, and whether it stops for good.
 *
 * Anyone who has the key of one node can answer in its name. So this node stops only when a
 * majority says that it was removed. It took a majority to remove it, too. Nodes that joined later
 * do not count: anyone who has the directory of one node also has the service key, and can make any
 * number of them. So when most of the nodes before are gone, this node can only tell its operator.
 */
import type { NodeId } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import type { Outputs } from "../../../base/outputs.js";
import { isTakingPart } from "../../state/tables.js";

/** A node asks after this many `patienceMs` without a primary, and again after as many more. */
const SILENT_PATIENCES = 2;
/**
 * At most this many nodes are remembered. A service has 64 trusted nodes, and names the 512 that it
 * removed last.
 */
const TOLD_MAX = 1_024;

/**
 * This node has heard from no primary for a long time. Ask the nodes at these API addresses for
 * `GET /node/network`, over TLS that trusts only the service certificate. Hand in each answer as
 * `network`.
 */
export type InquireOutput = { readonly type: "inquire"; readonly addresses: readonly string[] };

export class Inquiry {
  readonly #id: NodeId;
  readonly #everyMs: number;
  /** The nodes that others have named, at the start and since, by id. */
  readonly #told = new Map<NodeId, NetworkNode>();
  /** The nodes that counted for majorities, as others had said at the start. */
  readonly #first: readonly NodeId[];
  /** The nodes that said that this one was removed. */
  readonly #witnesses = new Set<NodeId>();
  #hasDoubted = false;
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(id: NodeId, patienceMs: number, nodes: readonly NetworkNode[]) {
    this.#id = id;
    this.#everyMs = SILENT_PATIENCES * patienceMs;
    this.#learn(nodes);
    this.#first = nodes.flatMap((node) => (node.status === "trusted" && !node.spare ? [node.id] : []));
  }

  /** The nodes that take part, as far as others have said. */
  get told(): readonly NetworkNode[] {
    return [...this.#told.values()].filter(isTakingPart);
  }

  get waitUntilMs(): number {
    return this.#dueMs;
  }

  handlePrimary(isKnown: boolean, nowMs: number): void {
    if (isKnown) this.#dueMs = Number.POSITIVE_INFINITY;
    else this.#dueMs = Math.min(this.#dueMs, nowMs + this.#everyMs);
  }

  /** @returns whether to ask now. Then the next time is set. */
  takeDue(nowMs: number): boolean {
    if (nowMs < this.#dueMs) return false;
    this.#dueMs = nowMs + this.#everyMs;
    return true;
  }

  /** @param from - The node that answered, if TLS has proven its key. */
  handleNetwork(from: NodeId | undefined, nodes: readonly NetworkNode[]): void {
    this.#learn(nodes);
    const isWitness = nodes.some(({ id, retiredCommitted }) => id === this.#id && retiredCommitted === true);
    if (isWitness && from !== undefined && this.#witnesses.size < TOLD_MAX) this.#witnesses.add(from);
  }

  /**
   * Whether the service has removed this node and no longer needs it.
   * @param configured - The configuration in this node's log.
   * @param recorded - What this node's log says about this node.
   */
  wasRemoved(configured: readonly NodeId[], recorded: NetworkNode["status"] | undefined): boolean {
    // The log of a joiner begins with the configurations of long ago. They may be small, and others
    // may have the keys of their nodes. So it counts only once the joiner has read of its own vote.
    const isBehind = recorded === undefined || recorded === "pending";
    const voters = new Set(isBehind ? this.#first : configured);
    const isRecorded = recorded === "retired";
    if (isRecorded) voters.add(this.#id);
    const votes = [...voters].filter((id) => (id === this.#id ? isRecorded : this.#witnesses.has(id)));
    return votes.length > voters.size / 2;
  }

  /**
   * Asks all nodes that may know. If too few have said before that this node was removed, its
   * operator hears that once.
   * @param recorded - The node records in this node's log.
   */
  ask(recorded: readonly NetworkNode[], outputs: Outputs<InquireOutput>): void {
    if (!this.#hasDoubted && this.#witnesses.size > 0) {
      this.#hasDoubted = true;
      outputs.observe?.({ type: "removal-unconfirmed", by: [...this.#witnesses].sort() });
    }
    // Somebody else may have the key of a node that was removed.
    const ignored = new Set([
      this.#id,
      ...recorded.flatMap(({ id, retiredCommitted }) => (retiredCommitted ? id : [])),
    ]);
    const others = [...recorded, ...this.told].filter((node) => !ignored.has(node.id) && isTakingPart(node));
    const addresses = [...new Set(others.map(({ apiAddress }) => apiAddress))];
    if (addresses.length > 0) outputs.push({ type: "inquire", addresses });
  }

  /** A removed node stays removed, even if a node that is behind says otherwise later. */
  #learn(nodes: readonly NetworkNode[]): void {
    for (const node of nodes) {
      const known = this.#told.get(node.id);
      if (known === undefined ? this.#told.size < TOLD_MAX : known.retiredCommitted !== true) {
        this.#told.set(node.id, node);
      }
    }
  }
}

/**
 * Decides to which nodes this one opens channels.
 * @param recorded - The node records in this node's log. They count more than what others said.
 * @param told - The nodes that take part, as others said.
 */
export function peersOf(recorded: readonly NetworkNode[], told: readonly NetworkNode[]): NetworkNode[] {
  const gone = new Set(recorded.flatMap((node) => (isTakingPart(node) || node.status === "pending" ? [] : [node.id])));
  const peers = new Map(recorded.filter(isTakingPart).map((node) => [node.id, node]));
  // A node that catches up reads old records, in which its peers are not trusted yet. So it keeps a
  // node that others named, until its own records say that the node was removed.
  for (const node of told) {
    if (!gone.has(node.id) && !peers.has(node.id)) peers.set(node.id, node);
  }
  return [...peers.values()];
}
