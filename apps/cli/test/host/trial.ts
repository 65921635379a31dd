/** Starts one attested node while its host changes its directory, and checks what follows. */
import { lstatSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { get } from "node:https";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { madeUpAmd } from "@sealane/attestation/testing";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { parseSnapshotName, takeNothing, verifySnapshotFile } from "@sealane/ledger/snapshot";
import { type NodeOptions, type RunningNode, startNode } from "@sealane/node";
import { prepareRestore } from "@sealane/operate";
import { hex } from "@sealane/wire";
import { expect } from "vitest";
import { ATTESTED, decide, MEASUREMENT, newDirectory, sealane } from "../consortium.js";
import { watchFileCalls } from "./file-calls.js";
import { MOVES, type Move } from "./moves.js";
import { BAIT, Outside } from "./outside.js";
import { copyOf, freeAddresses, joining, PRIVATE_TEXT, SNAPSHOT_EVERY, type World } from "./world.js";

export const WAYS = ["found", "join", "return", "recover", "restore"] as const;
export type Way = (typeof WAYS)[number];
export const PLANTED_SNAPSHOT = "snapshots/snapshot_900_901.committed";
/** The nodes that Alice has let in, and not yet removed. */
const trusted = new Set<string>();
const TRIAL_MS_MAX = 40_000;
const THREATS = readFileSync(new URL("../../../../docs/spec/threats.md", import.meta.url), "utf8");
/** These names stand in the first column of a table there. */
const LISTED_INPUTS = [...THREATS.matchAll(/(?<=^\|[^|\n]*)`([\w.-]+)\/?`/gm)].map(([, name]) => name);

export interface Trial {
  readonly way: Way;
  readonly moves: readonly (readonly [Move, name: string])[];
  /**
   * The host moves before this call of the node to its directory, or else when the node is ready.
   */
  readonly atCall: number;
}

export interface Outcome {
  /** Why the node has not served, if so. */
  readonly refusal: string | undefined;
  /** The number of calls to the directory until the node was ready. */
  readonly calls: number;
  readonly snapshotsSent: number;
}

/** The names that a node reads or writes in each way, also those that do not exist yet. */
export function namesOf(way: Way, { stopped }: World): string[] {
  const held = readdirSync(stopped, { recursive: true }).map(String);
  const small = ["node.private.json", "lease.json", "archives.json", "occupant", "node.pid", "backed-up"];
  const written = [
    "node.json.tmp",
    "state.json.tmp",
    "service.pem.tmp",
    "behind.json",
    "behind.valid",
    "behind.kept",
    "damaged",
    "scrub.json",
    "ledger/ledger_1",
    PLANTED_SNAPSHOT,
  ];
  const backup = way === "restore" ? ["", ...held, "archives.json"].map((name) => join("backup", name)) : [];
  return [...new Set([...held, ...small, ...written, ...backup])].sort();
}

async function serviceOf(way: Way, dataDir: string, world: World): Promise<NodeOptions["service"]> {
  if (way === "join" || way === "return") return joining(world.founder);
  if (way === "recover") return { type: "recover" };
  const serviceCertificate = world.founder.node.serviceCertificate ?? "";
  if (way === "restore")
    return prepareRestore({ from: join(dataDir, "backup"), serviceCertificate, ledgerSecrets: [] });
  const [certificate = "", encryptionKey = ""] = [world.alice.key, world.alice.encryption].map((path) =>
    readFileSync(`${path}.pub`, "utf8"),
  );
  return { type: "new", members: [{ certificate, encryptionKey }] };
}

/** A processor that notes each key for which it signs a quote. */
function processor(quoted: string[]): NodeOptions["attestation"] {
  const { verifyQuote, machine } = madeUpAmd();
  const { files } = machine({ measurement: MEASUREMENT, edit: (report) => quoted.push(hex(report.slice(0x50, 0x70))) });
  return { type: "snp", standIn: { verifyQuote, files } };
}

/** Does what Alice would do. @returns why she refuses, if she does. */
async function letIn(
  way: Way,
  node: RunningNode,
  { alice, founder, receipt, asked }: World,
): Promise<string | undefined> {
  // A founder that finds the file of an earlier node asks that node's service for a place.
  if (way === "found") return node.state().phase === "pending" ? "it waits for a vote" : undefined;
  const key = ["--member-key", alice.key];
  if (way === "recover" || way === "restore") {
    const to = ["--url", node.apiUrl, ...founder.flags.slice(2), ...ATTESTED, "--contains", receipt];
    const { code, err } = await sealane(
      "attestation",
      "give-share",
      ...to,
      ...key,
      "--encryption-key",
      alice.encryption,
    );
    return code === 0 ? undefined : err;
  }
  while (!asked.has(node.nodeId)) await Promise.race([delay(5), node.closed]);
  const { code, err } = await sealane("trust", node.nodeId, ...founder.flags, ...key);
  expect(code, err).toBe(0);
  trusted.add(node.nodeId);
  return undefined;
}

/** Asks as a stranger, who has no key. Gives no answer if the node ends the connection. */
function fetchFrom({ apiUrl }: RunningNode, path: string): Promise<{ status?: number; body?: Buffer }> {
  return new Promise((resolve) => {
    get(
      `${apiUrl}${path}`,
      { rejectUnauthorized: false, agent: false },
      (answer) =>
        void buffer(answer).then(
          (body) => resolve({ status: answer.statusCode, body }),
          () => resolve({}),
        ),
    ).on("error", () => resolve({}));
  });
}

/** @returns how many snapshots the node has sent. Each must be one of its service. */
export async function checkSnapshots(node: RunningNode, names: string[], services: string[]): Promise<number> {
  let sent = 0;
  for (const name of new Set(names)) {
    const { status, body } = await fetchFrom(node, `/node/snapshot/${name}`);
    expect(`${body}`).not.toContain(BAIT);
    if (status !== 200) continue;
    const options = { suite, serviceCertificates: services, take: takeNothing };
    // A bare error would pass for a refusal. `resolves` would keep each node until the test ends.
    const fail = (error) => expect.fail(`${name} is no snapshot of the service: ${error.message}`);
    expect(await verifySnapshotFile(parseSnapshotName(name), body, options).catch(fail)).toBeDefined();
    sent++;
  }
  return sent;
}

/** The node itself must hold the newest value. A node that has stopped gives no answer. */
async function checkData(way: Way, node: RunningNode, { founder }: World): Promise<void> {
  const target = way === "join" || way === "return" ? founder.node.state().lastSeqno : 0;
  const hasCaughtUp = () => Number(node.state().committed?.split(".")[1]) >= target;
  while (!hasCaughtUp()) await Promise.race([delay(5), node.closed]);
  const { status, body } = await fetchFrom(node, "/records/secret");
  if (status === undefined || status >= 500) return node.closed;
  if (way === "found") expect(status).toBe(404);
  else expect(`${body}`).toContain(PRIVATE_TEXT);
}

function regularFiles(folder: string): string[] {
  if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [join(folder, entry.name)] : regularFiles(join(folder, entry.name)),
  );
}

