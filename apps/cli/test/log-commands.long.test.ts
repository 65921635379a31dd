/** The commands that serve a folder as a log and add nodes to it, and the keys of its owner. */

import { generateKeyPairSync } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, readFile, rename, writeFile } from "node:fs/promises";
import { connect, open } from "@sealane/embedded";
import { defineApp } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { formatSetting, parseSetting } from "@sealane/wire/internal";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { command, FakeIo } from "./fake-io.js";
import { HOST } from "./listen.js";
import { newDirectory, ok } from "./service.js";

const PATIENTLY = { interval: 50, timeout: 60_000 };
const QUICK = ["--election-timeout", "1s"];
let lastPort = 21_000;
const nextApi = (): string[] => ["--api", `${HOST}:${++lastPort}`];

/** Runs a node in this process, until the test ends. */
function begin(args: readonly string[], isTerminal = false) {
  const io = Object.assign(new FakeIo(), { stdoutIsTerminal: isTerminal });
  let code: number | undefined;
  const ended = run([...args, ...QUICK], io).then((each) => (code = each));
  const stop = async (): Promise<number> => {
    if (code === undefined) io.signal("SIGTERM");
    return ended;
  };
  onTestFinished(async () => void (await stop()));
  const said = (): string => [...io.out, ...io.err].join("\n");
  const until = (text: string) =>
    expect.poll(() => (code === undefined ? said() : `ended: ${said()}`), PATIENTLY).toContain(text);
  /** The words of the command that the node has printed. */
  const advice = async (name: string): Promise<string[]> => {
    await until(`sealane ${name} `);
    return (io.out.find((line) => line.startsWith(`  sealane ${name} `)) ?? "").trim().split(" ").slice(1);
  };
  return { io, stop, said, until, advice };
}

async function newFolder() {
  const at = await newDirectory();
  const folder = await open(at("ledger"));
  await folder.append("first", { as: "Zoë" });
  await folder.close();
  const api = nextApi();
  const setting = async (): Promise<string> => (await readFile(at("ledger/setting.txt"), "utf8")).trim();
  const serve = async (flags = ["--app", "sealane/log", ...api], isTerminal = false) => {
    const node = begin(["start", "--data-dir", at("ledger"), ...flags], isTerminal);
    await node.until("API key");
    return node;
  };
  const moveKeys = () => rename(at("ledger/recovery-key.pem"), at("recovery-key.pem"));
  return { at, setting, serve, moveKeys, owner: ["--member-key", at("recovery-key.pem")] };
}

async function expectClosed(url: string): Promise<void> {
  const stranger = connect(formatSetting({ ...parseSetting(url), key: undefined }));
  await expect(stranger.append(1)).rejects.toMatchObject({ code: "unauthenticated" });
  await stranger.close();
}

test("the printed commands lead to three nodes, which start again with the same commands in any order", async () => {
  const { at, serve, setting, moveKeys, owner } = await newFolder();
  const first = await serve();
  await moveKeys();
  const nodes = [first];
  const joins: string[][] = [];
  for (const last of [0, 1]) {
    joins.push((await nodes[last]?.advice("join")) ?? []);
    const joiner = begin(joins[last] ?? []);
    nodes.push(joiner);
    await ok(...(await joiner.advice("trust")).map((word) => (word === "recovery-key.pem" ? at(word) : word)));
  }
  lastPort += 2;
  await nodes[2]?.until("The service has 3 nodes");
  await expect.poll(async () => parseSetting(await setting()).addresses, PATIENTLY).toHaveLength(3);
  const env = { SEALANE_URL: await setting() };
  for (const node of nodes) await node.stop();

  const alone = begin(joins[1] ?? []);
  await alone.until("(continues)");
  nodes.push(alone, begin(joins[0] ?? []));
  expect((await command(["events"], "", env)).out).toEqual([expect.stringContaining('by "Zoë" (unverified)')]);
  await expectClosed(env.SEALANE_URL);

  const file = at("web.txt");
  const added = await command(["user", "add", "web", "--role", "append", "--api-key", file, ...owner], "", env);
  const web = await readFile(file, "utf8");
  expect(parseSetting(web).addresses.toSorted()).toEqual(parseSetting(env.SEALANE_URL).addresses.toSorted());
  expect(await command(["events", "--url", web])).toMatchObject({ code: 1, err: expect.stringContaining("append") });
  expect(await ok("user", "list", "--url", web, ...owner)).toHaveLength(2);
  const everything = [...added.out, added.err, ...nodes.map(({ said }) => said())].join();
  for (const text of [web, env.SEALANE_URL]) expect(everything.includes(parseSetting(text).key ?? "")).toBe(false);
});

