/** The commands that check quotes, against a real node on a made-up processor. */
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { demand } from "@sealane/attestation";
import { connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { command } from "./fake-io.js";
import { amd, commandOnMadeUpAmd } from "./made-up-amd.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-demand-"));

async function saved(name: string, text: string | Buffer): Promise<string> {
  await writeFile(join(dir, name), text);
  return join(dir, name);
}

const signing = generateKeyPairSync("ec", { namedCurve: "P-256" });
const encryption = generateKeyPairSync("rsa", { modulusLength: 2048 });
const [certificate = "", encryptionKey = ""] = [signing, encryption].map(({ publicKey }) =>
  String(publicKey.export({ type: "spki", format: "pem" })),
);
const node = await startNode({
  public: true,
  dataDir: join(dir, "node"),
  service: { type: "new", members: [{ certificate, encryptionKey }] },
  attestation: { type: "snp", standIn: { verifyQuote: amd.verifyQuote, files: amd.machine().files } },
});
afterAll(async () => {
  await node.stop();
  await rm(dir, { recursive: true });
});
await node.ready;

const POLICY = {
  measurements: ["aa".repeat(48)],
  hostData: ["bb".repeat(32)],
  minimumTcbs: { "00a10f11": "541700000000000a" },
};
const right = ["--attested", await saved("right.json", JSON.stringify(POLICY))];
const wrong = await saved("wrong.json", JSON.stringify({ ...POLICY, measurements: ["cc".repeat(48)] }));
const member = ["--member-key", await saved("member.pem", signing.privateKey.export({ type: "pkcs8", format: "pem" }))];
const env = { SEALANE_URL: node.apiUrl, SEALANE_SERVICE_CERT: join(dir, "node", "service.pem") };

async function output(...args: string[]): Promise<string> {
  const { code, out, err } = await commandOnMadeUpAmd(args, env);
  expect(code, err).toBe(0);
  return out.join("\n");
}

const { txId } = JSON.parse(await output("put", "k", "1", "--json", ...right));
const receipt = await saved("receipt", await output("receipt", "get", node.apiUrl, txId, ...right));
const proof = await saved("proof", await output("proof", "get", "k", ...right));
const lines = await saved("lines.jsonl", "1\n");

test.each([
  ["put", "k", "2"],
  ["get", "k"],
  ["list"],
  ["delete", "k"],
  ["append", lines],
  ["call", "GET", "/records/k"],
  ["history", "key", "k"],
  ["status"],
  ["console"],
  ["rotate-secret", ...member],
  ["proof", "get", "k"],
  ["verify", proof, "--with", node.apiUrl],
  ["receipt", "get", node.apiUrl, txId],
  ["verify", receipt, "--with", node.apiUrl],
])("command %#, %s, refuses a node that runs something else", async (...args) => {
  for (const ended of [
    await commandOnMadeUpAmd([...args, "--attested", wrong], env),
    await commandOnMadeUpAmd(args, { ...env, SEALANE_ATTESTED: wrong }),
  ]) {
    expect(ended.code).not.toBe(0);
    expect(ended.err).toContain(`has no valid attestation. The measurement ${"aa".repeat(48)} is not allowed`);
  }
  expect(await output("get", "k", ...right)).toBe("1");
});

test("the command itself trusts no made-up root, and says what is wrong with a policy", async () => {
  expect((await command(["get", "k", ...right], "", env)).err).toContain("not AMD's root");
  const attested = async (text: string) =>
    (await command(["get", "k", "--attested", await saved("other.json", text)], "", env)).err;
  expect(await attested("{")).toContain("is not a policy. It is not JSON");
  expect(await attested(JSON.stringify({ ...POLICY, hostData: [] }))).toContain('no "hostData"');
  expect(await attested(JSON.stringify({ format: "Insecure_Virtual", hostData: POLICY.hostData }))).toMatch(
    /They prove nothing/,
  );
});

test("quote verify takes the node's answer", async () => {
  const client = connect({
    urls: [node.apiUrl],
    serviceCertificate: node.serviceCertificate,
    attested: demand(POLICY, amd.verifyQuote),
  });
  onTestFinished(() => client.close());
  const answer = await saved("quote.json", JSON.stringify(await client.call("GET /node/quotes/self")));
  expect(await output("quote", "verify", answer, "--node-id", node.nodeId)).toContain("report ok");
});

test("ledger verify checks the node's quote at the time of its entry", async () => {
  await node.stop();
  const key = await saved("encryption.pem", encryption.privateKey.export({ type: "pkcs8", format: "pem" }));
  const data = join(dir, "node");
  const secrets = join(dir, "secrets.json");
  await output("ledger", "recover-secrets", data, "--encryption-key", key, "--out", secrets);
  const { quotes } = JSON.parse(await output("ledger", "verify", data, "--secrets", secrets, "--json"));
  expect(quotes).toEqual({ format: "AMD_SEV_SNP_v1", checked: 1, undated: 0, archived: 0, weaknesses: [] });
});
