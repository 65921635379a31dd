/** Says whether a service can commit a write now, as far as one of its nodes knows. */
import type { NetworkNode } from "../api/join.js";
import type { NodeState } from "../api/state.js";

export interface Standing {
  readonly canCommit: boolean;
  /** For people, without a full stop at the end. If the service cannot commit, it says why. */
  readonly reason: string;
  /** Trusted nodes from which this node should hear but does not. */
  readonly missing: readonly MissingNode[];
}

export interface MissingNode extends Pick<NetworkNode, "id" | "nodeAddress" | "spare"> {
  /** Time since the node's last message, or null if there was none. */
  readonly silentMs: number | null;
}

/** Says which node is missing, and since when. */
export function missingText({ id, nodeAddress, spare, silentMs }: MissingNode): string {
  const since = silentMs === null ? "never heard" : `silent for ${Math.floor(silentMs / 1_000)} s`;
  return `${id} at ${nodeAddress}, ${since}${spare ? ", a spare" : ""}`;
}

/** Whether a node is a member of the configuration, as far as clients can see. */
export function countsForMajorities({ status, spare }: Pick<NetworkNode, "status" | "spare">): boolean {
  return status === "trusted" && !spare;
}

/** A primary gets an answer from every other node several times within this time. */
export const SILENT_MS_MAX = 2_000;

/** This text follows the name of a node for which `awaitsRepair` holds. */
export const AWAITS_REPAIR = "waits for other nodes to repair its files";

/**
 * Whether a node cannot build its state from its damaged files. Such a node is `pending`, but needs
 * no ballot of the members.
 */
export function awaitsRepair({ phase, gap }: NodeState): boolean {
  return phase === "pending" && gap === true;
}

export function standingOf(state: NodeState): Standing {
  const { phase, role, primary, nodes, disk = "ok", gap, waitsFor } = state;
  if (phase !== "active" && phase !== "spare" && phase !== "retiring") {
    const why = awaitsRepair(state) ? AWAITS_REPAIR : `is ${phase}`;
    return { canCommit: false, reason: `unknown, because this node ${why}`, missing: [] };
  }
  const missing = missingNodes(state);
  const voters = nodes.filter(countsForMajorities);
  const all = voters.length;
  const connected = all - missing.filter(({ spare }) => !spare).length;
  if (2 * connected <= all) {
    const needed = Math.floor(all / 2) + 1;
    const reason = `no quorum: ${connected} of ${all} nodes connected. Writes need ${needed}`;
    return { canCommit: false, reason, missing };
  }
  if (primary === null) return { canCommit: false, reason: noPrimaryText(gap === true, connected < all), missing };
  if (role === "primary" && disk !== "ok") {
    const reason = `the disk of the primary is ${disk === "low" ? "nearly full" : "full"}, and no other node has taken over`;
    return { canCommit: false, reason, missing };
  }
  if (waitsFor !== undefined) {
    const level = voters.filter(({ id }) => !waitsFor.includes(id)).length;
    const reason = 2 * level > all ? "writes wait for nodes that are being added or removed" : waitingText(level, all);
    return { canCommit: false, reason, missing };
  }
  return { canCommit: true, reason: "can commit", missing };
}

/** @param level - How many of `all` voters are caught up. They are too few for a majority. */
export function waitingText(level: number, all: number): string {
  return `writes wait for a lagging node: ${levelText(level, all)}. Writes need ${Math.floor(all / 2) + 1}`;
}

export function levelText(level: number, all: number): string {
  return `${level} of ${all} nodes keep${level === 1 ? "s" : ""} up`;
}

/** A bare majority elects no primary if one of its nodes has a gap. */
function noPrimaryText(hasGap: boolean, isOneMissing: boolean): string {
  const choosing = "no primary yet: the nodes are choosing one";
  const noCopy = "If that lasts, no node has them. Put a good copy of the ledger back, or restore a backup";
  if (hasGap && !isOneMissing) return `no primary yet: this node may have lost entries. ${noCopy}`;
  if (hasGap) return "no primary yet: this node may have lost entries, so the choice may need all nodes";
  return isOneMissing ? `${choosing}. If that lasts, start the missing nodes` : choosing;
}

/**
 * A backup hears only from the primary, so it cannot miss anyone else. A primary that loses the
 * majority gives up its role.
 */
function missingNodes({ nodeId, role, primary, nodes, channels }: NodeState): readonly MissingNode[] {
  const silence = new Map(channels.map(({ peer, silentMs }) => [peer, silentMs]));
  const missing = nodes
    .filter(({ id, status }) => status === "trusted" && id !== nodeId)
    .map(({ id, nodeAddress, spare }) => ({
      id,
      nodeAddress,
      silentMs: silence.get(id) ?? null,
      ...(spare && { spare }),
    }))
    .filter(({ silentMs }) => silentMs === null || silentMs > SILENT_MS_MAX);
  const hearsPrimary = role !== "primary" && primary !== null && !missing.some(({ id }) => id === primary);
  return hearsPrimary ? [] : missing;
}
