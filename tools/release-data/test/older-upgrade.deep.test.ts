/** Nodes of the older releases meet today's nodes. All of them are processes. */
import { join } from "node:path";
import { fieldsOf } from "@sealane/wire";
import { expect, test } from "vitest";
import { commit, contentAt } from "../src/ask.js";
import { type Command, FIRST_RELEASE, type NodeProcess, until, untilActive, voting } from "../src/programs.js";
import { LISTEN, OLDER_RELEASES, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

import { expectRollingUpgrade } from "./upgrade.js";

test.each(OLDER_RELEASES.filter((each) => each !== FIRST_RELEASE))(
  "a service of %s is upgraded node by node under load, and no call fails",
  expectRollingUpgrade,
);

test("nodes that meet 0.1.0 say that all nodes must stop, and that upgrades the service", async () => {
  const { command: earlier } = await programsOf(FIRST_RELEASE);
  const dir = await temporaryDir();
  const service = serviceIn(dir);
  const [first, second, third] = service.nodes;
  const [newJoiner, oldJoiner] = serviceIn(join(dir, "joiners")).nodes;
  await service.found(earlier, () => LISTEN);
  const txId = await commit(service.server(), "PUT", "/records/ship", { value: "Vega" });
  const refusalOf = async (node: NodeProcess, command: Command): Promise<string> => {
    await node.start(command, ...service.joining, ...LISTEN).catch(() => {}); // it may end before it prints
    expect(await node.ended).toBe(1);
    return node.log;
  };
  const message = /runs Sealane 0\.1\.0.*Stop all nodes/;

  expect(await refusalOf(newJoiner, TODAY)).toMatch(message);
  const isNamed = (old: NodeProcess, by: NodeProcess) => by.log.includes(`Node ${old.nodeId} runs Sealane 0.1.0`);
  await third.stop();
  await third.start(TODAY, "start", "--public");
  await until(() => isNamed(first, third) && isNamed(second, third));
  expect(third.log).toMatch(message);
  // The last node of 0.1.0 cannot read its new primary, and never answers.
  await second.stop();
  await second.start(TODAY, "start", "--public");
  await until(() => isNamed(first, second));

  for (const node of service.nodes) expect(await node.stop()).toBe(0);
  await service.resume(TODAY, service.nodes, "--public");
  expect(await contentAt(service.server(), "/records/ship")).toEqual({ key: "ship", value: "Vega", txId });
  expect(await contentAt(service.server(), "/node/upgrade")).toMatchObject({ formats: 1 });
  expect(await refusalOf(oldJoiner, earlier)).toMatch(message);
  await newJoiner.start(TODAY, "start", "--public");
  await until(() => TODAY.run("trust", newJoiner.nodeId, ...voting(first.dir, first)));
  await untilActive(service.server(newJoiner));
  for (const { log } of [...service.nodes, newJoiner]) expect(log).not.toMatch(message);

  // Once the service uses later formats, 0.1.0 no longer starts in its directories.
  const all = [...service.nodes, newJoiner]; // The primary's flag counts, and any node may lead.
  for (const node of all) await node.stop();
  await service.resume(TODAY, all, "--upgrade-after", "1");
  await until(async () => Number(fieldsOf(await contentAt(service.server(), "/node/upgrade")).formats) > 1);
  await third.stop();
  await expect(third.start(earlier, "start")).rejects.toThrow("state.json");
});
