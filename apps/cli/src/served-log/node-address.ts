/** Lets one flag say where the node of a log listens. */
import { formatAddress, parseAddress } from "@sealane/wire";
import { isSetting } from "@sealane/wire/internal";
import { LOG_APP } from "../app.js";
import type { NodeFlags } from "../commands/node-checks.js";

/** The default ports are 7001 for nodes and 8001 for clients. */
const NODE_PORT = 7001;
const PORTS_APART = 1_000;
/** Only root may listen on lower ports. */
const PORT_MIN = 1_024;

/**
 * Without `--node`, the node listens for other nodes at the host of `--api`, 1,000 ports lower. A
 * node that continues at its address for clients also keeps the one for nodes.
 */
export async function withNodeAddress<Flags extends NodeFlags>(flags: Flags): Promise<Flags> {
  const { app, url, api, publishedApi, node, publishedNode, attestation, dataDir } = flags;
  const isLog = app === LOG_APP || isSetting(url);
  const closesIfNew = app === undefined && url === undefined && flags.public !== true;
  if (!(isLog || closesIfNew) || api === undefined || node !== undefined || attestation !== undefined) return flags;
  const { readFolder } = await import("@sealane/node/embedded");
  const held = await readFolder(dataDir).catch(() => undefined); // The node says what is wrong.
  if (!isLog && held !== undefined) return flags;
  const isServed = held !== undefined && held.embeddedApp === undefined;
  if (isServed && (api.port === 0 || held.apiAddress === (publishedApi ?? formatAddress(api)))) return flags;
  const published = publishedNode ?? (publishedApi && formatAddress(forNodes(parseAddress(publishedApi))));
  return { ...flags, node: forNodes(api), ...(published && { publishedNode: published }) };
}

function forNodes({ host, port }: { readonly host: string; readonly port: number }) {
  if (port === 0) return { host, port };
  return { host, port: port - PORTS_APART >= PORT_MIN ? port - PORTS_APART : NODE_PORT };
}
