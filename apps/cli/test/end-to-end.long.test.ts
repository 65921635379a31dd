/** Services of real node processes, controlled only by the command. */
import type { ChildProcess } from "node:child_process";
import { mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServiceIdentity, pemEncode } from "@sealane/crypto";
import { nativeKeyWrapping, nativeSuite } from "@sealane/crypto/native";
import { fromBase64, hex, utf8 } from "@sealane/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { type Finished, finished, launch, type StartedNode, sealane, started } from "./command.js";
import { chunksOf, FakeIo, ONE_LINE } from "./fake-io.js";
import { ELECTING, LISTEN, STEADY } from "./listen.js";

const ANY_PORT = [...LISTEN, ...STEADY];

let dir = "";
let certificate: string[] = [];
const running = new Set<ChildProcess>();

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-pair-"));
  certificate = ["--service-cert", join(dir, "n0", "service.pem")];
});
afterAll(async () => {
  for (const process of running) process.kill("SIGKILL");
  await rm(dir, { recursive: true });
});

async function node(...args: string[]): Promise<StartedNode> {
  const process = launch([...args, "--json"]);
  running.add(process);
  process.on("close", () => running.delete(process));
  return started(process);
}

/** Runs a command in this process. */
async function command(args: readonly string[], input: string | AsyncIterable<Uint8Array> = ""): Promise<Finished> {
  const io = new FakeIo(typeof input === "string" ? chunksOf(input) : input);
  const code = await run(args, io);
  const text = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");
  return { code, stdout: text(io.out), stderr: text(io.err) };
}

/** How the warnings begin that depend on the speed of the machine. A slow disk causes them too. */
const SLOW = [
  "The service cannot commit:",
  "The primary hears nothing",
  "This node (cannot ask|cannot connect|waits|had too much to do,)",
  "Node \\S+ at \\S+ answers, but",
  "The ledger's time is held",
];

/** One after another, because a primary would wait for a successor that is stopping too. */
async function stop(...nodes: StartedNode[]): Promise<void> {
  for (const { process, end } of nodes) {
    process.kill("SIGTERM");
    const { code, stdout, stderr } = await end;
    const other = stderr.replaceAll(new RegExp(`^sealane: (${SLOW.join("|")}).*\\n`, "gm"), "");
    expect({ code, other }).toEqual({ code: 0, other: "" });
    expect(stdout).not.toContain("row "); // nodes print nothing of their records
  }
}

/** Asks again until the answer fits, because the nodes are other processes. */
async function eventually<T>(ask: () => Promise<T>, fits: (value: T) => boolean): Promise<T> {
  const deadline = Date.now() + 300_000;
  for (;;) {
    const value = await ask();
    if (fits(value)) return value;
    if (Date.now() > deadline) throw new Error(`the answer never fitted: ${JSON.stringify(value)}`);
  }
}

async function phaseOf({ apiUrl }: StartedNode): Promise<string> {
  const { code, stdout } = await command(["status", "--json", "--url", apiUrl, ...certificate]);
  return code === 0 ? String(JSON.parse(stdout).node.phase) : "unreachable";
}

