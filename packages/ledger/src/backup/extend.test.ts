import * as fc from "fast-check";
import { expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { servicePem, suite } from "../../test/fixture.js";
import { directoryStore } from "../files/directory-store.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { backUp } from "./back-up.js";
import { endAfterRun, extendBackup } from "./extend.js";
import { backupPlace } from "./file-store.js";
import { backupContents, lastCheckpoint } from "./place.js";
import { refreshBackup } from "./refresh.js";

const ONE_CHUNK = 10_000_000;
const options = { suite, serviceCertificate: servicePem };

/** A node with a backup. `store.before` runs before each write and removal. */
async function backedUp(chunkBytes?: number) {
  const node = await startNode(undefined, undefined, chunkBytes);
  const disk = new MemoryDisk();
  const plain = directoryStore("place", disk);
  const store = {
    ...plain,
    sent: 0,
    before: async () => {},
    write: (name, content) =>
      store.before().then(() => {
        store.sent += content.size ?? content.length;
        return plain.write(name, content);
      }),
    remove: (name) => store.before().then(() => plain.remove(name)),
  };
  const backup = {
    node,
    disk,
    store,
    end: undefined,
    async whole(through = store) {
      const { last } = await backUp(node, backupPlace(through), options);
      return endAfterRun(through, last, suite);
    },
    async step() {
      const source = { ledger: node.ledger, committed: await node.committedSeqno() };
      const onReached = async (end) => {
        backup.end = JSON.parse(JSON.stringify(end));
      };
      return extendBackup(source, store, backup.end, { ...options, pause: async () => {}, onReached, onLeftOver() {} });
    },
    /** The last entry that a restore would get. */
    async reach() {
      const result = await verifyLedger(backupContents(backupPlace(plain)).ledger, options);
      expect(result).toMatchObject({ ok: true, firstSeqno: 1, unsigned: 0 });
      expect(lastCheckpoint(await backupPlace(plain).files())).toBeLessThanOrEqual(result.lastSigned.seqno);
      return result.lastSigned.seqno;
    },
    names: () => [...disk.contents("place/ledger").keys()],
    plain,
  };
  await node.write(1);
  backup.end = await backup.whole();
  return backup;
}

test("steps send little more than the new bytes, and keep few pieces", async () => {
  const backup = await backedUp(ONE_CHUNK);
  for (let count = 0; count < 200; count++) {
    await backup.node.write(1);
    expect(await backup.step()).toBe(true);
    expect(backup.names().length).toBeLessThanOrEqual(10);
  }
  expect(await backup.reach()).toBe(backup.node.log.lastSeqno);
  // To send the whole tail each time would take a hundred times its size.
  expect(backup.store.sent).toBeLessThan(7 * backup.end.bytes);
});

test.each([1, 2, 3, 4, 5, 6])("no crash and no other run loses what a step has reached, seed %i", async (seed) => {
  const draws = await fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 2_000 });
  const random = { chance: (share) => draws.pop() < 1_000 * share, pick: (list) => list[draws.pop() % list.length] };
  const backup = await backedUp(20_000);
  let steps = 0;
  backup.store.before = async () => {
    expect(await backup.reach()).toBeGreaterThanOrEqual(backup.end.last.seqno);
    if (random.chance(0.03)) await backup.whole(backup.plain);
    if (random.chance(0.05)) throw new Error("killed");
  };
  for (let round = 0; round < 40; round++) {
    for (let left = random.pick([1, 1, 1, 2, 9]); left > 0; left--) await backup.node.write(random.pick([1, 1, 6]));
    try {
      if (await backup.step()) steps++;
      else backup.end = await backup.whole();
      expect(backup.end.last.seqno).toBe(backup.node.log.lastSeqno);
    } catch (error) {
      if (error.message !== "killed") throw error;
    }
  }
  expect(steps).toBeGreaterThan(20);
  await backup.whole(backup.plain);
  expect(await backup.reach()).toBe(backup.node.log.lastSeqno);
  const chunks = backup.names().filter((name) => name.endsWith(".committed"));
  expect(chunks.length).toBeGreaterThan(3);
  const first = Math.max(...chunks.map((name) => Number(/-(\d+)/.exec(name)[1]))) + 1;
  expect(backup.names().filter((name) => name.startsWith("tail_") && !name.startsWith(`tail_${first}-`))).toEqual([]);
});

test("a step copies no damaged byte of the node, new or old", async () => {
  for (const isNew of [true, false]) {
    const backup = await backedUp(ONE_CHUNK);
    await backup.node.write(1);
    await backup.step();
    for (let count = 0; count < 4; count++) await backup.node.write(1);
    const bytes = backup.node.disk.contents().get("ledger_1");
    const [from, to] = isNew ? [8 + backup.end.bytes, bytes.length - 2_000] : [8, 8 + backup.end.bytes];
    for (let at = from; at < to; at += 97) {
      backup.node.disk.put("ledger/ledger_1", bytes.with(at, bytes[at] ^ 1));
      const { sent } = backup.store;
      expect([at, await backup.step(), backup.store.sent]).toEqual([at, false, sent]);
    }
  }
});

test("a step gives up if the backup has lost a piece, and the whole run fills it in", async () => {
  const backup = await backedUp(ONE_CHUNK);
  for (const count of [40, 1]) {
    await backup.node.write(count);
    await backup.step();
  }
  await backup.plain.remove(`ledger/${backup.names().find((name) => /^tail_1-\d+$/.test(name))}`);
  await backup.node.write(1);
  expect(await backup.step()).toBe(false);
  await backup.whole();
  expect(await backup.reach()).toBe(backup.node.log.lastSeqno);
});

test("a refresh finds each damaged chunk in turn, and copies none from a bad ledger", async () => {
  const backup = await backedUp();
  for (let rounds = 0; rounds < 40; rounds++) await backup.node.write(3);
  await backup.step();
  const { node, store, end } = backup;
  const names = backup.names().filter((name) => name.endsWith(".committed"));
  expect(names.length).toBeGreaterThan(2);
  for (const name of names)
    await store.write(`ledger/${name}`, (await store.read(`ledger/${name}`, 1e9)).slice().fill(7, 100, 104));
  const repaired = [];
  const settings = { last: end.last.seqno, bytesMax: 1, onRepaired: (name) => repaired.push(name) };
  const verifyOwn = () => Promise.reject(new Error("not valid"));
  await expect(refreshBackup(node.ledger, store, { ...settings, cursor: 0, verifyOwn })).rejects.toThrow("not valid");
  for (let [calls, cursor] = [0, 0]; calls < names.length; calls++) {
    expect(repaired).toHaveLength(calls);
    cursor = await refreshBackup(node.ledger, store, { ...settings, cursor, verifyOwn: async () => {} });
  }
  expect(await backup.reach()).toBe(end.last.seqno);
});

test("a whole run brings back all chunks that a backup has lost before its tail", async () => {
  const backup = await backedUp();
  while (backup.names().every((name) => name.startsWith("tail")) || !backup.names().join().includes("tail")) {
    await backup.node.write(1);
    await backup.step();
  }
  for (const name of backup.names()) if (!name.startsWith("tail")) await backup.store.remove(`ledger/${name}`);
  await backup.whole();
  expect(await backup.reach()).toBe(backup.end.last.seqno);
});
