/**
 * Spares are trusted nodes that follow the log, but count for no majority. When a voter has been
 * silent for long, the primary lets a spare take its place (`replacements.ts`). The silent node
 * becomes a spare, so it can return (docs/spec/node.md §2.7).
 *
 * A voter that becomes a spare first leaves the configuration. Its record changes only with the
 * second entry of the removal, because a majority may need the node until then
 * (docs/spec/consensus.md §11.3).
 */

import type { Transaction } from "@sealane/kv";
import type { NodeId } from "@sealane/wire";
import { conflict, overloaded } from "../../../base/errors.js";
import { formatsIn, SINGLE } from "../../../base/tables.js";
import { FORMATS_WITH_LEARNERS } from "../../state/formats.js";
import { configuration, type NodeInfo, nodeInfos, participationOf, votersIn } from "../../state/tables.js";

/**
 * Checks whether members can make a node a spare now.
 * @throws RequestError `conflict`, `overloaded`.
 */
export function assertMayBeSpare(tx: Transaction, id: NodeId, info: NodeInfo): void {
  if (formatsIn(tx) < FORMATS_WITH_LEARNERS) {
    throw conflict(
      `This service uses formats ${formatsIn(tx)}, which have no spares. Upgrade all nodes, and cast this ballot when ` +
        `\`sealane status\` shows formats ${FORMATS_WITH_LEARNERS}.`,
    );
  }
  if (participationOf(tx, id, info) === "voter" && !info.joined) throw overloaded("This node has not caught up yet.");
}

/**
 * Makes a trusted node a spare, or lets it leave the configuration to become one. A node that is
 * leaving already becomes a spare with the second entry of its removal. If its record said so
 * earlier, a restarted node would take that for proof that the removal is committed (`LogReplay`).
 */
export function keepAsSpare(tx: Transaction, id: NodeId, info: NodeInfo): void {
  const part = participationOf(tx, id, info);
  if (part === "voter") leaveConfiguration(tx, id);
  else if (part !== "leaving") tx.map(nodeInfos).put(id, { ...info, status: "Trusted", spare: true });
}

/** Lets a spare take the place of a voter, which leaves the configuration to become a spare. */
export function replaceVoter(tx: Transaction, voter: NodeId, spare: NodeId): void {
  const info = tx.map(nodeInfos).get(spare);
  if (info === undefined) return;
  const { spare: _, ...counting } = info;
  tx.map(nodeInfos).put(spare, counting);
  leaveConfiguration(tx, voter, spare);
}

/** @param successor - Takes the place of the node in the same entry. */
export function leaveConfiguration(tx: Transaction, id: NodeId, ...successor: readonly NodeId[]): void {
  const nodes = votersIn(tx);
  tx.map(configuration).put(SINGLE, { nodes: [...nodes.filter((node) => node !== id), ...successor].sort() });
}
