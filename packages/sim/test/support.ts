/** Helpers for tests that drive a whole cluster. */
import { fromUtf8, utf8 } from "@sealane/wire";
import { Cluster, type ClusterOptions, type SimulatedNode } from "../src/cluster.js";

/** Seeds for a test that is worth repeating. SEALANE_SEED chooses as many other ones. */
export function seeds(count: number): readonly number[] {
  const first = 1_000 * (Number(process.env.SEALANE_SEED ?? 1) - 1) + 1;
  return Array.from({ length: count }, (_, index) => first + index);
}

type Nodes = readonly [SimulatedNode, SimulatedNode, SimulatedNode];

/**
 * Starts a cluster. With a smaller `size`, use only the first nodes.
 * @param settleMs - After this time, the ledger says that all nodes have taken part.
 */
export function startCluster(
  seed: number,
  size = 3,
  options: Omit<ClusterOptions, "seed"> = {},
  settleMs = 500,
): { readonly cluster: Cluster; readonly nodes: Nodes } {
  const cluster = new Cluster({ seed, ...options });
  const first = cluster.found();
  for (let joined = 1; joined < size; joined++) cluster.join(first);
  cluster.run(settleMs);
  return { cluster, nodes: [...cluster.nodes] as unknown as Nodes };
}

interface JsonAnswer {
  readonly status: number | undefined;
  readonly body: Readonly<Record<string, unknown>> | undefined;
}

export function ask(
  cluster: Cluster,
  node: SimulatedNode,
  method: string,
  path: string,
  body?: object,
  headers: Readonly<Record<string, string>> = {},
): JsonAnswer {
  const request = { method, path, headers, ...(body && { body: utf8(JSON.stringify(body)) }) };
  const answer = cluster.ask(node, request);
  return { status: answer?.status, body: answer && JSON.parse(fromUtf8(answer.body)) };
}

/** Writes a record, and returns the status of the answer. */
export function put(cluster: Cluster, node: SimulatedNode, key: string, value: unknown = 1): number | undefined {
  return ask(cluster, node, "PUT", `/records/${key}`, { value }).status;
}

/** Writes a record at the primary, and repeats the request until it succeeds. */
export function putAtPrimary(cluster: Cluster, key: string, withinMs?: number): void {
  cluster.until(() => cluster.primary !== undefined && put(cluster, cluster.primary, key) === 200, withinMs);
}

/** Reads a record from the node's own committed state. */
export function readFrom(cluster: Cluster, node: SimulatedNode, key: string): unknown {
  return ask(cluster, node, "GET", `/records/${key}?consistency=serializable`).body?.value;
}
