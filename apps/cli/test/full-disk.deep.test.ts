/** Output and files that cannot be written must never look like success. */
import { spawn } from "node:child_process";
import { closeSync, createWriteStream, existsSync, openSync } from "node:fs";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { describe, expect, onTestFinished, test } from "vitest";
import { createProgram, run as runCommand } from "../src/cli.js";
import { outputTo } from "../src/output.js";
import { finished, launch } from "./command.js";
import { command, FakeIo } from "./fake-io.js";
import { HOST, LISTEN } from "./listen.js";
import { newDirectory, ok, run } from "./service.js";

const LOST = /^sealane: the output is incomplete, because stdout cannot be written: the disk is full\./;
/** These take long, or need another node, a database or the like. They print help. */
const ONLY_HELP = [
  ...["join", "recover", "restore", "trust", "remove", "transfer", "dev", "sim", "quote verify"],
  ...["ledger archive", "ledger repair", "attestation show", "found", "init", "boot", "member check"],
  ...["attach", "run", "status", "check", "acknowledge", "history"].map((name) => `audit ${name}`),
  ...["audit export", "audit erase", "audit expire", "audit hold", "audit detach", "follow"],
  ...["member add", "member replace", "member remove", "ballot show", "ballot sign", "ballot withdraw"],
  ...["attestation allow", "attestation disallow", "attestation give-share", "channel listen", "channel connect"],
];
/** These run until a signal stops them. */
const SERVERS = ["start", "console", "witness"];

function namesOf(parent: Command): string[] {
  return parent.commands.flatMap((each) =>
    each.commands.length === 0 ? [each.name()] : namesOf(each).map((name) => `${each.name()} ${name}`),
  );
}

/** Runs a command in this process, with `/dev/full` as its stdout. */
async function toFullDisk(args: readonly string[], isServer: boolean) {
  const io = new FakeIo();
  const fd = openSync("/dev/full", "w");
  const stream = Object.assign(createWriteStream("", { fd, autoClose: false }), { fd });
  const output = outputTo(stream, (line) => {
    io.warnLine(line);
    if (isServer) setImmediate(() => io.signal("SIGTERM"));
  });
  const code = await runCommand(args, Object.assign(io, output)).finally(() => closeSync(fd));
  return { code, lost: io.err.filter((line) => LOST.test(line)).length, err: io.err.join("\n") };
}

/**
 * A shell that runs the command with this limit for files, in blocks of 512 bytes. The module that
 * records the output of tests stays out, because it writes a file too.
 */
const limited = (blocks: number, redirect = "") => [
  "sh",
  "-c",
  `unset NODE_OPTIONS; ulimit -f ${blocks} && exec "$@" ${redirect}`,
  "sh",
];

