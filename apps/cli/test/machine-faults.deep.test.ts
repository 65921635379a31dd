/**
 * Faults of a machine, each provoked on real nodes. Every one shows in the metrics, in the log and
 * in `/ready`, and the service comes back.
 */

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { type FileHandle, mkdir, mkdtemp, open, rm, statfs, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSelfSigned, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { need } from "@sealane/test-support/programs";
import { afterAll, beforeAll, expect, onTestFailed, test, vi } from "vitest";
import { launch, type StartedNode, started } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";

need("unshare", "prlimit");

/** Runs a program with a small disk of its own. This needs no rights. */
const SMALL_DISK = ["unshare", "--user", "--map-root-user", "--mount", "sh", "-c"];
const MOUNT = 'mount -t tmpfs -o size=32m,nr_inodes=500 tmpfs "$0" && exec "$@"';
const FLAGS = [
  ...[...LISTEN, "--monitor", "127.0.0.1:0", "--json"],
  ...["--election-timeout", "3000", "--replace-after", "30000", "--log-level", "info", "--log-json"],
];
/** All waits end on events. This is for a machine that has much else to do. */
const PATIENCE_MS = 240_000;
/** The nodes run until the last test has ended. */
const RUN_MS_MAX = 3_600_000;
/** What `/ready` says when there is nothing else to say. */
const READY = /^200 ready: the service can commit\n$/;
/** Repeats a check until it holds. */
const eventually = (check: () => Promise<void> | void) => vi.waitFor(check, { timeout: PATIENCE_MS, interval: 100 });

/** A flag of Node.js that changes a process before it starts. */
const changedBy = (code: string) => `--import=data:text/javascript,${encodeURIComponent(code)}`;
/** The clock is an hour ahead, until the process gets a signal. */
const HOUR_AHEAD = changedBy(`
  const { now } = Date;
  Date.now = () => now() + 3_600_000;
  process.once("SIGUSR2", () => { Date.now = now; });
`);
/** After a signal the process can make no file, until the next signal. */
const QUOTA = changedBy(`
  import fs from "node:fs";
  import { syncBuiltinESMExports } from "node:module";
  let isUsedUp = false;
  process.on("SIGUSR2", () => { isUsedUp = !isUsedUp; });
  const { open } = fs.promises;
  const code = "Unknown system error -122"; // Node.js has no name for EDQUOT.
  fs.promises.open = async (path, flags, mode) => {
    const creates = typeof flags === "number" ? flags & fs.constants.O_CREAT : /[wa]/.test(flags ?? "r");
    if (isUsedUp && creates) throw Object.assign(new Error(code + ": " + code + ", open"), { errno: -122, code });
    return open(path, flags, mode);
  };
  syncBuiltinESMExports();
`);
const DAY_MS = 86_400_000;
/** In two or three days. */
const END_MS = Math.ceil(Date.now() / DAY_MS + 2) * DAY_MS;
/** The end of the certificates that a node makes. */
const NEVER = "9999-12-31T23:59:59Z";
/** The node makes certificates that end, as those of earlier releases did. */
const CERTIFICATES_END = changedBy(`
  globalThis.Date = new Proxy(Date, {
    construct: (date, words) => new date(...(words[0] === "${NEVER}" ? [${END_MS}] : words)),
  });
`);

/** A node, as its operator sees it. */
interface Watched extends StartedNode {
  /** Its directory, as other processes see it. */
  readonly dir: string;
  /** The lines of its log so far. */
  readonly log: () => readonly Readonly<Record<string, unknown>>[];
}

const running = new Set<Watched>();
let root = "";
let first: Watched;
let second: Watched;
let third: Watched;

/** @param options - For Node.js. */
async function start(
  args: readonly string[],
  name: string,
  within: readonly string[] = [],
  options = "",
): Promise<Watched> {
  const dir = join(root, name);
  // Without its usual options, no search for printed keys writes to files too. One test forbids
  // that.
  const process = launch([...args, "--data-dir", join(dir, "node"), ...FLAGS], { NODE_OPTIONS: options }, within);
  let text = "";
  process.stderr?.on("data", (chunk) => {
    text += String(chunk);
  });
  const log = () => text.split("\n").flatMap((line) => (/^{.*}$/.test(line) ? [JSON.parse(line)] : []));
  const seenFrom = within.length > 0 ? `/proc/${process.pid}/root` : "/";
  const node = { ...(await started(process, RUN_MS_MAX)), log, dir: join(seenFrom, dir, "node") };
  running.add(node);
  return node;
}

/** Waits until `/ready` or `/metrics` of one of these nodes has this text. */
async function shows(
  nodes: Watched | readonly Watched[],
  path: "/ready" | "/metrics",
  text: string | RegExp,
): Promise<void> {
  await eventually(async () => {
    const answers = await Promise.all([nodes].flat().map(({ monitorUrl }) => fetch(`${monitorUrl}${path}`)));
    const texts = await Promise.all(answers.map(async (answer) => `${answer.status} ${await answer.text()}`));
    expect(texts.join("\n")).toMatch(text);
  });
}

/** Waits until the log of one of these nodes has a line with these fields. */
async function logs(nodes: Watched | readonly Watched[], fields: object): Promise<void> {
  const lines = () => [nodes].flat().flatMap(({ log }) => log());
  await eventually(() => expect(lines()).toContainEqual(expect.objectContaining(fields)));
}

/** The flags with which a command finds the service. */
function through(...nodes: readonly Watched[]): readonly string[] {
  return ["--service-cert", join(first.dir, "service.pem"), ...nodes.flatMap(({ apiUrl }) => ["--url", apiUrl])];
}

async function append(text: string): Promise<void> {
  const words = ["append", "-", "--timeout", `${PATIENCE_MS}`, ...through(first, second)];
  expect(await command(words, `${JSON.stringify(text)}\n`)).toMatchObject({ code: 0, err: "" });
}

/** Votes as the only member of the service. */
async function vote(...action: readonly string[]): Promise<void> {
  const memberKey = join(first.dir, "member0.private.pem");
  const { code, err } = await command([...action, "--member-key", memberKey, ...through(first)]);
  expect(code, err).toBe(0);
}

/** Makes a node the primary. */
async function lead({ nodeId, monitorUrl }: Watched): Promise<void> {
  await eventually(async () => {
    await vote("transfer", nodeId);
    const metrics = await fetch(`${monitorUrl}/metrics`);
    expect(await metrics.text()).toContain('sealane_role{role="primary"} 1');
  });
}

const endOf = (certificate: string) => `sealane_certificate_end_timestamp_seconds{certificate="${certificate}"}`;

const webFile = (name: "cert" | "key") => join(root, `web.${name}`);

/** Writes a certificate for web pages and its key, as tools for certificates do. */
async function writeWebCertificate(endMs: number): Promise<void> {
  const keyPair = suite.generateKeyPair("P-256");
  const times = { notBefore: new Date(0), notAfter: new Date(endMs) };
  const certificate = createSelfSigned(suite, keyPair, { name: "web", hosts: ["127.0.0.1"], ...times });
  await writeFile(webFile("key"), pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey)));
  await writeFile(webFile("cert"), pemEncode("CERTIFICATE", certificate));
}

