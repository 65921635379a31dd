/** The past and its proofs, with nodes as real processes. Short commands run in this one. */

import { spawnSync } from "node:child_process";
import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { Proofs } from "@sealane/client/proofs";
import { need } from "@sealane/test-support/programs";
import { fieldsOf } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { signedByStranger } from "../../../packages/ledger/test/stamped.js";
import { run as runCommand } from "../src/cli.js";
import { sealane } from "./command.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { fails, newDirectory, ok, type RunningNode, run, threeNodes } from "./service.js";

const EVER = ["--from", "2020-01-01"];
const json = async (...args: readonly string[]) => (await ok(...args, "--json")).map((line) => JSON.parse(line));

test("a value at a time or a transaction, and its proof, which shows no other key", async () => {
  const at = await newDirectory();
  const { client, service, trust, stop } = await run(at("node0"), "start", ...LISTEN);
  const key = "zoë/a:b";
  await client.putMany([
    [key, "first\u009b"],
    ["neighbour", "a secret"],
  ]);
  await expect.poll(() => Date.now(), { interval: 1 }).toBeGreaterThan(Date.now() + 2);
  await client.put(key, 2n ** 64n);
  await client.remove(key);
  const [first, second, removal] = await json("history", key, "--times", ...service);
  expect(await ok("history", key, "--limit", "1", ...service)).toEqual([`${first.txId}  "first\\u009b"`]);
  expect((await ok("history", key, "--times", ...service))[2]).toBe(`${removal.txId}  ${removal.time}  removed`);
  const watched = await json("history", key, "--times", "--watch", "--limit", "3", ...service);
  expect(watched).toEqual([first, second, removal]);

  const get = (moment: string) => command(["get", key, "--at", moment, ...service]);
  const justBefore = (time: string) => new Date(Date.parse(time) - 1).toISOString();
  for (const moment of [first.txId, first.time, justBefore(second.time)])
    expect((await get(moment)).out).toEqual(['"first\\u009b"']);
  expect((await get(second.txId)).out).toEqual(["18446744073709551616"]);
  expect(await get(removal.txId)).toEqual(fails(/had removed it/));
  expect(await get("2999-12-31")).toEqual(fails(/2999-12-31T23:59:59.999Z is in the future/));
  expect(await get("2020-01-01")).toEqual(fails(/had no value at 2020-01-01T23:59:59.999Z/));
  expect(await get("99.3")).toEqual(fails(ONE_LINE));

  const prove = (name: string, ...args: string[]) => ok("proof", "get", ...args, "--out", at(name), ...service);
  await prove("then", key, "--at", first.time);
  await prove("now", key);
  await prove("never", "unknown");
  expect(await command(["proof", "get", "--endpoint", "/records/k", ...service])).toEqual(fails(/the kind `history`/));
  expect(await command(["proof", "get", key, "--out", at("then"), ...service])).toEqual(fails(/already exists/));
  await prove("now", key, "--force");
  await stop();

  const verify = async (name: string) => (await json("verify", at(name), ...trust))[0];
  expect(await verify("then")).toMatchObject({
    ...{ ok: true, standing: "current", basis: "ledger", map: "records", key, at: first.time },
    change: { txId: first.txId, time: first.time, caller: null },
    next: { txId: second.txId, time: second.time },
  });
  expect(await verify("now")).toMatchObject({ basis: "service", change: { txId: removal.txId, removed: true } });
  expect(await verify("never")).toMatchObject({ change: null, next: null });
  const shown = (await ok("verify", at("then"), ...trust)).join("\n");
  expect([shown.includes(first.time), shown.includes("\u009b")]).toEqual([true, false]);
  const proof = await readFile(at("then"), "utf8");
  expect(proof).not.toMatch(/neighbour|a secret/);

  await writeFile(at("saved"), Buffer.from(`\ufeff${JSON.stringify(JSON.parse(proof), null, 2)}\r\n`, "utf16le"));
  expect(await verify("saved")).toEqual(await verify("then"));
  await writeFile(at("false"), proof.replace('"first', '"worst'));
  expect(await command(["verify", at("false"), ...trust])).toEqual(fails(/the proof is not valid/));
  expect(await command(["verify", at("node0/service.pem"), ...trust])).toEqual(fails(/is not valid/));
});

