/** Says whether a service can commit and can lose a node, if late nodes count too. */
import type { LateNode } from "./lag-watch.js";
import { countsForMajorities, type Standing, standingOf } from "./standing.js";
import type { NodeState } from "./state.js";

export interface Soundness extends Standing {
  /** False if the service cannot commit, or if missing or late nodes leave it none to spare. */
  readonly isHealthy: boolean;
}

/** A late node confirms no new entry, so it helps a majority as little as a missing one. */
export function soundnessOf(state: NodeState, late: readonly LateNode[] = []): Soundness {
  const standing = standingOf(state);
  if (!standing.canCommit) return { ...standing, isHealthy: false };
  const voters = state.nodes.filter(countsForMajorities);
  const weak = new Set([...standing.missing, ...late].map(({ id }) => id));
  const level = voters.filter(({ id }) => !weak.has(id)).length;
  if (level === voters.length) return { ...standing, isHealthy: true };
  const needed = Math.floor(voters.length / 2) + 1;
  const count = `${level} of ${voters.length} nodes keep${level === 1 ? "s" : ""} up`;
  // What a backup knows of late nodes may be some seconds old.
  if (level < needed && state.role === "primary") {
    const reason = `writes wait for a late node: ${count}. Writes need ${needed}`;
    return { ...standing, canCommit: false, isHealthy: false, reason };
  }
  const isHealthy = level > needed;
  const reason = isHealthy ? `can commit, but only ${count}` : `can commit, but has no node to spare: ${count}`;
  return { ...standing, isHealthy, reason };
}
