/** Real nodes with an election timeout of ten minutes. Only a crash starts an election. */

import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer, connect as dial, type Socket } from "node:net";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { FRAME_HEADER_BYTES } from "@sealane/wire/messages";
import { expect, onTestFinished, test } from "vitest";
import { command } from "./fake-io.js";
import { HOST } from "./listen.js";
import { newDirectory, type RunningNode, run, settledNodes, threeNodes } from "./service.js";

const PATIENT = ["--election-timeout", "600000"];
const LONG = { timeout: 240_000 };
const SOON = { timeout: 60_000 };
/** Nodes behind a proxy listen here, at the port of their proxy. */
const HIDDEN = "127.0.30.1";

async function stateOf({ client }: RunningNode) {
  const { role, view, primary } = await client.state();
  return { role, view, primary };
}

/** Waits until all nodes are voters, and know the last commit. */
async function settle(nodes: readonly RunningNode[]): Promise<void> {
  for (const { client } of nodes) await expect.poll(async () => (await client.state()).phase, SOON).toBe("active");
  await settledNodes(...nodes);
}

/** Carries the connections to one node, and resets those of the node that is `barred`. */
async function proxy() {
  /** The header of the first frame on each connection. It names the sender. */
  const senders = new Map<Socket, Buffer>();
  let barred: string | undefined;
  const resetBarred = (): void => {
    for (const [socket, header] of senders) if (barred && header.includes(barred)) socket.resetAndDestroy();
  };
  const server = createServer((socket) => {
    const onward = dial(port, HIDDEN).on("error", () => {});
    socket.on("error", () => {});
    socket.once("data", (chunk: Buffer) => {
      senders.set(socket, chunk.subarray(0, FRAME_HEADER_BYTES));
      resetBarred();
      if (socket.destroyed) return;
      onward.write(chunk);
      socket.pipe(onward).pipe(socket);
    });
    socket.on("close", () => {
      senders.delete(socket);
      onward.destroy();
    });
    onward.on("close", () => socket.destroy());
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const port = (server.address() as AddressInfo).port;
  return {
    flags: ["--node", `${HIDDEN}:${port}`, "--published-node", `127.0.0.1:${port}`, "--api", `${HOST}:0`, ...PATIENT],
    carries: (id: string) => [...senders.values()].some((header) => header.includes(id)),
    refuseNew: () => void server.close(),
    bar(id: string | undefined): void {
      barred = id;
      resetBarred();
    },
  };
}

test("a client keeps writing when the primary is killed", LONG, async () => {
  const at = await newDirectory();
  const { nodes } = await threeNodes(at("node"), ...PATIENT);
  const [first, second] = nodes;
  await settle(nodes);
  const client = connect({ urls: nodes.map(({ apiUrl }) => apiUrl), serviceCertificate: first.serviceCertificate });
  onTestFinished(() => client.close());
  const writes = Array.from({ length: 8 }, async (_, writer) => {
    for (let count = 0; count < 20; count++) {
      if (writer === 0 && count === 10) void first.stop("SIGKILL");
      await client.put(`${writer}-${count}`, count, { if: "absent", timeoutMs: SOON.timeout });
    }
  });
  await Promise.all(writes);
  await first.stop("SIGKILL");
  await second.client.put("after", 1, { timeoutMs: SOON.timeout });
  expect([second.nodeId, nodes[2].nodeId]).toContain((await stateOf(second)).primary);
});

test.runIf(process.platform === "linux")("a link that resets and refuses deposes no primary", LONG, async () => {
  const at = await newDirectory();
  const toPrimary = await proxy();
  const toCutOff = await proxy();
  const toOther = await proxy();
  const primary = await run(at("primary"), "start", ...toPrimary.flags);
  const cutOff = await run(at("cut-off"), "join", ...primary.service, ...toCutOff.flags);
  const other = await run(at("other"), "join", ...primary.service, ...toOther.flags);
  const member = ["--member-key", join(primary.dataDir, "member0.private.pem")];
  for (const { nodeId } of [cutOff, other]) {
    const trust = async () => (await command(["trust", nodeId, ...member, ...primary.service])).code;
    await expect.poll(trust, SOON).toBe(0);
  }
  await settle([primary, cutOff, other]);
  await expect.poll(() => toPrimary.carries(cutOff.nodeId) && toPrimary.carries(other.nodeId), SOON).toBe(true);
  const before = await stateOf(cutOff);

  toPrimary.refuseNew();
  toCutOff.bar(primary.nodeId);
  toPrimary.bar(cutOff.nodeId);
  await expect.poll(() => stateOf(cutOff), SOON).toEqual({ ...before, role: "candidate", primary: null });
  // The other backup has heard the request for a pre-vote, while both logs were the same.
  const isHeard = async () =>
    (await other.client.state()).channels.find(({ peer }) => peer === cutOff.nodeId)?.silentMs;
  await expect.poll(isHeard, SOON).toBeTypeOf("number");
  await other.client.put("during", 1);

  toCutOff.bar(undefined);
  await expect.poll(() => stateOf(cutOff), SOON).toEqual(before);
  expect(await stateOf(primary)).toEqual({ ...before, role: "primary" });
});