test("start, join, trust, append, get, status, stop, resume, verify", async () => {
  const first = await node("start", "--public", "--data-dir", join(dir, "n0"), ...ANY_PORT);
  expect(first).toMatchObject({ phase: "active", resumed: false, memberKey: join(dir, "n0", "member0.private.pem") });
  const at = ["--url", first.apiUrl, ...certificate];
  const joinArgs = ["join", ...at, "--data-dir", join(dir, "n1"), ...ANY_PORT];
  const second = await node(...joinArgs);
  expect(second).toMatchObject({ phase: "pending", resumed: false, memberKey: null });
  expect(second.nodeId).not.toBe(first.nodeId);

  // A node that no member has trusted yet serves no clients.
  const untrusted = await command(["status", "--url", second.apiUrl, "--timeout", "1000", ...certificate]);
  expect(untrusted).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(untrusted.stderr).toContain("cannot be reached");
  const memberKey = ["--member-key", first.memberKey ?? ""];
  const stranger = await command(["trust", "0a".repeat(32), ...memberKey, ...at]);
  expect(stranger).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(stranger.stderr).toContain(`no node ${"0a".repeat(32)} asks to join`);
  const ballot = await eventually(
    // The first address is the joining node itself, so the command continues with the next one.
    () => command(["trust", second.nodeId, "--json", ...memberKey, "--url", second.apiUrl, ...at]),
    ({ code }) => code === 0, // the join request may still be under way
  );
  expect(JSON.parse(ballot.stdout)).toMatchObject({ status: "accepted" });
  const late = await command(["trust", second.nodeId, "--withdraw", ...memberKey, ...at]);
  expect(late).toMatchObject({ code: 1, stderr: expect.stringContaining("carried out already") });
  const withdrawn = await command(["remove", second.nodeId, "--withdraw", ...memberKey, ...at]);
  expect(withdrawn).toMatchObject({ code: 0, stdout: expect.stringMatching(/^withdrawn in \d+\.\d+: /) });
  await eventually(
    () => phaseOf(second),
    (phase) => phase === "active",
  );

  const records = Array.from({ length: 150 }, (_, index) => ({ index, text: `row ${index} ä` }));
  const path = join(dir, "records.ndjson");
  await writeFile(path, records.map((record) => `${JSON.stringify(record)}\n`).join(""));
  const rotated = await command(["rotate-secret", ...memberKey, ...at]);
  expect(rotated).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("the new secret encrypts all later entries"),
  });
  const atSecond = ["--url", second.apiUrl, ...certificate];
  const appended = await sealane(["append", path, ...atSecond]);
  expect(appended).toMatchObject({ code: 0, stderr: "" });
  const lines = appended.stdout.trimEnd().split("\n");
  expect(lines.map((line) => Number(line.split("-").at(-1)))).toEqual(records.map((_, index) => index + 1));
  // The first line goes alone, and all others share a transaction.
  expect(new Set(lines.map((line) => line.split(" ")[0])).size).toBe(2);
  // The same file again through the other node writes nothing and prints the same transactions.
  expect(await command(["append", path, ...at])).toEqual(appended);

  const [txId = "", key = ""] = (lines.at(-1) ?? "").split(" ");
  const got = await command(["get", key, "--json", ...at]);
  expect(JSON.parse(got.stdout)).toEqual({ key, value: records.at(-1), txId });
  expect(await command(["get", key, ...atSecond])).toMatchObject({ stdout: `${JSON.stringify(records.at(-1))}\n` });
  for (const form of [[], ["--cose"]]) {
    const receipt = await command(["receipt", "get", second.apiUrl, txId, ...form, ...certificate]);
    expect(receipt).toMatchObject({ code: 0, stderr: "" });
    await writeFile(join(dir, "receipt"), receipt.stdout);
    const verified = await command(["verify", join(dir, "receipt"), ...certificate]);
    expect(verified.stdout).toContain(`Transaction ${txId} is committed`);
  }
  await askForThePast(key, txId, records.at(-1), at, atSecond);
  const missing = await command(["get", "missing", ...at]);
  expect(missing).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  const status = await command(["status", ...at]);
  expect(status.stdout).toContain(`${second.nodeId}  trusted`);
  expect(status.stdout).toContain("ESTABLISHED");

  const broken = await sealane(["append", "-", "--prefix", "broken", ...at], {
    input: "1\n2\nthree\n4\n",
    keepStdinOpen: true,
  });
  expect(broken).toMatchObject({ code: 1, stdout: expect.stringMatching(/^\S+ broken-1\n\S+ broken-2\n$/) });
  expect(broken.stderr).toMatch(ONE_LINE);
  expect(broken.stderr).toContain("line 3 is not JSON");
  expect((await command(["get", "broken-4", ...at])).code).toBe(1);

  await stop(first, second);
  const gone = await command(["get", key, "--timeout", "300", ...at]);
  expect(gone).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(gone.stderr).toContain("connection refused");

  // The same two commands continue with the same nodes.
  const again = await node("start", "--data-dir", join(dir, "n0"), ...ELECTING);
  const secondAgain = await node(...joinArgs, ...ELECTING);
  for (const [now, before] of [
    [again, first],
    [secondAgain, second],
  ] as const) {
    expect(now).toMatchObject({ nodeId: before.nodeId, apiUrl: before.apiUrl, resumed: true });
  }
  const more = await command(["append", "-", "--prefix", "more", ...at, "--url", second.apiUrl], '"after"');
  expect(more).toMatchObject({ code: 0, stdout: expect.stringMatching(/ more-1\n$/), stderr: "" });
  await stop(secondAgain);
  await eventually(
    () => command(["status", ...at]),
    ({ stdout }) => stdout.startsWith(`service:     no quorum: 1 of 2 nodes connected`),
  );
  await stop(again);

  await verifyOffline(key);
});