/** Flags of `sealane join` and `sealane trust`. */
interface Admission {
  readonly joining?: readonly string[];
  readonly trusting?: readonly string[];
  /** For Node.js. */
  readonly options?: string;
}

/** Starts a node that joins, and lets it in. */
async function admit(name: string, { joining = [], trusting = [], options }: Admission = {}): Promise<Watched> {
  await mkdir(join(root, name));
  const node = await start(["join", ...through(first), ...joining], name, [], options);
  await eventually(() => vote("trust", node.nodeId, ...trusting));
  await shows(node, "/ready", "200 ready");
  return node;
}

async function writeUntilFull(file: FileHandle): Promise<void> {
  try {
    for (;;) await file.write(new Uint8Array(4_096));
  } catch (error) {
    expect(error).toMatchObject({ code: "ENOSPC" });
  }
}

/** Suspends a node, and acts once each of its threads has finished what it had begun. */
async function whileStill({ process }: Watched, act: () => Promise<void>): Promise<void> {
  const threads = `/proc/${process.pid}/task`;
  process.kill("SIGSTOP");
  try {
    await eventually(() => {
      for (const id of readdirSync(threads))
        expect(readFileSync(join(threads, id, "status"), "utf8")).toMatch(/^State:\s+T/m);
    });
    await act();
  } finally {
    process.kill("SIGCONT");
  }
}

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "sealane-faults-"));
  await mkdir(join(root, "first"));
  const within = [...SMALL_DISK, MOUNT, join(root, "first")];
  first = await start(["start", "--public"], "first", within, CERTIFICATES_END);
  // While it is alone, no other node can lead and replace its certificates.
  await logs(first, { event: "certificate", certificate: "service", level: "warn" });
  await shows(first, "/ready", "200 ready: the service can commit\n  The certificate of the service ends on");
  await shows(first, "/metrics", `${endOf("service")} ${END_MS / 1_000}`);
  second = await admit("second");
  await writeWebCertificate(END_MS);
  const web = ["--web", "127.0.0.1:0", "--web-cert", webFile("cert"), "--web-key", webFile("key")];
  third = await admit("third", { joining: [...web, "--web-origin", "https://app.example.com"], options: QUOTA });
});