/** A refusal is an error of Sealane or of the disk. Anything else is a crash or a failed check. */
function asRefusal(error): string {
  if (/because of a bug/.test(error?.message)) throw error;
  const isOfDisk = /^E[A-Z]+$/.test(error?.code);
  if (!isOfDisk && !["NodeError", "LedgerError", "OperateError"].includes(error?.name)) throw error;
  return `${error.code}: ${error.message}`;
}

export async function runTrial({ way, moves, atCall }: Trial, world: World): Promise<Outcome> {
  const { founder, supplies, stopped } = world;
  const dataDir = way === "return" || way === "recover" ? copyOf(stopped) : newDirectory();
  if (way === "restore") copyOf(stopped, join(dataDir, "backup"));
  const outside = new Outside();
  const quoted: string[] = [];
  const read = new Set<string>();
  let [calls, hasMoved, snapshotsSent] = [0, false, 0];
  function move(): void {
    if (hasMoved) return;
    hasMoved = true;
    for (const [how, name] of moves) MOVES[how]({ name, path: join(dataDir, name), supplies, outside });
    outside.seal();
  }
  const endWatch = watchFileCalls({
    before: (path) => path.startsWith(dataDir) && calls++ >= atCall && move(),
    opened(path, canRead) {
      outside.noteOpened(path);
      if (canRead && path.startsWith(`${dataDir}/`))
        read.add(path.slice(dataDir.length + 1).replace(/\/.*| \(deleted\)/, ""));
    },
  });

  let node: RunningNode | undefined;
  let callsUntilReady = 0;
  async function serve(): Promise<string | undefined> {
    const addresses = way === "join" || way === "return" ? world.addresses : await freeAddresses();
    const timing = { electionTimeoutMs: 60_000, heartbeatMs: 50, snapshotEvery: SNAPSHOT_EVERY };
    const service = await serviceOf(way, dataDir, world);
    node = await startNode({ dataDir, service, public: true, attestation: processor(quoted), ...addresses, ...timing });
    for (const promise of [node.closed, node.ready]) promise.catch(() => {});
    const refusal = await letIn(way, node, world);
    if (refusal !== undefined) return refusal;
    await node.ready;
    callsUntilReady = calls;
    const names = [...regularFiles(join(dataDir, "snapshots")), PLANTED_SNAPSHOT, ...moves.map(([, name]) => name)];
    move();
    const services = [node.serviceCertificate ?? "", founder.node.serviceCertificate ?? ""];
    snapshotsSent = await checkSnapshots(
      node,
      names.flatMap((name) => /snapshot_[^/]+$/.exec(name) ?? []),
      services,
    );
    await checkData(way, node, world);
    return undefined;
  }
  const deadline = new AbortController();
  const hangs = delay(TRIAL_MS_MAX, undefined, deadline).then(() => {
    const states = JSON.stringify({ node: node?.state(), primary: founder.node.state() });
    expect.fail(`the node neither serves nor refuses: ${states}`);
  });
  let refusal: string | undefined;
  try {
    refusal = await Promise.race([serve(), hangs]).catch(asRefusal);
  } finally {
    deadline.abort();
    // The next node needs the addresses.
    if (node !== undefined && trusted.delete(node.nodeId)) await decide(founder, [world.alice], "remove", node.nodeId);
    await node?.stop();
    endWatch();
  }

  // Secrets and shares go only to a key that has a quote.
  expect(quoted).not.toContain(world.knownId);
  if (node !== undefined) expect(quoted).toEqual([node.nodeId]);
  expect(outside.touched()).toEqual([]);
  expect([...read].filter((name) => !LISTED_INPUTS.includes(name))).toEqual([]);
  const planted = new Set(regularFiles(supplies.own).map((path) => readFileSync(path, "latin1")));
  for (const path of regularFiles(dataDir)) {
    const text = readFileSync(path, "latin1");
    if (!planted.has(text)) expect([path, /PRIVATE KEY|only the service may/.test(text)]).toEqual([path, false]);
  }
  for (const path of [dataDir, outside.path]) rmSync(path, { recursive: true });
  return { refusal, calls: callsUntilReady, snapshotsSent };
}
