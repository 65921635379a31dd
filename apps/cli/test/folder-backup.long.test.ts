/** A folder that backs itself up, and the one command that brings it back. */
import { execFile } from "node:child_process";
import { copyFile, cp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { open } from "@sealane/embedded";
import { openPublisher, startWitness } from "@sealane/operate";
import { need, program } from "@sealane/test-support/programs";
import { serve } from "@sealane/test-support/s3";
import { expect, onTestFinished, test, vi } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { all, warnings } from "../../../packages/embedded/test/support.js";
import { finished } from "./command.js";
import { command } from "./fake-io.js";
import { killAtRandom, loseTheDiskTwice, newProject } from "./folder-backup.js";
import { LISTEN } from "./listen.js";
import { newDirectory, run } from "./service.js";

need("openssl", "python3");
const LONG = { timeout: 300_000 };
const PYTHON = fileURLToPath(new URL("../../../packages/verify/verify.py", import.meta.url));

test("the page works with a directory, after two losses of the disk", LONG, () => loseTheDiskTwice());
test("killed programs leave a backup with all that they have reported", LONG, () => killAtRandom(1, 3));

async function newLedger() {
  const at = await newDirectory();
  const heard = warnings();
  async function use(work, options = {}, folder = "ledger") {
    const ledger = await open(at(folder), { backup: at("backup"), ...options });
    try {
      return await work(ledger);
    } finally {
      await ledger.close();
    }
  }
  const restore = (folder, ...more) =>
    command(["restore", at("backup"), "--key", at("kept.pem"), "--data-dir", at(folder), ...more]);
  async function loseAndRestore() {
    await rm(at("ledger"), { recursive: true });
    expect(await restore("ledger")).toMatchObject({ code: 0, err: "" });
  }
  const first = await use((ledger) => ledger.append("first"));
  await copyFile(at("ledger/recovery-key.pem"), at("kept.pem"));
  return { at, use, restore, loseAndRestore, first, heard };
}

test("a program that ends without close leaves its writes and its time stamp in the backup", LONG, async () => {
  const { at, start, restore } = await newProject();
  const authority = await startAuthority(at("authority"));
  const ended = await finished(start("await ledger.append(1);", `checkpoints: { timestamp: "${authority.url}" },`));
  expect(ended).toMatchObject({ code: 0, stderr: expect.not.stringContaining("fail") });
  await copyFile(at("ledger/recovery-key.pem"), at("recovery-key.pem"));
  expect(await restore("again")).toMatchObject({ code: 0 });
  const [lost, again] = await Promise.all(["ledger", "again"].map((name) => readdir(at(`${name}/log/timestamps`))));
  expect([again, lost.filter((name) => name.endsWith(".tsr")).length]).toEqual([lost, 1]);
});

test("keeping a time stamp causes no further one", LONG, async () => {
  const { at, use } = await newLedger();
  const authority = await startAuthority(at("authority"));
  const checkpoint = () => readFile(at("ledger/log/checkpoint"), "utf8").then((text) => Number(text.split("\n")[1]));
  await use(
    async (ledger) => {
      const { txId } = await ledger.append(1);
      // The log has the write and the entry that keeps its time stamp, each with a signature.
      await vi.waitFor(async () => expect(await checkpoint()).toBe(Number(txId.split(".")[1]) + 4), LONG);
    },
    { checkpoints: { timestamp: authority.url, everyMs: 300 } },
  );
  expect(authority.requests).toBe(1);
});

test("two restores of one backup give no key twice, and a lost key names nothing", LONG, async () => {
  const { at, restore, first } = await newLedger();
  const keys = [];
  for (const name of ["ledger", "one", "two"]) {
    if (name !== "ledger") expect(await restore(name)).toMatchObject({ code: 0 });
    const ledger = await open(at(name));
    onTestFinished(() => ledger.close());
    const { key } = await ledger.append(name, { as: "ada" });
    for (const lost of keys) {
      await expect(ledger.get(lost)).rejects.toMatchObject({ code: "not-found" });
      await expect(all(ledger.events({ after: lost }))).rejects.toMatchObject({ code: "not-found" });
    }
    await expect(ledger.put(keys[0] ?? key, 1)).rejects.toMatchObject({ code: "forbidden" });
    await expect(ledger.remove(key)).rejects.toMatchObject({ code: "forbidden" });
    expect(await all(ledger.events({ after: first.key }))).toMatchObject([{ key, value: name, caller: "ada" }]);
    keys.push(key);
  }
  expect(new Set(keys).size).toBe(3);
  expect(keys.map((key) => key.slice(0, 10))).toEqual(Array(3).fill("0000000002"));
});

test("each list of events passes a restore once, at its place", LONG, async () => {
  const { at, use, loseAndRestore, heard } = await newLedger();
  const before = await use((ledger) => ledger.append("a", { prefix: "quiet/" }).then(() => new Date()));
  await loseAndRestore();
  await use(async (ledger) => {
    const from = new Date();
    for (const value of ["b", "c"]) await ledger.append(value);
    async function list(options, limit = 100) {
      const seen = [];
      for (let [after, count] = [undefined, limit]; count === limit;) {
        count = 0;
        // A full page that ends the list has the restore after it, and so would an empty next one.
        const onRestore = () => seen.at(-1) !== "|" && seen.push("|");
        for await (const { key, value } of ledger.events({ ...options, limit, after, onRestore }))
          [after, count] = [key, count + 1, seen.push(value)];
      }
      return seen.join(" ");
    }
    for (const limit of [1, 2, 100]) {
      expect(await list({}, limit)).toBe("first a | b c");
      expect(await list({ newestFirst: true }, limit)).toBe("c b | a first");
    }
    expect([await list({ prefix: "quiet/" }), await list({ prefix: "lost/" })]).toEqual(["a |", "|"]);
    expect([await list({ from }), await list({ from: before })]).toEqual(["b c", "| b c"]);
    await all(ledger.events());
    expect(heard.at(-1)).toMatch(/was restored, so events from \S+ to \S+ may be missing/);
  });
  expect((await command(["events", "--data-dir", at("ledger")])).err).toMatch(/restored in \d+\.\d+\. Events from/);
});

test("the command and verify.py take several certificates, and say which one has signed", LONG, async () => {
  const { at, use, loseAndRestore, first } = await newLedger();
  const prove = (name) => use(async (ledger) => writeFile(at(name), (await ledger.proof(first.key)).proof));
  await prove("old.json");
  await copyFile(at("ledger/service.pem"), at("old.pem"));
  await loseAndRestore();
  await use(async (ledger) => writeFile(at("new.json"), (await ledger.proof((await ledger.append(2)).key)).proof));
  await copyFile(at("ledger/service.pem"), at("new.pem"));
  const verifiers = [
    async (args) => JSON.parse((await command(["verify", ...args])).out[0]),
    async (args) =>
      JSON.parse((await promisify(execFile)(program("python3"), [PYTHON, ...args]).catch((error) => error)).stdout),
  ];
  for (const [index, name] of ["old", "new"].entries()) {
    const ask = (...files) =>
      Promise.all(
        verifiers.map((verify) =>
          verify([at(`${name}.json`), "--json", ...files.flatMap((file) => ["--service-cert", at(file)])]),
        ),
      );
    const [{ fingerprint }] = await ask(`${name}.pem`);
    const both = (expected) => Array(2).fill(expect.objectContaining(expected));
    expect(await ask("old.pem", "new.pem")).toEqual(both({ ok: true, fingerprint, certificate: at(`${name}.pem`) }));
    const bundled = `number ${index + 1} of 2 in ${at("ledger/certificates.pem")}`;
    expect(await ask("ledger/certificates.pem")).toEqual(both({ ok: true, fingerprint, certificate: bundled }));
    expect(await ask(index === 0 ? "new.pem" : "old.pem")).toEqual(both({ ok: false, result: "refused" }));
  }
  expect((await command(["verify", at("old.json"), "--service-cert", at("new.pem")])).err).toContain(
    "more --service-cert",
  );
});

test("a restored folder continues with its witness", LONG, async () => {
  const { at, use, loseAndRestore, first } = await newLedger();
  const where = { ledger: at("ledger"), to: at("ledger/log"), stateDir: at("ledger/publisher") };
  const publisher = await openPublisher({ ...where, origin: "example.com/a" });
  await publisher.close();
  const witness = await startWitness({ stateDir: at("witness"), name: "auditor", logs: [publisher.key] });
  onTestFinished(() => witness.stop());
  const policy = `log ${publisher.key}\nwitness auditor ${witness.key} ${witness.url}\nquorum auditor\n`;
  await writeFile(at("policy.txt"), policy);
  const errors = [];
  const options = { checkpoints: { policy, onError: (error) => errors.push(error) } };
  await use((ledger) => ledger.append(2), options);
  const cosigned = await readFile(at("ledger/log/checkpoint"), "utf8");
  await loseAndRestore();
  expect(await readFile(at("ledger/log/checkpoint"), "utf8")).toBe(cosigned);
  await use(async (ledger) => {
    const { key } = await ledger.append(first);
    await writeFile(at("proof.json"), (await ledger.proof(key, { record: true })).proof);
  }, options);
  const demands = ["--service-cert", at("ledger/service.pem"), "--policy", at("policy.txt"), "--level", "witnessed"];
  expect([errors, await command(["verify", at("proof.json"), ...demands])]).toMatchObject([[], { code: 0 }]);
});

test("`sealane backup` has the time stamps that a command has got for a folder", LONG, async () => {
  const { at, loseAndRestore } = await newLedger();
  const authority = await startAuthority(at("authority"));
  const publishing = ["--ledger", at("ledger"), "--state-dir", at("ledger/publisher"), "--origin", "example.com/a"];
  expect(
    await command(["checkpoint", "publish", at("ledger/log"), ...publishing, "--timestamp", authority.url]),
  ).toMatchObject({ code: 0 });
  const stamps = await readFile(at("ledger/log/timestamps/v2/index"), "utf8");
  expect(await command(["backup", at("backup"), "--data-dir", at("ledger")])).toMatchObject({ code: 0, err: "" });
  await loseAndRestore();
  expect(await readFile(at("ledger/log/timestamps/v2/index"), "utf8")).toBe(stamps);
});

test("a recovery file opens no other ledger, even one that was made for its key", LONG, async () => {
  const { at, use, restore } = await newLedger();
  await cp(at("backup"), at("true"), { recursive: true });
  await rm(at("backup"), { recursive: true });
  await use(() => {}, {}, "other");
  expect(await restore("restored")).toMatchObject({ code: 1, err: expect.stringContaining("decrypts no share") });

  await rm(at("backup"), { recursive: true });
  const member = [
    "--member-cert",
    at("ledger/member0.pem"),
    "--member-encryption-key",
    at("ledger/member0.encryption.pem"),
  ];
  await (await run(at("forged"), "start", ...LISTEN, ...member)).stop();
  await command(["backup", at("backup"), "--data-dir", at("forged")]);
  for (const more of [["--dry-run"], []])
    expect(await restore("restored", ...more)).toMatchObject({
      code: 1,
      err: expect.stringContaining("never had the certificate"),
    });

  await rm(at("backup"), { recursive: true });
  await rename(at("true"), at("backup"));
  expect(await restore("restored")).toMatchObject({ code: 0 });
});

test("after a restore to an earlier point, the old place is refused and stays whole", LONG, async () => {
  const { at, use, restore, first } = await newLedger();
  await use((ledger) => ledger.append("a mistake"));
  expect((await restore("earlier", "--to", first.txId)).out.join()).toContain("give it a new place");
  await expect(use(() => {}, {}, "earlier")).rejects.toMatchObject({ code: "backup-ahead" });
  await use((ledger) => ledger.append(2), { backup: at("second") }, "earlier");
  expect(await restore("whole")).toMatchObject({ code: 0 });
  expect((await command(["events", "--data-dir", at("whole")])).out).toHaveLength(2);
});

test("the daily run replaces damaged files of the backup", LONG, async () => {
  const { at, use, heard } = await newLedger();
  await use(async (ledger) => {
    for (let count = 0; count < 12; count++) await ledger.append("x".repeat(500_000));
  });
  await use((ledger) => ledger.append(1));
  const tried = () => command(["restore", at("backup"), "--key", at("kept.pem"), "--dry-run"]);
  for (const name of await readdir(at("backup/ledger"))) {
    const bytes = await readFile(at(`backup/ledger/${name}`));
    await writeFile(at(`backup/ledger/${name}`), bytes.fill(7, bytes.length >> 1, (bytes.length >> 1) + 4));
  }
  expect(await tried()).toMatchObject({ code: 1 });
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 25 * 3_600_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  await use(() => {});
  expect(await tried()).toMatchObject({ code: 0, err: "" });
  expect(heard.join()).toMatch(/had a damaged ledger\/tail_.*had a damaged ledger\/ledger_1-/);
});

test("a restore names the last point before a damaged entry, and the place stays free of keys", LONG, async () => {
  const { at, use, restore, first } = await newLedger();
  expect(await restore("backup/inside")).toMatchObject({ code: 2, err: expect.stringContaining("lies in the backup") });
  await use((ledger) => ledger.append("x".repeat(100_000)));
  const path = at(`backup/ledger/${(await readdir(at("backup/ledger")))[0]}`);
  await writeFile(path, (await readFile(path)).fill(7, 50_000, 50_004));
  const [, to] = /restore up to (\d+\.\d+)/.exec((await restore("restored")).err);
  expect(await restore("restored", "--to", to)).toMatchObject({ code: 0 });
  expect((await command(["events", "--data-dir", at("restored")])).out).toEqual([expect.stringContaining(first.key)]);
  await rm(path);
  expect((await restore("again")).err).not.toContain("had no encryption keys");
});

test("if a restored copy takes the place, nothing advises to destroy the writes of either", LONG, async () => {
  const { at, use, restore } = await newLedger();
  const real = await open(at("ledger"), { backup: at("backup") });
  await real.backupStatus();
  expect(await restore("drill")).toMatchObject({ code: 0 });
  await use((ledger) => ledger.append("drill"), {}, "drill");
  await real.append("real");
  const taken = expect.stringMatching(/such as a restored copy of this one\. Keep that backup/);
  await expect(real.close()).rejects.toMatchObject({ code: "backup-failed", message: taken });
  expect(await command(["backup", at("backup"), "--data-dir", at("ledger")])).toMatchObject({ code: 1, err: taken });
  await expect(use(() => {})).rejects.toThrow(/each has entries that the other lacks.*To lose them/);
});

test("a program ends although its bucket never answers", LONG, async () => {
  const { host } = await serve(() => {});
  const env = { AWS_ENDPOINT_URL: `http://${host}`, AWS_ACCESS_KEY_ID: "a", AWS_SECRET_ACCESS_KEY: "b" };
  const { at, start } = await newProject("s3://backups/ledger", { ...env, AWS_REGION: "us-east-1" });
  await (await open(at("ledger"))).close();
  const child = start("await ledger.append(1);", "timeoutMs: 3000,");
  onTestFinished(() => void child.kill("SIGKILL"));
  expect(await finished(child)).toMatchObject({ code: 0, stderr: expect.stringContaining("may lack them") });
});