afterAll(async () => {
  for (const { process } of running) process.kill("SIGKILL");
  await Promise.all([...running].map(({ end }) => end));
  await rm(root, { recursive: true });
});

test("certificates of an earlier release are replaced when a node of this release leads", async () => {
  await lead(second);
  await logs(first, { event: "certificate", certificate: "service", level: "info" });
  await logs(first, { event: "certificate", certificate: "node", level: "info" });
  await shows(first, "/ready", READY);
  for (const node of [first, second, third]) {
    await shows(node, "/metrics", `${endOf("service")} ${Date.parse(NEVER) / 1_000}`);
    await shows(node, "/metrics", `${endOf("node")} ${Date.parse(NEVER) / 1_000}`);
  }
});

test("a certificate for web pages that ends is named until its file is renewed", async () => {
  await logs(third, { event: "certificate", certificate: "web", level: "warn" });
  await shows(third, "/ready", "200 ready: the service can commit\n  The certificate for web pages ends on");
  await shows(third, "/metrics", `${endOf("web")} ${END_MS / 1_000}`);
  const renewedMs = END_MS + 90 * DAY_MS;
  await writeWebCertificate(renewedMs);
  await logs(third, { event: "certificate", certificate: "web", level: "info" });
  await shows(third, "/ready", READY);
  await shows(third, "/metrics", `${endOf("web")} ${renewedMs / 1_000}`);
});

test("a node that stands still is named by the primary, with its distance", async () => {
  third.process.kill("SIGSTOP");
  await append("this needs two nodes");
  const others = [first, second]; // one of them is the primary
  await logs(others, { event: "lags", node: third.nodeId, silent: true });
  await shows(others, "/ready", `missing: ${third.nodeId}`);
  await shows(others, "/metrics", "sealane_nodes_missing 1");
  third.process.kill("SIGCONT");
  await shows(others, "/metrics", `sealane_peer_behind_entries{peer="${third.nodeId}"} 0`);
});

test("a node with a full disk hands over, waits, and continues", async () => {
  await lead(first);
  const filler = await open(join(first.dir, "..", "filler"), "w");
  // After a failure, the later tests would wait for this disk in vain.
  onTestFailed(() => truncate(join(first.dir, "..", "filler")));
  const { bavail, bsize } = await statfs(first.dir);
  await filler.write(new Uint8Array(bavail * bsize - 2 ** 20));
  await logs(first, { event: "room", state: "low", level: "warn" });
  await shows(first, "/metrics", 'sealane_role{role="backup"} 1');
  await shows(first, "/metrics", 'sealane_disk_state{state="low"} 1');
  const backUp = (...flags) => command(["backup", join(root, "backup"), "--data-dir", first.dir, ...flags]);
  await eventually(async () => expect(await backUp()).toMatchObject({ code: 0 }));

  await writeUntilFull(filler);
  await append("x".repeat(10_000)); // the others have room
  await logs(first, { event: "room", state: "full", level: "error" });
  await shows(first, "/ready", "503 not ready: the disk of this node is full");
  await shows(first, "/metrics", 'sealane_disk_state{state="full"} 1');
  // The node has no room to note that it lacks the last write.
  const incomplete = { code: 1, err: expect.stringContaining("the node's disk is full") };
  expect(await backUp("--dry-run")).toMatchObject(incomplete);
  expect(await backUp()).toMatchObject({ ...incomplete, out: [expect.stringMatching(/^incomplete/)] });

  await filler.truncate(0);
  await filler.close();
  await logs(first, { event: "room", state: "ok" });
  await shows(first, "/ready", "200 ready");
  await eventually(async () => expect(await backUp()).toMatchObject({ code: 0 }));

  // A disk without a free inode is full too, although it has free blocks.
  const inodes = join(first.dir, "..", "inodes");
  await mkdir(inodes);
  const fill = async () => {
    for (let count = 0; ; count++) await writeFile(join(inodes, `${count}`), "");
  };
  onTestFailed(() => rm(inodes, { recursive: true, force: true }));
  // A node that runs frees an inode whenever it replaces or removes one of its small files.
  await whileStill(first, async () => {
    await expect(fill()).rejects.toMatchObject({ code: "ENOSPC" });
    expect(await backUp()).toMatchObject(incomplete);
    expect(await backUp("--dry-run")).toMatchObject(incomplete);
    await rm(inodes, { recursive: true });
  });
  await shows(first, "/ready", "200 ready");
});

