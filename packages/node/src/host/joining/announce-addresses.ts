/**
 * Tells the service when a node has restarted at other addresses. Until that is committed, the node
 * also tells each other node directly, because they may have no majority without it.
 */
import { setTimeout as delay } from "node:timers/promises";
import { parseAddress, parseNodeId, utf8 } from "@sealane/wire";
import { type NodeAddresses, parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { z } from "zod";
import type { Answer, ClientRequest } from "../../base/request.js";
import type { MovedNode } from "../../core/peers/peers.js";
import { NodeError } from "../shared/errors.js";
import type { Problems } from "../shared/problems.js";
import { accepted, askNode, type NodeAnswer, type NodeTls } from "./ask-node.js";

const Moved = z.object({ nodes: z.array(z.object({ id: z.string(), nodeAddress: z.string() })) });

/** The node waits this many ms before it tries again, for example while there is no primary. */
const RETRY_MS = 500;

export interface AnnounceOptions {
  readonly addresses: NodeAddresses;
  /** The certificate of the node, DER. It proves who sends the addresses. */
  readonly certificate: Uint8Array;
  /** Sends a request to this node, as a client would. */
  ask(request: Omit<ClientRequest, "id">): Promise<Answer>;
  /** The URLs at which other nodes may be. */
  others(): readonly string[];
  readonly tls: NodeTls;
  readonly problems: Problems;
  /** Called with the addresses that another node knows. */
  onMoved(nodes: readonly MovedNode[]): void;
  /** Aborted when the node stops. */
  readonly signal: AbortSignal;
}

/**
 * Resolves when the addresses are committed, or when the signal aborts.
 * @throws NodeError `bad-address` if the service refuses the addresses.
 */
export async function announceAddresses(options: AnnounceOptions): Promise<void> {
  const done = new AbortController();
  const telling = tellOthers({ ...options, signal: done.signal });
  try {
    await commitAddresses(options);
  } finally {
    done.abort();
    await telling;
  }
}

async function tellOthers({ addresses, others, tls, onMoved, problems, signal }: AnnounceOptions): Promise<void> {
  const request = { method: "POST", path: "/node/moved", body: JSON.stringify(addresses), signal };
  const tell = async (url: string): Promise<void> => {
    const report = { to: problems, what: `tell ${url} its new addresses` };
    const nodes = await askNode(url, tls, { ...request, report }, readMoved);
    if (nodes !== undefined && !signal.aborted) onMoved(nodes);
  };
  while (!signal.aborted) {
    await Promise.all([...new Set(others())].map(tell));
    await delay(2 * RETRY_MS, undefined, { signal }).catch(() => {}); // The loop ends at the signal.
  }
}

function readMoved(answer: NodeAnswer): readonly MovedNode[] {
  return Moved.parse(accepted(answer)).nodes.map(({ id, nodeAddress }) => {
    parseAddress(nodeAddress);
    return { id: parseNodeId(id), nodeAddress };
  });
}

async function commitAddresses({ addresses, certificate, ask, problems, signal }: AnnounceOptions): Promise<void> {
  const body = utf8(JSON.stringify(addresses));
  const what = "have its new addresses committed";
  while (!signal.aborted) {
    const answer = await ask({ method: "PUT", path: "/node/addresses", body, callerCertificate: certificate });
    if (answer.status === 200) return problems.worked(what);
    const { error } = parseErrorAnswer(parseJson(answer.body));
    if (!error.retryable && error.code !== "undecided")
      throw new NodeError("bad-address", `${error.message} Start this node at another address.`);
    if (!signal.aborted) problems.missed(what, error.message);
    await delay(RETRY_MS, undefined, { signal }).catch(() => {}); // The loop ends at the signal.
  }
}