/** Reads the history before and after the change of the ledger secret, from both nodes. */
async function askForThePast(
  key: string,
  txId: string,
  value: unknown,
  ...nodes: readonly (readonly string[])[]
): Promise<void> {
  const seqno = txId.split(".")[1] ?? "";
  const shown: string[] = [];
  for (const at of nodes) {
    const changes = await command(["history", "key", key, "--to", seqno, "--json", ...at]);
    expect(changes).toMatchObject({ code: 0, stderr: "" });
    expect(changes.stdout.split("\n").map((line) => line && JSON.parse(line))).toEqual([{ txId, value }, ""]);
    const plain = await command(["history", "key", key, ...at]);
    expect(plain.stdout).toBe(`${txId}  ${JSON.stringify(value)}\n`);

    const entry = await command(["history", "entry", txId, "--json", ...at]);
    expect(JSON.parse(entry.stdout)).toMatchObject({ txId, signature: null, public: [], private: [] });
    expect(entry.stdout).not.toContain(key);
    const all = await command(["history", "entries", "--to", seqno, "--json", ...at]);
    const seqnos = all.stdout
      .trimEnd()
      .split("\n")
      .map((line) => Number(JSON.parse(line).txId.split(".")[1]));
    expect(seqnos).toEqual(Array.from({ length: Number(seqno) }, (_, index) => index + 1));
    shown.push(all.stdout);
    const last = await command(["history", "entries", "--to", seqno, "--newest-first", "--limit", "2", ...at]);
    expect(last.stdout).toMatch(new RegExp(`^${txId}  \\d+ bytes`));
    expect(last.stdout.match(/^\S/gm)).toHaveLength(2);
  }
  expect(new Set(shown).size).toBe(1);
  const [at = []] = nodes;
  const later = await command(["history", "key", key, "--from", `${Number(seqno) + 100_000}`, ...at]);
  expect(later).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining("nobody can continue") });
  expect(await sealane(["history", "entries", ...at], { closeStdout: true })).toMatchObject({ code: 0, stderr: "" });
  const other = await command(["history", "entry", "1.1", ...at]);
  expect(other).toMatchObject({ code: 1, stderr: expect.stringMatching(ONE_LINE) });
}

async function strangersKey(): Promise<string> {
  const path = join(dir, "stranger.pem");
  await writeFile(path, pemEncode("PRIVATE KEY", nativeKeyWrapping.generateKeyPair().privateKey));
  return path;
}

async function verifyOffline(key: string): Promise<void> {
  const privateFile = JSON.parse(await readFile(join(dir, "n0", "node.private.json"), "utf8"));
  const secrets = privateFile.ledgerSecrets.map((secret: { from: number; key: string }) => ({
    from_seqno: secret.from,
    key: hex(fromBase64(secret.key)),
  }));
  const path = join(dir, "secrets.json");
  await writeFile(path, JSON.stringify(secrets));
  for (const name of ["n0", "n1"]) {
    const verified = await command(["ledger", "verify", join(dir, name), "--json", "--secrets", path, ...certificate]);
    expect(verified).toMatchObject({ code: 0, stderr: "" });
    expect(JSON.parse(verified.stdout)).toMatchObject({ ok: true, serviceIdentities: 1 });
  }
  // A ledger and its member's key give the same secrets. The command replaces no existing file.
  const recovered = join(dir, "recovered.json");
  const memberKey = join(dir, "n0", "member0.encryption.private.pem");
  const recover = ["ledger", "recover-secrets", join(dir, "n1"), "--encryption-key", memberKey, "--out", recovered];
  expect(await command(recover)).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(await readFile(recovered, "utf8"))).toEqual(secrets);
  expect((await stat(recovered)).mode & 0o777).toBe(0o600);
  expect(await command(recover)).toMatchObject({ code: 1, stderr: expect.stringMatching(ONE_LINE) });
  for (const [wrong, part] of [
    [join(dir, "n0", "member0.private.pem"), "must be RSA with 2,048 bits"], // the member's key for ballots
    [join(dir, "n0", "service.pem"), "is not a private encryption key"],
    [await strangersKey(), "decrypts no share"],
    [join(dir, "none.pem"), "none.pem"],
  ] as const) {
    const other = ["ledger", "recover-secrets", join(dir, "n1"), "--encryption-key", wrong, "--out", join(dir, "x")];
    const refused = await command(other);
    expect(refused).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
    expect(refused.stderr).toContain(part);
  }
  const ledger = join(dir, "n1", "ledger");
  const sealed = await command(["ledger", "show", ledger, "--json"]);
  expect(sealed.stdout).not.toContain("row 7");
  const opened = await command(["ledger", "show", ledger, "--json", "--secrets", path]);
  const written = opened.stdout.split("\n").filter((line) => line.includes(`"${key}"`));
  expect(written.length).toBe(1);
  const one = await command(["ledger", "show", ledger, "--from", "2", "--to", "2"]);
  expect(one.stdout).toMatch(/^\d+\.2 .*signed by/);
  expect(await sealane(["ledger", "show", ledger], { closeStdout: true })).toMatchObject({ code: 0, stderr: "" });
}

