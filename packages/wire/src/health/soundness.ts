/**
 * Says whether a service can commit and can lose a node, taking into account the nodes that lag or
 * cannot lead.
 */

import type { NodeState } from "../api/state.js";
import { type UpgradeState, unableToLead } from "../api/upgrade.js";
import type { LateNode } from "./lag-watch.js";
import { countsForMajorities, levelText, type Standing, standingOf, waitingText } from "./standing.js";

export interface Soundness extends Standing {
  /** False if the service cannot commit, or has no node to spare that keeps up and can lead. */
  readonly isHealthy: boolean;
}

/** A node whose application does not fit the ledger confirms entries, but runs no request. */
export function soundnessOf(state: NodeState, late: readonly LateNode[] = [], upgrade?: UpgradeState): Soundness {
  const soundness = withLateNodes(state, late);
  const unable = unableToLead(upgrade);
  const voters = state.nodes.filter(countsForMajorities);
  const able = voters.filter(({ id }) => !unable.includes(id));
  if (!soundness.canCommit || able.length === voters.length) return soundness;
  if (unable.some((id) => id === state.primary)) {
    const reason = "the application of the primary does not fit the ledger, and no other node has taken over";
    return { ...soundness, canCommit: false, isHealthy: false, reason };
  }
  const weak = [...soundness.missing, ...late];
  const count = able.filter((node) => !weak.some(({ id }) => id === node.id)).length;
  const reason = `can commit, but only ${count} of ${voters.length} nodes can lead`;
  return { ...soundness, isHealthy: count > Math.floor(voters.length / 2) + 1, reason };
}

/** A lagging node confirms no new entry, so it helps a majority as little as a missing one. */
function withLateNodes(state: NodeState, late: readonly LateNode[]): Soundness {
  const standing = standingOf(state);
  if (!standing.canCommit) return { ...standing, isHealthy: false };
  const voters = state.nodes.filter(countsForMajorities);
  const weak = new Set([...standing.missing, ...late].map(({ id }) => id));
  const level = voters.filter(({ id }) => !weak.has(id)).length;
  if (level === voters.length) return { ...standing, isHealthy: true };
  const needed = Math.floor(voters.length / 2) + 1;
  const count = levelText(level, voters.length);
  // What a backup knows of lagging nodes may be some seconds old.
  if (level < needed && state.role === "primary") {
    const reason = waitingText(level, voters.length);
    return { ...standing, canCommit: false, isHealthy: false, reason };
  }
  const isHealthy = level > needed;
  const reason = isHealthy ? `can commit, but only ${count}` : `can commit, but has no node to spare: ${count}`;
  return { ...standing, isHealthy, reason };
}
