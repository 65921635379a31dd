/** Decides from what the nodes say whether writes commit. It does no I/O. */
import { parseTxId, safeText } from "@sealane/wire";
import {
  countsForMajorities,
  firstHeld,
  type Holding,
  heldOnlyBy,
  moreThanHalf,
  type NetworkNode,
  type NodeState,
  type PastState,
  SILENT_MS_MAX,
  type UpgradeState,
} from "@sealane/wire/api";
import {
  AWAITS_REPAIR,
  awaitsRepair,
  damageText,
  failingDiskText,
  hasFailingDisk,
  type LateNode,
  lagText,
  repairAdvice,
  soundnessOf,
  unableToLead,
} from "@sealane/wire/internal";
import type * as views from "../views.js";
import { asSentence } from "./problems.js";

/** A healthy service commits an entry within milliseconds. */
export const STALLED_MS = 10_000;

export interface Seen {
  /** The nodes that have answered. There is at least one. */
  readonly states: readonly [NodeState, ...NodeState[]];
  /** Whether a majority has just confirmed the primary, for a read. */
  readonly isConfirmed: boolean;
  /** For how long the primary has had entries without committing any. */
  readonly stalledMs: number;
  readonly upgrade: UpgradeState | undefined;
  /** Nodes of 0.3.0 do not say which entries they hold. */
  readonly past?: PastState | undefined;
  readonly late?: readonly LateNode[] | undefined;
}

type Verdict = Pick<views.Health, "state" | "text" | "detail">;

