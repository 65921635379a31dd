/** Finds out for `status` which nodes are lagging. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, ClientError } from "@sealane/client";
import { parseTxId } from "@sealane/wire";
import { type NodeState, type PastState, standingOf } from "@sealane/wire/api";
import { LATE_MS, LagWatch, type LateNode } from "@sealane/wire/internal";
import type { Service } from "./connection.js";

export interface Lateness {
  /** The state of the primary, which hears from all nodes. Without it, that of the asked node. */
  readonly best: NodeState;
  /** Undefined if nobody could say it. */
  readonly late: readonly LateNode[] | undefined;
}

/** @param own - The state of the node behind `client`. */
export async function askLateness(
  client: Client,
  service: Pick<Service, "askPrimary">,
  own: NodeState,
  past: PastState | undefined,
): Promise<Lateness> {
  if (!standingOf(own).canCommit) return { best: own, late: past?.late };
  const stateOf = async (id: string): Promise<NodeState | undefined> => {
    const address = own.nodes.find((node) => node.id === id)?.apiAddress ?? "";
    const asking = id === own.nodeId ? client.state() : service.askPrimary(address, (node) => node.state());
    const state = await asking.catch((error: unknown) => {
      if (error instanceof ClientError) return undefined;
      throw error;
    });
    return state?.nodeId === id ? state : undefined;
  };
  const primary = own.role === "primary" ? own : await stateOf(own.primary ?? "");
  if (primary?.role !== "primary") return { best: own, late: past?.late };
  return { best: primary, late: past?.late ?? (await compare(primary, stateOf)) };
}

/**
 * Asks the nodes themselves, because a primary of an earlier release does not know who is lagging.
 * In an upgrade it is often the last node with that release.
 */
async function compare(
  primary: NodeState,
  stateOf: (id: string) => Promise<NodeState | undefined>,
): Promise<readonly LateNode[] | undefined> {
  const skipped = new Set([primary.nodeId, ...standingOf(primary).missing.map(({ id }) => id)]);
  const ids = primary.nodes.filter(({ id, status }) => status === "trusted" && !skipped.has(id)).map(({ id }) => id);
  const watch = new LagWatch();
  let answers = 0;
  const look = async (atMs: number, { committed }: NodeState): Promise<readonly LateNode[] | undefined> => {
    const states = (await Promise.all(ids.map(stateOf))).filter((state) => state !== undefined);
    answers = states.length;
    return watch.look(
      atMs,
      parseTxId(committed).seqno,
      new Map(states.map((state) => [state.nodeId, state.lastSeqno])),
    );
  };
  const startMs = performance.now();
  let late = await look(0, primary);
  if (late === undefined) {
    await sleep(LATE_MS);
    const again = await stateOf(primary.nodeId);
    late = again && (await look(Math.max(LATE_MS, performance.now() - startMs), again));
  }
  return late?.length === 0 && answers < ids.length ? undefined : late;
}
