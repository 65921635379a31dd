/**
 * Recognizes nodes of release 0.1.0. Their messages have the same version numbers as those of later
 * releases, but other bytes (docs/spec/node.md §7). The messages alone do not always show it: such
 * a backup cannot read a later primary, and so it never answers.
 */
import { fieldsOf } from "@sealane/wire";
import type { NetworkNode, NodeState } from "@sealane/wire/api";
import type { NodeEvent } from "../../base/events.js";
import type { NodeCore } from "../../core/node-core.js";
import { pause } from "../shared/clock.js";
import { type Asker, askNode, environmentOf, type NodeAnswer } from "./node-client.js";

/** A service that is upgraded from 0.1.0 uses its formats for about an hour. */
const LOOK_EVERY_MS = 10_000;

/**
 * Asks a node for its state. Only 0.1.0 sends one without the field `snapshots`.
 * @returns undefined if the node does not answer. Other requests to that node report why.
 */
export function runsFirstRelease(url: string, asker: Asker): Promise<boolean | undefined> {
  const isFirst = ({ json: state }: NodeAnswer) => "channels" in fieldsOf(state) && !("snapshots" in fieldsOf(state));
  return askNode(url, asker, { path: "/node/state" }, isFirst);
}

/** Tells the observer about each peer that runs release 0.1.0, while there can be one. */
export async function watchForFirstRelease(
  host: { readonly core: NodeCore; readonly state: NodeState; readonly asker: Asker },
  observer?: (event: NodeEvent) => void,
): Promise<void> {
  const { signal } = host.asker;
  const clock = environmentOf(host.asker).clock;
  const skipped = new Set([host.state.nodeId]);
  const look = async ({ id, status, apiAddress }: NetworkNode): Promise<void> => {
    if (status !== "trusted" || skipped.has(id) || !(await runsFirstRelease(`https://${apiAddress}`, host.asker)))
      return;
    skipped.add(id);
    observer?.({ type: "rejected", peer: id, code: "release-0.1.0", atMs: clock.nowMs() });
  };
  while (!signal.aborted && host.core.upgrade.formats === 1) {
    await Promise.all(host.state.nodes.map(look));
    await pause(clock, LOOK_EVERY_MS, signal, false).catch(() => {});
  }
}