test("every node of a service is replaced while records are written", async () => {
  const founder = await node("start", "--public", "--data-dir", join(dir, "r0"), ...ANY_PORT);
  const service = ["--service-cert", join(dir, "r0", "service.pem")];
  const memberKey = ["--member-key", founder.memberKey ?? ""];
  const statusOf = async ({ apiUrl }: StartedNode) => {
    const { code, stdout } = await command(["status", "--json", "--url", apiUrl, ...service]);
    return code === 0 ? JSON.parse(stdout) : undefined;
  };
  const vote = (verb: "trust" | "remove", { nodeId }: StartedNode, ...via: StartedNode[]) =>
    eventually(
      () => command([verb, nodeId, ...memberKey, ...service, ...via.flatMap(({ apiUrl }) => ["--url", apiUrl])]),
      ({ code }) => code === 0,
    );
  const admit = async (name: string, ...via: StartedNode[]): Promise<StartedNode> => {
    const primaryApi = await eventually(
      async () => (via[0] === undefined ? undefined : (await statusOf(via[0]))?.network.primaryApi),
      (api) => typeof api === "string",
    );
    const joiner = await node(
      "join",
      "--url",
      `https://${primaryApi}`,
      ...service,
      "--data-dir",
      join(dir, name),
      ...ANY_PORT,
    );
    await vote("trust", joiner, ...via);
    await eventually(
      async () => (await statusOf(joiner))?.node.phase,
      (phase) => phase === "active",
    );
    return joiner;
  };
  const second = await admit("r1", founder);
  const third = await admit("r2", founder);
  let replaced = false;
  let rows = "";
  /** Lines that come one by one, until all nodes are replaced. */
  async function* load(): AsyncGenerator<Uint8Array, void, undefined> {
    for (let row = 0; !replaced; row += 1) {
      rows += `{"row":${row}}\n`;
      yield utf8(`{"row":${row}}\n`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
  const urls = [founder, second, third].flatMap(({ apiUrl }) => ["--url", apiUrl]);
  const appended = command(["append", "-", "--prefix", "load", ...urls, ...service], load());

  let members = [founder, second, third];
  for (const [index, old] of [founder, second, third].entries()) {
    const fresh = await admit(`r${index + 3}`, ...members.slice(1), ...members.slice(0, 1));
    members = [...members.filter((member) => member !== old), fresh];
    await vote("remove", old, ...members);
    await eventually(
      async () => (await statusOf(old))?.node.phase,
      (phase) => phase === "retired",
    );
    // The client of this command knows only the first three nodes.
    if (index === 2) {
      replaced = true;
      expect((await appended).code).toBe(0);
    }
    old.process.kill("SIGTERM");
    expect(await old.end).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/removed node .* You can stop it now\.\n/),
    });
    const again = await sealane(["start", "--data-dir", join(dir, `r${index}`)]);
    expect(again).toMatchObject({ code: 1, stderr: expect.stringMatching(/was removed from its service/) });
  }
  const backedUp = await command(["backup", join(dir, "of-removed"), "--data-dir", join(dir, "r0")]);
  expect(backedUp).toMatchObject({ code: 1, stderr: expect.stringContaining("node was removed from its service") });
  const at = members.flatMap(({ apiUrl }) => ["--url", apiUrl]);
  const repeated = await command(["append", "-", "--prefix", "load", ...at, ...service], rows);
  // All records are there, under the transaction ids that were acknowledged.
  expect(repeated.stdout).toBe((await appended).stdout);
  const status = await command(["status", ...at, ...service]);
  for (const { nodeId } of [founder, second, third]) expect(status.stdout).toContain(`${nodeId}  retired `);
  await stop(...members);
  for (const name of ["r2", "r3", "r4", "r5"]) {
    const verified = await command(["ledger", "verify", join(dir, name), "--json", ...service]);
    expect(verified).toMatchObject({ code: 0, stderr: "" });
  }
});