test("the client refuses a valid proof that answers another question", async () => {
  const at = await newDirectory();
  const { client, serviceCertificate } = await run(at("node0"), "start", ...LISTEN);
  const { txId } = await client.put("a", 1);
  await client.put("a", 2);
  await client.put("b", 3);
  /** A node that changes each question. */
  const lying = (path: string | undefined, query: object) => {
    const call: typeof client.call = (endpoint, request) =>
      client.call(path ?? endpoint, { query: { ...request?.query, ...query } });
    return new Proofs(Object.assign(Object.create(client), { call }), { serviceCertificate });
  };
  const refused = (what: string) => ({ code: "bad-receipt", message: expect.stringContaining(`another ${what}`) });
  await expect(lying("GET /records/b/history", {}).proof("a")).rejects.toMatchObject(refused("key"));
  await expect(lying(undefined, { at: txId }).proof("a")).rejects.toMatchObject(refused("time"));
  await expect(lying(undefined, { at: undefined }).proof("a", { at: txId })).rejects.toMatchObject(refused("time"));
  const period = { since: new Date(0), until: new Date() };
  const exported = async (query: object) => {
    for await (const { facts } of lying(undefined, query).pages(period)) if (facts !== undefined) return facts;
    return undefined;
  };
  await expect(exported({ prefix: "a/" })).rejects.toMatchObject(refused("prefix"));
  await expect(exported({ since: "2020-01-01T00:00:00Z" })).rejects.toMatchObject(refused("period"));
  expect(await exported({})).toMatchObject({ changes: 3 });
});

test("three nodes with users: only auditors get proofs, from every node, and they name the caller", async () => {
  const at = await newDirectory();
  const { nodes, member } = await threeNodes(
    at("node"),
    "--app",
    fileURLToPath(new URL("consents.js", import.meta.url)),
  );
  const [{ service, trust, apiUrl, serviceCertificate }] = nodes;
  for (const [user, role] of Object.entries({ ada: "patient", olga: "auditor" }))
    await ok("user", "add", user, "--role", role, "--api-key", at(user), ...member, ...service);
  const key = await readFile(at("ada"), "utf8");
  const ada = connect({ urls: [apiUrl], serviceCertificate, headers: () => ({ "x-api-key": key }) });
  onTestFinished(() => ada.close());
  const consent = async (what: string): Promise<string> =>
    `${fieldsOf(await ada.call("PUT /consents/:who/:what", { params: { who: "zoë b", what } })).txId}`;
  const [yes, no] = [await consent("yes"), await consent("no")];

  const endpoint = ["--endpoint", "/consents/zoë b/history"];
  const exporting = ["proof", "export", ...EVER, "--endpoint", "/consents", "--out", at("audit.html"), "--force"];
  for (const { service } of nodes) {
    const olga = [...service, "--user-api-key", at("olga")];
    expect(await ok("get", ...endpoint, "--at", yes, ...olga)).toEqual(['"yes"']);
    expect((await ok("history", ...endpoint, "--times", ...olga))[1]).toMatch(/Z {2}by "ada" {2}"no"$/);
    await ok("proof", "get", ...endpoint, "--at", yes, "--out", at("proof"), "--force", ...olga);
    expect(await json("verify", at("proof"), ...trust)).toMatchObject([
      { map: "consents", key: "zoë b", change: { txId: yes, caller: "ada", value: "yes" }, next: { txId: no } },
    ]);
    for (const args of [["get", ...endpoint, "--at", yes], ["proof", "get", ...endpoint], exporting]) {
      expect(await command([...args, ...service])).toEqual(fails(/only those who prove who they are/));
      expect(await command([...args, ...service, "--user-api-key", at("ada")])).toEqual(fails(/may not|not allowed/));
    }
  }
  const olga = [...nodes[2].service, "--user-api-key", at("olga")];
  await ok(...exporting, ...olga);
  const older = await command(["verify", at("audit.html"), "--list", "--with", apiUrl, ...trust, "--json"]);
  expect(older).toMatchObject({ code: 1, err: expect.stringMatching(/--user-api-key/) });
  expect(
    older.out
      .join("\n")
      .split("\n")
      .map((line) => JSON.parse(line)),
  ).toMatchObject([
    { ok: false, changes: 2, unconfirmed: expect.stringMatching(/does not let this caller/) },
    { txId: yes, caller: "ada", value: "yes" },
    { txId: no, caller: "ada", value: "no" },
  ]);
  const asking = ["verify", at("audit.html"), "--with", apiUrl, ...trust];
  expect(await command(asking)).toMatchObject({ code: 1, err: expect.stringMatching(/--user-api-key/) });
  await ok(...asking, "--user-api-key", at("olga"), "--endpoint", "/consents");
  expect(await command([...exporting, "--prefix", "x", ...olga])).toEqual(fails(/"prefix"/));
});