test("a backup fails while its node has used up a quota or its file descriptors", async () => {
  await lead(first);
  const backUp = (...flags) => command(["backup", join(root, "of-third"), "--data-dir", third.dir, ...flags]);
  // The signal begins and ends the quota. The descriptors run out in earnest.
  const quota = () => third.process.kill("SIGUSR2");
  const pid = ["--pid", String(third.process.pid)];
  const usual = String(spawnSync("prlimit", [...pid, "--nofile", "--noheadings", "--output=SOFT"]).stdout).trim();
  const limit = (files) => () => spawnSync("prlimit", [...pid, `--nofile=${files}:`]);
  for (const [begin, end] of [
    [quota, quota],
    [limit(3), limit(usual)],
  ]) {
    await eventually(async () => expect(await backUp()).toMatchObject({ code: 0 }));
    begin();
    // The node can store what fits into its open chunk, until its next small file has to wait.
    await eventually(async () => {
      await append("the others can write");
      expect(existsSync(join(third.dir, "behind.valid"))).toBe(false);
    });
    const unknown = { code: 1, err: expect.stringContaining("the node may be behind") };
    expect(await backUp("--dry-run")).toMatchObject(unknown);
    expect(await backUp()).toMatchObject({ ...unknown, out: [expect.stringMatching(/^incomplete/)] });
    end();
  }
  await eventually(async () => expect(await backUp()).toMatchObject({ code: 0 }));

  await writeFile(join(third.dir, "behind.json"), "{");
  expect(await backUp()).toMatchObject({ code: 1, err: expect.stringContaining("the node may be behind") });
  await rm(join(third.dir, "behind.json"));
  expect(await backUp()).toMatchObject({ code: 1, err: expect.stringContaining("the node may be behind") });
  await writeFile(join(third.dir, "behind.json"), JSON.stringify({ version: 1, view: 0, seqno: 0 }));
});

test("a node whose disk fails stops, and comes back, even with a wrong clock", async () => {
  // The system now refuses every write to a file of this process.
  spawnSync("prlimit", ["--pid", String(second.process.pid), "--fsize=1:"]);
  await append("somebody has to store this");
  expect(await second.end).toMatchObject({ code: 1, stderr: expect.stringContaining("cannot be written: ") });
  running.delete(second);
  second = await start(["start"], "second", [], HOUR_AHEAD);
  await shows(second, "/ready", "200 ready");
  await append("the service continues");
  // The new process has another fault: its clock is wrong.
  await logs(second, { event: "clock", level: "warn" });
  await shows(second, "/ready", /The clock of this machine is \d{4} s ahead/);
  await shows(second, "/metrics", /sealane_clock_ahead_seconds \d{4}/);
  second.process.kill("SIGUSR2"); // Somebody sets the clock.
  await logs(second, { event: "clock", level: "info" });
  await shows(second, "/ready", READY);
  await shows(second, "/metrics", /sealane_clock_ahead_seconds -?\d(\.\d+)?\n/);
});

test("a spare takes the place of a node that died, which is the next spare when it returns", async () => {
  const spare = await admit("spare", { trusting: ["--spare"] });
  const kill = async (node: Watched) => {
    node.process.kill("SIGKILL");
    await node.end;
    running.delete(node);
  };
  await kill(second);
  await logs([first, third], { event: "replaced", node: second.nodeId, by: spare.nodeId, level: "warn" });
  await shows([first, third], "/metrics", "sealane_replaced_nodes_total 1");
  // Until another node knows of the change, the service also needs a majority of the nodes before
  // it. The message with the second write says that the first one is committed.
  for (const text of ["first", "second"]) await append(text);
  await kill(third);
  await append("two of the three nodes that count now are alive");
  const returned = await start(["start"], "second");
  await logs([first, spare], { event: "replaced", node: third.nodeId, by: returned.nodeId });
  await shows(returned, "/metrics", "sealane_spares 1");
});
