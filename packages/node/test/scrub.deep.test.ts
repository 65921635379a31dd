/** The check of what a start from a checkpoint does not read, on the files of a real node. */
import { cp, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { expect, onTestFinished, test, vi } from "vitest";
import { recordsApp } from "../src/app/records-app.js";
import { DataDir } from "../src/host/directory/data-dir.js";
import { NodePages } from "../src/host/directory/page-storage.js";
import { readBack } from "../src/host/directory/read-back.js";
import { scrub } from "../src/host/directory/scrub.js";
import { survey } from "../src/host/directory/survey.js";
import { Problems } from "../src/host/shared/problems.js";
import { chunkOf, withPast } from "./past-world.js";
import { found, joined, leaderOf, put, resume } from "./support.js";

const cacheBytes = 16_384;
const DAMAGED = expect.stringContaining("is damaged");

async function started(path) {
  const dataDir = new DataDir(path);
  const { keys, keyring } = await survey(dataDir);
  const pages = new NodePages(dataDir, suite, keys.keyPair.privateKey, cacheBytes, new Problems());
  const { ledger, unread } = await readBack(dataDir, { suite, app: recordsApp, keys, keyring, pages }, "resume");
  onTestFinished(() => ledger.close().then(() => pages.close()));
  async function run(chance) {
    const failures = scrub({ suite, dataDir, keyring, ledger }, unread, () => chance, new AbortController().signal);
    const messages = [];
    for await (const { cause } of failures) messages.push(cause.message);
    return messages;
  }
  return { ledger, unread, run };
}

async function flip(path, placeIn) {
  const bytes = await readFile(path);
  bytes[placeIn(bytes)] ^= 1;
  await writeFile(path, bytes);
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

test("a scrub passes intact files, and finds one bit in the snapshot or in any entry", async () => {
  const first = await found({ cacheBytes, snapshotEvery: 10 });
  for (let count = 0; first.node.state().snapshots.last === 0; count++) await put(first, `early-${count}`);
  await first.node.stop();
  const second = await resume(first.dir, { cacheBytes });
  await second.node.ready;
  for (let count = 0; count < 6; count++) await put(second, `late-${count}`);
  await second.node.stop();

  const { ledger, unread, run } = await started(first.dir);
  const { snapshot, last } = unread;
  const entries = await ledger.read(1, last.seqno);
  expect(entries.length).toBeGreaterThan(snapshot.seqno + 12);
  const chances = [0, 0.5, 0.99];
  expect(await Promise.all(chances.map(run))).toEqual([[], [], []]);

  const damages = entries.map((entry, index) => [
    ledger.filesAfter(index)[0].path.slice(first.dir.length),
    (bytes) => bytes.indexOf(entry) + (index % 2 === 0 ? 10 : entry.length - 1),
  ]);
  damages.push([join("snapshots", snapshot.name), (bytes) => bytes.length >> 1]);
  await Promise.all(
    damages.map(async ([name, placeIn], index) => {
      const copy = `${first.dir}-${index}`;
      onTestFinished(() => rm(copy, { recursive: true }));
      await cp(first.dir, copy, { recursive: true });
      const other = await started(copy);
      await flip(join(copy, name), placeIn);
      const messages = await Promise.all(chances.map(other.run));
      expect(messages).toEqual(chances.map(() => [DAMAGED]));
      for (const [message] of messages) expect(message).toContain(join(copy, name));
    }),
  );

  // Neither one damage nor the name of a later snapshot hides another damage.
  for (const [name, placeIn] of [damages[0], damages.at(-1)]) await flip(join(first.dir, name), placeIn);
  await writeFile(join(first.dir, "snapshots", "snapshot_9000_9001.committed"), "");
  expect(await Promise.all(chances.map(run))).toEqual(chances.map(() => [DAMAGED, DAMAGED]));
});

test("a scrub names a chunk that the system cannot read, and the ledger stays usable", async () => {
  const first = await found({ cacheBytes });
  for (let count = 0; count < 6; count++) await put(first, `key-${count}`);
  await first.node.stop();
  const { ledger, run } = await started(first.dir);
  const [{ path }] = ledger.filesAfter(0);
  await rename(path, `${path}.ignored`);
  await mkdir(path);
  expect(await run(0)).toEqual([expect.stringContaining(`${path} cannot be read`)]);
  await ledger.flush();
});

test("a scrub names the chunk with a hole, also after a read that began before it", async () => {
  const { first, lease } = await withPast({ cacheBytes });
  await first.node.stop();
  const { run } = await started(first.dir);
  const path = join(first.dir, "ledger", await chunkOf(join(first.dir, "ledger"), lease));
  await writeFile(path, (await readFile(path)).fill(0, 8, 520));
  expect((await run(0)).map((message) => message.split(" is damaged")[0])).toEqual([path]);
});

test("a lack of file descriptors is no damage", async () => {
  const first = await found({ cacheBytes });
  for (let count = 0; count < 6; count++) await put(first, `key-${count}`);
  await first.node.stop();
  const { ledger, run } = await started(first.dir);
  const error = new Error("the disk refuses it", { cause: Object.assign(new Error(), { code: "EMFILE" }) });
  const probe = vi.spyOn(ledger, "probe").mockRejectedValueOnce(error).mockRejectedValueOnce(error);
  expect(await run(0)).toEqual([]);
  expect(probe.mock.calls.length).toBeGreaterThan(2);
});

test("a primary that finds damage hands over, and takes no snapshot of its own", async () => {
  const options = { cacheBytes, electionTimeoutMs: 1_000 };
  const first = await found(options);
  const second = await joined(first, options);
  // A start would notice damage in the open chunk. So these writes fill a chunk.
  for (let count = 0; count < 8; count++) await put(await leaderOf([first, second]), "key", `${count}`.repeat(900_000));
  await Promise.all([first.node.stop(), second.node.stop()]);
  await flip(join(first.dir, "ledger", await chunkOf(join(first.dir, "ledger"), "2.1")), () => 1_000);

  // The healthy node would wait for minutes before it stood for election by itself.
  const damaged = await resume(first.dir, options);
  const healthy = await resume(second.dir, { cacheBytes, electionTimeoutMs: 300_000 });
  await healthy.until(() => healthy.node.state().role === "primary");
  await put(healthy, "later");
  expect([damaged.node.vitals.hasScrubFailed, damaged.node.state().snapshots.last]).toEqual([true, 0]);
});
