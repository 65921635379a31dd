/** Each file of a node, damaged in each way, while clients write. */
import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { expectHealed, FLAGS, filledService, harm, keepWriting, pathOf } from "./repairs.js";
import { run, settledNodes } from "./service.js";

const HARMS = Object.entries({
  "committed chunk": ["bit", "block", "header", "deleted"],
  "open chunk": ["bit", "block", "header", "deleted"],
  snapshot: ["block", "deleted"],
  "pages.cache": ["block", "deleted"],
  "state.json": ["bit", "block", "deleted"],
  "node.json": ["block", "deleted"],
  "node.private.json": ["bit"],
  "service.pem": ["block", "deleted"],
  "behind.json": ["block", "deleted"],
});

test.each(["a stopped node", "the running primary"].flatMap((who) => HARMS.map(([what, hows]) => [who, what, hows])))(
  "%s repairs its %s",
  { timeout: 600_000 },
  async (who, what, hows) => {
    const { nodes, values } = await filledService();
    const clients = keepWriting(nodes, values);
    for (const how of hows) {
      await settledNodes(...nodes);
      const roles = await Promise.all(nodes.map(async ({ client }) => (await client.state()).role));
      const index = roles.indexOf(who === "a stopped node" ? "backup" : "primary");
      const { dataDir, client, stop } = nodes[index];
      const repairs = async () => {
        const { nodes: all } = await nodes[index].client.call("GET /node/past");
        return all.find(({ id }) => id === nodes[index].nodeId).holds.repairs ?? [];
      };
      const [before, path] = [await repairs(), await pathOf(dataDir, what)];
      if (who === "a stopped node") await stop();
      await harm(path, how);
      if (who === "a stopped node") nodes[index] = await run(dataDir, "start", ...FLAGS);
      await clients.more();
      await expectHealed(nodes[index], nodes.toSpliced(index, 1));
      if (/chunk|snapshot/.test(what)) await expect.poll(repairs, { timeout: 60_000 }).not.toEqual(before);
      if (what === "snapshot") expect(await readdir(join(dataDir, "snapshots"))).not.toContain(basename(path));
      if (who !== "a stopped node") expect((await client.state()).phase).toBe("active");
    }
    await clients.end();
  },
);

test("a node that has lost both copies of its record hears all others, and takes part again", async () => {
  const { nodes, values } = await filledService();
  await Promise.all([nodes[1].stop(), nodes[2].stop()]);
  for (const name of ["state.json", "state.copy.json"]) await harm(join(nodes[1].dataDir, name), "block");
  nodes[1] = await run(nodes[1].dataDir, "start", ...FLAGS);
  expect(await nodes[1].client.state()).toMatchObject({ phase: "pending", gap: true });
  nodes[2] = await run(nodes[2].dataDir, "start", ...FLAGS);
  const clients = keepWriting(nodes, values);
  await expectHealed(nodes[1], [nodes[0]]);
  await nodes[0].stop();
  await clients.more();
  await clients.end();
}, 240_000);