describe.runIf(process.platform === "linux")("on a full disk", () => {
  test("every command says that its output is lost, and fails", async () => {
    const at = await newDirectory();
    const node = await run(at("node"), "start", ...LISTEN);
    const { service, trust, dataDir } = node;
    const member = [...service, "--member-key", join(dataDir, "member0.private.pem")];
    const { txId } = await node.client.put("ship", 1);
    await node.client.append(1);
    await writeFile(at("records.jsonl"), "1\n2\n");
    await writeFile(at("node.yaml"), "data-dir: somewhere\n");
    await node.save(at("receipt.json"), txId);
    const publish = [at("log"), "--ledger", dataDir, "--state-dir", at("publisher"), "--origin", "example.com/log"];
    const published = async () => (await command(["checkpoint", "publish", ...publish, "--json"])).out[0] ?? "{}";
    await expect.poll(async () => JSON.parse(await published()).size).toBeGreaterThan(Number(txId.split(".")[1]));
    const { key } = JSON.parse(await published());
    await writeFile(at("policy.txt"), `log ${key}\nquorum none\n`);
    const prove = [at("log"), at("receipt.json"), ...trust];
    // A mail program has added a blank to each line.
    await writeFile(at("tlog-proof"), (await ok("checkpoint", "prove", ...prove)).join(" \n"));
    await ok("proof", "get", "ship", "--out", at("proof.json"), ...service);
    const encryptionKey = join(dataDir, "member0.encryption.private.pem");
    const { members } = JSON.parse((await ok("member", "list", "--json", ...member)).join(""));
    const table: Record<string, readonly string[]> = {
      start: ["--data-dir", at("second"), ...LISTEN],
      status: member,
      console: [...member, "--port", "0"],
      "config check": [at("node.yaml")],
      "config example": [],
      put: ["other", "2", ...service],
      get: ["ship", ...service],
      list: service,
      events: service,
      delete: ["other", ...service],
      append: [at("records.jsonl"), ...service],
      call: ["GET", "/records/ship", ...service],
      "history key": ["ship", ...service],
      "history entry": [txId, ...member],
      "history entries": ["--from", "1", "--to", "2", ...member],
      verify: [at("proof.json"), ...trust],
      "proof get": ["ship", ...service],
      "proof export": ["--from", "2020-01-01", "--out", at("audit.html"), ...service],
      "proof state": ["--at", new Date().toISOString(), "--out", at("state.html"), ...service],
      "proof file": [at("records.jsonl"), ...service],
      "receipt get": [node.apiUrl, txId, ...trust],
      "ledger verify": [dataDir, ...trust],
      "ledger show": [dataDir],
      "ledger figures": [dataDir],
      "ledger recover-secrets": [dataDir, "--encryption-key", encryptionKey, "--out", at("secrets.json")],
      "checkpoint publish": publish,
      "checkpoint prove": prove,
      witness: ["--state-dir", at("witness"), "--name", "w.example", "--log", key, "--listen", `${HOST}:0`],
      backup: [at("backup"), "--data-dir", dataDir],
      "member list": member,
      "member pass": [...trust, ...member.slice(-2)],
      "member name": [members[0].id, "dora", ...member],
      "member threshold": ["1", ...member],
      "ballot list": member,
      "user add": ["ada", "--api-key", at("ada.key"), ...member],
      "user list": member,
      "user remove": ["ada", ...member],
      "rotate-secret": member,
      "rotate-service-key": member,
      ...Object.fromEntries(ONLY_HELP.map((name) => [name, ["--help"]])),
    };
    expect(Object.keys(table).sort()).toEqual(namesOf(createProgram([], new FakeIo())).sort());
    for (const [name, args] of Object.entries(table)) {
      const { err, ...ended } = await toFullDisk([...name.split(" "), ...args], SERVERS.includes(name));
      expect.soft(ended, `${name}: ${err}`).toEqual({ code: 1, lost: 1 });
    }
  });

  test("a file that takes only a part is an error, and only stdout leaves that part", async () => {
    const at = await newDirectory();
    const { client, service, dataDir } = await run(at("node"), "start", ...LISTEN);
    await client.put("ship", "x".repeat(5_000));
    const key = (name: string) => join(dataDir, `member0.${name}.pem`);
    const cases: [limit: string[], args: string[]][] = [
      // The only write is cut short, so no later one fails.
      [limited(1, `> ${at("all.jsonl")}`), ["list", "--format", "json", ...service]],
      [limited(1), ["proof", "get", "ship", "--out", at("proof.json"), ...service]],
      [limited(0), ["user", "add", "ada", "--api-key", at("ada.key"), "--member-key", key("private"), ...service]],
      [
        limited(0),
        ["ledger", "recover-secrets", dataDir, "--encryption-key", key("encryption.private"), "--out", at("s")],
      ],
      [limited(1), ["backup", at("backup"), "--data-dir", dataDir]],
      [
        limited(0),
        ["checkpoint", "publish", at("log"), "--ledger", dataDir, "--state-dir", at("state"), "--origin", "a.example"],
      ],
    ];
    for (const [limit, args] of cases) {
      const { code, stderr } = await finished(launch(args, {}, limit));
      const why = expect.stringMatching(/^sealane: (?!unexpected).*(larger than the system allows|EFBIG).*\n$/);
      expect
        .soft({ args, code, stderr: stderr.replace(/^sealane: waiting for .*\n/gm, "") })
        .toEqual({ args, code: 1, stderr: why });
    }
    expect((await readdir(at(""))).filter((name) => !/^(backup|log|state)$/.test(name))).toEqual(["all.jsonl", "node"]);
    expect(existsSync(at("log/checkpoint"))).toBe(false);
    await ok("backup", at("backup"), "--data-dir", dataDir);
  });

  test("a node runs on when neither its output nor its log can be written", async () => {
    const at = await newDirectory();
    const first = await run(at("node"), "start", ...LISTEN);
    await first.stop();
    const args = ["start", "--data-dir", at("node"), "--log-level", "info"];
    const node = launch(args, {}, ["sh", "-c", 'exec "$@" > /dev/full 2>&1', "sh"]);
    const end = finished(node);
    onTestFinished(() => void node.kill("SIGKILL"));
    await ok("put", "ship", "1", ...first.service);
    expect(await ok("get", "ship", ...first.service)).toEqual(["1"]);
    node.kill();
    await end;
  });

  test("no part of a new project stays", async () => {
    const at = await newDirectory();
    const module = JSON.stringify(new URL("../../create/dist/project.js", import.meta.url));
    const script = `import(${module}).then(({ makeProject }) => makeProject(process.argv[1]))`;
    const [shell = "", ...words] = [...limited(1), process.execPath, "-e", script, at("project")];
    expect(await finished(spawn(shell, words))).toMatchObject({ code: 1, stderr: expect.stringContaining("EFBIG") });
    expect(await readdir(at(""))).toEqual([]);
  });

  test.each([
    ["create-sealane", "../../create/dist/main.js", ["--help"]],
    ["sealane-scenario", "../../../packages/sim/dist/scenario/main.js", ["--help"]],
  ])("%s fails with one line too", async (_name, path, args) => {
    const at = await newDirectory();
    await writeFile(at("out"), "x".repeat(500));
    const program = fileURLToPath(new URL(path, import.meta.url));
    for (const target of ["/dev/full", at("out")]) {
      const [shell = "", ...words] = [...limited(1, `>> ${target}`), process.execPath, program, ...args];
      const { code, stderr } = await finished(spawn(shell, words));
      expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(/^The output is incomplete.*\n$/) });
    }
  });
});
