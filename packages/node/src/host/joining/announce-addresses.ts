/**
 * Tells the service when a node has restarted at other addresses. Until that is committed, the node
 * also tells each other node directly, because they may have no majority without it.
 */
import { parseAddress, parseNodeId, utf8 } from "@sealane/wire";
import { type NodeAddresses, type NodeState, parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import type { Answer, ClientRequest } from "../../base/request.js";
import type { Input } from "../../core/input.js";
import { pause } from "../shared/clock.js";
import { NodeError } from "../shared/errors.js";
import type { Keyring } from "../shared/keyring.js";
import { otherUrls } from "./ask-network.js";
import { type Asker, accepted, askNode, environmentOf, type NodeAnswer } from "./node-client.js";

const Moved = shape.knownFields({
  nodes: shape.anyList(shape.knownFields({ id: shape.anyText, nodeAddress: shape.anyText })),
});

/** The node waits this many ms before it tries again, for example while there is no primary. */
const RETRY_MS = 500;

/** The node that has restarted. */
interface Host {
  readonly state: NodeState;
  readonly keyring: Keyring;
  readonly asker: Asker;
  handle(input: Input): void;
  handleRequest(request: Omit<ClientRequest, "id">): Promise<Answer>;
}

/**
 * Resolves when the addresses are committed, or when the node stops.
 * @param otherUrl - Where another node may be, besides the addresses on record.
 * @throws NodeError `bad-address` if the service refuses the addresses.
 */
export async function announceAddresses(host: Host, own: NodeAddresses, otherUrl?: string): Promise<void> {
  const { nodeAddress, apiAddress } = own;
  const { nodeId, nodes } = host.state;
  const recorded = nodes.find(({ id }) => id === nodeId);
  if (recorded === undefined || (recorded.nodeAddress === nodeAddress && recorded.apiAddress === apiAddress)) return;
  const done = new AbortController();
  const telling = tellOthers(host, { nodeAddress, apiAddress }, otherUrl === undefined ? [] : [otherUrl], done.signal);
  try {
    await commitAddresses(host, { nodeAddress, apiAddress });
  } finally {
    done.abort();
    await telling;
  }
}

async function tellOthers(host: Host, body: NodeAddresses, urls: string[], signal: AbortSignal): Promise<void> {
  const tell = async (url: string): Promise<void> => {
    const request = { path: "/node/moved", body, what: `tell ${url} its new addresses` };
    const nodes = await askNode(url, { ...host.asker, signal }, request, readMoved);
    if (nodes !== undefined && !signal.aborted) host.handle({ type: "moved", nodes });
  };
  while (!signal.aborted) {
    await Promise.all([...new Set([...urls, ...otherUrls(host.state)])].map(tell));
    await pause(environmentOf(host.asker).clock, 2 * RETRY_MS, signal).catch(() => {}); // The loop ends at the signal.
  }
}

function readMoved(answer: NodeAnswer) {
  return Moved(accepted(answer)).nodes.map(({ id, nodeAddress }) => {
    parseAddress(nodeAddress);
    return { id: parseNodeId(id), nodeAddress };
  });
}

async function commitAddresses(host: Host, addresses: NodeAddresses): Promise<void> {
  const { problems, signal } = host.asker;
  const callerCertificate = host.keyring.certificate;
  const body = utf8(JSON.stringify(addresses));
  const what = "have its new addresses committed";
  while (!signal.aborted) {
    const answer = await host.handleRequest({ method: "PUT", path: "/node/addresses", body, callerCertificate });
    if (answer.status === 200) return problems?.worked(what);
    const { error } = parseErrorAnswer(parseJson(answer.body));
    if (!error.retryable && error.code !== "undecided")
      throw new NodeError("bad-address", `${error.message} Start this node at another address.`);
    if (!signal.aborted) problems?.missed(what, error.message);
    await pause(environmentOf(host.asker).clock, RETRY_MS, signal).catch(() => {}); // The loop ends at the signal.
  }
}