test("a node joins at a name, waits for a service that is down, and refuses another one", async () => {
  const { at, serve, setting, moveKeys, owner } = await newFolder();
  const [port = 0, other = 0] = await freePorts(2);
  const flags = ["--app", "sealane/log", "--api", `localhost:${port}`, "--node", `${HOST}:${++lastPort}`];
  await (await serve(flags)).stop();
  await moveKeys();
  const url = await setting();
  const listen = ["--api", `${HOST}:${other}`, "--published-api", `${HOST}:${other}`];
  const joiner = begin(["join", "--url", url, "--data-dir", at("node2"), ...listen]);
  await joiner.until("This node keeps trying");
  const waiting = begin(["join", "--url", url, "--data-dir", at("node3"), ...nextApi()]);
  await waiting.until("This node keeps trying");
  expect(await waiting.stop()).toBe(0);
  await serve(flags);
  const [, id = ""] = await joiner.advice("trust");
  await ok("trust", id, "--url", url, ...owner);
  await joiner.until("takes part");
  expect(joiner.said()).toContain(`${HOST}:${other - 1_000}`);
  expect(joiner.said().includes(parseSetting(url).key ?? "")).toBe(false);
  const wrong = formatSetting({ ...parseSetting(url), fingerprint: "0".repeat(64) });
  expect(await command(["join", "--url", wrong, "--data-dir", at("node4"), ...nextApi()])).toMatchObject({ code: 1 });
  const far = formatSetting({ ...parseSetting(url), addresses: ["127.0.0.2:1"] });
  expect(await command(["join", "--url", far, "--data-dir", at("node4")])).toMatchObject({ code: 2 });
});

test("only a terminal gets the first key, and only once", async () => {
  const { serve, setting } = await newFolder();
  const first = await serve(undefined, true);
  await first.advice("join");
  expect(first.said().includes(await setting())).toBe(true);
  await first.stop();
  const again = await serve([], true);
  expect(again.said().includes(parseSetting(await setting()).key ?? "")).toBe(false);
});

test("a served folder can be opened again, and is then served without any flag", async () => {
  const { at, serve, setting, moveKeys } = await newFolder();
  await (await serve()).stop();
  await moveKeys();
  const folder = await open(at("ledger"));
  await folder.append("second");
  await folder.close();
  expect(await ok("events", "--data-dir", at("ledger"))).toHaveLength(2);
  const refused = await command(["start", "--public", "--data-dir", at("ledger")]);
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining("nothing can make it public") });
  const node = await serve([]);
  await expectClosed(await setting());
  expect(await ok("events", "--url", await setting())).toHaveLength(2);
  expect([node.io.err, existsSync(at("ledger/embedded.json"))]).toEqual([[], false]);
});

test("a folder with an application of its own is refused, and stays a folder", async () => {
  const at = await newDirectory();
  await (await open(at("ledger"), { app: defineApp({ name: "shop", endpoints: {} }) })).close();
  const refused = await command(["start", "--app", "sealane/log", "--data-dir", at("ledger"), ...nextApi()]);
  expect(refused).toMatchObject({ code: 1, err: expect.stringMatching(/"shop", so sealane\/log cannot serve it/) });
  expect(await readdir(at("ledger"))).toEqual(expect.arrayContaining(["embedded.json", "member0.private.pem"]));
});

test("the owner has one file to move, and a key that it lacks stays", async () => {
  const { at, serve } = await newFolder();
  const keysIn = async (dir: string) =>
    (await readdir(at(dir))).filter((name) => /^(member0|recovery)/.test(name)).sort();
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
  const node = await serve();
  expect([await keysIn("ledger"), node.io.err]).toEqual([
    ["recovery-key.pem"],
    [expect.stringContaining("recovery-key.pem")],
  ]);
  await node.stop();
  await writeFile(at("ledger/member0.private.pem"), privateKey.export({ type: "pkcs8", format: "pem" }));
  const again = await serve([]);
  expect(await keysIn("ledger")).toEqual(["member0.private.pem", "recovery-key.pem"]);
  expect(again.io.err).toEqual([expect.stringMatching(/recovery-key.pem and .*member0.private.pem/)]);
});

