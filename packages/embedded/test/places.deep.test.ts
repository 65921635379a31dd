/**
 * Places where sockets are missing or behave in another way. `processes/limits.mjs` imitates them.
 */

import { once } from "node:events";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { need } from "@sealane/test-support/programs";
import { expect, test } from "vitest";
import { expectCopyIsApart, expectNobodyTakesOver, expectTakeOverBesideBusyGuest } from "./processes/holding.js";
import { actorOn, LINUX, limited, openedOn } from "./processes/system.js";
import { newFolder } from "./support.js";

need("flock");

test("nobody takes a folder from a suspended holder, whatever each of the two can do", {
  timeout: 300_000,
}, async () => {
  const removeSockets = async (folder) => {
    for (const name of await readdir(folder)) if (name.startsWith("lock.")) await rm(join(folder, name));
  };
  // They wait at the same time.
  await Promise.all([
    expectNobodyTakesOver(limited("wsl"), limited("wsl")),
    expectNobodyTakesOver(limited("dead-sockets"), limited("dead-sockets")),
    expectNobodyTakesOver(limited("macos"), limited("macos,full-queues")),
    expectNobodyTakesOver(LINUX, limited("sandbox")),
    expectNobodyTakesOver(limited("sandbox"), LINUX),
    expectNobodyTakesOver(LINUX, LINUX, removeSockets),
  ]);
});

test.each(["wsl", "macos"])("with the limits of %s, a guest is served, and a newcomer takes over at once", (limits) =>
  expectTakeOverBesideBusyGuest(limited(limits)),
);

test("a copy of an open folder does not lead to the holder of the original", () => expectCopyIsApart(limited("wsl")));

test("where no socket can be made, a lone program works, and a second one learns why it cannot", async () => {
  const folder = await newFolder();
  const [first, second] = await Promise.all([openedOn(limited("sandbox"), folder), actorOn(limited("sandbox"))]);
  await first("put", "a", 1);
  await first("open", folder, {}); // Another handle of the same process needs no socket.
  expect(await first("get", "a")).toBe(1);
  await expect(second("open", folder, {})).rejects.toMatchObject({
    code: "unreachable",
    message: expect.stringMatching(/another process holds .* it can make no socket \(EPERM\)/),
  });
  await first.kill();
  await second("open", folder, { timeoutMs: 7_500 });
  expect(await second("get", "a")).toBe(1);
  await second("close");
  expect((await readdir(folder, { recursive: true })).filter((name) => /lock|occupant|holder/.test(name))).toEqual([]);
});

test("a long path needs no temporary folder", async () => {
  const folder = await newFolder("x".repeat(120));
  const system = { ...LINUX, env: { TMPDIR: "/nowhere" } };
  await (await openedOn(system, folder))("put", "a", 1);
  expect(await (await openedOn(system, folder))("get", "a")).toBe(1);
});

test("a worker thread that is terminated frees the folder, although its process lives", async () => {
  const folder = await newFolder();
  const program = `import(${JSON.stringify(LINUX.entry)}).then(({ open }) => open(${JSON.stringify(folder)}))
    .then(() => require("node:worker_threads").parentPort.on("message", () => {}).postMessage(0));`;
  const worker = new Worker(program, { eval: true });
  await once(worker, "message");
  await worker.terminate();
  await openedOn(LINUX, folder, { timeoutMs: 7_500 });
});