test("a report fails if a row is left out, changed or added, and under another certificate", async () => {
  const at = await newDirectory();
  const { client, service, trust } = await run(at("node0"), "start", ...LISTEN);
  await client.put("early", 0);
  const [{ time }] = await json("history", "early", "--times", ...service);
  const from = ["--from", new Date(Date.parse(time) + 1).toISOString()];
  for (const [key, value] of [
    ["a/1", 111],
    ["b/</script>", 222],
    ["a/2", 333],
  ] as const)
    await client.put(key, value);
  await client.remove("a/1");
  const exporting = (name: string, ...args: string[]) => ["proof", "export", "--out", at(name), ...args, ...service];
  const made = await command(exporting("audit.html", ...from, "--to", "9999-12-31"));
  expect(made).toMatchObject({ code: 0, err: expect.stringMatching(/--to is in the future/) });
  expect(await json(...exporting("a.html", ...from, "--prefix", "a/"))).toMatchObject([{ ok: true, changes: 3 }]);
  const empty = await command([...exporting("empty.html", ...EVER, "--to", "2020-12-31"), "--json"]);
  expect(empty).toMatchObject({ code: 1, err: expect.stringContaining("before the ledger began") });
  expect(JSON.parse(empty.out[0])).toMatchObject({
    changes: 0,
    since: "2020-01-01T00:00:00.000Z",
    until: "2021-01-01T00:00:00.000Z",
  });
  expect(await command(exporting("audit.html", ...from))).toEqual(fails(/already exists/));
  expect(await command(exporting("none.html", "--from", "9999-01-01"))).toEqual(fails(/--from is in the future/));

  const listed = await ok("verify", at("audit.html"), "--list", ...trust);
  expect(listed[0]).toBe("The period is complete: 4 changes (asserted by the operators)");
  expect(listed.slice(-4).map((line) => line.split("  ").at(-1))).toEqual([
    '"a/1" = 111',
    '"b/</script>" = 222',
    '"a/2" = 333',
    '"a/1" removed',
  ]);

  const html = await readFile(at("audit.html"), "utf8");
  const verify = async (text: string, ...args: string[]) => {
    expect(text).not.toBe(html);
    await writeFile(at("changed.html"), text);
    return command(["verify", at("changed.html"), ...trust, ...args]);
  };
  const lines = html.split("\n");
  const edited = (edit: (rows: unknown[]) => unknown) => {
    const page = JSON.parse(lines.at(-3) ?? "");
    edit(page.transactions);
    return lines.with(-3, JSON.stringify(page).replaceAll("<", "\\u003c")).join("\n");
  };
  for (const text of [
    edited((rows) => rows.splice(1, 1)),
    edited((rows) => rows.splice(1, 0, rows[1])),
    edited((rows) => rows.reverse()),
    html.replace('"222"', '"223"'),
    lines.toSpliced(-3, 1).join("\n"),
    html.slice(0, -4),
    `${html}<p>All is well.</p>\n`,
  ])
    expect(await verify(text, "--list")).toEqual(fails(/the report is not valid/));
  expect(await verify(html.replaceAll("\n", "\r\n"))).toMatchObject({ code: 0, err: "" });
  expect(await verify(html.replace("<title>", "<script>lie()</script><title>"))).toEqual(fails(/other-viewer/));

  // The file has the certificate of its maker, so the command must not trust that one.
  const other = await run(at("other"), "start", ...LISTEN);
  expect(await command(["verify", at("audit.html"), ...other.trust])).toEqual(fails(/other-service/));
  const asked = await command(["verify", at("audit.html"), ...other.trust, "--with", other.apiUrl]);
  expect(asked).toEqual(fails(/other-service/));
});

