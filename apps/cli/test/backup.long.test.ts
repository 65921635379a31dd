/** Backs up a running node, and reads the backup. */
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { holdsNode, lastBackup, type NodeOptions, startNode } from "@sealane/node";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";

async function startService(dataDir: string, options: Partial<NodeOptions> = {}) {
  const node = await startNode({ dataDir, service: { type: "new" }, public: true, ...options });
  onTestFinished(() => node.stop());
  const service = ["--service-cert", join(dataDir, "service.pem")];
  return {
    node,
    service,
    async write(key: string, count: number): Promise<void> {
      const lines = Array.from({ length: count }, (_, index) => `{"line": ${index}}\n`).join("");
      const { err } = await command(["append", "--prefix", key, "--url", node.apiUrl, ...service], lines);
      expect(err).toBe("");
    },
  };
}

async function newDirectory(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-backup-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

test("backs up a running node, and the other commands read the backup", async () => {
  const dir = await newDirectory();
  const data = join(dir, "node0");
  const place = join(dir, "backups", "sealane");
  const { service, write } = await startService(data);
  for (const key of ["first", "second"]) {
    await write(key, 20);
    const done = await command(["backup", place, "--data-dir", data]);
    expect(done).toEqual({
      code: 0,
      err: "",
      out: [expect.stringMatching(/^backed up to 2\.\d+: 1 new file, 0\.\d MiB$/)],
    });
  }
  expect(await command(["backup", place, "--data-dir", data])).toMatchObject({
    out: [expect.stringMatching(/: nothing new$/)],
  });
  expect((await lastBackup(data))?.getTime()).toBeGreaterThan(Date.now() - 3_600_000);
  const own = await command(["ledger", "verify", data]);
  const copy = await command(["ledger", "verify", place, ...service]);
  expect(copy).toEqual(own);
  expect((await command(["ledger", "show", place, "--from", "1", "--to", "1"])).out[0]).toMatch(/ of ledger_1$/);
  expect((await readdir(place)).sort()).toEqual(["checkpoint_0.json", expect.stringMatching(/\.end$/), "ledger"]);
});

test("a backup has the write that was committed just before it", async () => {
  const dir = await newDirectory();
  const data = join(dir, "node0");
  const place = join(dir, "backup");
  const { node, write } = await startService(data);
  for (const key of ["first", "second"]) {
    await write(key, 1);
    const { committed } = node.state();
    const { out } = await command(["backup", place, "--data-dir", data, "--json"]);
    expect(parseTxId(JSON.parse(out.join()).last).seqno).toBeGreaterThanOrEqual(parseTxId(committed).seqno);
  }
});

test("backs up again and again until it is stopped, and only reports what fails later", async () => {
  const dir = await newDirectory();
  const data = join(dir, "node0");
  const place = join(dir, "backup");
  const { write } = await startService(data);
  await write("first", 1);
  const io = new FakeIo();
  const ended = run(["backup", place, "--data-dir", data, "--every", "1"], io);
  await expect.poll(() => io.out.length).toBeGreaterThan(1);
  await rm(join(place, "checkpoint_0.json"));
  await expect.poll(() => io.err.length).toBeGreaterThan(0);
  expect(`${io.err[0]}\n`).toMatch(ONE_LINE);
  io.signal("SIGTERM");
  expect(await ended).toBe(1); // Its last run has failed.

  const again = new FakeIo();
  const good = run(["backup", `${place}-new`, "--data-dir", data, "--every", "1"], again);
  await expect.poll(() => again.out.length).toBeGreaterThan(1);
  again.signal("SIGTERM");
  expect(await good).toBe(0);
});

test("restores a service up to a transaction, and says before what is lost", async () => {
  const dir = await newDirectory();
  const data = join(dir, "node0");
  const place = join(dir, "backup");
  const restored = join(dir, "restored");
  const { node, service, write } = await startService(data, { snapshotEvery: 4 });
  await write("kept", 3);
  // Without its first entries, the service depends on a snapshot.
  await expect.poll(() => node.state().snapshots.last).toBeGreaterThan(0);
  await write("second", 1);
  const archived = await command(["ledger", "archive", data, join(dir, "archive")]);
  expect(archived.out[0]).toMatch(/^moved ledger_1-/);
  expect(await command(["backup", place, "--data-dir", data])).toMatchObject({ code: 0, err: "" });
  const { committed } = node.state();
  const receipt = await command(["receipt", "get", node.apiUrl, committed, ...service]);
  await writeFile(join(dir, "receipt.json"), receipt.out.join("\n"));
  await write("regretted", 3);
  expect(await command(["backup", place, "--data-dir", data])).toMatchObject({ code: 0, err: "" });
  await write("too-late", 1);
  await node.stop();

  const secrets = join(dir, "secrets.json");
  const memberKey = ["--encryption-key", join(data, "member0.encryption.private.pem")];
  expect(await command(["ledger", "recover-secrets", place, ...memberKey, "--out", secrets])).toMatchObject({
    code: 0,
  });
  const restore = ["restore", place, "--data-dir", restored, "--secrets", secrets, ...service, "--to", committed];
  const preview = await command([...restore, "--preview"]);
  expect(preview).toEqual({
    code: 0,
    err: "",
    out: [
      `the service will have everything up to ${committed}`,
      expect.stringMatching(/^lost: \d+ entries of the backup, up to 2\.\d+$/),
      "lost: anything that was written after the last backup",
      `back again: every user and member that was removed after ${committed}. Remove them once more`,
      expect.stringMatching(/^the service will be public: /),
    ],
  });
  expect(await holdsNode(restored)).toBe(false);

  const io = new FakeIo();
  const ended = run([...restore, "--node", "127.0.0.1:0", "--api", "127.0.0.1:0", "--json"], io);
  await expect.poll(() => io.out.length > 0 || io.err.length >= preview.out.length).toBe(true);
  expect(io.err).toEqual(preview.out.slice(0, -1).map((line) => `sealane: ${line}`));
  expect(JSON.parse(io.out[0] ?? "").access).toBe("public");
  const now = ["--url", JSON.parse(io.out[0] ?? "").apiUrl, "--service-cert", join(restored, "service.pem")];
  expect(await command(["get", "kept-3", ...now])).toMatchObject({ code: 0, out: ['{"line":2}'] });
  expect(await command(["get", "regretted-1", ...now])).toMatchObject({ code: 1 });
  expect(await command(["append", "--prefix", "new", ...now], "{}\n")).toMatchObject({ code: 0 });
  // The old certificate still verifies what it proved before.
  const old = await command(["verify", join(dir, "receipt.json"), ...service, "--json"]);
  expect(JSON.parse(old.out[0] ?? "")).toMatchObject({ result: "limited", standing: "current" });
  io.signal("SIGTERM");
  expect(await ended).toBe(0);
  const verified = await command(["ledger", "verify", restored, "--service-cert", join(restored, "service.pem")]);
  expect(verified).toMatchObject({ code: 0, err: "" });

  const again = await command(restore);
  expect(again).toMatchObject({ code: 1, err: expect.stringMatching(/already holds a node/) });
});

test("says what is wrong with the directory of the node", async () => {
  const dir = await newDirectory();
  const { code, err } = await command(["backup", join(dir, "backup"), "--data-dir", join(dir, "nothing")]);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(ONE_LINE) });
  expect(err).toContain("service.pem");
});
