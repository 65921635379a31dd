/** Proofs across new keys and restores, of the largest values, and without a service. */
import { createHash } from "node:crypto";
import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { connect, Proofs } from "@sealane/client";
import { startConsole } from "@sealane/console";
import { pemDecode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, history, write } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { auditFileEnd, auditFilePage, auditFileStart } from "@sealane/receipt/audit";
import { verify } from "@sealane/verify";
import { expect, onTestFinished, test } from "vitest";
import { resigned } from "../../../packages/ledger/test/stamped.js";
import { askConsole } from "./console.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { fails, newDirectory, ok, run } from "./service.js";

const EVER = ["--from", "2020-01-01"];
const verdictOf = async (...args) => {
  const { code, out, err } = await command(["verify", ...args, "--json"]);
  return { code, err, ...JSON.parse(out[0] ?? "{}") };
};
const nextMs = () => expect.poll(() => Date.now(), { interval: 1 }).toBeGreaterThan(Date.now() + 2);

async function secretsOf(at, ledger) {
  const key = ["--encryption-key", at("node0/member0.encryption.private.pem")];
  await ok("ledger", "recover-secrets", ledger, ...key, "--out", at("secrets.json"));
  return ["--secrets", at("secrets.json")];
}

test("after a new key, a node or a ledger confirms a true file whole, and refuses a thief's", async () => {
  const at = await newDirectory();
  const node = await run(at("node0"), "start", ...LISTEN);
  const { client, service, trust, apiUrl } = node;
  await client.put("a/1", 1);
  await ok("proof", "get", "a/1", "--out", at("outdated"), ...service);
  await client.put("a/1", 2);
  await client.put("b/1", 3);
  await ok("proof", "get", "a/1", "--out", at("current"), ...service);
  await ok("proof", "get", "never", "--out", at("absent"), ...service);
  await ok("proof", "export", ...EVER, "--prefix", "a/", "--out", at("prefix"), ...service);
  const period = `since=2020-01-01T00:00:00Z&until=${new Date().toISOString()}`;
  const page = JSON.stringify(await client.call(`GET /changes?proof=true&proofVersion=1&${period}`));
  const html = (text) => auditFileStart(node.serviceCertificate) + auditFilePage(text) + auditFileEnd();
  await writeFile(at("version-1"), html(page));

  const stolen = JSON.parse(await readFile(at("node0/node.private.json"), "utf8"));
  const keyPair = suite.importPrivateKey(pemDecode("PRIVATE KEY", stolen.serviceKey));
  const forge = async (name, edit) => resigned(await readFile(at(name), "utf8"), edit, { keyPair });
  const { last } = JSON.parse(page);
  await writeFile(
    at("false-value"),
    await forge("outdated", (proof) => Object.assign(proof, { last, issuedAt: JSON.parse(page).issuedAt })),
  );
  await writeFile(at("false-absence"), await forge("absent", (proof) => Object.assign(proof, { key: "b/1" })));
  await writeFile(
    at("page"),
    JSON.stringify(await client.call(`GET /changes?proof=true&proofVersion=1&prefix=a/&${period}`)),
  );
  await writeFile(at("false-prefix"), html(await forge("page", (each) => Object.assign(each, { prefix: "" }))));

  await ok("rotate-service-key", "--member-key", at("node0/member0.private.pem"), ...service);
  await expect.poll(() => readFile(at("node0/service.pem"), "utf8")).not.toBe(node.serviceCertificate);
  await ok("put", "a/1", "4", ...service);

  const judge = async (...source) => {
    const confirmedBy = source[0] === apiUrl ? "service" : "ledger";
    for (const name of ["outdated", "current", "absent", "prefix", "version-1"]) {
      const expected = { code: 0, err: "", standing: "confirmed", basis: confirmedBy, confirmedBy, recoveries: [] };
      expect(await verdictOf(at(name), ...trust, "--with", ...source), name).toMatchObject(expected);
    }
    for (const name of ["false-value", "false-absence", "false-prefix"])
      expect(await command(["verify", at(name), ...trust, "--with", ...source]), name).toEqual(fails(/false-proof/));
  };
  await judge(apiUrl);
  await ok("proof", "get", "a/1", "--out", at("today"), ...service);
  const { rootTxId } = await verdictOf(at("outdated"), ...trust, "--with", apiUrl);
  await writeFile(at("consistency"), await ok("receipt", "get", apiUrl, rootTxId, "--consistency", ...trust));

  const serviceCertificate = await readFile(at("node0/service.pem"), "utf8");
  const { url, stop } = await startConsole({ urls: [apiUrl], credentials: () => ({ serviceCertificate }) });
  onTestFinished(stop);
  const kept = async (name) => askConsole(url, "kept", { file: await readFile(at(name), "base64") });
  expect((await kept("prefix")).answer).toMatchObject({
    isWhole: true,
    level: "asserted",
    title: expect.stringMatching(/^The period is complete: 2 changes/),
  });
  expect((await kept("false-prefix")).problem).toMatch(/shows 2 of the 3 changes/);
  expect((await kept("node0/service.pem")).problem).toMatch(/not a receipt, a proof/);

  await node.stop();
  const advice = { code: 1, basis: "former-key", err: expect.stringMatching(/--secrets/) };
  expect(await verdictOf(at("prefix"), ...trust, "--with", at("node0"))).toMatchObject(advice);
  // Neither source can say whether a change is missing, so a thief's file looks like a true one.
  for (const [name, source] of [
    ["today", "node0"],
    ["current", "node0"],
    ["false-value", "node0"],
    ["false-value", "consistency"],
  ]) {
    const verdict = await verdictOf(at(name), ...trust, "--with", at(source));
    expect.soft(verdict, `${name} with ${source}`).toMatchObject({ ok: false, code: 1, err: advice.err });
  }
  expect(await command(["verify", at("prefix"), ...trust])).toEqual(fails(/add --with/));
  await judge(at("node0"), ...(await secretsOf(at, at("node0"))));
});

