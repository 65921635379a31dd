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
import { heldOnlyBy } from "@sealane/wire/api";
import { NODE_DEFAULTS } from "../../../base/defaults.js";
import type { Happening } from "../../../base/events.js";
import type { Holdings } from "../../log/holdings.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { patienceOf } from "../../state/config.js";
import { BEHIND_MAX } from "./admissions.js";
import { replaceVoter } from "./spares.js";

type Swap = Extract<Happening, { type: "replaced" }>;

export function replacementsOf(
  { config, log, outputs }: Pick<NodeParts, "config" | "log" | "outputs">,
  holdings: Holdings,
) {
  const { id: own, timing, replaceAfterMs = NODE_DEFAULTS.replaceAfterMs } = config;
  const patienceMs = patienceOf(timing);
  let lookedMs = Number.NEGATIVE_INFINITY;
  let lastTickMs = Number.NEGATIVE_INFINITY;
  /** Silence counts from here on: this node has been at work since then without a break. */
  let awakeSinceMs = 0;
  /** The node to replace, and since when that has been possible. */
  let planned: { readonly node: NodeId; readonly sinceMs: number } | undefined;
  /** The last replacement, until it is committed. */
  let written: { readonly txId: TxId; readonly swap: Swap } | undefined;

  /** A primary has a tick with each heartbeat. */
  function handleTick(nowMs: number): void {
    if (nowMs - lastTickMs > patienceMs) awakeSinceMs = nowMs;
    lastTickMs = nowMs;
    if (written === undefined || log.replica.commitSeqno < written.txId.seqno) return;
    // A later primary may have rolled the replacement back.
    if (log.replica.status(written.txId) === "committed") {
      const heldOnly = heldOnlyBy(holdings.state(nowMs), written.swap.node, written.txId.seqno - 1);
      outputs.observe?.({ ...written.swap, ...(heldOnly && { heldOnly }) });
    }
    written = undefined;
  }

  function take(store: Store, _timeOfDay: number, nowMs: number): WriteSet {
    const pauseMs = nowMs - lookedMs;
    if (pauseMs < timing.heartbeatMs) return [];
    lookedMs = nowMs;
    const swap = possibleSwap(nowMs);
    const due = pauseMs <= patienceMs && planned?.node === swap?.node ? planned : undefined;
    planned = swap && (due ?? { node: swap.node, sinceMs: nowMs });
    // When a network heals, the spare may be heard a moment before the silent node.
    if (swap === undefined || due === undefined || nowMs - due.sinceMs < patienceMs) return [];
    planned = undefined;
    written = { txId: { view: log.replica.view, seqno: seqno(log.replica.lastSeqno + 1) }, swap };
    const tx = store.begin();
    replaceVoter(tx, swap.node, swap.by);
    return tx.writeSet();
  }

  /** @returns the node that has been silent for longest, and the best spare. */
  function possibleSwap(nowMs: number): Swap | undefined {
    const { replica, state } = log;
    const spares = state.nodes.filter(({ spare }) => spare);
    const [current, next] = replica.configurations;
    // The last change must be complete. Until then, a majority may need the nodes before it.
    const isSettled = next === undefined && replica.removedNodes.length === 0;
    if (spares.length === 0 || current === undefined || !isSettled) return undefined;
    const answers = ({ lastAckMs }: { readonly lastAckMs: number }): boolean => nowMs - lastAckMs < patienceMs;
    const voters = replica.peers.filter(({ node }) => current.nodes.includes(node));
    const answering = voters.filter(answers).length + Number(current.nodes.includes(own));
    if (answering <= current.nodes.length / 2) return undefined;
    const [silent] = [...voters].sort((a, b) => a.lastAckMs - b.lastAckMs);
    const [best] = replica.peers
      .filter((peer) => answers(peer) && replica.lastSeqno - peer.matchSeqno <= BEHIND_MAX)
      .filter(({ node }) => spares.some(({ id }) => id === node))
      .sort((a, b) => b.matchSeqno - a.matchSeqno);
    if (silent === undefined || answers(silent) || best === undefined) return undefined;
    const silentMs = nowMs - Math.max(silent.lastAckMs, awakeSinceMs);
    return silentMs < replaceAfterMs ? undefined : { type: "replaced", node: silent.node, by: best.node, silentMs };
  }

  return { take, handleTick };
}
