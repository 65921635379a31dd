/**
 * Recovering a service from one node, when a majority is lost. `recovery.deep.test.ts` has more.
 */
import { createHash } from "node:crypto";
import { mkdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { expect, it } from "vitest";
import { startNode } from "../src/index.js";
import {
  call,
  copyOf,
  found,
  get,
  joinPending,
  pair,
  put,
  refused,
  sharedByTests,
  temporaryDir,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

const recover = { service: { type: "recover" } } as const;

/** The directory of the first of two nodes, with one record. The other node is lost. */
const survivor = sharedByTests(async () => {
  const { primary, backup } = await pair();
  await put(backup, "kept");
  await Promise.all([primary, backup].map(({ node }) => node.stop()));
  return primary.dir;
});

it("the last node continues under a new identity, with everything that was signed", async () => {
  const dir = await copyOf(survivor());
  const before = await readFile(join(dir, "service.pem"), "utf8");
  const recovered = await WatchedNode.start({ ...recover, dataDir: dir });
  const { node } = recovered;
  expect(node.serviceCertificate).not.toBe(before);
  expect(await readFile(join(dir, "service.pem"), "utf8")).toBe(node.serviceCertificate);
  expect(await get(recovered, "kept")).toBe("kept");
  // The first signature already carries the certificate that the new identity endorsed.
  const { body } = await call(node, "GET", `/tx/${node.state().committed}/receipt`);
  const trusted = { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate ?? "" };
  expect(await verifyReceipt(JSON.stringify(body), trusted)).toHaveProperty("serviceId");
  await put(recovered, "more");
  const nodes = node.state().nodes.map(({ status, retiredCommitted }) => `${status} ${retiredCommitted}`);
  expect(nodes.sort()).toEqual(["retired true", "trusted undefined"]);
  await node.stop();
  const facts = { ok: true, unsigned: 0, serviceIdentities: 2, serviceCertificate: node.serviceCertificate };
  expect(await verifyDirectory(dir, node.serviceCertificate)).toMatchObject(facts);
});

it("a node whose ledger is missing is not recovered, and keeps its identity", async () => {
  const dir = await copyOf(survivor());
  const held = async () => {
    const names = ["node.json", "node.private.json", "service.pem"];
    const files = await Promise.all(names.map((name) => readFile(join(dir, name))));
    // Compare digests, because a failed comparison prints its values and these files hold keys.
    return files.map((bytes) => createHash("sha256").update(bytes).digest("hex"));
  };
  const before = await held();
  // As if a volume was not mounted.
  const away = join(dir, "away");
  await mkdir(away);
  for (const name of ["ledger", "state.json"]) await rename(join(dir, name), join(away, name));
  await expect(startNode({ ...recover, dataDir: dir })).rejects.toEqual(refused("fault"));
  expect(await held()).toEqual(before);

  for (const name of ["ledger", "state.json"]) await rename(join(away, name), join(dir, name));
  const back = await WatchedNode.start({ ...recover, dataDir: dir });
  expect(await get(back, "kept")).toBe("kept");
});

it("a node that was never trusted cannot recover its service, and neither can an empty directory", async () => {
  const pending = await joinPending(await found());
  await pending.node.stop();
  await expect(startNode({ ...recover, dataDir: pending.dir })).rejects.toEqual(refused("data-dir-empty"));
  await expect(startNode({ ...recover, dataDir: await temporaryDir() })).rejects.toEqual(refused("data-dir-empty"));
});