test("a long export is made and checked under a small heap, and one that ends early leaves no file", async () => {
  const at = await newDirectory();
  const { client, service, trust, stop } = await run(at("node0"), "start", ...LISTEN);
  // The values alone are larger than the heap.
  for (let batch = 0; batch < 60; batch++)
    await client.putMany(Array.from({ length: 100 }, (_, index) => [`k${index}`, `${batch}`.padEnd(9_000, "x")]));
  const env = { NODE_OPTIONS: "--max-old-space-size=48" };
  const exporting = (name: string) => ["proof", "export", ...EVER, "--out", at(name), ...service];
  for (const args of [exporting("audit.html"), ["verify", at("audit.html"), ...trust]]) {
    const { code, stdout, stderr } = await sealane(args, { env });
    expect([code, stdout.split("\n")[0]], stderr).toEqual([
      0,
      "The period is complete: 6,000 changes (asserted by the operators)",
    ]);
  }

  const names = async () => (await readdir(at("."))).sort();
  for (const [code, end] of [
    [130, (io: FakeIo) => io.signal("SIGINT")],
    [1, () => stop("SIGKILL")],
  ] as const) {
    const io = new FakeIo();
    const ended = runCommand([...exporting("audit.html"), "--force", "--timeout", "2s"], io);
    await expect.poll(names, { interval: 5 }).toHaveLength(3);
    await end(io);
    expect([await ended, await names()]).toEqual([code, ["audit.html", "node0"]]);
  }
  expect((await stat(at("audit.html"))).size).toBeGreaterThan(54_000_000);
});