test("a restore is named, and its ledger and backup give proofs without a service", async () => {
  const at = await newDirectory();
  const first = await run(at("node0"), "start", ...LISTEN);
  const { txId } = await first.client.put("k", 1);
  await first.client.put("k", 2);
  await first.stop();
  await ok("backup", at("backup"), "--data-dir", at("node0"));
  const secrets = await secretsOf(at, at("backup"));
  const offline = (ledger, trust) => ["--ledger", ledger, ...secrets, ...trust];
  await cp(at("node0/service.pem"), at("first.pem"));
  const before = ["--service-cert", at("first.pem")];

  await ok("proof", "get", "k", "--at", txId, "--out", at("linked"), ...offline(at("backup"), before));
  const present = await command(["proof", "get", "k", "--out", at("present"), ...offline(at("backup"), before)]);
  expect(present.code).toBe(1);
  const unsigned = { code: 0, isUnsigned: true, standing: "current" };
  expect(await verdictOf(at("linked"), ...before)).toMatchObject({
    ...unsigned,
    err: "",
    basis: "ledger",
    change: { value: "1" },
  });
  expect(await verdictOf(at("present"), ...before)).toMatchObject({
    ...unsigned,
    ...{ code: 1, ok: false, level: "unconfirmed" },
    err: expect.stringMatching(/--with/),
    basis: "none",
  });
  await writeFile(at("edited"), (await readFile(at("linked"), "utf8")).replace('"is":"1"', '"is":"9"'));
  expect(await command(["verify", at("edited"), ...before])).toEqual(fails(/false-proof/));
  const exported = await command(["proof", "export", ...EVER, "--out", at("all"), ...offline(at("backup"), before)]);
  expect([exported.code, exported.out[0]]).toEqual([1, "The period may not be complete: 2 changes (unconfirmed)"]);
  const withBackup = ["--with", at("backup"), ...secrets];
  expect(await verdictOf(at("all"), ...before, ...withBackup)).toMatchObject({ confirmedBy: "ledger", changes: 2 });

  const again = await run(at("node0"), "start");
  await nextMs();
  const lostAt = new Date();
  await again.client.put("k", "lost");
  await again.stop();
  const restored = await run(at("restored"), "restore", at("backup"), ...secrets, ...before, ...LISTEN);
  const { service, trust, client, apiUrl } = restored;
  await nextMs();
  const after = new Date();
  await client.put("k", 3);

  const spanning = await command(["proof", "export", ...EVER, "--out", at("spanning"), ...service]);
  expect(spanning).toMatchObject({ code: 1, err: expect.stringMatching(/a restore may have lost changes/) });
  expect(spanning.out[0]).toBe(
    "The period may be incomplete because of a recovery or restore: 3 changes (asserted by the operators)",
  );
  const { recoveries } = await verdictOf(at("spanning"), ...trust);
  expect(recoveries).toMatchObject([{ basis: "ledger" }]);
  expect([new Date(recoveries[0].from) < lostAt, new Date(recoveries[0].to) > lostAt]).toEqual([true, true]);
  await ok("proof", "export", "--from", after.toISOString(), "--out", at("later"), ...service);
  await writeFile(
    at("old"),
    JSON.stringify(await client.call(`GET /records/k/history?proof=true&proofVersion=1&at=${lostAt.toISOString()}`)),
  );
  expect(await verdictOf(at("old"), ...trust)).toMatchObject({ code: 0, recoveries: null });
  expect(await verdictOf(at("old"), ...trust, "--with", apiUrl)).toMatchObject({ recoveries, change: { value: "2" } });
  expect(await verdictOf(at("present"), ...trust, "--with", apiUrl)).toMatchObject({ code: 0, basis: "service" });

  await restored.stop();
  await rm(at("secrets.json"));
  await secretsOf(at, at("restored"));
  const across = ["proof", "get", "k", "--at", lostAt.toISOString(), "--out", at("across")];
  expect((await command([...across, ...offline(at("restored"), trust)])).code).toBe(1);
  expect(await verdictOf(at("across"), ...trust)).toMatchObject({ ...unsigned, code: 1, recoveries });
  await ok("proof", "get", "k", "--at", txId, "--out", at("early"), ...offline(at("restored"), trust));
  const hiding = { ...JSON.parse(await readFile(at("across"), "utf8")), recoveries: { shown: [], hashes: [] } };
  expect((await verify(JSON.stringify(hiding), { serviceCertificate: restored.serviceCertificate })).result).toBe(
    "limited",
  );

  const get = (ledger, ...args) => command(["proof", "get", "k", ...offline(ledger, trust), ...args]);
  expect(await get(at("restored"), "--map", "typo")).toMatchObject({ code: 2, err: expect.stringMatching(/--map/) });
  expect(await get(at("restored"), "--url", apiUrl)).toMatchObject({ code: 2, out: [] });
  expect(await get(at("restored"), "--at", "99.3")).toEqual(fails(/no committed transaction 99.3/));
  expect(await get(at("backup"))).toEqual(fails(/Give the certificate that the service had/));
  await cp(at("restored/ledger"), at("damaged"), { recursive: true });
  const chunk = at(`damaged/${(await readdir(at("damaged"))).find((name) => /^ledger_1\b/.test(name))}`);
  const bytes = await readFile(chunk);
  await writeFile(chunk, bytes.with(200, bytes[200] ^ 1));
  expect(await get(at("damaged"))).toEqual(fails(/entry 1 \(ledger_1/));
  await rm(chunk);
  expect(await get(at("damaged"))).toEqual(fails(/a proof needs its beginning/));
});

test("the largest values have a proof, and block no export", async () => {
  const blobs = map("blobs", { key: utf8Text, value: utf8Text });
  const SIZE = 16 * 1_048_576;
  const VALUES = { escapes: '"'.repeat(SIZE), bytes: "\0".repeat(5 * 1_048_576), wide: "\u200b".repeat(3 * 1_048_576) };
  const app = defineApp({
    name: "blobs",
    endpoints: {
      "PUT /blobs/:id": write({
        allow: everyone,
        handler: (tx, { params: { id } }) => tx.map(blobs).put(id, VALUES[id]),
      }),
      "GET /blobs/:id": history({ allow: everyone, map: blobs, key: ({ params }) => params.id }),
      "GET /blobs": changes({ allow: everyone, map: blobs, prefix: () => "" }),
    },
  });
  const { urls, serviceCertificate, stop } = await startCluster({ app, nodes: 1, public: true });
  onTestFinished(stop);
  const client = connect({ urls, serviceCertificate });
  onTestFinished(() => client.close());
  for (const id of Object.keys(VALUES)) await client.call("PUT /blobs/:id", { params: { id } });
  const digestOf = (value) => createHash("sha256").update(value).digest("hex");

  const at = await newDirectory();
  await writeFile(at("service.pem"), serviceCertificate);
  const trust = ["--service-cert", at("service.pem")];
  await ok("proof", "get", "--endpoint", "/blobs/escapes", "--out", at("proof"), "--url", urls[0], ...trust);
  expect(await ok("verify", at("proof"), ...trust)).toContain(
    `Value (SHA-256 of its 16,777,216 bytes): ${digestOf(VALUES.escapes)}`,
  );
  await ok("proof", "export", ...EVER, "--endpoint", "/blobs", "--out", at("audit.html"), "--url", urls[0], ...trust);
  const digests = [];
  const onRows = (rows) => void digests.push(...rows.map(({ value }) => digestOf(value)));
  const verdict = await verify(await readFile(at("audit.html")), { serviceCertificate, onRows });
  expect([verdict.result, digests]).toEqual(["proven", Object.values(VALUES).map(digestOf)]);
  await expect(client.call("GET /blobs/escapes?proof=true&proofVersion=1")).rejects.toMatchObject({
    code: "too-large",
  });

  // This application lets nobody browse, so the check needs the endpoint.
  const proofs = new Proofs(client);
  const { proof } = await client.proof({ endpoint: "/blobs/none" });
  expect((await proofs.verify(proof)).facts.unconfirmed).toMatch(/name the endpoint/);
  expect((await proofs.verify(proof, { endpoint: "/blobs/other" })).facts.unconfirmed).toMatch(/another map or key/);
  expect((await proofs.verify(proof, { endpoint: "/blobs/none" })).facts.confirmedBy).toBe("service");
});
