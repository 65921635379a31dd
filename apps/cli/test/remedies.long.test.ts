/** Warnings and AMD's remedies in the commands, with real nodes on made-up processors. */
import { spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { MachineOptions } from "@sealane/attestation/testing";
import { startNode } from "@sealane/node";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { LISTEN } from "./listen.js";
import { amd, commandOnMadeUpAmd } from "./made-up-amd.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-remedies-"));
const ZEROS = "00".repeat(32);
const WEAK = { product: "Milan", hostData: ZEROS, isAliasChecked: false, launchTcb: "da18000000000004" } as const;
const BOTH_WARNINGS = /forge reports of Milan.*host data is all zeros/s;
const on = (machine: MachineOptions) =>
  ({ type: "snp", standIn: { verifyQuote: amd.verifyQuote, files: amd.machine(machine).files } }) as const;

const signing = generateKeyPairSync("ec", { namedCurve: "P-256" });
const [certificate = "", encryptionKey = ""] = [signing, generateKeyPairSync("rsa", { modulusLength: 2048 })].map(
  ({ publicKey }) => String(publicKey.export({ type: "spki", format: "pem" })),
);
const node = await startNode({
  public: true,
  dataDir: join(dir, "node"),
  service: { type: "new", members: [{ certificate, encryptionKey }] },
  attestation: on(WEAK),
});
afterAll(async () => {
  await node.stop();
  await rm(dir, { recursive: true });
});
await node.ready;
const member = ["--member-key", join(dir, "member.pem")];
await writeFile(join(dir, "member.pem"), signing.privateKey.export({ type: "pkcs8", format: "pem" }));
const env = { SEALANE_URL: node.apiUrl, SEALANE_SERVICE_CERT: join(dir, "node", "service.pem") };

async function output(...args: string[]): Promise<string> {
  const { code, out, err } = await commandOnMadeUpAmd(args, env);
  expect(code, err).toBe(0);
  return out.join("\n");
}
const preview = (rule: string) => output("attestation", ...rule.split(" "), "--preview");
const vote = (rule: string) => output("attestation", ...rule.split(" "), ...member);

test("the node, show, ballots and quote verify give the same warnings", async () => {
  expect(node.quoteWarnings?.join()).toMatch(BOTH_WARNINGS);
  expect(await output("attestation", "show")).toMatch(BOTH_WARNINGS);
  expect(JSON.parse(await output("attestation", "show", "--json")).warnings).toEqual(node.quoteWarnings);
  const previews = [
    await preview("allow firmware 00a00f12:db18000000000004"),
    await preview(`allow host-data ${ZEROS}`),
  ];
  expect(previews.join()).toMatch(BOTH_WARNINGS);
  await writeFile(join(dir, "quote.json"), JSON.stringify(amd.machine(WEAK).quote(node.nodeId)));
  expect(await output("quote", "verify", join(dir, "quote.json"))).toMatch(BOTH_WARNINGS);
});

test("the command warns when a node starts", async () => {
  const main = fileURLToPath(new URL("attested-main.js", import.meta.url));
  const args = ["join", "--attestation", "snp", "--data-dir", join(dir, "warned"), ...LISTEN];
  const service = ["--url", node.apiUrl, "--service-cert", env.SEALANE_SERVICE_CERT];
  const child = spawn(process.execPath, [main, ...args, ...service], { env: { MACHINE: JSON.stringify(WEAK) } });
  const ended = once(child, "close");
  let log = "";
  child.stderr.on("data", (text) => {
    log += text;
  });
  await Promise.race([once(child.stdout, "data"), ended]);
  child.kill();
  await ended;
  expect(log).toMatch(BOTH_WARNINGS);
});

test("quote verify names a VLEK, and does not ask for certificates", async () => {
  const { quote } = amd.machine({ edit: (report) => report.set([0b100], 0x48) }).quote(node.nodeId);
  await writeFile(join(dir, "vlek.txt"), quote);
  const ended = await commandOnMadeUpAmd(["quote", "verify", join(dir, "vlek.txt")]);
  expect(ended).toMatchObject({ code: 1, err: expect.stringMatching(/wrong-signer.*VLEK/) });
});

test("members demand a remedy, see who could not return, and a joiner without it is refused", async () => {
  const shutOut = `the node ${node.nodeId} stays until it stops`;
  expect(await output("attestation", "show")).toContain("remedies:    none demanded");
  expect(await preview("disallow without alias-check")).toContain(shutOut);
  expect(await preview("disallow without mitigation:00b00f21:1")).not.toContain(shutOut);
  await vote("allow firmware 00a00f11:da18000000000004");
  expect(await preview("disallow without launch-tcb")).not.toContain(shutOut);
  expect(await preview("allow firmware 00a00f11:db18000000000004")).not.toContain(shutOut);
  await vote("disallow without launch-tcb");
  expect(await preview("allow firmware 00a00f11:db18000000000004")).toContain(shutOut);
  await vote("disallow without alias-check");
  expect(JSON.parse(await output("attestation", "show", "--json"))).toMatchObject({
    remedies: ["alias-check", "launch-tcb"],
    nodes: [{ remedies: ["launch-tcb"] }],
  });

  const service = { type: "join", url: node.apiUrl, serviceCertificate: node.serviceCertificate ?? "" } as const;
  const refused = startNode({ dataDir: join(dir, "weak"), service, attestation: on(WEAK) });
  await expect(refused.then(({ closed }) => closed)).rejects.toThrow(/remedy-missing.*lacks alias-check/);
  const joiner = await startNode({
    dataDir: join(dir, "fit"),
    service,
    attestation: on({ ...WEAK, isAliasChecked: true }),
  });
  onTestFinished(() => joiner.stop());
  await output("trust", joiner.nodeId, ...member);
  await joiner.ready;
  expect(joiner.quoteWarnings).toEqual(node.quoteWarnings);
});
