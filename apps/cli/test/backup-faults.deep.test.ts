/** A backup is there when it is needed, and its exit code says whether it has everything. */
import { rmSync } from "node:fs";
import { cp, mkdir, readdir, readFile, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { nativeSuite } from "@sealane/crypto/native";
import { open } from "@sealane/embedded";
import { LedgerSecrets } from "@sealane/ledger";
import { restoreLedger } from "@sealane/ledger/backup";
import { backupDirectory } from "@sealane/ledger/files";
import { lastBackup, startNode } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { prepareRestore } from "@sealane/operate";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { changeFields, removeWithCopy } from "../../../packages/node/test/kept-files.js";
import { run } from "../src/cli.js";
import { contentsOf, digestsOf } from "./directories/contents.js";
import { command, FakeIo } from "./fake-io.js";
import { newDirectory } from "./service.js";

const MEMBER_KEY = "member0.encryption.private.pem";

async function json(...args: string[]) {
  const { code, out, err } = await command([...args, "--json"]);
  return { code, err, ...JSON.parse(out[0] ?? "{}") };
}

/** Makes the directory look as if its node was killed before it could note later commits. */
async function forgetCommits(dataDir: string, commitSeqno: number): Promise<void> {
  changeFields(join(dataDir, "state.json"), { commitSeqno, durable: undefined });
  // The entries look too old to wait for.
  for (const name of await readdir(join(dataDir, "ledger"))) await utimes(join(dataDir, "ledger", name), 0, 0);
}

test("every reader of a ledger succeeds beside a busy node with small chunks", async () => {
  const at = await newDirectory();
  const node = await startNode({
    dataDir: at("node"),
    service: { type: "new", curve: "P-256" },
    public: true,
    snapshotEvery: 4,
  });
  onTestFinished(() => node.stop());
  const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
  onTestFinished(() => client.close());
  const { txId } = await client.put("first", 1);
  let [isBusy, confirmed] = [true, txId];
  const writing = (async () => {
    for (let count = 0; isBusy; count++) confirmed = (await client.put("key", count)).txId;
  })();
  const trust = ["--service-cert", at("node/service.pem")];
  const secrets = ["--secrets", at("secrets.json")];
  const reading = ["--ledger", at("node"), ...secrets, ...trust];
  const ok = async (...args: string[]) => {
    const { code, err } = await command(args);
    expect.soft(code, `${args.join(" ")}: ${err}`).toBe(0);
  };
  try {
    await ok(
      "ledger",
      "recover-secrets",
      at("node"),
      "--encryption-key",
      at(`node/${MEMBER_KEY}`),
      "--out",
      secrets[1],
    );
    await writeFile(at("receipt"), (await command(["receipt", "get", node.apiUrl, txId, ...trust])).out.join("\n"));
    await expect.poll(() => node.state().snapshots.last).toBeGreaterThan(20);
    const due = parseTxId(confirmed).seqno;
    const [done] = await Promise.all([
      json("backup", at("backup"), "--data-dir", at("node")),
      ok("ledger", "verify", at("node"), ...secrets, "--contains", at("receipt")),
      ok("ledger", "show", at("node")),
      ok("recover", "--dry-run", "--data-dir", at("node"), "--starts-at", `${due + 1_000_000}`), // It reads no archive.
      ok("history", "first", ...reading),
      ok("proof", "get", "first", "--at", txId, ...reading),
      ok("checkpoint", "publish", at("log"), "--ledger", at("node"), "--state-dir", at("p"), "--origin", "a.example"),
      ok("ledger", "archive", at("node"), at("archive")),
      ok("restore", at("node"), "--data-dir", at("restored"), "--embedded", ...secrets, ...trust),
    ]);
    expect(done).toMatchObject({ code: 0, err: "", ok: true });
    expect(done.written).toContainEqual(expect.stringMatching(/^snapshots/));
    expect(parseTxId(done.last).seqno).toBeGreaterThan(due);
    expect(parseTxId((await json("get", "key", "--data-dir", at("restored"))).txId).seqno).toBeGreaterThanOrEqual(due);
  } finally {
    isBusy = false;
    await writing;
  }
});

test("the backup of a killed embedded ledger has its last confirmed write", async () => {
  const at = await newDirectory();
  const ledger = await open(at("ledger"));
  const noted = parseTxId((await ledger.put("first", 1)).txId).seqno + 1;
  const { txId } = await ledger.put("last", 2);
  await ledger.close();
  await forgetCommits(at("ledger"), noted);
  const done = await json("backup", at("backup"), "--data-dir", at("ledger"));
  expect(done).toMatchObject({ code: 0, ok: true, problems: [] });
  expect(parseTxId(done.last).seqno).toBeGreaterThan(parseTxId(txId).seqno);

  // The ledger continues from the same entries that the backup has.
  const again = await open(at("ledger"));
  await again.put("next", 3);
  await again.close();
  expect(await json("backup", at("backup"), "--data-dir", at("ledger"))).toMatchObject({ code: 0 });
});

test("a backup fails if confirmed writes may be missing, and still copies what it can", async () => {
  const at = await newDirectory();
  const cluster = await startCluster({ public: true, nodes: 2, curve: "P-256", dir: at("") });
  const client = connect(cluster);
  const noted = parseTxId((await client.put("first", 1)).txId).seqno + 1;
  const end = parseTxId((await client.put("second", 2)).txId).seqno + 1;
  client.close();
  await cluster.stop();
  const data = at("node0");
  const backUp = (place: string) => json("backup", at(place), "--data-dir", data);
  await cp(data, at("copy"), { recursive: true });
  expect(await json("backup", at("whole"), "--data-dir", at("copy"))).toMatchObject({ code: 0, ok: true });

  await forgetCommits(data, noted);
  const leftOut = `left out the entries ${noted + 1} to ${end}`;
  expect(await command(["backup", at("part"), "--data-dir", data])).toEqual({
    code: 1,
    out: [expect.stringMatching(`^incomplete: the backup goes to \\d+\\.${noted}: 1 new file`)],
    err: expect.stringContaining(leftOut),
  });
  expect(await backUp("part")).toMatchObject({ code: 1, ok: false, leftOut: { first: noted + 1, last: end } });
  expect(await lastBackup(data)).toBeUndefined();
  // An entry that the backup has is not left out.
  expect(await backUp("whole")).toMatchObject({ code: 0, err: "" });

  const io = new FakeIo();
  const ended = run(["backup", at("part"), "--data-dir", data, "--every", "1"], io);
  await expect.poll(() => io.out.length).toBeGreaterThan(1);
  io.signal("SIGTERM");
  expect(io.err).toEqual([expect.stringContaining(leftOut)]);
  expect(await ended).toBe(1);

  // The node has noted more than its files have.
  const chunk = join(data, "ledger", "ledger_1");
  const { out } = await command(["ledger", "show", data, "--from", `${noted + 1}`, "--json"]);
  await writeFile(chunk, (await readFile(chunk)).subarray(0, JSON.parse(out[0]).offset));
  await forgetCommits(data, end);
  expect(await backUp("whole")).toMatchObject({
    code: 1,
    err: expect.stringContaining(`the node has lost the entries ${noted + 1} to ${end}`),
  });

  for (const node of [data, at("node1")]) removeWithCopy(join(node, "state.json"));
  const nothing = await json("backup", at("none"), "--data-dir", at("node1"));
  expect(nothing).toMatchObject({ code: 1, err: expect.stringContaining("nothing was backed up") });
  expect(await backUp("whole")).toMatchObject({ code: 1, ok: false, lacksState: true });
  // Without that file, a ledger that has lost its entries looks whole.
  await rm(chunk);
  expect(await backUp("whole")).toMatchObject({
    code: 1,
    lacksState: true,
    err: expect.stringContaining("no state.json, so this run cannot tell whether its ledger has lost entries"),
  });
});

/** It has several snapshots, and its secrets are in the file `secrets`. */
async function stoppedNode() {
  const at = await newDirectory();
  const data = at("node");
  const node = await startNode({
    dataDir: data,
    service: { type: "new", curve: "P-256" },
    public: true,
    snapshotEvery: 4,
  });
  const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
  for (let count = 0; node.state().snapshots.last < 20; count++) await client.put("key", count);
  // The backup must end with a tail, and not with a whole chunk.
  do await client.put("last", Math.random());
  while (!/_\d+$/.test((await readdir(join(data, "ledger"))).sort((a, b) => /\d+/.exec(a) - /\d+/.exec(b)).at(-1)));
  client.close();
  await node.stop();
  const share = ["--encryption-key", join(data, MEMBER_KEY)];
  await command(["ledger", "recover-secrets", data, ...share, "--out", at("secrets")]);
  return { at, data };
}

test("a backup succeeds if the node's disk has no room for its note, and dry runs change nothing", async () => {
  const { at, data } = await stoppedNode();
  await (process.platform === "linux" ? symlink("/dev/full", at("node/backed-up")) : mkdir(at("node/backed-up")));
  const backUp = ["backup", at("backup"), "--data-dir", data];
  expect(await command(backUp)).toEqual({
    code: 0,
    out: [expect.stringMatching(/^backed up to/)],
    err: expect.stringMatching(/the backup is good, but the metrics of the node will not show it/),
  });
  await rm(at("node/backed-up"), { recursive: true });

  const keys = ["--secrets", at("secrets"), "--service-cert", join(data, "service.pem")];
  const dryRun = async (...args: string[]) => {
    const before = digestsOf(await contentsOf(at("")));
    const { code, out, err } = await command([...args, "--dry-run"]);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(digestsOf(await contentsOf(at("")))).toEqual(before);
    return out;
  };
  const [kept] = await dryRun("restore", at("backup"), "--data-dir", at("restored"), ...keys);
  expect((await dryRun("recover", "--data-dir", data))[0]).toBe(kept);
  for (const args of [
    [...backUp, "--keep-snapshots", "1"],
    ["ledger", "archive", data, at("archive")],
  ]) {
    const files = (lines: readonly string[], verb: RegExp) =>
      lines.filter((line) => verb.test(line)).map((line) => line.replace(verb, ""));
    const planned = files(await dryRun(...args), /^would (re)?move /);
    expect(planned).not.toEqual([]);
    expect(files((await command(args)).out, /^(re)?moved /)).toEqual(planned);
  }

  // Without the signature at its end, a recovery drops the last write.
  const { out } = await command(["ledger", "show", data, "--json"]);
  const { file, offset, seqno } = JSON.parse(out.at(-1));
  const chunk = join(data, "ledger", file);
  const bytes = await readFile(chunk);
  await rm(chunk);
  await writeFile(chunk.replace(/-\d+\.committed$/, ""), bytes.fill(0, 0, 8).subarray(0, offset));
  await forgetCommits(data, 2);
  const lines = await dryRun("recover", "--data-dir", data, "--majority-is-lost");
  expect(lines).toContainEqual(expect.stringMatching(`^lost: .*${seqno - 1}, which no signature covers`));
});

test("a restore outlasts the removal of the snapshot on which the ledger of a node rests", async () => {
  const { at, data } = await stoppedNode();
  await command(["ledger", "archive", data, at("archive")]);
  await rm(join(data, "archives.json"));
  const [serviceCertificate, text] = await Promise.all(
    ["node/service.pem", "secrets"].map((name) => readFile(at(name), "utf8")),
  );
  const { backup, plan, ledgerSecrets } = await prepareRestore({ from: data, serviceCertificate, ledgerSecrets: text });
  expect(plan.startsAt).toBeGreaterThan(1);
  const options = {
    ...{ suite: nativeSuite, serviceCertificate, secrets: new LedgerSecrets(ledgerSecrets) },
    // The restore asks for this when it has listed the files.
    get dryRun() {
      rmSync(join(data, "snapshots"), { recursive: true, force: true });
      return true;
    },
  };
  expect(await restoreLedger(backup, backupDirectory(at("restored")), plan, options)).toHaveLength(1);
});

test("no command takes a backup for good that has been damaged since", async () => {
  const { at, data } = await stoppedNode();
  await command(["backup", at("good"), "--data-dir", data]);
  const inOrder = async (folder: string) =>
    (await readdir(at(`good/${folder}`))).sort((a, b) => Number(/\d+/.exec(a)) - Number(/\d+/.exec(b)));
  const [chunks, snapshots] = [await inOrder("ledger"), await inOrder("snapshots")];
  async function damaged(change: () => Promise<unknown>) {
    await rm(at("bad"), { recursive: true, force: true });
    await cp(at("good"), at("bad"), { recursive: true });
    await change();
  }
  async function fails(text: string, ...args: string[]) {
    expect(await command(args)).toMatchObject({ code: 1, out: [], err: expect.stringContaining(text) });
  }
  const backUp = ["backup", at("bad"), "--data-dir", data];
  const trust = ["--service-cert", join(data, "service.pem")];
  const tryRestore = ["restore", at("bad"), "--data-dir", at("restored"), "--dry-run", ...trust, "--secrets"];

  await damaged(() => writeFile(at(`bad/ledger/${chunks[1]}`), ""));
  await fails(`${chunks[1]} has another size`, ...backUp);
  await fails(chunks[1], ...tryRestore, at("secrets"));

  const newest = at(`bad/snapshots/${snapshots.at(-1)}`);
  await damaged(async () => writeFile(newest, (await readFile(newest)).fill(7, 300, 304)));
  await fails(`no snapshot was removed, because ${snapshots.at(-1)}`, ...backUp, "--keep-snapshots", "1");
  expect(await readdir(at("bad/snapshots"))).toHaveLength(snapshots.length);
  await fails("If that snapshot is damaged, move it away", ...tryRestore, at("secrets"));

  const lastChunk = chunks.findLastIndex((name) => name.endsWith(".committed"));
  await damaged(() => Promise.all(chunks.slice(lastChunk).map((name) => rm(at(`bad/ledger/${name}`)))));
  await fails("has noted that it had entry", "ledger", "verify", at("bad"));
  await fails("a progress file shows that it has had entry", ...tryRestore, at("secrets"));
  expect((await command(backUp)).code).toBe(0);
  expect((await command([...tryRestore, at("secrets")])).code).toBe(0);

  const tail = at(`bad/ledger/${chunks.at(-1)}`);
  expect(tail).toContain("tail_");
  await damaged(() => rm(tail));
  for (const path of ["bad", "bad/ledger"]) await fails("has noted that it had entry", "ledger", "verify", at(path));
  await fails("a progress file shows that it has had entry", ...tryRestore, at("secrets"));
  await damaged(async () => writeFile(tail, (await readFile(tail)).fill(7, 100, 104)));
  await fails("", "ledger", "verify", at("bad/ledger"));
  await fails(chunks.at(-1), ...backUp);

  await cp(data, at("twice"), { recursive: true });
  const [, first, last] = /(\d+)-(\d+)/.exec(chunks[1]);
  await cp(at(`twice/ledger/${chunks[1]}`), at(`twice/ledger/ledger_${first}-${Number(last) + 1}.committed`));
  await fails(`entry ${first}`, "backup", at("new"), "--data-dir", at("twice"));

  await cp(data, at("copy"), { recursive: true });
  const end = at(`copy/ledger/ledger_${/\d+/.exec(chunks.at(-1))}`);
  await writeFile(end, (await readFile(end)).fill(7, 100, 104));
  await fails("the ledger is damaged", "recover", "--dry-run", "--data-dir", at("copy"));
  await rm(end);
  await fails("has lost the entries", "recover", "--dry-run", "--data-dir", at("copy"));

  await damaged(async () => {});
  await writeFile(at("wrong"), JSON.stringify([{ from_seqno: 1, key: "07".repeat(32) }]));
  await fails("unless you have given secrets that are older", ...tryRestore, at("wrong"));

  await command(["ledger", "archive", data, at("archive")]);
  await rm(at("archive"), { recursive: true });
  expect((await command(["ledger", "archive", data, at("archive")])).err).toContain("lack the entries 1 to");
});
