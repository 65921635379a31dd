/** The check of all files, on those of a real node. */
import { mkdir, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { entriesFrom } from "@sealane/ledger";
import { ledgerDirectory, nodeDisk } from "@sealane/ledger/files";
import { expect, onTestFinished, test, vi } from "vitest";
import { DataDir } from "../src/host/directory/data-dir.js";
import { NodePages } from "../src/host/directory/page-storage.js";
import { survey } from "../src/host/directory/survey.js";
import { repairFiles } from "../src/host/repair/repair-files.js";
import { Problems } from "../src/host/shared/problems.js";
import { archive, chunkOf, holdingOf, OPTIONS, problemsOf, until, withPast } from "./past-world.js";
import { copyOf, found, joined, put, resume, verifyDirectory } from "./support.js";

const cacheBytes = 16_384;
const QUICK = { ...OPTIONS, scrubEveryMs: 200 };

async function flip(path, at) {
  const bytes = await readFile(path);
  await writeFile(path, bytes.with(at, bytes.at(at) ^ 1));
}

test("a node leaves the page file alone once another machine has taken its directory", async () => {
  const { node, dir } = await found({ cacheBytes });
  await node.stop();
  const dataDir = Object.defineProperty(new DataDir(dir), "lost", { value: Promise.resolve() });
  const { keys } = await survey(dataDir);
  const pages = new NodePages(dataDir, suite, keys.keyPair.privateKey, cacheBytes, new Problems());
  await writeFile(join(dir, "pages.cache"), "of the other machine");
  expect(pages.write(0, [new Uint8Array(4)])).toBe(false);
  pages.handleLoss("the other machine has written it");
  pages.close();
  expect(await readFile(join(dir, "pages.cache"), "utf8")).toBe("of the other machine");
});

test("a check passes intact files, and names exactly the entry with one wrong bit", async () => {
  const { first } = await withPast();
  await first.node.stop();
  const check = (dir) => repairFiles(dir, [], () => {});
  const { last, ...whole } = await check(first.dir);
  expect(whole).toMatchObject({ missing: [], badSnapshots: [] });
  for await (const { seqno, file, offset, bytes } of entriesFrom(ledgerDirectory(join(first.dir, "ledger")), 1)) {
    if (seqno >= last) break;
    const copy = await copyOf(first.dir);
    await flip(join(copy, "ledger", file), offset + [1, 3, 10, 25, 33, bytes.length - 1][seqno % 6]);
    expect((await check(copy)).missing).toEqual([{ first: seqno, last: seqno }]);
  }
  // The name of a later snapshot hides no damage.
  await flip(join(first.dir, "snapshots", whole.snapshot.name), 500);
  await writeFile(join(first.dir, "snapshots", "snapshot_9000_9001.committed"), "");
  expect((await check(first.dir)).badSnapshots).toEqual([whole.snapshot.name]);
}, 240_000);

test("the scrub names a chunk that the system cannot read, and the ledger stays usable", async () => {
  const { first, lease } = await withPast(QUICK);
  const name = await chunkOf(join(first.dir, "ledger"), lease);
  await rename(join(first.dir, "ledger", name), join(first.dir, name));
  await mkdir(join(first.dir, "ledger", name));
  await until(() => holdingOf(first).damaged);
  expect(problemsOf(first).join()).toContain(`${name} is damaged`);
  await put(first, "later");
});

test("a lack of file descriptors is no damage", async () => {
  const { first } = await withPast(QUICK);
  const { open } = nodeDisk;
  let refused = 0;
  const spy = vi.spyOn(nodeDisk, "open").mockImplementation((path, ...rest) => {
    if (!path.endsWith(".committed") || !path.includes("ledger_") || refused++ >= 10) return open(path, ...rest);
    return Promise.reject(Object.assign(new Error("EMFILE"), { code: "EMFILE" }));
  });
  onTestFinished(() => spy.mockRestore());
  await until(() => {
    expect(holdingOf(first).damaged).toBeUndefined();
    return refused > 20;
  });
  expect(holdingOf(first).repairs).toBeUndefined();
});

test("the scrub covers the node's own archive, and repairs a chunk there", async () => {
  const { first, lease } = await withPast(QUICK);
  const second = await joined(first, OPTIONS);
  await until(() => holdingOf(second)?.first === 1);
  const folder = await archive(first);
  const path = join(folder, await chunkOf(folder, lease));
  const good = await readFile(path);
  await flip(path, good.length >> 1);
  await until(() => holdingOf(first).repairs);
  expect((await readFile(path)).equals(good)).toBe(true);
  expect((await readdir(folder)).filter((name) => !name.endsWith(".committed"))).toEqual([]);
});

test("a node that began at a snapshot starts without any, and gets one from another node", async () => {
  const { first } = await withPast();
  const second = await joined(first, OPTIONS);
  await until(() => holdingOf(second)?.first === 1);
  await put(first, "later");
  await second.node.stop();
  await archive(second);
  for (const name of await readdir(join(second.dir, "snapshots"))) await flip(join(second.dir, "snapshots", name), 500);
  const again = await resume(second.dir, OPTIONS);
  await put(first, "after");
  await until(() => holdingOf(again)?.repairs && !holdingOf(again).damaged);
  await again.node.stop();
  expect(await verifyDirectory(second.dir)).toMatchObject({ ok: true });
});
