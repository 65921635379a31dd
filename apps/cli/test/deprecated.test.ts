/** The commands of 0.1.0 that the help no longer lists. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServiceIdentity, endorse, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { openLedger } from "@sealane/ledger/files";
import { seqno, utf8, view } from "@sealane/wire";
import { afterAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { command, FakeIo } from "./fake-io.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-deprecated-"));
afterAll(() => rm(dir, { recursive: true }));

const times = { notBefore: new Date("2024-01-01"), notAfter: new Date("2044-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...times });

async function pemFile(name: string, label: "CERTIFICATE" | "PRIVATE KEY", der: Uint8Array): Promise<string> {
  await writeFile(join(dir, name), pemEncode(label, der));
  return join(dir, name);
}

async function createNode(name: string): Promise<{ readonly id: string; readonly flags: readonly string[] }> {
  const { publicKey, privateKey } = suite.generateKeyPair("P-384");
  const certificate = endorse(suite, service, { publicKey, name, hosts: [], ...times });
  const flags = [
    `--service-cert=${await pemFile("service.pem", "CERTIFICATE", service.certificate)}`,
    `--cert=${await pemFile(`${name}.pem`, "CERTIFICATE", certificate)}`,
    `--key=${await pemFile(`${name}.key`, "PRIVATE KEY", suite.exportPrivateKey(privateKey))}`,
  ];
  return { id: spkiHash(suite, publicKey.spki), flags };
}

test("channel connect sends what channel listen expects", async () => {
  const a = await createNode("a");
  const b = await createNode("b");
  const both = ["--version", "1", "--json", "--deadline", "600"];
  const io = new FakeIo();
  const listening = run(
    ["channel", "listen", "0", ...a.flags, "--peer", b.id, "--expect-consensus=3", "--expect-forwarded=2", ...both],
    io,
  );
  await io.spoken;
  const address = `127.0.0.1:${JSON.parse(io.out[0] ?? "").port}`;
  const sender = await command([
    "channel",
    "connect",
    address,
    ...b.flags,
    "--peer",
    a.id,
    "--send-consensus=3",
    "--send-forwarded=2",
    ...both,
  ]);
  expect([await listening, sender.code]).toEqual([0, 0]);
  expect(JSON.parse(io.out[1] ?? "")).toMatchObject({ ok: true, version: 1, accepted: { consensus: 3, forwarded: 2 } });
});

test("ledger figures prints a line for each entry, and one for the ledger", async () => {
  const secrets = new LedgerSecrets([{ from: seqno(1), key: new Uint8Array(32) }]);
  const writeSet = [{ name: "records", writes: [[utf8("ship"), utf8("Vega")] as const], removes: [] }];
  await mkdir(join(dir, "node"));
  const { storage } = await openLedger(join(dir, "node", "ledger"));
  storage.append([
    new Ledger({ suite, secrets, nodeCertificate: () => undefined }).append({ view: view(2), writeSet }),
  ]);
  await storage.close();
  const { out, err } = await command(["ledger", "figures", join(dir, "node")]);
  expect(err).toBe("");
  expect(out.map((line) => JSON.parse(line))).toMatchObject([
    { seqno: 1, private_tables: null },
    { ledger: "node", transactions: 1 },
  ]);
});