test("recover continues a service with the node that is left", async () => {
  const lost = join(dir, "lost0");
  const left = join(dir, "left1");
  const first = await node("start", "--public", "--data-dir", lost, ...ANY_PORT);
  const service = ["--service-cert", join(lost, "service.pem")];
  const at = ["--url", first.apiUrl, ...service];
  const second = await node("join", ...at, "--data-dir", left, ...ANY_PORT);
  const member = ["--member-key", first.memberKey ?? ""];
  await eventually(
    () => command(["trust", second.nodeId, ...member, ...at]),
    ({ code }) => code === 0,
  );
  const written = await command(["append", "-", "--prefix", "ship", ...at], '"Vega"\n');
  expect(written).toMatchObject({ code: 0, stderr: "" });
  const txId = written.stdout.split(" ")[0] ?? "";
  // The first node can commit alone until the second one has caught up.
  await eventually(
    async () => {
      const { code, stdout } = await command(["status", "--json", "--url", second.apiUrl, ...service]);
      return code === 0 ? String(JSON.parse(stdout).node.committed) : "0.0";
    },
    (committed) => Number(committed.split(".")[1]) >= Number(txId.split(".")[1]),
  );
  for (const { process, end } of [first, second]) {
    process.kill("SIGKILL");
    await end;
  }

  const early = await command(["recover", "--data-dir", left]);
  expect(early).toMatchObject({ code: 2, stderr: expect.stringContaining("--majority-is-lost") });
  const recovered = await node("recover", "--majority-is-lost", "--data-dir", left);
  expect(recovered).toMatchObject({ nodeId: second.nodeId, phase: "active", resumed: true });
  const here = ["--url", recovered.apiUrl, "--service-cert", join(left, "service.pem")];
  expect(await command(["get", "ship-1", ...here])).toMatchObject({ code: 0, stdout: '"Vega"\n' });
  const receipt = await command([
    "receipt",
    "get",
    recovered.apiUrl,
    txId,
    "--service-cert",
    join(left, "service.pem"),
  ]);
  expect(receipt).toMatchObject({ code: 0, stderr: "" });
  const watching = command(["history", "key", "ship-2", "--watch", "--limit", "1", ...here]);
  const more = await command(["append", "-", "--prefix", "ship", ...here], '"Vega"\n"Lyra"\n');
  // The first line is the same write as before.
  expect(more.stdout).toContain(`${txId} ship-1\n`);
  expect(await watching).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^\d+\.\d+ {2}"Lyra"\n$/),
    stderr: "",
  });
  await stop(recovered);
  expect(await command(["ledger", "verify", left])).toMatchObject({ code: 0, stderr: "" });
});

