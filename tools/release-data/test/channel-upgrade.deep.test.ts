/** Moves a service of release 0.4.0 to version 3 of the channel, under load. */
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { FORMATS_NEWEST } from "../../../packages/node/src/core/state/formats.js";
import { contentAt } from "../src/ask.js";
import { NodeProcess, until, voting } from "../src/programs.js";
import { fetchingClient } from "./clients.js";
import { startLoad } from "./load.js";
import { LISTEN, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

test("a service of 0.4.0 ends on version 3 under load, also with nodes that were off", async () => {
  const { command: earlier, library } = await programsOf("0.4.0");
  const service = serviceIn(await temporaryDir(), "--upgrade-after", "500", "--replace-after", "6000");
  const [first, second, third] = service.nodes;
  await service.found(earlier, () => LISTEN);
  const spare = new NodeProcess(await temporaryDir());
  onTestFinished(async () => void (await spare.stop("SIGKILL")));
  await spare.start(earlier, ...service.joining, ...LISTEN);
  await until(() => earlier.run("trust", spare.nodeId, "--spare", ...voting(first.dir, first)));

  const ask = (node: NodeProcess, path: string) => contentAt(service.server(node), path);
  const formats = async () => (await ask(first, "/node/upgrade")).formats;
  /** The version of each open channel of a node, by the id of its peer. */
  const versionsAt = async (node: NodeProcess) => {
    const { channels } = await ask(node, "/node/state");
    return Object.fromEntries(channels.filter(({ open }) => open).map(({ peer, version }) => [peer, version]));
  };
  const untilVersion = (node: NodeProcess, peer: NodeProcess, version: number) =>
    until(async () => (await versionsAt(node))[peer.nodeId] === version);
  await until(async () => (await ask(spare, "/node/state")).phase === "spare");
  expect(await spare.stop()).toBe(0);

  const { clients, expectProgress, finish } = startLoad(service, library);
  const upgrade = async (node: NodeProcess) => {
    expect(await node.stop()).toBe(0);
    await service.resume(TODAY, [node], "--public");
    await expectProgress();
  };
  const fetching = fetchingClient({ name: "today", library: { client: { connect } } }, service.server());
  // The command and the client may be upgraded before the nodes, or stay when a node goes back.
  const expectStatus = async () => {
    await until(async () => !(await TODAY.run("status", ...service.asking)).includes("lagging:"));
    for (const client of [clients[3], fetching]) expect((await client.state()).channels).toHaveLength(3);
  };
  await expectStatus();
  await upgrade(second);
  await expectStatus();
  await untilVersion(second, first, 2);
  await upgrade(first);
  await untilVersion(first, second, 3);

  // A voter that is off holds up the formats, but not version 3 between the others.
  expect(await third.stop()).toBe(0);
  await expectProgress();
  expect(await formats()).toBe(3);
  await service.resume(TODAY, [third], "--public");
  await until(async () => (await formats()) === FORMATS_NEWEST);
  await expectProgress();

  // Nobody has waited for the spare. With its old release it gets no keys, and the log says why.
  await spare.start(earlier, "start");
  const advice = `Node ${spare.nodeId} has no post-quantum key exchange`;
  await until(() => service.nodes.every(({ log }) => log.includes(advice)));
  expect(await versionsAt(spare)).toEqual({});
  expect(await spare.stop()).toBe(0);
  await spare.start(TODAY, "start", "--public");
  await until(async () => (await ask(spare, "/node/upgrade")).formats === FORMATS_NEWEST);
  await expectProgress();
  await finish();

  for (const node of [...service.nodes, spare])
    expect(new Set(Object.values(await versionsAt(node)))).toEqual(new Set([3]));
  for (const { log } of service.nodes) expect(log.split(advice)).toHaveLength(2);
  expect(await TODAY.run("status", ...service.asking)).toMatch(/received, post-quantum/);
  // Clients of 0.4.0 refuse a later version, and today's see it.
  expect(await earlier.run("status", ...service.asking)).toContain("can commit");
  const newest = await Promise.all(
    [clients[0], fetchingClient({ name: "0.4.0", library }, service.server()), clients[3], fetching].map(
      async (client) => (await client.state()).channels[0].version,
    ),
  );
  expect(newest).toEqual([2, 2, 3, 3]);
});
