/** `connect(setting)` with real nodes. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { resolveSetting } from "@sealane/client/internal";
import { startNode } from "@sealane/node";
import { expect, onTestFinished, test } from "vitest";
import { vote } from "../../../node/src/host/vote.js";
import { connect, open } from "../../src/index.js";
import { all, newFolder, warnings } from "../support.js";
import { app, connected, fingerprintOf, KEY, served, settingOf } from "./service.js";

test("a setting is enough to write as its user, and each kind of evidence may be the first call", async () => {
  const cluster = await served();
  const setting = settingOf(cluster);
  const ledger = await connected(setting);
  expect(() => ledger.serviceCertificate).toThrow(expect.objectContaining({ code: "malformed" }));
  const { key, txId } = await ledger.log("acme").append({ total: 900 });
  expect(ledger.serviceCertificate).toBe(cluster.serviceCertificate);
  expect(await all(ledger.events())).toMatchObject([{ key, caller: "web", value: { total: 900 } }]);
  expect(inspect(ledger, { showHidden: true, getters: true, depth: 9 }) + JSON.stringify(ledger)).not.toContain(KEY);

  await connected(setting).receipt(txId);
  expect((await connected(setting).log("acme").proof(key)).facts.change.caller).toBe("web");
  const report = await new Response(await connected(setting).report()).text();
  expect(report.includes(JSON.stringify(cluster.serviceCertificate))).toBe(true);
  const { urls, serviceCertificate } = cluster;
  expect(await resolveSetting(setting)).toEqual({ urls, serviceCertificate, key: KEY });
});

test("`close` finishes the writes that were begun, and refuses later ones", async () => {
  const setting = settingOf(await served());
  const ledger = connect(setting, { gather: true });
  for (let n = 0; n < 40; n += 1) void ledger.append(n);
  const closing = ledger[Symbol.asyncDispose]();
  await expect(ledger.append("late")).rejects.toMatchObject({ code: "aborted" });
  await closing;
  expect(await all(connected(setting).events())).toHaveLength(40);
});

test("`close` says that a write was not stored", async () => {
  const cluster = await served();
  const ledger = connect(settingOf(cluster), { timeoutMs: 200 });
  await cluster.stop();
  const writing = ledger.put("a", 1, { timeoutMs: 60_000 }).catch((error) => error);
  await expect(ledger.close()).rejects.toMatchObject({ code: "timeout" });
  expect(await writing).toMatchObject({ code: "aborted" });
});

test("one address and one call are enough to survive the loss of that node", async () => {
  const cluster = await served({ nodes: 3 });
  const ledger = connected(settingOf(cluster));
  await ledger.append(1);
  await cluster.nodes[0].stop();
  await ledger.append(2);
  expect(await all(ledger.events())).toMatchObject([{ value: 1 }, { value: 2 }]);
});

test("a setting outlasts one change of the service key, with a warning", async () => {
  const heard = warnings();
  const cluster = await served();
  const [node] = cluster.nodes;
  const setting = settingOf(cluster);
  async function rotate(serviceCertificate: string): Promise<string> {
    const action = { type: "rotate-service-key", current: fingerprintOf(serviceCertificate) };
    await vote({ apiUrl: node.apiUrl, serviceCertificate }, cluster.memberKey, action);
    await expect.poll(() => node.serviceCertificate).not.toBe(serviceCertificate);
    return node.serviceCertificate;
  }
  const running = connected(setting);
  const { key } = await running.append(1);
  const renewed = await rotate(cluster.serviceCertificate);
  for (const ledger of [running, connected(setting)]) {
    await ledger.proof(key);
    expect(ledger.serviceCertificate).toBe(renewed);
  }
  expect(heard).toEqual([expect.stringContaining("new fingerprint")]);
  await connected(settingOf({ ...cluster, serviceCertificate: renewed })).append(2);

  // A node that joins now has never had the previous certificate. It finds it in the ledger.
  const anyPort = { host: "127.0.0.1", port: 0 };
  const service = { type: "join", url: node.apiUrl, serviceCertificate: renewed } as const;
  const joiner = await startNode({ app, dataDir: await newFolder(), node: anyPort, api: anyPort, service });
  onTestFinished(() => joiner.stop());
  await vote(node, cluster.memberKey, { type: "trust-node", nodeId: joiner.nodeId, host: anyPort.host });
  await joiner.ready;
  await connected(settingOf(cluster, joiner.apiAddress), { follow: false }).get(key);

  await rotate(renewed);
  await expect(connected(setting).append(3)).rejects.toMatchObject({ code: "untrusted", retryable: false });
});

test("`open` refuses a setting, does not show it, and makes no folder", async () => {
  const setting = `sealane://${KEY}@127.0.0.1:8001/${"a".repeat(64)}`;
  const folder = await newFolder();
  const calls = [open(join(folder, setting)), open(new URL(setting)), open(folder, { backup: join(folder, setting) })];
  for (const { reason } of await Promise.allSettled(calls)) {
    expect(reason.message).toContain("`connect`");
    expect(inspect(reason)).not.toContain(KEY);
  }
  expect(existsSync(folder)).toBe(false);
});