/** The node that knows most: the primary of the latest view, if it answers. */
export function bestOf([first, ...others]: Seen["states"]): NodeState {
  const rank = ({ phase, view, role, committed }: NodeState) => [
    Number(["active", "spare", "retiring"].includes(phase)),
    Number(role === "primary"),
    view,
    parseTxId(committed).seqno,
  ];
  const isBetter = (a: NodeState, b: NodeState) =>
    (rank(a)
      .map((value, at) => value - (rank(b)[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0) > 0;
  return others.reduce((best, state) => (isBetter(state, best) ? state : best), first);
}

export function healthOf(seen: Seen): views.Health {
  const best = bestOf(seen.states);
  const listed = best.nodes.filter(({ retiredCommitted }) => retiredCommitted !== true);
  const nodes = listed.map((node) => nodeOf(node, best, seen));
  const voters = nodes.filter((_, at) => listed[at] !== undefined && countsForMajorities(listed[at]));
  return {
    ...withPast(verdictOf(best, voters, seen), seen.past),
    nodes,
    committed: best.committed,
    warnings: [...migrationWarnings(seen), ...pastWarnings(seen.past, nodes, parseTxId(best.committed).seqno)],
  };
}

export function migrationWarnings({ upgrade }: Seen): readonly string[] {
  const { current = null, failure = null } = upgrade?.application ?? {};
  return failure === null ? [] : [`The migration ${JSON.stringify(current)} has failed: ${failure}`];
}

/** @param subject - The words that name the node or the folder. */
export function fileWarnings(subject: string, holds: Holding | undefined, isAlone: boolean): readonly string[] {
  const texts = holds === undefined ? [] : [damageText(holds, isAlone), failingDiskText(holds, Date.now())];
  return texts.flatMap((text) => (text === undefined ? [] : `${subject} ${text}.`));
}

export function upkeepOf(holds: Holding | undefined): NonNullable<views.Node["upkeep"]> {
  const repair = holds?.repairs?.at(-1);
  return {
    scrubbedMs: holds?.scrubbedMs ?? null,
    repair: repair === undefined ? null : { what: safeText(repair.what), atMs: repair.atMs },
  };
}

function withPast(verdict: Verdict, past: PastState | undefined): Verdict {
  if (past === undefined || verdict.state === "bad") return verdict;
  const troubles = [
    ...(past.nodes.some(({ holds }) => holds?.gap) ? ["A node may have lost entries."] : []),
    ...(past.nodes.some(({ holds }) => holds?.damaged) ? ["A node has a damaged file."] : []),
    ...(past.nodes.some(({ holds }) => holds && hasFailingDisk(holds, Date.now())) ? ["A disk keeps failing."] : []),
    ...((firstHeld(past) ?? 1) > 1 ? ["No node is known to have the oldest entries."] : []),
  ];
  return troubles.length === 0
    ? verdict
    : { ...verdict, state: "warn", detail: [verdict.detail, ...troubles].join(" ") };
}

function pastWarnings(past: PastState | undefined, nodes: readonly views.Node[], committed: number): readonly string[] {
  const first = past && firstHeld(past);
  if (past === undefined || first === undefined) return [];
  if (first > 1) {
    const advice = "Start a node that has them, or give one node a backup or an archive with `--archive`.";
    return [
      `No node that answers has the entries before ${first}, so their values have no history and no proof. ${advice}`,
    ];
  }
  return nodes.flatMap(({ id, address, firstSeqno }) => {
    const only = firstSeqno === null ? undefined : heldOnlyBy(past, id, committed);
    if (only === undefined) return [];
    return past.nodes.some((other) => other.id !== id && other.holds?.damaged)
      ? `The node at ${address} may have the last good copy of the entries ${only.first} to ${only.last}. Keep it until another node is repaired.`
      : `Only the node at ${address} has the entries ${only.first} to ${only.last}. Keep it until another node has fetched them.`;
  });
}

function verdictOf(
  best: NodeState,
  voters: readonly views.Node[],
  { isConfirmed, stalledMs, upgrade, late = [] }: Seen,
): Verdict {
  const stopped = (detail: string) => ({ state: "bad", text: "Writes do not commit", detail }) as const;
  if (awaitsRepair(best)) return stopped(`Each node that answers ${AWAITS_REPAIR}. ${repairAdvice(false)}.`);
  const needed = moreThanHalf(voters.length);
  const count = (...states: readonly views.State[]) => voters.filter(({ state }) => states.includes(state)).length;
  const up = count("good", "warn");
  const { canCommit, reason } = soundnessOf(best, late, upgrade);
  if (!isConfirmed && up < needed) {
    return stopped(`Only ${up} of ${voters.length} nodes are up, and writes need ${needed}. Start the others.`);
  }
  if (!canCommit) return stopped(asSentence(reason));
  if (!isConfirmed) return stopped("No majority confirms a primary. If this lasts, check the links between the nodes.");
  if (count("good", "warn", "unknown") < needed)
    return stopped("Too few nodes can store entries. See the list of nodes.");
  if (stalledMs >= STALLED_MS) {
    return stopped(`Entries have waited for ${Math.floor(stalledMs / 1_000)} s. Check the disks of the nodes.`);
  }
  if (upgrade?.application?.failure) return stopped("A migration has failed. Correct it, and restart the nodes.");
  if (voters.some(({ id }) => unableToLead(upgrade).includes(id)))
    return { state: "warn", text: "Writes commit", detail: asSentence(`the service ${reason}`) };
  const lateCount = voters.filter(({ id, state }) => state !== "bad" && late.some((node) => node.id === id)).length;
  if (count("unknown") > 0 && lateCount === 0) {
    const state = count("warn") > 0 ? "warn" : "good";
    return { state, text: "Writes commit", detail: "A majority is up. The console cannot reach all nodes." };
  }
  const running = up + count("unknown");
  const spare = Math.max(0, running - lateCount - needed);
  const but = lateCount === 0 ? "" : `, but ${lateCount} ${lateCount === 1 ? "is" : "are"} lagging`;
  const margin =
    spare === 0 ? "If one more fails, writes wait." : `${spare === 1 ? "One" : spare} may fail, and writes continue.`;
  const detail =
    voters.length === 1
      ? "The service has one node, so it survives no failure."
      : `${running} of ${voters.length} nodes are up${but}. ${margin}`;
  return { state: count("good") < voters.length ? "warn" : "good", text: "Writes commit", detail };
}

function nodeOf(node: NetworkNode, best: NodeState, { states, upgrade, past, late }: Seen): views.Node {
  const own = states.find(({ nodeId }) => nodeId === node.id);
  const lag = late?.find(({ id }) => id === node.id);
  const condition = conditionOf(node, own, best);
  const holds = past?.nodes.find(({ id }) => id === node.id)?.holds ?? undefined;
  const troubles = [
    ...(lag ? [`It ${lagText(lag, condition.state === "bad")}.`] : []),
    ...(unableToLead(upgrade).includes(node.id)
      ? ["It cannot lead. Start it with the application of the service."]
      : []),
    ...((own ?? holds)?.gap ? ["It may have lost entries. Keep all other nodes running until it has them again."] : []),
    ...fileWarnings("It", holds, past?.nodes.length === 1),
  ];
  const note = troubles.concat(condition.note ?? []).join(" ");
  return {
    id: node.id,
    address: node.apiAddress,
    ...condition,
    ...(troubles.length > 0 && { note, state: condition.state === "bad" ? "bad" : "warn" }),
    committed: own?.committed ?? null,
    firstSeqno: holds?.first ?? null,
    uptimeMs: own?.uptimeMs ?? null,
    upkeep: upkeepOf(holds),
    release: upgrade?.nodes.find(({ id }) => id === node.id)?.release?.release ?? null,
  };
}

function conditionOf(
  { id, status, spare }: NetworkNode,
  own: NodeState | undefined,
  best: NodeState,
): Pick<views.Node, "state" | "role" | "note"> {
  if (status === "pending")
    return { state: "unknown", role: "asks to join", note: `Let it in with \`sealane trust ${id}\`.` };
  if (status === "retired") return { state: "unknown", role: "retiring", note: "The service still needs it." };
  // Only the primary hears from all nodes, and the others hear only from it.
  const isHeard = best.role === "primary" || best.primary === id;
  const silentMs = id === best.nodeId ? 0 : (best.channels.find(({ peer }) => peer === id)?.silentMs ?? null);
  const isSilent = silentMs === null || silentMs > SILENT_MS_MAX;
  const usual = best.primary === id ? "primary" : "backup";
  const role = spare ? "spare" : usual;
  if (own === undefined) {
    if (!isHeard) return { state: "unknown", role: "no answer", note: "The console cannot reach it." };
    if (!isSilent) return { state: "good", role, note: "The console cannot reach it, but other nodes do." };
    const since = silentMs === null ? "It does not answer" : `It has been silent for ${Math.floor(silentMs / 1_000)} s`;
    return { state: "bad", role: "down", note: `${since}. Start it again.` };
  }
  if (awaitsRepair(own)) return { state: "bad", role: "damaged", note: `It ${AWAITS_REPAIR}.` };
  if (own.disk === "full") return { state: "bad", role, note: "Its disk is full, so it stores nothing." };
  if (best.role === "primary" && isSilent)
    return { state: "bad", role: "cut off", note: "It runs, but the primary does not hear it." };
  if (own.disk === "low") return { state: "warn", role, note: "Its disk is nearly full." };
  if (own.snapshots.problem !== null)
    return { state: "warn", role, note: `Its last snapshot failed: ${own.snapshots.problem}.` };
  if (own.phase !== "active" && own.phase !== "spare") return { state: "warn", role: own.phase, note: null };
  return { state: "good", role: own.role === "candidate" ? own.role : role, note: null };
}
