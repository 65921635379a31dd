/** Runs `examples/pair` outside the clone, with nothing but five packed packages. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/src/testing.js";
import { readManifest } from "../src/layout.js";
import { ROOT, sh } from "./machine.js";
import { decrypt, entriesIn, recordingProxy, runPair } from "./pair-node.js";

const PACKAGES = ["channel", "consensus", "crypto", "transport", "wire"];
const cwd = fs.mkdtempSync(join(tmpdir(), "sealane-pair-"));
/** A step ends before its hook does, so that the failure names it. */
const timeout = 240_000;
const run = (...args) => runPair(cwd, ...args);
const read = (path: string) => fs.readFileSync(join(cwd, path));

function edit(path: string, change: (content) => void): void {
  const file = JSON.parse(String(read(path)));
  change(file.content);
  fs.writeFileSync(join(cwd, path), JSON.stringify(file));
}

async function refusal(...args): Promise<string> {
  const { code, output } = await run(...args).ended;
  expect(code, output).toBe(1);
  return output;
}

/** Packs the libraries that the packages declare, as this clone has installed them. */
async function packLibraries(): Promise<void> {
  for (const name of PACKAGES) {
    const folder = join(ROOT, "packages", name);
    for (const library of Object.keys(readManifest(folder).dependencies ?? {})) {
      if (library.startsWith("@sealane/")) continue;
      const path = fs.realpathSync(join(folder, "node_modules", library));
      // A copy has no hard links, which npm would leave out.
      await sh(`cp -R "${path}" package`, { cwd });
      bundleDependencies(join(cwd, "package"), path.slice(0, -library.length));
      await sh(`tar -czf ${basename(path)}.tgz package && rm -r package`, { cwd });
    }
  }
}

/** A library may need other versions than ours, and npm takes only one file for each name. */
function bundleDependencies(folder: string, installed: string): void {
  const manifest = readManifest(folder);
  const names = Object.keys(manifest.dependencies ?? {});
  for (const name of names) {
    fs.cpSync(fs.realpathSync(join(installed, name)), join(folder, "node_modules", name), { recursive: true });
  }
  fs.writeFileSync(join(folder, "package.json"), JSON.stringify({ ...manifest, bundleDependencies: names }));
}

beforeAll(async () => {
  const filters = PACKAGES.map((name) => `--filter @sealane/${name}`).join(" ");
  await sh(`npx --prefer-offline -y pnpm@12 ${filters} pack --pack-destination "${cwd}"`, { cwd: ROOT, timeout });
  await packLibraries();
  fs.writeFileSync(join(cwd, "package.json"), '{ "type": "module" }');
  // Online, npm asks the registry for each of our own names, and waits for its refusal.
  await sh(`npm install --offline --cache cache ./*.tgz && cp "${ROOT}"/examples/pair/dist/*.js .`, { cwd, timeout });
});

afterAll(() => fs.rmSync(cwd, { recursive: true, force: true }));

test("only the five packages are installed, each from its packed file", () => {
  const { packages } = JSON.parse(String(read("package-lock.json")));
  const ours = Object.keys(packages).filter((path) => path.includes("sealane"));
  expect(ours).toEqual(PACKAGES.map((name) => `node_modules/@sealane/${name}`));
  for (const path of ours) expect(packages[path].resolved).toMatch(/^file:sealane-\w+-[\d.]+\.tgz$/);
});

