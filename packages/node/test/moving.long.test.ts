import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  call,
  found,
  get,
  joined,
  joining,
  LISTEN,
  pair,
  put,
  refused,
  resume,
  trust,
  type WatchedNode,
} from "./support.js";

/** The addresses of a node, as another node has them on record. */
function recordedAt(by: WatchedNode, { node: { nodeId } }: WatchedNode) {
  const { nodeAddress, apiAddress } = by.node.state().nodes.find(({ id }) => id === nodeId) ?? {};
  return { nodeAddress, apiAddress };
}

function isAt(by: WatchedNode, { node }: WatchedNode): boolean {
  const { nodeAddress, apiAddress } = recordedAt(by, { node } as WatchedNode);
  return nodeAddress === node.nodeAddress && apiAddress === node.apiAddress;
}

/** Ports that were free a moment ago. */
async function free(host: string) {
  const ports = await Promise.all(
    [0, 0].map(async (port) => {
      const server = createServer().listen(port, host);
      await once(server, "listening");
      const address = server.address();
      server.close();
      return typeof address === "object" ? (address?.port ?? 0) : 0;
    }),
  );
  const [node = 0, api = 0] = ports;
  return { node: { host, port: node }, api: { host, port: api } };
}

describe("a node that comes back at another address", () => {
  it("tells its service, is found there, and stays there", async () => {
    const { primary, backup } = await pair({ electionTimeoutMs: 2_000 });
    await primary.node.stop();
    const host = primary.node.apiAddress.split(":")[0] ?? "";
    const moved = await resume(primary.dir, await free(host));
    await backup.until(() => isAt(backup, moved));
    await put(backup, "k");
    await moved.node.stop();
    const again = await resume(primary.dir);
    expect(again.node.apiAddress).toBe(moved.node.apiAddress);
    expect(await get(again, "k")).toBe("k");
  });

  it("replicates under another host name, and serves clients there once members have voted", async () => {
    const { primary, backup } = await pair();
    const certificateIn = async (dir: string) => JSON.parse(await readFile(join(dir, "node.json"), "utf8")).certificate;
    const before = await certificateIn(backup.dir);
    await backup.node.stop();
    const moved = await resume(backup.dir, await free("localhost"));
    expect(moved.node.unendorsedHost).toBe("localhost");
    await primary.until(() => isAt(primary, moved));
    await put(primary, "last"); // This commits only with the help of the moved node.
    const altName = expect.objectContaining({ code: "ERR_TLS_CERT_ALTNAME_INVALID" });
    await expect(call(moved.node, "GET", "/node/state")).rejects.toMatchObject({ cause: altName });
    expect(await trust(primary, moved.node.nodeId)).toMatchObject({ status: 200, body: { status: "accepted" } });
    await moved.until(() => moved.node.unendorsedHost === undefined);
    await put(moved, "k");
    await moved.node.stop();
    expect(await certificateIn(backup.dir)).not.toBe(before);
  });

  it("is refused if the address belongs to another node", async () => {
    const { primary, backup } = await pair();
    await backup.node.stop();
    for (const taken of [
      { node: { host: "127.0.0.1", port: 0, published: primary.node.nodeAddress } },
      { api: { host: "127.0.0.1", port: 0, published: primary.node.apiAddress } },
    ]) {
      const moved = await resume(backup.dir, taken);
      await expect(moved.node.closed).rejects.toEqual(refused("bad-address"));
      expect(recordedAt(primary, backup).nodeAddress).toBe(backup.node.nodeAddress);
    }
  });
});

it.each([
  ["all ports change, and two are told where the third is", true],
  ["only the ports for nodes change", false],
])("nodes that all move at once find each other when %s", async (_, movesApi) => {
  const timing = { electionTimeoutMs: 2_000 };
  const { primary, backup } = await pair(timing);
  const third = await joined(primary, timing);
  await third.node.stop();
  await put(primary, "k"); // The third node is behind now, so it cannot lead.
  await Promise.all([primary.node.stop(), backup.node.stop()]);
  // A node is refused at an address that another one has on record.
  const old = [primary, backup, third].flatMap(({ node }) => [node.nodeAddress, node.apiAddress]);
  const elsewhere = async () => {
    const { node, api } = await free(LISTEN.host);
    if ([node, api].some(({ host, port }) => old.includes(`${host}:${port}`))) return elsewhere();
    return { ...timing, node, api: movesApi ? api : undefined };
  };
  const hub = await resume(third.dir, await elsewhere());
  const nodes = [hub];
  for (const { dir } of [primary, backup]) {
    nodes.push(await resume(dir, { ...(await elsewhere()), ...(movesApi && joining(hub)) }));
  }
  for (const by of nodes) await by.until(() => nodes.every((node) => isAt(by, node)));
  expect(await get(hub, "k")).toBe("k");
});

it("a node keeps its published address when only the port on which it listens changes", async () => {
  const { host, port } = (await free(LISTEN.host)).api;
  const first = await found({ api: { host, port, published: "localhost:9" } });
  await first.node.stop();
  const back = await resume(first.dir, { api: (await free(host)).api });
  expect(back.node.apiAddress).toBe("localhost:9");
});
