import { pemEncode } from "@sealane/crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { createNode, createService, servicePem, suite } from "../../test/fixture.js";
import { proveSnapshot, takeSnapshot } from "../../test/state.js";
import { backupDirectory } from "../files/directory-store.js";
import { ledgerDirectory } from "../files/ledger-directory.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { backUp } from "./back-up.js";
import { type BackupPlace, backupContents } from "./place.js";
import { planRestore } from "./restore-plan.js";

const options = { suite, serviceCertificate: servicePem };

async function check(place: BackupPlace): Promise<number> {
  const { ledger, snapshots } = backupContents(place);
  const result = await verifyLedger(ledger, { suite, snapshots });
  expect(result).toMatchObject({ ok: true, unsigned: 0 });
  return result.ok ? (result.lastSigned?.seqno ?? 0) : -1;
}

const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ type: fc.constant("write" as const), amount: fc.nat(12) }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant("back up" as const), amount: fc.constant(0) }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant("fail" as const), amount: fc.nat(30) }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("lose power" as const), amount: fc.nat(60) }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("overlap" as const), amount: fc.nat(6) }) },
);

test("whatever interrupts a backup, it keeps what a run confirmed, and the next run completes it", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 10 }), async (steps) => {
      const source = await startNode();
      let disk = new MemoryDisk();
      let place = backupDirectory("place", disk);
      let confirmed = 0;
      const run = async (): Promise<void> => {
        const { last } = await backUp(source, place, options);
        confirmed = Math.max(confirmed, last?.seqno ?? 0);
      };
      for (const { type, amount } of [...steps, { type: "back up", amount: 0 }]) {
        if (type === "write") await source.write(amount, amount % 4 !== 3);
        if (type === "back up") {
          await run();
          expect(confirmed).toBe(await source.committedSeqno());
        }
        if (type === "fail") {
          const operations = ["write", "sync", "rename", "remove", "open"] as const;
          disk.fault = { operation: operations[amount % 5] ?? "write", code: "EIO", after: Math.floor(amount / 5) };
          await run().catch((error: unknown) => expect(error).toMatchObject({ code: "EIO" }));
          disk.fault = undefined;
        }
        if (type === "lose power") {
          let left = amount;
          let after: MemoryDisk | undefined;
          const past = confirmed;
          disk.onChange = () => {
            if (left-- === 0) after = disk.crash(() => ((amount * 7_919) % 101) / 101);
          };
          await run();
          disk.onChange = () => undefined;
          if (after !== undefined) {
            disk = after;
            place = backupDirectory("place", disk);
            confirmed = past;
          }
        }
        if (type === "overlap") await Promise.all([run(), source.write(amount).then(run), run()]);
        expect(await check(place)).toBeGreaterThanOrEqual(confirmed);
      }
    }),
    { numRuns: 25 },
  );
});

test("copies only what is new, and replaces a tail by its chunk", async () => {
  const source = await startNode();
  const place = backupDirectory("place", new MemoryDisk());
  await source.write(2);
  expect(await backUp(source, place, options)).toMatchObject({ written: ["ledger/tail_1-4"], last: { seqno: 4 } });
  expect(await backUp(source, place, options)).toMatchObject({ written: [], last: { seqno: 4 } });
  await source.write(2, false); // not committed
  expect(await backUp(source, place, options)).toMatchObject({ written: [] });
  await source.write(20);
  await source.write(1);
  const { written } = await backUp(source, place, options);
  expect(written).toEqual(["ledger/ledger_1-27.committed", "ledger/tail_28-29"]);
  const names = (await place.files()).map(({ name }) => name);
  expect(names.sort()).toEqual(["checkpoint_0.json", "checkpoint_27.json", "checkpoint_29.end", ...written]);
});

test("writes nothing for a node that has lost its end, unless the place has that end", async () => {
  const source = await startNode();
  const place = backupDirectory("place", new MemoryDisk());
  const names = async () => (await place.files()).map(({ name }) => name);
  await source.write(1);
  await backUp(source, place, options);
  const before = await names();
  await source.write(30);
  await source.write(1, false);
  const signed = await source.committedSeqno();
  const noting = (noted) => ({ ...source, isCommitStored: true, committedSeqno: async () => noted });
  // The first of these entries is there, but no signature follows it.
  for (const noted of [signed + 1, signed + 2]) {
    const message = expect.stringContaining(`entry ${noted}, but its files only reach entry ${signed}.`);
    await expect(backUp(noting(noted), place, options)).rejects.toMatchObject({ code: "gap", message });
    expect(await names()).toEqual(before);
  }

  const short = ledgerDirectory(
    "ledger",
    source.disk.crash(() => 1),
  );
  await source.write(0);
  const { last } = await backUp(source, place, options);
  expect(await backUp({ ...noting(signed + 2), ledger: short }, place, options)).toMatchObject({
    written: [],
    last,
    lostByNode: { first: signed + 2, last: signed + 2 },
  });
  expect(last?.seqno).toBe(signed + 2);
});

