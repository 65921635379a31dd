/** A witness in this process: its directory, and its side of HTTP. */
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSigner, formatKey, formatSigner, signCheckpoint } from "@sealane/ledger/witness";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";

const log = createSigner("log", "example.com/log", new Uint8Array(32));
const treeOf = (history: number) => ({ size: 1, root: new Uint8Array(32).fill(history) });
const requestFor = (history: number, old = 0) => `old ${old}\n\n${signCheckpoint(log, treeOf(history))}`;
const post = (url: string, body: string | Uint8Array) => fetch(`${url}/add-checkpoint`, { method: "POST", body });
const argsFor = (dir: string) => [
  "witness",
  "--state-dir",
  dir,
  "--log",
  formatKey(log.key),
  "--listen",
  "127.0.0.1:0",
];

async function newPath(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-witness-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return join(dir, "state");
}

async function start(dir: string) {
  const io = new FakeIo();
  const ended = run([...argsFor(dir), "--name", "w", "--json"], io);
  await io.spoken;
  const stop = () => {
    io.signal("SIGTERM");
    return ended;
  };
  return { ...(JSON.parse(io.out[0] ?? "") as { key: string; url: string }), io, stop };
}

test("cosigns one of many forks that come at once, and keeps it and its key over a restart", async () => {
  const dir = await newPath();
  const first = await start(dir);
  const answers = await Promise.all([1, 2, 3, 4].map((history) => post(first.url, requestFor(history))));
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 409, 409, 409]);
  expect(answers.find(({ ok }) => !ok)?.headers.get("content-type")).toBe("text/x.tlog.size");
  expect(await command(argsFor(dir))).toMatchObject({ code: 1, err: expect.stringContaining("already runs") });
  expect(await first.stop()).toBe(0);
  if (process.platform !== "win32") expect((await stat(join(dir, "witness.private.key"))).mode & 0o077).toBe(0);

  const { key, url, io, stop } = await start(dir);
  expect(key).toBe(first.key);
  const stored = await fetch(`${url}/${createHash("sha256").update(log.key.name).digest("hex")}/checkpoint`);
  expect(await stored.text()).toContain(await answers.find(({ ok }) => ok)?.text());
  expect((await post(url, requestFor(9, 1))).status).toBe(422);
  expect(io.err).toEqual([expect.stringContaining("refused a checkpoint of example.com/log")]);
  const bad = [
    post(url, "a".repeat(140_000)),
    post(url, Uint8Array.of(255)),
    fetch(`${url}/add-checkpoint`),
    fetch(url),
  ];
  expect((await Promise.all(bad)).map(({ status }) => status)).toEqual([413, 400, 405, 404]);
  await stop();
});

test("never replaces its key, and never signs without its memory", async () => {
  const dir = await newPath();
  const { url, stop } = await start(dir);
  await post(url, requestFor(1));
  await stop();
  const refusal = async (...more: string[]) => {
    const { code, err } = await command([...argsFor(dir), ...more]);
    expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(ONE_LINE) });
    return err;
  };
  expect(await refusal("--name", "other")).toContain("belongs to w");
  for (const name of ["witness.json", "witness.private.key"]) {
    const text = await readFile(join(dir, name), "utf8");
    await rm(join(dir, name));
    expect(await refusal("--name", "w")).toContain(`${name}" is missing`);
    await writeFile(join(dir, name), text.replace("\\n1\\n", "\\n0\\n").replace("KEY+w+", "KEY+v+"));
    expect(await refusal()).toContain(`${name}" is damaged`);
    await writeFile(join(dir, name), text);
  }
});

test("wrong flags and a foreign directory change nothing", async () => {
  const dir = await newPath();
  for (const more of [[], ["--name", "a b"], ["--name", "w", "--log", formatSigner(log)]]) {
    const { code, err } = await command([...argsFor(dir), ...more]);
    expect(code).toBe(2);
    expect(err.replaceAll(dir, "")).not.toContain("AAAA");
  }
  await mkdir(dir);
  await writeFile(join(dir, "state.json"), "");
  expect((await command([...argsFor(dir), "--name", "w"])).err).toContain("Choose an empty directory");
  expect(await readdir(dir)).toEqual(["state.json"]);
});
