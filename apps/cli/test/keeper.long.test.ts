/** The nodes of a log continue the time stamps, the witnesses and the backup of its folder. */
import { existsSync } from "node:fs";
import { cp, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { open } from "@sealane/embedded";
import { openPublisher, startWitness } from "@sealane/operate";
import { parsePolicy, verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { all, warnings } from "../../../packages/embedded/test/support.js";
import { finished, launch, sealane } from "./command.js";
import { listening, newLog, PATIENTLY } from "./served-log.js";
import { ok } from "./service.js";

const LONG = { timeout: 600_000 };
const textOf = async (report) => new Response(await report).text();
const tokensIn = (file: string) => [...file.matchAll(/"token":"(.+?)"/g)].map(([, token]) => token);
const stampsOf = async (dataDir: string) =>
  (await readFile(`${dataDir}/log/timestamps/v2/index`, "utf8").catch(() => "")).split("\n").filter(Boolean).sort();

async function stampedFolder(more = {}) {
  const log = await newLog();
  const authority = await startAuthority(log.at("authority"));
  const heard = warnings();
  const use = async (options, value) => {
    const ledger = await open(log.at("ledger"), options);
    await ledger.append(value, { as: "ada" });
    await ledger.close();
  };
  const options = { checkpoints: { timestamp: authority.url }, ...more };
  const check = async (file: string, demands = {}) => {
    const serviceCertificate = await readFile(log.at("ledger/service.pem"), "utf8");
    return verify(file, {
      serviceCertificate,
      timestamps: { authority: timestampAuthority(authority.root) },
      ...demands,
    });
  };
  const refusal = async (...flags) => {
    const { code, stderr } = await sealane([
      "start",
      "--app",
      "sealane/log",
      ...listening(),
      "--data-dir",
      log.at("ledger"),
      ...flags,
    ]);
    expect(code, stderr).toBe(1);
    return stderr;
  };
  return { ...log, authority, heard, use, options, check, refusal };
}

test("time stamps, a witness and the backup continue through two failovers", LONG, async () => {
  const { at, authority, heard, use, check, serve, addNode, restart, nodes, connect } = await stampedFolder();
  await use({}, "before");
  const where = { ledger: at("ledger"), to: at("ledger/log"), stateDir: at("ledger/publisher") };
  const publisher = await openPublisher({ ...where, origin: "example.com/a" });
  await publisher.close();
  const witness = await startWitness({ stateDir: at("witness"), name: "auditor", logs: [publisher.key] });
  onTestFinished(() => witness.stop());
  const policy = `log ${publisher.key}\nwitness auditor ${witness.key} ${witness.url}\nquorum auditor\n`;
  const timestamp = authority.url.replace("//", "//ada:hunter2@");
  await use({ checkpoints: { timestamp, policy }, backup: at("backup") }, "folder");
  expect((await stat(at("ledger/backing-up/checkpoints-settings.note"))).mode & 0o777).toBe(0o600);
  const [first] = await readdir(at("ledger/log/timestamps")).then((names) => names.filter((name) => /tsr$/.test(name)));
  const firstToken = (await readFile(at(`ledger/log/timestamps/${first}`))).toString("base64");

  await serve();
  await addNode();
  await addNode();
  const ledger = await connect();
  heard.length = 0;
  const values = ["before", "folder"];
  const goOn = async (value: string) => {
    const { key, txId } = await ledger.append(value);
    values.push(value);
    const file = await textOf(ledger.report());
    const demands = { witnesses: { policy: parsePolicy(policy) } };
    expect(await check(file, demands)).toMatchObject({ result: "proven", level: "witnessed" });
    expect(tokensIn(file)).toContain(firstToken);
    expect(await check((await ledger.proof(key, { record: true })).proof, demands)).toMatchObject({ result: "proven" });
    await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true, error: undefined });
    const seqnoOf = (id: string) => Number(id.split(".")[1]);
    expect(seqnoOf((await ledger.backupStatus()).txId)).toBeGreaterThan(seqnoOf(txId));
  };
  const primary = async () => {
    const { primary: id } = await ledger.network();
    return nodes.findIndex(({ nodeId }) => nodeId === id);
  };
  await goOn("three nodes");
  for (const signal of ["SIGKILL", "SIGTERM"]) {
    const index = await primary();
    await nodes[index].stop(signal);
    await goOn(`after ${signal}`);
    await restart(index);
  }

  // Each node has every time stamp, and the ledger has each one once.
  const stamps = await stampsOf(nodes[await primary()].dataDir);
  expect(stamps.length).toBe(authority.requests);
  for (const { dataDir } of nodes) await expect.poll(() => stampsOf(dataDir), PATIENTLY).toEqual(stamps);
  expect(heard).toEqual([]);
  for (const { stderr } of nodes) expect(stderr()).not.toMatch(/stamp|witness|backup in|hunter2/);
  expect(JSON.stringify(await ledger.call("GET /node/checkpoints"))).not.toContain("hunter2");

  await Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
  await ok("restore", at("backup"), "--key", at("recovery-key.pem"), "--data-dir", at("restored"));
  const restored = await open(at("restored"));
  onTestFinished(() => restored.close());
  expect((await all(restored.events({ onRestore() {} }))).map(({ value }) => value)).toEqual(values);
  expect(await stampsOf(at("restored"))).toEqual(stamps);
});

