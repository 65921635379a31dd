/** Says which node holds which entries, for `status` and for the vote to remove a node. */
import type { Client } from "@sealane/client";
import { safeText } from "@sealane/wire";
import {
  firstHeld,
  type GovernanceAction,
  type Holding,
  heldOnlyBy,
  type NodeState,
  type PastState,
  parsePastState,
} from "@sealane/wire/api";
import type { Service } from "./connection.js";

/** A node answers this request from its memory. */
const TIMEOUT_MS = 3_000;

/**
 * Asks the primary, which hears from all nodes. A backup knows what it was told a moment ago.
 * @returns undefined if the node runs a release before 0.4.0.
 */
export async function askPast(client: Client, service: Service, own?: NodeState): Promise<PastState | undefined> {
  const { role, primary, nodes } = own ?? (await client.state());
  const address = role === "primary" ? undefined : nodes.find(({ id }) => id === primary)?.apiAddress;
  return (address === undefined ? undefined : await service.askPrimary(address, pastAt)) ?? pastAt(client);
}

async function pastAt(client: Client): Promise<PastState | undefined> {
  const { ClientError } = await import("@sealane/client");
  try {
    return parsePastState(await client.call("GET /node/past", { timeoutMs: TIMEOUT_MS }));
  } catch (error) {
    if (error instanceof ClientError) return undefined;
    throw error;
  }
}

/** The line `history` of `sealane status`. */
export function pastText(past: PastState | undefined): string {
  const first = past && firstHeld(past);
  if (past === undefined || first === undefined) return "unknown";
  const isLate = (id: string): boolean => past.late?.some((node) => node.id === id) === true;
  const sound = past.nodes.filter(({ holds }) => holds?.damaged !== true);
  const whole = sound.filter(({ id, holds, answers }) => answers && holds?.first === 1 && !isLate(id)).length;
  const damaged = past.nodes.length - sound.length;
  if (damaged > 0) {
    const text = `DAMAGED on ${damaged} ${damaged === 1 ? "node" : "nodes"}, and whole on ${whole} of ${past.nodes.length}`;
    return first === 1 ? text : `${lackText(past, first)}. ${text}`;
  }
  if (first === 1 && whole === 0)
    return "UNCLEAR: only a lagging node has the first entries, and it may lack the next ones";
  if (first === 1) return `whole on ${whole} of ${past.nodes.length} ${past.nodes.length === 1 ? "node" : "nodes"}`;
  return lackText(past, first);
}

function lackText(past: PastState, first: number): string {
  const lacking = `the entries 1 to ${first - 1}`;
  if (!lacksOldestEntries(past)) return `UNCLEAR: only a node that has not said what it holds can have ${lacking}`;
  const advice = past.nodes.some(({ holds }) => holds?.first === 1)
    ? "Start the node that has them"
    : "Start a node with --archive and a backup";
  return `NOT WHOLE: no node that answers has ${lacking}, so they have no history and no proofs. ${advice}`;
}

/** A node that has not said what it holds may have them, as during an upgrade from 0.3.0. */
export function lacksOldestEntries(past: PastState): boolean {
  return (firstHeld(past) ?? 1) > 1 && past.nodes.every(({ holds }) => holds !== null);
}

export function holdingText({ first, firstOnDisk, damaged, scrubbedMs }: Holding): string {
  const onDisk = first < firstOnDisk ? ` (on its disk from ${firstOnDisk})` : "";
  const scrubbed = scrubbedMs === undefined ? "" : `  scrubbed ${timeText(scrubbedMs)}`;
  return `entries from ${first}${onDisk}${damaged ? ", DAMAGED" : ""}${scrubbed}`;
}

/** The text follows the name of the node. */
export function lastRepairText({ repairs }: Holding): string | undefined {
  const repair = repairs?.at(-1);
  return repair && `last repaired ${safeText(repair.what)} at ${timeText(repair.atMs)}`;
}

/** Another node may report a number that is too large for a date. */
function timeText(ms: number): string {
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? "an invalid time" : date.toISOString().replace(/\.\d+/, "");
}

/**
 * Warns of the removal of the last node with some entries.
 * @param before - What the nodes held before a vote, which may have removed the node.
 */
export async function pastWarning(
  client: Client,
  service: Service,
  action: GovernanceAction,
  before?: PastState,
): Promise<string | undefined> {
  if (action.type !== "remove-node") return undefined;
  const own = before?.nodes.find(({ id }) => id === action.nodeId);
  if (before !== undefined && firstHeld(before, action.nodeId) === 1) return undefined;
  const now = (await askPast(client, service)) ?? before;
  const isRemoved = now !== undefined && own !== undefined && !now.nodes.some(({ id }) => id === own.id);
  return lastHolderWarning(isRemoved ? { nodes: [...now.nodes, { ...own, answers: false }] } : now, action.nodeId);
}

/** @returns undefined if the service loses no entries with this node. */
export function lastHolderWarning(past: PastState | undefined, nodeId: string): string | undefined {
  const node = past?.nodes.find(({ id }) => id === nodeId);
  if (past === undefined || node === undefined) return undefined;
  if (firstHeld(past, nodeId) !== 1 && past.nodes.some((other) => other !== node && other.holds?.damaged))
    return "another node has a damaged file, and this one may have the last good copy. The service refuses to remove it while it runs. Keep its directory or a backup";
  const only = heldOnlyBy(past, nodeId);
  if (only === undefined) return undefined;
  const entries = `the entries ${only.first} to ${only.last}`;
  const isCertain = past.nodes.every(({ holds }) => holds !== null);
  const what = isCertain
    ? `no other node that answers holds ${entries}`
    : `this node may be the last one that holds ${entries}`;
  if (node.answers && isCertain) return `${what}. The service refuses to remove it until another node has fetched them`;
  return `${what}. Without them, their values have no history and no proofs. Keep its directory or a backup, and give that to a node with --archive`;
}
