/** The snapshots that a node takes for itself. `joining.deep.test.ts` has more. */
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets } from "@sealane/ledger";
import { verifySnapshot } from "@sealane/ledger/snapshot";
import { expect, it } from "vitest";
import { startNode } from "../src/index.js";
import { call, copyOf, found, get, put, refused, resume, secretsIn, sharedByTests } from "./support.js";

const OPTIONS = { snapshotEvery: 5 };
const committedIn = async (dir: string) =>
  (await readdir(join(dir, "snapshots"))).filter((name) => name.endsWith(".committed"));

/** The directory of a stopped node that has taken several snapshots and kept the newest two. */
const stoppedNode = sharedByTests(async () => {
  const first = await found(OPTIONS);
  for (let index = 0; index < 15; index++) await put(first, `k${index}`);
  await put(first, "k1", "changed");
  await first.node.stop();
  expect(await committedIn(first.dir)).toHaveLength(2);
  return first.dir;
});

it("a node that comes back continues from its newest snapshot, without the ledger before it", async () => {
  const dir = await copyOf(stoppedNode());
  const [name = ""] = (await committedIn(dir)).slice(-1);
  const serviceCertificates = [await readFile(join(dir, "service.pem"), "utf8")];
  const file = new Uint8Array(await readFile(join(dir, "snapshots", name)));
  const secrets = new LedgerSecrets(await secretsIn(dir));
  const { base } = await verifySnapshot(file, { suite, secrets, serviceCertificates });

  const chunks = await readdir(join(dir, "ledger"));
  const below = chunks.filter((chunk) => Number(chunk.split("_")[1]?.split(/[-.]/)[0]) <= base.seqno);
  for (const chunk of below) await rm(join(dir, "ledger", chunk));
  expect(below.length).toBeGreaterThan(0);
  const again = await resume(dir, OPTIONS);
  for (let index = 0; index < 10; index++) await put(again, `more${index}`);
  expect([await get(again, "k0"), await get(again, "k1"), await get(again, "k14")]).toEqual(["k0", "changed", "k14"]);
  await again.node.stop();
  expect((await committedIn(dir)).at(-1)).not.toBe(name);
});

it("a node whose snapshots are damaged reads its ledger instead", async () => {
  const dir = await copyOf(stoppedNode());
  const [older = "", newer = ""] = await committedIn(dir);
  const flipped = await readFile(join(dir, "snapshots", older));
  flipped[200] = (flipped[200] ?? 0) ^ 1;
  await writeFile(join(dir, "snapshots", older), flipped);
  const cut = await readFile(join(dir, "snapshots", newer));
  await writeFile(join(dir, "snapshots", newer), cut.subarray(0, cut.length - 10));
  const again = await resume(dir, OPTIONS);
  await put(again, "back");
  expect([await get(again, "k0"), await get(again, "k1")]).toEqual(["k0", "changed"]);
});

it("a node refuses snapshots of another service, and changes nothing when it cannot start", async () => {
  const dir = await copyOf(stoppedNode());
  const stranger = await found(OPTIONS);
  for (let value = 0; (await committedIn(stranger.dir)).length === 0; value++) await put(stranger, "k", value);
  await stranger.node.stop(); // it may be writing its next snapshot, and would rename that file
  await rm(join(dir, "snapshots"), { recursive: true });
  await cp(join(stranger.dir, "snapshots"), join(dir, "snapshots"), { recursive: true });
  const chunks = await readdir(join(dir, "ledger"));
  await rm(join(dir, "ledger", chunks.find((chunk) => chunk.startsWith("ledger_1-")) ?? ""));
  const committedFiles = async () => [...(await readdir(join(dir, "ledger"))), ...(await committedIn(dir))];
  const before = await committedFiles();
  const error = await startNode({ dataDir: dir, service: { type: "resume" } }).catch((cause: unknown) => cause);
  expect(error).toEqual(refused("fault"));
  expect(await committedFiles()).toEqual(before);
});

it("a node reports that its disk refuses snapshots, until one succeeds", async () => {
  const first = await found(OPTIONS);
  const health = () => first.node.state().snapshots;
  const { body } = await call(first.node, "GET", "/node/state");
  expect(body).toMatchObject({ snapshots: { last: 0, problem: null } });
  await rm(join(first.dir, "snapshots"), { recursive: true });
  for (let value = 0; health().problem === null; value++) await put(first, "k", value);
  expect(health()).toEqual({ last: 0, problem: "storage-failed" });
  const failed = first.events.find(({ type }) => type === "snapshot-failed");
  expect(failed).toMatchObject({ problem: "storage-failed", message: expect.stringContaining("ENOENT") });

  await mkdir(join(first.dir, "snapshots"));
  for (let value = 0; health().problem !== null; value++) await put(first, "k", value);
  expect((await committedIn(first.dir)).map((name) => Number(name.split("_")[1]))).toContain(health().last);
});