test("a report fails while the authority does, and never goes without in silence", LONG, async () => {
  const { at, authority, heard, use, options, check, serve, setting, connect } = await stampedFolder();
  await use(options, 1);
  let node = await serve();
  const ledger = await connect();
  const { key } = await ledger.append(2);
  authority.answer = (_, response) => void response.writeHead(503).end();
  const why = /time-stamp authority 127.0.0.1:\d+ answers with HTTP 503/;
  await expect(ledger.report()).rejects.toMatchObject({ retryable: true, message: expect.stringMatching(why) });
  await expect.poll(node.stderr, PATIENTLY).toMatch(why);
  expect(tokensIn(await textOf(ledger.report({ checkpoints: false, record: true })))).toEqual([]);
  expect((await check((await ledger.proof(key)).proof)).result).not.toBe("proven");
  const env = { SEALANE_URL: await setting() };
  const exported = await sealane(["proof", "export", "--from", "2020-01-01", "--out", at("lacking")], { env });
  expect(exported).toMatchObject({ code: 1, stdout: "", stderr: expect.stringMatching(why) });
  const local = (name: string, ...more: string[]) =>
    sealane(["proof", "export", "--from", "2020-01-01", "--out", at(name), "--data-dir", at("ledger"), ...more]);
  const asUser = ["--user-api-key", at("ledger/setting.txt")];
  expect(await local("local lacking", ...asUser)).toMatchObject({
    code: 1,
    stdout: "",
    stderr: expect.stringMatching(why),
  });
  authority.answer = authority.reply;
  expect(await local("local", ...asUser)).toMatchObject({ code: 0, stderr: "" });
  expect(await check(await readFile(at("local"), "utf8"))).toMatchObject({ result: "proven" });
  expect(await check(await textOf(ledger.report()))).toMatchObject({ result: "proven" });
  await expect(ledger.backupStatus()).rejects.toThrow(TypeError);

  // The commands need only the setting for that.
  for (const [name, ...args] of [["export", "--from", "2020-01-01"], ["get", key], ["state"]]) {
    await ledger.append(name);
    const made = await sealane(["proof", name, ...args, "--out", at(name)], { env });
    expect([made.code, made.stderr]).toEqual([0, ""]);
    expect(await check(await readFile(at(name), "utf8")), name).toMatchObject({ result: "proven" });
  }

  // A node that stops gets a time stamp for its last write.
  await ledger.append(3);
  const before = authority.requests;
  expect([(await node.stop()).code, authority.requests]).toEqual([0, before + 1]);

  // As a folder, it has nobody to get a time stamp.
  await use({}, "unstamped");
  const stderr = expect.stringMatching(/no time stamp for its last entries.* is written, but without time stamps/);
  expect(await local("folder")).toMatchObject({ code: 1, stdout: "", stderr });
  node = await serve("--timestamp-url", "none");
  await ledger.append(4);
  heard.length = 0;
  expect(tokensIn(await textOf(ledger.report({ record: true }))).length).toBeGreaterThan(0);
  expect([heard, authority.requests]).toEqual([
    [expect.stringMatching(/without a time stamp.* --timestamp-url$/)],
    before + 1,
  ]);
});

