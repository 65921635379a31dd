/** Members look at the ledger of a recovery, while its host offers and swaps older files. */
import { cpSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { verifiedEntries } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { freePorts } from "@sealane/node/testing";
import { prepareRestore } from "@sealane/operate";
import { parseTxId } from "@sealane/wire";
import { beforeAll, expect, test } from "vitest";
import { showLedger } from "../../../packages/node/src/host/start/shown-ledger.js";
import {
  ATTESTED,
  type AttestedNode,
  at,
  decide,
  found,
  newDirectory,
  newMember,
  sealane,
  startAttested,
  succeeds,
  useConsortium,
} from "./consortium.js";
import { HOST } from "./listen.js";

useConsortium();
const UNSAFE = "cc".repeat(48);
const alice = newMember("alice");
const KEYS = ["--member-key", alice.key, "--encryption-key", alice.encryption];
const [EARLY, LATE] = [at("early.json"), at("late.json")];

/** One service's directory while it allowed `UNSAFE`, and after the members withdrew that. */
let [older, newer] = ["", ""];
let [allowed, withdrawn] = ["", ""];

function copyOf(dataDir: string, to = newDirectory()): string {
  cpSync(dataDir, to, { recursive: true, filter: (name) => !/lock\.|occupant|\.tmp/.test(name) });
  return to;
}

async function keepReceipt({ node, flags }: AttestedNode, txId: string, path: string): Promise<void> {
  writeFileSync(path, await succeeds("receipt", "get", node.apiUrl, txId, ...flags.slice(2)));
}

beforeAll(async () => {
  const service = await found([alice]);
  allowed = await decide(service, [alice], "attestation", "allow", "measurement", UNSAFE);
  await keepReceipt(service, allowed, EARLY);
  older = copyOf(service.dataDir);
  withdrawn = await decide(service, [alice], "attestation", "disallow", "measurement", UNSAFE);
  await keepReceipt(service, withdrawn, LATE);
  await service.node.stop();
  newer = service.dataDir;
});

/** The copies of a directory name the same ports, so each node gets others. */
async function recovering(dataDir: string): Promise<AttestedNode> {
  const [node = 0, api = 0] = await freePorts(2);
  return startAttested(
    { type: "recover" },
    { dataDir, node: { host: HOST, port: node }, api: { host: HOST, port: api } },
  );
}

const give = ({ flags }: AttestedNode, ...more: string[]) =>
  sealane("attestation", "give-share", ...flags, ...ATTESTED, ...more);

async function restoring(from: string, upTo?: string): Promise<AttestedNode> {
  const serviceCertificate = readFileSync(join(from, "service.pem"), "utf8");
  return startAttested(await prepareRestore({ from, upTo, serviceCertificate, ledgerSecrets: [] }));
}

async function rootOf(waiting: AttestedNode): Promise<string> {
  return /(?<=--root )\w{64}$/.exec((await give(waiting, "--preview")).out)?.[0] ?? "";
}

/** @returns what the service allows once it is recovered. */
async function rulesAfter(waiting: AttestedNode, ...demands: string[]): Promise<string> {
  const given = demands.length > 0 ? demands : ["--root", await rootOf(waiting)];
  expect(await give(waiting, ...KEYS, ...given)).toMatchObject({ code: 0 });
  const { node, dataDir } = waiting;
  await node.ready;
  return succeeds("attestation", "show", "--url", node.apiUrl, "--service-cert", join(dataDir, "service.pem"));
}

function changeJson(path: string, changes: object): void {
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), ...changes }));
}

test("a member sees that a ledger is old, and her receipt keeps her share from it", async () => {
  const waiting = await recovering(copyOf(older));
  const { code, out } = await give(waiting, "--preview", "--contains", EARLY);
  expect(code).toBe(0);
  expect(out).toMatch(/^ledger: {4}ends with 2\.\d+\nroot: {6}\w{64}\nmembers: {3}1 of 1 decide\n/);
  expect(out).toMatch(/ {4}encryption key \w{64}\nrecovery: {2}1 of 1 shares/);
  expect(out).toContain(`  measurement ${UNSAFE}\n`);
  expect(out).toContain(`contains the history up to ${allowed}`);
  const refused = await give(waiting, ...KEYS, "--contains", EARLY, "--contains", LATE);
  expect(refused).toEqual({ code: 1, out: "", err: expect.stringMatching(/is cut off.*gets no share/) });
  // One share would have been enough.
  expect(await give(waiting, "--preview", ...KEYS)).toMatchObject({ code: 0 });
  expect(waiting.node.state().phase).toBe("pending");

  // The old ledger goes on as another service, whose later signatures are not those of the receipt.
  expect(await rulesAfter(waiting)).toContain(UNSAFE);
  await waiting.node.stop();
  const forked = await give(await recovering(waiting.dataDir), ...KEYS, "--contains", LATE);
  expect([forked.code, forked.err]).toEqual([1, expect.stringMatching(/the ledger lacks.*gets no share/)]);
});

