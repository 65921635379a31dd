/** The real client, with a simulated node in place of the network, and in virtual time. */
import { type Clock, connect, type Fetch, type RecordsClient } from "@sealane/client";
import type { Answer, Cluster, SimulatedNode, SimulatedRequest } from "@sealane/sim/cluster";
import { utf8 } from "@sealane/wire";
import { headersOf, type User } from "../world.js";

const ANSWER_MS_MAX = 60_000;

export function simulatedClient(
  cluster: Cluster,
  node: SimulatedNode,
  serviceCertificate: string,
  user: User | undefined,
): RecordsClient {
  const origin = `https://${node.config.apiAddress}`;
  const fetch: Fetch = async (url, { method, headers, body }) => {
    const answer = ask(cluster, node, { method, path: url.slice(origin.length), headers, body: utf8(body ?? "") });
    // One header names the last commit. Without it, a write that loses its answer stays undecided.
    const told = Object.entries(answer.headers ?? {});
    return { status: answer.status, headers: told, arrayBuffer: async () => answer.body.slice().buffer };
  };
  return connect({
    urls: [origin],
    serviceCertificate,
    fetch,
    gather: true,
    clock: clockOf(cluster),
    random: () => cluster.random.float(),
    headers: () => headersOf(user),
  });
}

/** `Cluster.ask` runs until the next heartbeat after the answer, which costs much more. */
export function ask(cluster: Cluster, node: SimulatedNode, request: SimulatedRequest): Answer {
  const answers: Answer[] = [];
  node.request(request, cluster.nowMs, (answer) => answers.push(answer));
  for (let waitedMs = 0; answers[0] === undefined; waitedMs++) {
    if (!node.isUp || waitedMs === ANSWER_MS_MAX) throw new Error(`${request.method} ${request.path} gets no answer`);
    cluster.run(1);
  }
  return answers[0];
}

/**
 * A request runs the cluster until it has its answer, and the client then cancels its timer. So a
 * timer that is still there in the next turn of the event loop is a pause, and the cluster runs.
 */
function clockOf(cluster: Cluster): Clock {
  return {
    nowMs: () => cluster.nowMs,
    after(ms, callback) {
      const dueMs = cluster.nowMs + ms;
      const turn = setImmediate(() => {
        cluster.run(Math.ceil(dueMs - cluster.nowMs));
        callback();
      });
      return () => clearImmediate(turn);
    },
  };
}