test("a backup that was made under load restores a service whose nodes are all lost", async () => {
  const place = join(dir, "backup");
  const secrets = join(dir, "backup-secrets.json");
  const data = join(dir, "backed0");
  const other = join(dir, "backed1");
  const first = await node("start", "--public", "--data-dir", data, ...ANY_PORT);
  const service = ["--service-cert", join(data, "service.pem")];
  const at = ["--url", first.apiUrl, ...service];
  const second = await node("join", ...at, "--data-dir", other, ...ANY_PORT);
  await eventually(
    () => command(["trust", second.nodeId, "--member-key", first.memberKey ?? "", ...at]),
    ({ code }) => code === 0,
  );
  await eventually(
    async () => (await command(["status", "--url", second.apiUrl, ...service])).code,
    (code) => code === 0,
  );

  let isLost = false;
  async function* load(): AsyncGenerator<Uint8Array, void, undefined> {
    for (let row = 1; !isLost; row++) {
      yield utf8(`{"row":${row}}\n`);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }
  const appended = command(["append", "-", "--prefix", "load", ...at], load());
  // Both nodes are backed up to one place, at the same time.
  const ends: number[] = [];
  while (new Set(ends).size < 6) {
    const runs = await Promise.all(
      [data, other].map((node) => command(["backup", place, "--data-dir", node, "--json"])),
    );
    for (const { stdout, stderr } of runs) {
      expect(stderr).toBe("");
      // A node that has just joined may not have noted a commit yet, and then it copies nothing.
      const { last } = JSON.parse(stdout);
      if (last !== null) ends.push(Number(last.split(".")[1]));
    }
  }
  for (const { process, end } of [first, second]) {
    process.kill("SIGKILL");
    await end;
  }
  isLost = true;
  const written = (await appended).stdout
    .trim()
    .split("\n")
    .map((line) => line.split(" "));
  const saved = written.filter(([txId = ""]) => Number(txId.split(".")[1]) <= Math.max(...ends));
  const middle = saved[Math.floor(saved.length / 2)] ?? [];
  const [txId = ""] = middle;
  const member = ["--encryption-key", join(data, "member0.encryption.private.pem")];
  expect((await command(["ledger", "recover-secrets", place, ...member, "--out", secrets])).stderr).toBe("");
  const receipt = await command(["receipt", "get", place, txId, "--committed", "--secrets", secrets]);
  await writeFile(join(dir, "backup-receipt.json"), receipt.stdout);
  const restore = ["restore", place, ...service, "--secrets", secrets, ...ANY_PORT];
  const { stdout: plan } = await command([...restore, "--to", txId, "--preview", "--data-dir", join(dir, "back0")]);
  const [, last = 0] = /^the service will have everything up to \d+\.(\d+)\n/.exec(plan) ?? [];
  for (const [name, end, ...to] of [
    ["back0", Number(last), "--to", txId],
    ["back1", Math.max(...ends)],
  ] as const) {
    const restored = await node(...restore, ...to, "--data-dir", join(dir, name));
    const here = ["--url", restored.apiUrl, "--service-cert", join(dir, name, "service.pem")];
    for (const [at = "", key = ""] of [saved[0] ?? [], middle, saved.at(-1) ?? []]) {
      const { code } = await command(["get", key, ...here]);
      expect({ key, at, end, code }).toEqual({ key, at, end, code: Number(at.split(".")[1]) <= end ? 0 : 1 });
    }
    expect(await command(["append", "-", "--prefix", "new", ...here], "1\n")).toMatchObject({ code: 0, stderr: "" });
    restored.process.kill("SIGTERM");
    expect(await restored.end).toMatchObject({ code: 0, stderr: expect.stringContaining("lost: ") });
    expect(await command(["ledger", "verify", join(dir, name)])).toMatchObject({ code: 0, stderr: "" });
  }
  const verified = await command(["verify", join(dir, "backup-receipt.json"), ...service]);
  expect(verified).toMatchObject({ code: 0, stderr: "" });
});

test("verify names the first bad entry of a changed ledger", async () => {
  const { end, process } = await node("start", "--public", "--data-dir", join(dir, "changed"), ...ANY_PORT);
  process.kill("SIGTERM");
  await end;
  const chunk = join(dir, "changed", "ledger", "ledger_1");
  const bytes = await readFile(chunk);
  bytes[100] = (bytes[100] ?? 0) ^ 1; // inside entry 1
  await writeFile(chunk, bytes);
  const verified = await command(["ledger", "verify", join(dir, "changed")]);
  expect(verified).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(verified.stderr).toMatch(/entry [12] \(ledger_1, offset \d+\) is bad/);
});

test("a node with another service's certificate cannot join", async () => {
  const service = await node("start", "--public", "--data-dir", join(dir, "service"), ...ANY_PORT);
  const notBefore = new Date();
  const times = { notBefore, notAfter: new Date(notBefore.getTime() + 86_400_000) };
  const foreign = createServiceIdentity(nativeSuite, { name: "another service", ...times });
  const path = join(dir, "foreign.pem");
  await writeFile(path, pemEncode("CERTIFICATE", foreign.certificate));
  const joiner = launch([
    "join",
    "--url",
    service.apiUrl,
    "--service-cert",
    path,
    "--data-dir",
    join(dir, "lost"),
    ...ANY_PORT,
  ]);
  running.add(joiner);
  const { code, stderr } = await finished(joiner);
  running.delete(joiner);
  expect(code).toBe(1);
  expect(stderr).toMatch(ONE_LINE);
  const reader = await command(["get", "k", "--url", service.apiUrl, "--service-cert", path]);
  expect(reader).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(ONE_LINE) });
  expect(reader.stderr).toContain("from another service");
  await stop(service);
});