test("a lone node moves to another host while the owner's file is beside it", async () => {
  const { serve, setting } = await newFolder();
  await (await serve()).stop();
  const [port = 0] = await freePorts(1);
  await serve(["--api", `localhost:${port}`]);
  expect(parseSetting(await setting()).addresses).toEqual([`localhost:${port}`]);
  expect(await ok("events", "--url", await setting())).toHaveLength(1);
});

test("a log stays closed after a recovery and after a restore, also one to its time as a folder", async () => {
  const { at, serve, setting, moveKeys, owner } = await newFolder();
  const before = (await ok("status", "--data-dir", at("ledger"), "--json")).map(
    (line) => JSON.parse(line).node.committed,
  );
  const first = await serve();
  await moveKeys();
  await ok("put", "later", "1", "--url", await setting());
  await first.stop();
  await ok("backup", at("backup"), "--data-dir", at("ledger"));
  const { key } = parseSetting(await setting());

  const recovered = begin(["recover", "--majority-is-lost", "--data-dir", at("ledger")]);
  await recovered.advice("join");
  await expectClosed(await setting());
  expect(await ok("get", "later", "--url", await setting())).toEqual(["1"]);

  const restore = async (name: string, ...flags: string[]): Promise<string> => {
    const node = begin(["restore", at("backup"), "--key", at("recovery-key.pem"), "--data-dir", at(name), ...flags]);
    return (await node.advice("join"))[2] ?? "";
  };
  const listen = () => [...nextApi(), "--node", `${HOST}:0`];
  const whole = await restore("whole", ...listen());
  await expectClosed(whole);
  expect(await ok("get", "later", "--url", formatSetting({ ...parseSetting(whole), key }))).toEqual(["1"]);
  const early = await restore("early", "--to", before[0], ...listen());
  await expectClosed(early);
  await ok("user", "add", "web", "--api-key", at("web.txt"), "--url", early, ...owner);
  expect(await ok("events", "--url", await readFile(at("web.txt"), "utf8"))).toHaveLength(1);

  await ok("restore", at("backup"), "--key", at("recovery-key.pem"), "--data-dir", at("folder"));
  await expectClosed((await begin(["start", "--data-dir", at("folder"), ...listen()]).advice("join"))[2] ?? "");
});

test("a folder's backup gets ports only with a choice, or with a warning as in release 0.5.0", async () => {
  const { at, moveKeys } = await newFolder();
  const folder = await open(at("ledger"), { backup: at("backup") });
  await folder.close();
  const secrets = ["--secrets", at("secrets"), "--service-cert", at("ledger/service.pem")];
  await ok(
    "ledger",
    "recover-secrets",
    at("backup"),
    "--encryption-key",
    at("ledger/recovery-key.pem"),
    "--out",
    at("secrets"),
  );
  await moveKeys();
  const key = ["--key", at("recovery-key.pem")];
  const restore = (name: string) => [
    "restore",
    at("backup"),
    "--data-dir",
    at(name),
    ...nextApi(),
    "--node",
    `${HOST}:0`,
  ];
  const choice = /give --public once.* --app sealane\/log once/;
  for (const more of [key, secrets, [...key, "--dry-run"]])
    expect(await command([...restore("refused"), ...more])).toMatchObject({
      code: 1,
      err: expect.stringMatching(choice),
    });
  await expectClosed((await begin([...restore("log"), ...key, "--app", "sealane/log"]).advice("join"))[2] ?? "");
  await begin([...restore("refused"), ...key, "--public", "--json"]).until("apiUrl");
});

test("a log that `found` has made starts as a log with its settings", async () => {
  const at = await newDirectory();
  const places = ["--hosts", `${HOST},${HOST},${HOST}`, "--node-port", "19000", "--api-port", "19100"];
  await ok("found", at("log"), "--members", "ada", ...places);
  const node = begin(["start", "--data-dir", at("log/node0"), "--config", at("log/node0/settings.yaml")]);
  await node.until("The service has 3 nodes");
});
