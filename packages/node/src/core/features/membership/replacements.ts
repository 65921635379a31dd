/**
 * Lets a spare take the place of a member that has been silent for long (docs/spec/node.md §2.7).
 * Only the primary does this, and only with nodes that members trust. The silent node stays in the
 * service as a spare. So nobody has to vote, and a node that was only cut off can return.
 *
 * Only a majority can lead a primary, so the smaller side of a broken network changes nothing. The
 * number of nodes that count stays the same, and one that answers takes the place of one that does
 * not. So the service can never lose its majority by this.
 */
import type { NodeId, TxId } from "@sealane/wire";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import type { CoreConfig } from "../../state/config.js";
import { BEHIND_MAX } from "./joined-nodes.js";
import { replaceMember } from "./spares.js";

/** Longer than a machine needs to start again. CockroachDB waits as long for a silent node. */
export const REPLACE_AFTER_MS = 300_000;

/** A spare has taken the place of a silent node. That is committed. */
export interface ReplacedOutput {
  readonly type: "replaced";
  readonly node: NodeId;
  readonly by: NodeId;
  readonly silentMs: number;
}

export class Replacements {
  readonly #config: Pick<CoreConfig, "id" | "timing" | "replaceAfterMs">;
  readonly #log: ReplicatedLog;
  #lastTickMs = Number.NEGATIVE_INFINITY;
  /** Silence counts from here on: this node has been at work since then without a break. */
  #awakeSinceMs = 0;
  /** The node to replace, and since when that has been possible. */
  #due: { readonly node: NodeId; readonly sinceMs: number } | undefined;
  /** The last replacement, until it is committed. */
  #written: { readonly txId: TxId; readonly output: ReplacedOutput } | undefined;

  constructor(config: Pick<CoreConfig, "id" | "timing" | "replaceAfterMs">, log: ReplicatedLog) {
    this.#config = config;
    this.#log = log;
  }

  /** Call this in every tick. A primary has one with each heartbeat. */
  handleTick(nowMs: number): ReplacedOutput | undefined {
    const { electionTimeoutMs } = this.#config.timing;
    if (nowMs - this.#lastTickMs > electionTimeoutMs) this.#awakeSinceMs = nowMs;
    this.#lastTickMs = nowMs;
    const swap = this.#possibleSwap(nowMs);
    if (swap === undefined) this.#due = undefined;
    else if (this.#due?.node !== swap.node) this.#due = { node: swap.node, sinceMs: nowMs };
    // When a network heals, the spare may be heard a moment before the silent node.
    else if (nowMs - this.#due.sinceMs >= electionTimeoutMs) this.#replace(swap, nowMs);
    return this.#takeCommitted();
  }

  /** @returns the node that has been silent for longest, and the best spare. */
  #possibleSwap(nowMs: number): ReplacedOutput | undefined {
    const { replica, standing, state } = this.#log;
    if (standing.role !== "primary" || this.#log.refusesWrites) return undefined;
    const spares = state.nodes.filter(({ spare }) => spare);
    const [current, next] = replica.configurations;
    // The last change must be complete. Until then, a majority may need the nodes before it.
    const isSettled = next === undefined && replica.removedNodes.length === 0;
    if (spares.length === 0 || current === undefined || !isSettled) return undefined;
    const { id: own, timing, replaceAfterMs = REPLACE_AFTER_MS } = this.#config;
    const answers = ({ lastAckMs }: { readonly lastAckMs: number }): boolean =>
      nowMs - lastAckMs < timing.electionTimeoutMs;
    const members = replica.peers.filter(({ node }) => current.nodes.includes(node));
    const answering = members.filter(answers).length + Number(current.nodes.includes(own));
    if (answering <= current.nodes.length / 2) return undefined;
    const [silent] = [...members].sort((a, b) => a.lastAckMs - b.lastAckMs);
    const [best] = replica.peers
      .filter((peer) => answers(peer) && replica.lastSeqno - peer.matchSeqno <= BEHIND_MAX)
      .filter(({ node }) => spares.some(({ id }) => id === node))
      .sort((a, b) => b.matchSeqno - a.matchSeqno);
    if (silent === undefined || answers(silent) || best === undefined) return undefined;
    const silentMs = nowMs - Math.max(silent.lastAckMs, this.#awakeSinceMs);
    return silentMs < replaceAfterMs ? undefined : { type: "replaced", node: silent.node, by: best.node, silentMs };
  }

  #replace(output: ReplacedOutput, nowMs: number): void {
    const tx = this.#log.store.begin();
    replaceMember(tx, output.node, output.by);
    this.#written = { txId: this.#log.append(tx.writeSet(), nowMs), output };
    this.#due = undefined;
  }

  /** A later primary may have rolled the replacement back. */
  #takeCommitted(): ReplacedOutput | undefined {
    const { replica } = this.#log;
    const written = this.#written;
    if (written === undefined || replica.commitSeqno < written.txId.seqno) return undefined;
    this.#written = undefined;
    return replica.status(written.txId) === "committed" ? written.output : undefined;
  }
}
