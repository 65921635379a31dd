/**
 * Recognizes nodes of release 0.1.0. Their messages have the same version numbers as those of later
 * releases, but other bytes (docs/spec/node.md §7). The messages alone do not always show it: such
 * a backup cannot read a later primary, and so it never answers.
 */
import type { TlsIdentity } from "../shared/membership.js";
import { askNode, type NodeAnswer } from "./ask-node.js";

/**
 * Asks a node for its state. Only 0.1.0 sends one without the field `snapshots`.
 * @param url - `https://host:port` of the node's API.
 * @param serviceCertificate - PEM. Only nodes that this service has endorsed can answer.
 * @returns undefined if the node does not answer. Other requests to that node report why.
 */
export async function runsFirstRelease(
  url: string,
  serviceCertificate: string,
  identity: TlsIdentity | undefined,
  signal: AbortSignal,
): Promise<boolean | undefined> {
  const isFirst = ({ json: state }: NodeAnswer) => "channels" in Object(state) && !("snapshots" in Object(state));
  return askNode(url, { serviceCertificate, identity }, { method: "GET", path: "/node/state", signal }, isFirst);
}
