/** Options that are unknown, that cannot work or that would change nothing are refused by name. */
import { pemEncode } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { parseAddress } from "@sealane/wire";
import { expect, test } from "vitest";
import { changes, defineApp, everyone, history, read, startNode, write } from "../src/index.js";
import { startCluster } from "../src/testing.js";
import { found, joining, LISTEN, resume, temporaryDir, WatchedNode } from "./support.js";

test.each([
  [{ pubilc: true }, 'has no option "pubilc"'],
  [{ public: "false" }, '"public"'],
  [{ service: { type: "new", app: 1 } }, 'has no option "app"'],
  [{ service: { type: "found" } }, '"type"'],
  [{ service: { type: "join", url: "localhost:8001" } }, '"url"'],
  [{ service: { type: "new", members: [{ certificate: "", key: "" }] } }, 'has no option "key"'],
  [{ api: { host: "127.0.0.1", port: "8001" } }, '"api"'],
  [{ node: { host: "127.0.0.1", port: 0, publish: "a:1" } }, 'has no option "publish"'],
  [{ attestation: { type: "SNP" } }, '"type"'],
  [{ signing: { entriesMax: 0 } }, '"entriesMax"'],
  [{ commitTimeoutMs: Number.NaN }, '"commitTimeoutMs"'],
  [{ upgradeAfterMs: "1h" }, '"upgradeAfterMs"'],
  [{ app: "app.js" }, '"app"'],
  [{ electionTimeoutMs: 3_000, heartbeatMs: 2_000 }, "electionTimeoutMs (3000) must be at least 3 times heartbeatMs"],
])("startNode refuses %j", async (options, text) => {
  await expect(startNode({ dataDir: await temporaryDir(), service: { type: "new" }, ...options })).rejects.toThrow(
    text,
  );
});

test.each([undefined, "admin", false, ["admin"], null])("the rule %j opens nothing to everyone", (allow) => {
  for (const make of [read, write, history, changes]) expect(() => make({ allow })).toThrow('"allow"');
  if (allow === undefined) return;
  for (const name of ["inspect", "browse"]) expect(() => defineApp({ name: "a", [name]: allow })).toThrow(`"${name}"`);
});

test("a misspelled part of an application is refused", () => {
  expect(() => defineApp({ name: "a", authentication: [] })).toThrow('has no option "authentication"');
  expect(() => write({ allow: everyone, schema: {}, handler() {} })).toThrow('has no option "schema"');
});

test("a node that continues takes the options of its founding, and no others", async () => {
  const newMember = () => pemEncode("PUBLIC KEY", suite.generateKeyPair("P-384").publicKey.spki);
  const { publicKey: encryptionKey } = wrapping.generateKeyPair();
  const [ada, bob] = [newMember(), newMember()];
  const service = { type: "new", curve: "P-256", members: [{ certificate: ada, encryptionKey }, bob] } as const;
  const first = await found({ service });
  const other = await found();
  await first.node.stop();
  const again = (changed: object) => found({ dataDir: first.dir, service: { ...service, ...changed } });
  await expect(again({ curve: "P-384" })).rejects.toThrow("--curve");
  await expect(again({ members: [newMember()] })).rejects.toThrow("--member-cert");
  await expect(again({ members: [{ certificate: bob, encryptionKey }] })).rejects.toThrow("--member-encryption-key");
  await expect(again({ recoveryThreshold: 2 })).rejects.toThrow("--recovery-threshold");
  await expect(WatchedNode.start({ dataDir: first.dir, ...joining(other) })).rejects.toMatchObject({
    code: "wrong-service",
  });
  expect((await again({ recoveryThreshold: 1 })).node.nodeId).toBe(first.node.nodeId);
});

test.runIf(LISTEN.host !== "127.0.0.1")("with port 0, a node that continues moves to the given host", async () => {
  const first = await found({ api: { host: "127.0.0.1", port: 0 } });
  await first.node.stop();
  const { node } = await resume(first.dir, { api: LISTEN });
  expect(parseAddress(node.apiAddress)).toEqual({ ...parseAddress(first.node.apiAddress), host: LISTEN.host });
});

test("a node listens at one address and publishes another", async () => {
  const { node } = await found({ node: { ...LISTEN, published: `${LISTEN.host}:7001` } });
  expect(node.nodeAddress).toBe(`${LISTEN.host}:7001`);
});

test("a cluster refuses a directory with more nodes", async () => {
  const dir = await temporaryDir();
  await (await startCluster({ dir, nodes: 2 })).stop();
  await expect(startCluster({ dir, nodes: 1 })).rejects.toThrow("--nodes");
});
