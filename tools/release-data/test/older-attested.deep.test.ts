/** Attested nodes of 0.3.0 beside today's, on made-up processors. */
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as today from "@sealane/node";
import { expect, onTestFinished, test } from "vitest";
import { programsOf, TODAY, temporaryDir } from "./support.js";

/** `pnpm test:long` builds it first. */
const TESTING = new URL("../../../packages/attestation/dist/testing.js", import.meta.url).href;

test("today's node joins 0.3.0, and a remedy waits until 0.3.0 has left", async () => {
  const amd = (await import(TESTING)).madeUpAmd();
  const { node: earlier } = (await programsOf("0.3.0")).library;
  const dir = await temporaryDir();
  const signing = generateKeyPairSync("ec", { namedCurve: "P-256" });
  await writeFile(join(dir, "member.pem"), signing.privateKey.export({ type: "pkcs8", format: "pem" }), {
    mode: 0o600,
  });
  const [certificate = "", encryptionKey = ""] = [signing, generateKeyPairSync("rsa", { modulusLength: 2048 })].map(
    ({ publicKey }) => String(publicKey.export({ type: "spki", format: "pem" })),
  );
  const start = async (release: typeof today, name: string, service: today.NodeOptions["service"]) => {
    const attestation = { type: "snp", standIn: { verifyQuote: amd.verifyQuote, files: amd.machine().files } } as const;
    const node = await release.startNode({
      dataDir: join(dir, name),
      service,
      attestation,
      public: true,
      electionTimeoutMs: 30_000,
    });
    node.closed.catch(() => {});
    onTestFinished(() => node.stop().catch(() => {}));
    return node;
  };
  const joining = ({ apiUrl: url, serviceCertificate = "" }: today.RunningNode) =>
    ({ type: "join", url, serviceCertificate }) as const;
  const files = ["--service-cert", join(dir, "first", "service.pem"), "--member-key", join(dir, "member.pem")];
  const vote = ({ apiUrl }: today.RunningNode, ...args: string[]) => TODAY.run(...args, "--url", apiUrl, ...files);
  const demand = ["attestation", "disallow", "without", "alias-check"];
  const patiently = { timeout: 60_000 };

  const first = await start(earlier, "first", { type: "new", members: [{ certificate, encryptionKey }] });
  const second = await start(today, "second", joining(first));
  await vote(first, "trust", second.nodeId);
  await second.ready;
  await expect(vote(first, ...demand)).rejects.toThrow("is not a rule");

  await expect.poll(() => first.handOver().then(() => second.state().role), patiently).toBe("primary");
  await expect.poll(() => vote(second, ...demand).catch(String), patiently).toContain("runs 0.3.0");

  await vote(second, "remove", first.nodeId);
  await first.retired;
  await vote(second, ...demand);
  const refused = start(earlier, "third", joining(second)).then(({ closed }) => closed);
  await expect(refused).rejects.toThrow("Install Sealane 0.4.0 or later");
});
