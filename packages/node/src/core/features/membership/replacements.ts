/**
 * Lets a spare take the place of a voter that has been silent for long (docs/spec/node.md §2.7).
 * Only the primary does this, and only with nodes that members trust. The silent node stays in the
 * service as a spare. So nobody has to vote, and a node that was only cut off can return.
 *
 * Only a majority can lead a primary, so the smaller side of a broken network changes nothing. The
 * number of nodes that count stays the same, and one that answers takes the place of one that does
 * not. So the service can never lose its majority by this.
 */

import type { Store } from "@sealane/kv";
import { type NodeId, seqno, type TxId, type WriteSet } from "@sealane/wire";
import { NODE_DEFAULTS } from "../../../base/defaults.js";
import type { Happening } from "../../../base/events.js";
import type { Duty } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { patienceOf } from "../../state/config.js";
import { BEHIND_MAX } from "./admissions.js";
import { replaceVoter } from "./spares.js";

type Swap = Extract<Happening, { type: "replaced" }>;
type Parts = Pick<NodeParts, "config" | "log" | "outputs">;

export class Replacements implements Duty {
  readonly #parts: Parts;
  #lookedMs = Number.NEGATIVE_INFINITY;
  #lastTickMs = Number.NEGATIVE_INFINITY;
  /** Silence counts from here on: this node has been at work since then without a break. */
  #awakeSinceMs = 0;
  /** The node to replace, and since when that has been possible. */
  #due: { readonly node: NodeId; readonly sinceMs: number } | undefined;
  /** The last replacement, until it is committed. */
  #written: { readonly txId: TxId; readonly swap: Swap } | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** A primary has a tick with each heartbeat. */
  handleTick(nowMs: number): void {
    const { config, log, outputs } = this.#parts;
    if (nowMs - this.#lastTickMs > patienceOf(config.timing)) this.#awakeSinceMs = nowMs;
    this.#lastTickMs = nowMs;
    if (this.#written === undefined || log.replica.commitSeqno < this.#written.txId.seqno) return;
    // A later primary may have rolled the replacement back.
    if (log.replica.status(this.#written.txId) === "committed") outputs.observe?.(this.#written.swap);
    this.#written = undefined;
  }

  take(store: Store, _timeOfDay: number, nowMs: number): WriteSet {
    const { config, log } = this.#parts;
    const patienceMs = patienceOf(config.timing);
    const pauseMs = nowMs - this.#lookedMs;
    if (pauseMs < config.timing.heartbeatMs) return [];
    this.#lookedMs = nowMs;
    const swap = this.#possibleSwap(nowMs);
    const due = pauseMs <= patienceMs && this.#due?.node === swap?.node ? this.#due : undefined;
    this.#due = swap && (due ?? { node: swap.node, sinceMs: nowMs });
    // When a network heals, the spare may be heard a moment before the silent node.
    if (swap === undefined || due === undefined || nowMs - due.sinceMs < patienceMs) return [];
    this.#due = undefined;
    this.#written = { txId: { view: log.replica.view, seqno: seqno(log.replica.lastSeqno + 1) }, swap };
    const tx = store.begin();
    replaceVoter(tx, swap.node, swap.by);
    return tx.writeSet();
  }

  /** @returns the node that has been silent for longest, and the best spare. */
  #possibleSwap(nowMs: number): Swap | undefined {
    const { replica, state } = this.#parts.log;
    const spares = state.nodes.filter(({ spare }) => spare);
    const [current, next] = replica.configurations;
    // The last change must be complete. Until then, a majority may need the nodes before it.
    const isSettled = next === undefined && replica.removedNodes.length === 0;
    if (spares.length === 0 || current === undefined || !isSettled) return undefined;
    const { id: own, timing, replaceAfterMs = NODE_DEFAULTS.replaceAfterMs } = this.#parts.config;
    const answers = ({ lastAckMs }: { readonly lastAckMs: number }): boolean => nowMs - lastAckMs < patienceOf(timing);
    const voters = replica.peers.filter(({ node }) => current.nodes.includes(node));
    const answering = voters.filter(answers).length + Number(current.nodes.includes(own));
    if (answering <= current.nodes.length / 2) return undefined;
    const [silent] = [...voters].sort((a, b) => a.lastAckMs - b.lastAckMs);
    const [best] = replica.peers
      .filter((peer) => answers(peer) && replica.lastSeqno - peer.matchSeqno <= BEHIND_MAX)
      .filter(({ node }) => spares.some(({ id }) => id === node))
      .sort((a, b) => b.matchSeqno - a.matchSeqno);
    if (silent === undefined || answers(silent) || best === undefined) return undefined;
    const silentMs = nowMs - Math.max(silent.lastAckMs, this.#awakeSinceMs);
    return silentMs < replaceAfterMs ? undefined : { type: "replaced", node: silent.node, by: best.node, silentMs };
  }
}