test("a new log takes its settings from flags, and a later start changes one of them", LONG, async () => {
  const { at, authority, check, serve, addNode, restart, nodes, connect } = await stampedFolder();
  const first = await serve("--timestamp-url", authority.url, "--backup-to", at("backup"));
  expect(first).toMatchObject({ timestamp: [new URL(authority.url).host], witnesses: [], backup: at("backup") });
  const ledger = await connect();
  await ledger.append(1);
  expect(await check(await textOf(ledger.report()))).toMatchObject({ result: "proven" });
  await addNode();
  await addNode();
  await nodes[2].stop();
  await restart(2, "--backup-to", at("second"), "--log-origin", "example.com/new");
  await ledger.append(2);
  await expect.poll(() => existsSync(at("second")), PATIENTLY).toBe(true);
  await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true });
  const file = await textOf(ledger.report());
  expect([await check(file), tokensIn(file).length]).toMatchObject([{ result: "proven" }, 2]);
  for (const { dataDir } of nodes)
    await expect.poll(() => readFile(`${dataDir}/log/checkpoint`, "utf8"), PATIENTLY).toMatch(/^example.com\/new\n/);

  for (const node of nodes)
    await expect.poll(node.stderr, PATIENTLY).toMatch(/changed the service's backup from .*second/);

  // The first node still has its old flag, which must not move the backup back.
  await nodes[0].stop();
  const again = await serve("--timestamp-url", authority.url, "--backup-to", at("backup"));
  await expect.poll(again.stderr, PATIENTLY).toMatch(/has changed its backup to .*second since this node first asked/);
  expect((await ledger.backupStatus()).error).toBeUndefined();
  expect(nodes[1].stderr().match(/changed the service's backup/g)).toHaveLength(1);

  // The log of a node is only a copy.
  for (const { dataDir } of nodes) await rm(`${dataDir}/log`, { recursive: true, force: true });
  expect(await check(await textOf(ledger.report()))).toMatchObject({ result: "proven" });
  for (const path of ["../node.private.json", "timestamps/../../publisher/log.private.key", "/etc/passwd", "tile/.."])
    await expect(ledger.call("GET /node/checkpoints/file", { query: { path } })).rejects.toMatchObject({
      code: "malformed",
    });
});

test("a start that would end time stamps or a backup, or fork that backup, is refused", LONG, async () => {
  const { at, authority, use, options, refusal, serve, connect } = await stampedFolder();
  await use({ ...options, backup: at("backup") }, 1);
  await cp(at("ledger"), at("older"), { recursive: true });
  await use({ ...options, backup: at("backup") }, 2);

  await rename(at("backup"), at("unmounted"));
  expect(await refusal()).toMatch(/has its backup in .*backup, but that is not there/);
  await rename(at("unmounted"), at("backup"));

  await rename(at("ledger"), at("newest"));
  expect(await refusal("--backup-to", at("backup"))).toMatch(
    /has no ledger, but .* has its backup.* give --backup-to a new place/,
  );
  expect(existsSync(at("ledger"))).toBe(false);
  await rename(at("older"), at("ledger"));
  expect(await refusal()).toMatch(/older copy/);
  await rm(at("ledger"), { recursive: true });
  await rename(at("newest"), at("ledger"));
  expect(await refusal("--backup-to", at("ledger/backup"))).toMatch(/must lie apart from the folder/);

  const plain = await sealane(["start", "--public", "--data-dir", at("plain"), "--backup-to", at("other")]);
  expect(plain).toMatchObject({ code: 2, stderr: expect.stringContaining("only without --public") });

  // Release 0.5.0 has left no such notes.
  for (const name of ["checkpoints", "backup"]) await rm(at(`ledger/backing-up/${name}-settings.note`));
  expect(await refusal()).toMatch(/Give --timestamp-url URL or --witnesses FILE/);
  expect(await refusal("--timestamp-url", authority.url)).toMatch(/Give --backup-to PLACE/);
  const node = await serve("--timestamp-url", authority.url, "--backup-to", at("backup"));

  // The only node copies its last write when it stops, or says that it could not.
  await (await connect()).append(3);
  await rm(at("backup"), { recursive: true });
  await writeFile(at("backup"), "");
  expect(await node.stop()).toMatchObject({ code: 1, stderr: expect.stringMatching(/the backup in .* may lack them/) });
});

test("a primary that does not find the backup begins no second one, and says so", LONG, async () => {
  const { at, serve, addNode, restart, nodes, setting, connect } = await newLog();
  await serve("--backup-to", at("backup"));
  let ledger = await connect();
  await ledger.append(1);
  await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true });
  await addNode();
  await addNode();
  const status = async () => sealane(["status"], { env: { SEALANE_URL: await setting() } });
  expect((await status()).stdout).toMatch(/^backup: +up to \d/m);

  // For the other machines, that disk was never mounted.
  await Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
  await rename(at("backup"), at("unmounted"));
  await Promise.all([restart(1), restart(2)]);
  ledger = await connect();
  await ledger.append(2);
  const why = /does not find the service's backup/;
  expect(await ledger.backupStatus()).toMatchObject({ isCurrent: false, error: expect.stringMatching(why) });
  expect(await status()).toMatchObject({ code: 1, stdout: expect.stringMatching(/Its backup fails/) });
  for (const node of nodes.slice(1)) await expect.poll(node.stderr, PATIENTLY).toMatch(why);
  expect(existsSync(at("backup"))).toBe(false);

  await rename(at("unmounted"), at("backup"));
  await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true, error: undefined });
});

test("a revoked key does not come back with the name of its user", LONG, async () => {
  const { at, serve, asOwner } = await newLog();
  await serve();
  const owner = await asOwner();
  const user = (...args) => finished(launch(["user", ...args, ...owner], {}, ["env", "-C", at(".")]));
  expect((await user("add", "billing", "--role", "apend")).code).toBe(1);
  expect(existsSync(at("billing.setting.txt"))).toBe(false);
  expect((await user("add", "billing", "--role", "append")).stdout).toContain("It is limited to append.");
  expect((await user("add", "billing")).stdout).toContain("it can do everything");
  expect((await user("remove", "billing")).code).toBe(0);
  expect(await user("add", "billing")).toMatchObject({ code: 1, stderr: expect.stringContaining("remove that file") });
});