test("refuses a node of another service, also while the backup has no whole chunk", async () => {
  const service = createService("other");
  const servicePem = pemEncode("CERTIFICATE", service.certificate);
  const source = await startNode();
  const other = await startNode(createNode(service), servicePem);
  const place = backupDirectory("place", new MemoryDisk());
  for (const count of [1, 20]) {
    await source.write(count);
    await backUp(source, place, options);
    const before = (await place.files()).map(({ name }) => name);
    await other.write(2 * count);
    await expect(backUp(other, place, { suite, serviceCertificate: servicePem })).rejects.toThrow(
      expect.objectContaining({
        name: "LedgerError",
        message: expect.stringMatching(/another (service|ledger)|never had/),
      }),
    );
    await expect(backUp(other, place, options)).rejects.toThrow(expect.objectContaining({ code: "other-service" }));
    expect((await place.files()).map(({ name }) => name)).toEqual(before);
  }
});

test("names a file that was damaged while it was written", async () => {
  const source = await startNode();
  const disk = new MemoryDisk();
  const place = backupDirectory("place", disk);
  await source.write(30);
  const damaging: BackupPlace = {
    ...place,
    async write(file) {
      await place.write(file);
      if (file.name === "ledger/ledger_1-32.committed") disk.rot(`place/${file.name}`, 8 * 2_000);
    },
  };
  await expect(backUp(source, damaging, options)).rejects.toThrow(/Remove the file .*ledger_1-32\.committed/);
  await expect(backUp(source, place, options)).rejects.toThrow(/ledger_1-32\.committed/);
  await place.remove("ledger/ledger_1-32.committed");
  await backUp(source, place, options);
  expect(await check(place)).toBe(32);
});

test("copies snapshots with their proof, and keeps as many as asked", async () => {
  const source = await startNode();
  const place = backupDirectory("place", new MemoryDisk());
  const snapshots: string[] = [];
  for (let index = 0; index < 3; index++) {
    await source.write(20);
    const at = source.log.lastSeqno;
    const { evidence, signature, file } = proveSnapshot(source.log);
    source.append(evidence, signature);
    const name = `snapshot_${at}_${evidence.seqno}.committed`;
    source.disk.put(`snapshots/${name}`, file);
    snapshots.push(`snapshots/${name}`);
    // The proof is not committed yet.
    expect((await backUp(source, place, options)).written).not.toContain(snapshots[index]);
    await source.write(1);
    expect((await backUp(source, place, { ...options, snapshotsKept: 2 })).written).toContain(snapshots[index]);
  }
  const names = (await place.files()).map(({ name }) => name);
  expect(names.filter((name) => name.startsWith("snapshots/"))).toEqual(snapshots.slice(1));
  await check(place);
});

test("a node that has just begun from a snapshot gives no backup that cannot be restored", async () => {
  const source = await startNode();
  const place = backupDirectory("place", new MemoryDisk());
  await source.write(30);
  const at = source.log.lastSeqno;
  const snapshot = takeSnapshot(source.log);
  await source.write(1);
  const { evidence, signature, file } = proveSnapshot(source.log, snapshot);
  source.disk.put(`snapshots/snapshot_${at}_${evidence.seqno}.committed`, file);
  const after = async () => (await source.ledger.files()).filter(({ name }) => !name.startsWith("ledger_1-"));
  const run = (files) => backUp({ ...source, ledger: { files } }, place, options);
  for (const files of [async () => [], after])
    await expect(run(files)).rejects.toThrow(`nothing was backed up: the node begins with a snapshot of entry ${at}`);
  expect(await place.files()).toEqual([]);

  source.append(evidence, signature);
  await source.write(1);
  expect(await run(after)).toMatchObject({ startsAt: at + 1 });
  expect(await planRestore(place)).toMatchObject({ startsAt: at + 1 });
});

test("a place that has only its tail left gets nothing from a lagging node, and all from a current one", async () => {
  const source = await startNode();
  await source.write(30);
  const at = source.log.lastSeqno;
  const snapshot = takeSnapshot(source.log);
  await source.write(1);
  const { evidence, signature, file } = proveSnapshot(source.log, snapshot);
  source.append(evidence, signature);
  await source.write(1);
  for (let chunks = 0; chunks < 3; chunks++) await source.write(30);
  await source.write(1);
  const place = backupDirectory("place", new MemoryDisk());
  await backUp(source, place, options);
  const names = async () => (await place.files()).map(({ name }) => name);
  for (const name of await names()) if (!/tail_|checkpoint_0\./.test(name)) await place.remove(name);
  source.disk.put(`snapshots/snapshot_${at}_${evidence.seqno}.committed`, file);

  const lagging = { ...source, ledger: { files: async () => (await source.ledger.files()).filter(isEarly) } };
  const isEarly = ({ name }) => Number(/\d+/.exec(name)[0]) <= signature.seqno;
  const before = await names();
  await expect(backUp(lagging, place, options)).rejects.toThrow("the backup lacks entries. Back up a node that has");
  expect(await names()).toEqual(before);
  await backUp(source, place, options);
  expect(await check(place)).toBe(await source.committedSeqno());
});
