import { expect } from "vitest";
import { contentAt } from "../src/ask.js";
import { type Command, hasEvents, type NodeProcess, until } from "../src/programs.js";
import { startLoad } from "./load.js";
import { LISTEN, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

/** A service of the release is upgraded node by node under load, and no call fails. */
export async function expectRollingUpgrade(release: string): Promise<void> {
  const { command: earlier, library } = await programsOf(release);
  const service = serviceIn(await temporaryDir(), "--snapshot-every", "200");
  const [first, second, third] = service.nodes;
  await service.found(earlier, () => LISTEN);

  // A joiner does not take this release for 0.1.0, although 0.2.0 calls itself so.
  const [joiner] = serviceIn(await temporaryDir()).nodes;
  await joiner.start(TODAY, ...service.joining, ...LISTEN);
  await until(async () => JSON.stringify(await contentAt(service.server(), "/node/network")).includes(joiner.nodeId));
  expect(await joiner.stop()).toBe(0);

  const { clients, expectProgress, finish } = startLoad(service, library);
  const todays = clients.slice(service.nodes.length);
  const replace = async (node: NodeProcess, command: Command, ...flags: readonly string[]): Promise<void> => {
    expect(await node.stop()).toBe(0);
    await service.resume(command, [node], ...flags);
    await expectProgress();
    for (const { log } of service.nodes) expect(log).not.toContain("Stop all nodes");
  };

  // The users of this service have no keys, so its owner must choose.
  expect(await second.stop()).toBe(0);
  await expect(second.start(TODAY, "start")).rejects.toThrow("give --public once");
  await service.resume(earlier, [second]);

  await replace(second, TODAY, "--public"); // a backup of an earlier primary
  await replace(first, TODAY, "--public"); // the primary
  // No node takes what 0.2.0 could not read.
  for (const client of release === "0.2.0" ? todays : []) {
    await expect(client.put("Zoë", 1)).rejects.toMatchObject({ code: "malformed" });
    await expect(client.put("id", 2n ** 63n)).rejects.toMatchObject({ code: "malformed" });
  }
  // The third node would not protect an event.
  for (const client of hasEvents(release) ? [] : todays)
    await expect(client.append(1)).rejects.toThrow(/formats 4|0\.5\.0/);
  await replace(second, earlier); // a node can go back
  await replace(third, TODAY, "--public");
  await replace(second, TODAY, "--public");
  // Every primary of today has recorded the choice.
  await replace(first, TODAY);

  await finish();
}
