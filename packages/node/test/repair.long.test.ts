/** What a node takes from the other nodes for a repair, and how much. */
import { readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { decodeEntry, entriesFrom, LedgerSecrets } from "@sealane/ledger";
import { encodeEntry } from "@sealane/ledger/append";
import { ledgerDirectory, nodeDisk } from "@sealane/ledger/files";
import { damageEntry } from "@sealane/test-support/damage";
import { utf8 } from "@sealane/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { PastClient } from "../src/host/past/past-client.js";
import { chunkOf, chunksIn, holdingOf, OPTIONS, problemsOf, until, withPast } from "./past-world.js";
import {
  call,
  found,
  joined,
  keyPairOf,
  leaderOf,
  put,
  resume,
  secretsIn,
  selfSigned,
  verifyDirectory,
} from "./support.js";

const QUICK = { ...OPTIONS, scrubEveryMs: 200 };
const repairsOf = ({ events }) => events.flatMap((event) => (event.type === "repaired" ? event.what : []));
const json = async (dir: string, name: string) => JSON.parse(await readFile(join(dir, name), "utf8"));

/**
 * Takes the place of a stopped node, and answers with an entry that decrypts but has another value.
 */
async function lieAs(dir: string, seqno: number) {
  const secrets = new LedgerSecrets(await secretsIn(dir));
  const { value } = await entriesFrom(ledgerDirectory(join(dir, "ledger")), seqno).next();
  const { view } = decodeEntry(suite, secrets, value.bytes);
  const writeSet = [{ name: "records", writes: [[utf8("lease"), utf8('"forged"')]], removes: [] }];
  const forged = encodeEntry(suite, secrets, { view, seqno, writeSet });
  expect(decodeEntry(suite, secrets, forged)).toMatchObject({ view, seqno });
  const [{ certificate, api }, { nodeKey }] = [await json(dir, "node.json"), await json(dir, "node.private.json")];
  const server = createServer({ cert: certificate, key: nodeKey }, (_, response) => response.end(forged));
  await new Promise((resolve) => server.listen(api.port, api.host, resolve));
  onTestFinished(() => server.close().closeAllConnections());
}

test("a node that sends other bytes for a missing entry changes nothing, and is reported", async () => {
  const { first, lease } = await withPast(QUICK);
  const [liar, honest] = [await joined(first, QUICK), await joined(first, QUICK)];
  await until(() => [liar, honest].every((each) => holdingOf(each)?.first === 1));
  await Promise.all([liar.node.stop(), honest.node.stop()]);
  const seqno = Number(lease.split(".")[1]);
  await lieAs(liar.dir, seqno);
  const path = await damageEntry(join(first.dir, "ledger"), lease, "value");
  const damaged = await readFile(path);

  await until(() => holdingOf(first).damaged);
  expect(holdingOf(first).missing).toEqual([{ first: seqno, last: seqno }]);
  expect(problemsOf(first).join()).toContain(`trust the node at ${liar.node.apiAddress}`);
  expect(problemsOf(first).join()).toContain(`other bytes for entry ${seqno}`);
  expect((await readFile(path)).equals(damaged)).toBe(true);

  await resume(honest.dir, QUICK);
  await until(() => !holdingOf(first).damaged);
  expect(await verifyDirectory(first.dir)).toMatchObject({ ok: true });
  expect(first.events).toContainEqual(expect.objectContaining({ from: `the node at ${honest.node.apiAddress}` }));
});

test("a node receives little more than a damaged block, and one chunk for a deleted one", async () => {
  const options = { snapshotEvery: Number.POSITIVE_INFINITY };
  const first = await found(options);
  const second = await joined(first, options);
  const ledger = join(second.dir, "ledger");
  for (let count = 0; (await chunksIn(ledger)).length < 3; count++)
    await Promise.all(Array.from({ length: 50 }, (_, at) => put(first, `key-${at}`, `${count}`.padEnd(4_000))));
  const { entries } = PastClient.prototype;
  let received = 0;
  const spy = vi.spyOn(PastClient.prototype, "entries").mockImplementation(async function (...args) {
    const answer = await entries.apply(this, args);
    for (const { length } of answer) received += length;
    return answer;
  });
  onTestFinished(() => spy.mockRestore());
  const path = join(ledger, (await chunksIn(ledger))[1]);
  const good = await readFile(path);

  await writeFile(path, Buffer.from(good).fill(0, 2 ** 21, 2 ** 21 + 4_096), { flag: "r+" });
  let seqno = 0;
  for await (const { file, offset, ...entry } of entriesFrom(ledgerDirectory(join(first.dir, "ledger")), 1))
    if (path.endsWith(file) && offset <= 2 ** 21) ({ seqno } = entry);
  // A read finds the damage, long before the scrub would.
  await call(second.node, "GET", `/node/entries/${seqno}`, undefined, selfSigned(await keyPairOf(first)));
  await until(() => repairsOf(second).length === 1);
  expect([(await readFile(path)).equals(good), received > 0, received < 64 * 1024]).toEqual([true, true, true]);
  received = 0;
  await rm(path);
  await until(() => repairsOf(second).length === 2);
  expect((await readFile(path)).equals(good)).toBe(true);
  expect(received).toBeLessThan(1.2 * good.length);
});

test("the scrub keeps its place and the list of repairs across a restart", async () => {
  const { first, lease } = await withPast(QUICK);
  const second = await joined(first, QUICK);
  await until(() => holdingOf(second)?.first === 1);
  await damageEntry(join(second.dir, "ledger"), lease, "tag");
  await until(() => holdingOf(second).repairs && holdingOf(second).scrubbedMs);
  const { repairs } = holdingOf(second);
  await second.node.stop();
  const stored = await json(second.dir, "scrub.json");
  expect(stored).toMatchObject({ repairs: [{ what: await chunkOf(join(second.dir, "ledger"), lease) }] });
  // With its place at the start of the ledger, a pass ends after one step.
  await writeFile(
    join(second.dir, "scrub.json"),
    JSON.stringify({ ...stored, next: 1, scrubbedMs: 1, isPartial: false }),
  );
  const { open } = nodeDisk;
  const opened = [];
  const again = await resume(second.dir, OPTIONS);
  const spy = vi.spyOn(nodeDisk, "open").mockImplementation((path, ...rest) => {
    if (path.startsWith(second.dir) && path.endsWith(".committed")) opened.push(path);
    return open(path, ...rest);
  });
  onTestFinished(() => spy.mockRestore());
  await until(() => holdingOf(again)?.scrubbedMs > 1);
  expect(opened[0]).toMatch(/ledger_1-/);
  expect(holdingOf(again).repairs).toEqual(repairs);
});

test("a directory with the markers of release 0.5.0 opens, and loses them", async () => {
  const { first, lease } = await withPast();
  const second = await joined(first, OPTIONS);
  await until(() => holdingOf(second)?.first === 1);
  await second.node.stop();
  const ledger = join(second.dir, "ledger");
  const [oldest] = await chunksIn(ledger);
  await damageEntry(ledger, lease, "value");
  await writeFile(join(ledger, `${oldest}.aside.ignored`), await readFile(join(ledger, oldest)));
  for (const path of [join(ledger, oldest), join(second.dir, "scrub.json")]) await rm(path, { force: true });
  for (const path of [join(second.dir, "damaged"), join(ledger, "aside_9000.ignored")]) await writeFile(path, "");

  const again = await resume(second.dir, OPTIONS);
  expect(again.node.vitals.hasScrubFailed).toBe(true);
  await put(await leaderOf([first, again]), "later");
  await expect.poll(() => stat(join(second.dir, "damaged")).catch(() => "gone")).toBe("gone");
  await expect.poll(async () => (await readdir(ledger)).filter((name) => name.endsWith(".ignored"))).toEqual([]);
  await until(() => !holdingOf(again).damaged && holdingOf(again).first === 1);
  expect(await verifyDirectory(second.dir)).toMatchObject({ ok: true, firstSeqno: 1 });
});
