/** What `sealane/log` does with the ledgers of 0.5.0. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { connect, open } from "@sealane/embedded";
import { apiKey, type NodeEvent, recordsApp, startNode } from "@sealane/node";
import { logApp } from "@sealane/node/internal";
import { expect, onTestFinished, test } from "vitest";
import { ask } from "../src/ask.js";
import { NodeProcess } from "../src/programs.js";
import { dataOf, freeAddress, LISTEN, programsOf } from "./support.js";

async function optionsFor(dataDir: string) {
  const addresses = { node: await freeAddress(), api: await freeAddress() };
  return { dataDir, service: { type: "resume" }, electionTimeoutMs: 100, heartbeatMs: 20, ...addresses } as const;
}

test("a folder of 0.5.0 is served with its events, and that release can never open it to strangers", async () => {
  const dataDir = join((await dataOf("0.5.0")).dir, "embedded/ledger");
  const folder = await open(dataDir);
  const before = [];
  for await (const event of folder.events()) before.push(event);
  await folder.close();
  // Until the gate is on record, only this file keeps a start without --app from opening the log.
  let wasFolderAtSwitch = false;
  const observer = ({ type }: NodeEvent): void => {
    if (type === "formats") wasFolderAtSwitch = existsSync(join(dataDir, "embedded.json"));
  };
  const node = await startNode({ ...(await optionsFor(dataDir)), app: logApp, observer });
  expect([wasFolderAtSwitch, existsSync(join(dataDir, "embedded.json"))]).toEqual([true, false]);
  onTestFinished(() => node.stop());
  const served = connect(await readFile(join(dataDir, "setting.txt"), "utf8"));
  const after = [];
  for await (const event of served.events()) after.push(event);
  await served.close();
  expect([after, before.length > 0, node.upgrade?.formats]).toEqual([before, true, 5]);
  await node.stop();
  const earlier = new NodeProcess(dataDir);
  onTestFinished(async () => void (await earlier.stop("SIGKILL")));
  await expect(earlier.start((await programsOf("0.5.0")).command, "start", ...LISTEN)).rejects.toThrow(/formats 5/);
});

test("a ledger that 0.5.0 has run with an application is refused, and keeps working with that one", async () => {
  const dataDir = join((await dataOf("0.5.0")).dir, "embedded/ledger");
  const command = (await programsOf("0.5.0")).command;
  // The guide of 0.5.0 gives such a ledger a user. Only that tells of its application.
  const earlier = new NodeProcess(dataDir);
  onTestFinished(async () => void (await earlier.stop("SIGKILL")));
  await earlier.start(command, "start", "--public", ...LISTEN);
  const member = ["--member-key", join(dataDir, "member0.private.pem"), "--data-dir", dataDir];
  await command.run("user", "add", "web", "--role", "web", "--api-key", join(dataDir, "web.key"), ...member);
  await earlier.stop();
  const options = await optionsFor(dataDir);
  await expect(startNode({ ...options, app: logApp })).rejects.toMatchObject({ code: "other-app" });
  const node = await startNode({ ...options, app: { ...recordsApp, name: "log", authenticate: [apiKey()] } });
  onTestFinished(() => node.stop());
  await expect.poll(() => node.state()).toMatchObject({ phase: "active", role: "primary" });
  expect((await ask(node, "GET", "/records")).status).toBe(401);
});
