/** `sealane history` after a restore, and on the files of a ledger. */
import { cp, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { damageEntry } from "@sealane/test-support/damage";
import { beforeAll, expect, test, vi } from "vitest";
import { command } from "./fake-io.js";
import { HOST } from "./listen.js";
import { fails, ok } from "./service.js";

const LOOPBACK = { host: HOST, port: 0 };
const WRITES = 24;
let dir = "";
const path = (...names: string[]) => join(dir, ...names);
const trust = (name: string) => ["--service-cert", path(name, "service.pem")];
const fromFiles = (name: string, ...flags: string[]) =>
  command(["history", "ship", "--ledger", path(name), "--secrets", path("secrets.json"), ...trust("node"), ...flags]);
/** What the running node has answered, as JSON with times and positions. */
let live: readonly string[] = [];
let restored: readonly string[] = [];

async function copyOf(name: string, copy: string) {
  await cp(path(name), path(copy), { recursive: true });
  const first = (file: string) => Number.parseInt(file.slice("ledger_".length), 10);
  const chunks = (await readdir(path(copy, "ledger"))).sort((a, b) => first(a) - first(b));
  return chunks.map((chunk) => ({ file: path(copy, "ledger", chunk), first: first(chunk) }));
}

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-history-"));
  const start = (name: string, type: string) =>
    startNode({
      dataDir: path(name),
      service: { type },
      public: true,
      node: LOOPBACK,
      api: LOOPBACK,
      snapshotEvery: 12,
    });
  async function write(node, values: readonly unknown[]) {
    await node.ready;
    const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
    for (const value of values) await (value === null ? client.remove("ship") : client.put("ship", value));
    client.close();
  }
  const numbers = Array.from({ length: WRITES }, (_, index) => index);
  const first = await start("node", "new");
  await write(first, ["kept"]);
  await first.stop();
  await cp(path("node"), path("restored"), { recursive: true });
  const node = await start("node", "resume");
  await write(node, [...numbers, null, { port: "Kiel" }]);
  live = await ok("history", "ship", "--json", "--times", "--positions", "--url", node.apiUrl, ...trust("node"));
  await vi.waitFor(() => expect(node.state().snapshots.last).toBeGreaterThan(0), { timeout: 30_000 });
  await node.stop();
  await ok("backup", path("backup"), "--data-dir", path("node"));
  await ok(
    "ledger",
    "recover-secrets",
    path("backup"),
    "--out",
    path("secrets.json"),
    "--encryption-key",
    path("node", "member0.encryption.private.pem"),
  );
  const recovered = await start("restored", "recover");
  await write(recovered, numbers);
  restored = ["--url", recovered.apiUrl, ...trust("restored")];
  return async () => {
    await recovered.stop();
    await rm(dir, { recursive: true });
  };
});

test("a watch after a lost position ends with advice, and one from a bare seqno warns", async () => {
  const [kept, , , , , , lost] = live.map((line) => JSON.parse(line));
  const watch = (...start: string[]) => command(["history", "ship", "--watch", "--limit", "1", ...start, ...restored]);
  const refused = await watch("--after", lost.position);
  expect(refused).toEqual(fails(/never had the transaction .* restored .* continue after \S+\. .*--after/));
  const [, advised] = /continue after (\S+)\./.exec(refused.err);
  for (const after of [advised, kept.position])
    expect(await watch("--after", after)).toEqual({
      code: 0,
      out: [expect.stringMatching(/^\d+\.\d+ {2}0$/)],
      err: "",
    });
  expect((await watch("--from", lost.txId.split(".")[1])).err).toMatch(/restored or recovered after .* --after/);
  expect(await watch("--from", "9000")).toEqual(fails(/nobody can continue at entry 9000/));
});

test.each(["node", "backup"])("the files of a %s give what the service gave, and say where they end", async (name) => {
  const { out, err } = await fromFiles(name, "--json", "--times", "--positions");
  expect(out.map((line) => JSON.parse(line))).toEqual(live.map((line) => JSON.parse(line)));
  expect(err).toMatch(/^sealane: this ledger ends with \d+\.\d+ at /);
});

test("files take the flags of a range", async () => {
  const [beforeLast, last] = live.slice(-2).map((line) => JSON.parse(line));
  const lines = [`${last.txId}  {"port":"Kiel"}`, `${beforeLast.txId}  removed`];
  expect((await fromFiles("backup", "--newest-first", "--limit", "2")).out).toEqual(lines);
  expect((await fromFiles("backup", "--after", beforeLast.position)).out).toEqual([lines[0]]);
  expect(await fromFiles("backup", "--after", `${beforeLast.txId}-${"0".repeat(16)}`)).toEqual(
    fails(/not have the cursor/),
  );
  expect(await fromFiles("backup", "--to", "9000")).toEqual(fails(/before entry 9000/));
  expect(await fromFiles("backup", "--map", "ships")).toEqual(fails(/Check --map/));
  expect(await fromFiles("backup", ...trust("restored"))).toEqual(fails(/certificate/));
  expect(await fromFiles("backup", "--watch")).toMatchObject({ code: 2 });
});

test("a ledger without its beginning gives only a later range, and only if that is asked for", async () => {
  const [first, second] = await copyOf("node", "late");
  await rm(first.file);
  expect(await fromFiles("late")).toEqual(fails(new RegExp(`starts with entry ${second.first}.*--from`)));
  expect((await fromFiles("late", "--from", `${second.first}`)).out.at(-1)).toMatch(/Kiel/);
});

test.each([
  ["a changed byte", "node", ([{ file, first }]) => damageEntry(dirname(file), first + 2, "value")],
  ["a missing chunk", "node", (chunks) => rm(chunks[1].file)],
  ["a missing end", "node", (chunks) => Promise.all(chunks.slice(1).map(({ file }) => rm(file)))],
])("a ledger with %s gives no history", async (what, name, damage) => {
  await damage(await copyOf(name, what));
  expect(await fromFiles(what)).toEqual(fails(/entry \d+/));
});