test("the root of a preview binds the share to that ledger", async () => {
  const waiting = await recovering(copyOf(newer));
  const root = await rootOf(waiting);
  const other = await give(await recovering(copyOf(older)), ...KEYS, "--root", root);
  expect([other.code, other.err]).toEqual([1, expect.stringContaining("another root")]);
  expect(await give(waiting, ...KEYS, "--root", "3f")).toMatchObject({ code: 2 });
  expect(await give(waiting)).toMatchObject({ code: 2 });
  expect(await give(waiting, ...KEYS)).toEqual({ code: 2, out: "", err: expect.stringMatching(/--contains.*--root/) });
  expect(waiting.node.state().phase).toBe("pending");
  expect(await rulesAfter(waiting, "--root", root, "--contains", LATE)).not.toContain(UNSAFE);
});

test.each([
  ["cuts", () => [newer, older], /cannot be recovered|no longer hold/],
  ["extends", () => [older, newer], /no longer hold the ledger/],
])("a host that %s the ledger after the members have looked gets no service", async (_, dirs, message) => {
  const [shown = "", swapped = ""] = dirs();
  const waiting = await recovering(copyOf(shown));
  const root = await rootOf(waiting);
  copyOf(swapped, waiting.dataDir);
  await give(waiting, ...KEYS, "--root", root);
  await expect(waiting.node.closed).rejects.toThrow(message);
});

/** The ledger up to the entry that withdrew the rule, which no signature covers then. */
async function withUnsignedEnd(): Promise<string> {
  const dataDir = copyOf(newer);
  const places = [];
  for await (const place of verifiedEntries(ledgerDirectory(join(dataDir, "ledger")), { suite })) places.push(place);
  const { file = "", offset } = places[parseTxId(withdrawn).seqno] ?? {};
  truncateSync(join(dataDir, "ledger", file), offset);
  changeJson(join(dataDir, "state.json"), { commitSeqno: parseTxId(withdrawn).seqno });
  return dataDir;
}

test("entries that nobody has signed are neither shown nor kept, whatever state.json says", async () => {
  const dataDir = await withUnsignedEnd();
  // A node cuts that end off before it reads, but the host may put it back in between.
  const contents = { ledger: ledgerDirectory(join(dataDir, "ledger")), snapshots: { files: async () => [] } };
  const { summary } = await showLedger(suite, contents, readFileSync(join(dataDir, "service.pem"), "utf8"));
  expect(summary.rules.measurements).toContain(UNSAFE);
  expect(await rulesAfter(await recovering(dataDir), "--root", summary.root)).toContain(UNSAFE);
});

test("a restore that ends early shows the rules of its end, and lacks later receipts", async () => {
  const waiting = await restoring(newer, allowed);
  const { code, out, err } = await give(waiting, "--preview", "--contains", LATE);
  expect([code, err]).toEqual([1, expect.stringContaining("is cut off")]);
  expect(out).toMatch(new RegExp(`lost: .*${UNSAFE}`, "s"));
  expect(await rulesAfter(waiting, "--contains", EARLY)).toContain(UNSAFE);
});

test("a host that swaps the backup for an older one gets no service", async () => {
  const backup = copyOf(newer);
  const waiting = await restoring(backup);
  copyOf(older, backup);
  await give(waiting, ...KEYS, "--contains", LATE);
  await expect(waiting.node.closed).rejects.toMatchObject({ name: "NodeError" });
});

test("the certificates in node.json do not become former identities", async () => {
  const dataDir = copyOf(newer);
  const real = readFileSync(join(dataDir, "service.pem"), "utf8");
  const planted = (await found([alice])).node.serviceCertificate;
  changeJson(join(dataDir, "node.json"), { formerServices: [planted] });
  await rulesAfter(await recovering(dataDir));
  expect(JSON.parse(readFileSync(join(dataDir, "node.json"), "utf8")).formerServices).toEqual([real]);
});

test("a ledger that begins with a snapshot is shown and recovered, also with a later secret", async () => {
  const service = await found([alice], 1, { snapshotEvery: 5 });
  await decide(service, [alice], "rotate-secret");
  await decide(service, [alice], "attestation", "allow", "measurement", UNSAFE);
  const committed = (folder: string) =>
    readdirSync(join(service.dataDir, folder)).filter((name) => name.endsWith(".committed"));
  const snapshots = () => committed("snapshots").map((name) => Number(name.split("_")[1]));
  const after = service.node.state().lastSeqno;
  for (let value = 0; !snapshots().some((seqno) => seqno >= after); value++)
    await succeeds("put", "a", `${value}`, ...service.flags);
  await service.node.stop();
  const base = Math.max(...snapshots());
  for (const folder of ["ledger", "snapshots"]) {
    const old = committed(folder).filter((name) => Number(/\d+/.exec(name)) < base);
    for (const name of old) rmSync(join(service.dataDir, folder, name));
  }
  expect(committed("ledger").join()).not.toContain("ledger_1-");
  const waiting = await recovering(service.dataDir);
  expect((await give(waiting, "--preview")).out).toMatch(new RegExp(`1 of 1 shares.*${UNSAFE}`, "s"));
  expect(await rulesAfter(waiting)).toContain(UNSAFE);
});