test("a backup joins, and both nodes keep the same encrypted log through kills and a rollback", async () => {
  const [portA, portB] = await freePorts(2);
  const proxy = await recordingProxy(portA);
  let a = run("found", "a", "--port", portA);
  await a.prints(/can join with/);
  edit("a/invitation.json", (invitation) => Object.assign(invitation, { address: `127.0.0.1:${proxy.port}` }));
  let b = run("join", "b", "a/invitation.json", "--port", portB);
  await b.prints(/got a certificate.*new keys.*stored \S+ \(configuration of 2\)/s);
  const texts = ["plain first"];
  a.type(texts[0]);
  b.type("plain refused");
  await b.prints(/committed \S+ plain first\n/);
  await b.prints(/Not written: this node is not the primary/);

  // The backup misses more than fits into one message, and the line damages one of these entries.
  await b.kill();
  const missed = Array.from({ length: 20 }, (_, index) => `plain ${index} ${"é".repeat(20_000)}`);
  texts.push(...missed, "plain last");
  a.type(texts.slice(1).join("\n"));
  await a.prints((output) => output.split("(write)")[texts.length]?.includes("(signature)"));
  expect(a.committed()).toEqual(["plain first"]);
  proxy.damageOnce(entriesIn(read("a/log")).at(-1).bytes.subarray(-8));
  fs.appendFileSync(join(cwd, "b/log"), entriesIn(read("a/log")).at(-1).bytes.subarray(0, 30));
  b = run("start", "b");
  await b.prints(/dropped 30 bytes.*do not match their header.*committed \S+ plain last\n/s);
  await a.prints(/committed \S+ plain last\n/);
  expect(b.committed()).toEqual(texts);
  expect(read("b/log").equals(read("a/log"))).toBe(true);

  // The primary crashes after a write, and before the signature is durable.
  await b.kill();
  a.type("plain lost");
  await a.prints(/plain last\n.*\(write\)\n.*\(signature\)/s);
  const before = entriesIn(read("a/log"));
  await a.kill();
  edit("a/state.json", (state) => Object.assign(state, { durableCount: before.length - 1 }));
  b = run("start", "b");
  await b.prints(/waiting for the founder/);
  a = run("start", "a");
  await a.prints(/rolled back/);
  for (const node of [a, b]) await node.prints(/committed \S+ plain last\n/);
  (a.isPrimary() ? a : b).type("plain after");
  for (const node of [a, b]) await node.prints(/committed \S+ plain after\n/);
  for (const node of [a, b]) expect(node.committed()).toEqual([...texts, "plain after"]);
  await Promise.all([a.kill(), b.kill()]);
  expect(read("b/log").equals(read("a/log"))).toBe(true);

  const after = entriesIn(read("a/log"));
  const distinct = (of) => new Set([...before, ...after].map(of)).size;
  expect(distinct(({ nonce }) => nonce)).toBe(after.length + 2);
  expect(distinct(({ bytes }) => bytes.toString("hex"))).toBe(after.length + 2);

  const wire = proxy.recorded();
  for (const { bytes } of after) expect(wire.includes(bytes), "the stored bytes have travelled").toBe(true);
  const files = ["a", "b"].flatMap((node) => fs.readdirSync(join(cwd, node)).map((name) => read(`${node}/${name}`)));
  for (const bytes of [wire, ...files]) expect(bytes.includes("plain ") || bytes.includes("éééé")).toBe(false);
  const { ledgerSecret, invitation } = JSON.parse(String(read("a/node.json"))).content.keys;
  const key = Buffer.from(ledgerSecret.base64, "base64");
  expect(after.map((entry) => decrypt(key, entry)).filter(Boolean)).toEqual([...texts, "plain after"]);
  for (const { base64 } of [ledgerSecret, invitation.token]) {
    expect(wire.includes(base64) || wire.includes(Buffer.from(base64, "base64"))).toBe(false);
  }

  // The loss of a durable entry is no torn write.
  const short = read("b/log").subarray(0, -1);
  fs.writeFileSync(join(cwd, "b/log"), short);
  expect(await refusal("start", "b")).toContain(`Entry ${after.length} of b/log was durable, but is damaged`);
  expect(read("b/log").equals(short)).toBe(true);
});

test("a mistake ends with a clear message", async () => {
  const [port, second, third, fourth] = await freePorts(4);
  expect(await refusal("join", "d", "c/invitation.json")).toContain('Run "found" first');
  const founder = run("found", "c", "--port", port);
  await founder.prints(/can join with/);
  fs.copyFileSync(join(cwd, "c/invitation.json"), join(cwd, "wrong.json"));
  edit("wrong.json", ({ token }) => Object.assign(token, { base64: Buffer.alloc(32).toString("base64") }));
  const mistakes = [
    [["found", "d", "--port", port], "is in use. Choose another --port"],
    [["start", "c"], "Check whether this node runs already"],
    [["start", "d"], "d holds no node"],
    [["found", "c"], "c holds a node already"],
    [["found", "."], "is not empty"],
    [["join", "d", "c/node.json"], 'is not a file of the kind "invitation 1"'],
    [["join", "e", "wrong.json", "--port", second], "The founder has refused this node"],
  ];
  await Promise.all(mistakes.map(async ([args, message]) => expect(await refusal(...args)).toContain(message)));
  expect(fs.existsSync(join(cwd, "d"))).toBe(false);

  await run("join", "f", "c/invitation.json", "--port", third).prints(/got a certificate/);
  expect(await refusal("join", "g", "c/invitation.json", "--port", fourth)).toContain("admits only one");
});