test("a file is proven with a salt that is durable before the write, and that the ledger never has", async () => {
  const at = await newDirectory();
  const node = await run(at("node0"), "start", ...LISTEN);
  const content = new Uint8Array(3_000_001).fill(7);
  await writeFile(at("deed.pdf"), content);
  await writeFile(at("other.pdf"), content.with(-1, 8));
  const out = at("deed.pdf.proof.json");
  const verify = (...args: string[]) => command(["verify", out, ...node.trust, ...args]);

  await node.stop();
  expect(await command(["proof", "file", at("deed.pdf"), "--timeout", "100", ...node.service])).toEqual(fails(/./));
  const { salt, hmacSha256 } = JSON.parse(await readFile(out, "utf8"));
  expect(await verify()).toEqual(fails(/no proof yet/));
  const { client, service } = await run(at("node0"), "start");
  expect(await command(["proof", "file", at("other.pdf"), "--out", out, ...service])).toEqual(fails(/another file/));
  await ok("proof", "file", at("deed.pdf"), ...service);
  expect(await command(["proof", "file", at("deed.pdf"), ...service])).toEqual(fails(/already exists/));
  expect((await client.get(`file/${hmacSha256}`)).value).toEqual({ hmacSha256 });
  expect((await stat(out)).mode & 0o077).toBe(0);

  expect((await verify("--file", at("deed.pdf"))).out.at(-1)).toMatch(/is the file with that digest/);
  expect((await verify()).out.at(-1)).toMatch(/No file was compared/);
  expect(await verify("--file", at("other.pdf"))).toEqual(fails(/is not the file that the proof shows/));
  expect(await verify("--file", at("node0"))).toEqual(fails(/node0" is a directory/));
  await ok("ledger", "verify", at("node0"), "--contains", out);

  await ok("proof", "file", at("deed.pdf"), "--key", "deed", "--out", at("again"), ...service);
  expect((await client.get("deed")).value).not.toEqual({ hmacSha256 });
  await writeFile(out, (await readFile(at("again"), "utf8")).replace(/[0-9a-f]{64}/, salt));
  expect(await verify("--file", at("deed.pdf"))).toEqual(fails(/is not the file/));

  need("openssl");
  const dgst = ["dgst", "-sha256", "-mac", "HMAC", "-macopt", `hexkey:${salt}`, at("deed.pdf")];
  expect(spawnSync("openssl", dgst, { encoding: "utf8" }).stdout).toContain(hmacSha256);
});

test("old proofs verify after a new key, a recovery and a restore, and what the restore lost fails", async () => {
  const at = await newDirectory();
  const first = await run(at("node0"), "start", ...LISTEN);
  const { txId } = await first.client.put("k", "kept");
  const [{ time }] = await json("history", "k", "--times", ...first.service);
  await first.client.put("k", "next");
  await first.save(at("receipt"), txId);
  const until = ["--to", new Date(Date.parse(time) + 1).toISOString()];
  await ok("proof", "get", "k", "--at", txId, "--out", at("kept.json"), ...first.service);
  await ok("proof", "export", ...EVER, ...until, "--out", at("kept.html"), ...first.service);
  await ok("proof", "export", ...EVER, "--out", at("open.html"), ...first.service);

  async function expectKept({ apiUrl, dataDir, trust, save }: RunningNode): Promise<void> {
    const verify = (name: string, ...args: string[]) => command(["verify", at(name), ...trust, ...args]);
    const link = at("link");
    const { err } = await verify("kept.html");
    await save(link, /receipt get URL (\S+) --consistency/.exec(err)?.[1] ?? err, "--consistency");
    for (const source of [apiUrl, dataDir, link]) {
      const confirmed = await json("verify", at("kept.json"), ...trust, "--with", source);
      expect(confirmed).toMatchObject([{ ok: true, standing: "confirmed", basis: "ledger" }]);
      // No earlier change shows where these periods begin. A node says that they are complete, and
      // a ledger needs its secrets for that.
      const basis = { [link]: "none", [dataDir]: "former-key", [apiUrl]: "service" }[source];
      for (const name of ["kept.html", "open.html"]) {
        const { code, out } = await verify(name, "--with", source, "--json");
        const expected = [source === apiUrl ? 0 : 1, { ok: source === apiUrl, standing: "confirmed", basis }];
        expect([code, JSON.parse(out.join())]).toMatchObject(expected);
      }
    }
    const client = connect({ urls: [apiUrl], serviceCertificate: await readFile(trust[1] ?? "", "utf8") });
    await writeFile(
      at("chain"),
      JSON.stringify(await client.call("GET /node/identities").finally(() => client.close())),
    );
    for (const name of ["kept.json", "kept.html"]) {
      expect(await verify(name)).toEqual(fails(/add --with/));
      const former = await verify(name, "--with", at("chain"), "--json");
      expect([former.code, JSON.parse(former.out.join())]).toMatchObject([1, { ok: false, standing: "former" }]);
    }
  }
  await ok("rotate-service-key", "--member-key", at("node0/member0.private.pem"), ...first.service);
  await expect.poll(() => readFile(at("node0/service.pem"), "utf8")).not.toBe(first.serviceCertificate);
  await expectKept(first);
  const kept = await json("verify", at("receipt"), ...first.trust, "--with", first.apiUrl);
  expect(kept).toMatchObject([{ standing: "confirmed" }]);
  await writeFile(at("forged.json"), await signedByStranger(await readFile(at("kept.json"), "utf8")));
  for (const source of [first.apiUrl, first.dataDir]) {
    const args = ["verify", at("forged.json"), ...first.trust, "--with", source];
    expect(await command(args)).toEqual(fails(/other-service/));
  }
  await first.stop();

  const recovered = await run(at("node0"), "recover", "--majority-is-lost");
  await recovered.client.put("other", 1);
  await expectKept(recovered);
  await ok("backup", at("backup"), "--data-dir", at("node0"));
  // The restored ledger will end before these, so it is cut off and not forked.
  for (let count = 0; count < 5; count++) await recovered.client.put("k", `lost ${count}`);
  await ok("proof", "get", "k", "--out", at("lost.json"), ...recovered.service);
  const spanning = await command(["proof", "export", ...EVER, "--out", at("lost.html"), ...recovered.service]);
  expect(spanning).toMatchObject({ code: 1, err: expect.stringMatching(/the file is written, but a recovery/) });
  await recovered.stop();

  const member = ["--encryption-key", at("node0/member0.encryption.private.pem")];
  await ok("ledger", "recover-secrets", at("node0"), ...member, "--out", at("secrets"));
  const restore = ["restore", at("backup"), "--secrets", at("secrets"), ...recovered.trust, ...LISTEN];
  const restored = await run(at("restored"), ...restore);
  expect((await restored.client.get("k")).value).toBe("next");
  await expectKept(restored);
  for (const name of ["lost.json", "lost.html"]) {
    for (const source of [restored.apiUrl, restored.dataDir, at("chain")]) {
      const args = ["verify", at(name), ...restored.trust, "--with", source];
      expect(await command(args)).toEqual(fails(/a restore has lost it/));
    }
  }
});
