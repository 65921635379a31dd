import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { openLedger } from "@sealane/ledger/files";
import { fakeNodeTimers } from "@sealane/test-support/fake-timers";
import { seqno, utf8, view } from "@sealane/wire";
import { expect, it, onTestFinished, vi } from "vitest";
import { systemClock } from "../shared/clock.js";
import { systemEnvironment } from "../shared/environment.js";
import { DataDir } from "./data-dir.js";
import { storageOf } from "./storage.js";

/** Opens an empty directory, and a ledger that makes entries for it. */
async function openStorage(nowMs = () => 0) {
  const path = await mkdtemp(join(tmpdir(), "sealane-storage-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  const dataDir = new DataDir(path, undefined, undefined, { ...systemEnvironment, clock: { ...systemClock, nowMs } });
  const { storage: files } = await openLedger(dataDir.ledgerPath);
  const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
  const ledger = new Ledger({ suite, secrets });
  let persisted: (token: number) => void = () => {};
  const hardState = { view: view(2), votedFor: undefined, commitSeqno: seqno(0) };
  const onSynced = vi.fn();
  const onFailed = vi.fn((error) => {
    throw error;
  });
  const storage = storageOf(
    files,
    dataDir,
    { hardState, lastSignatures: [] },
    {
      onPersisted: (token) => persisted(token),
      onBound: () => {},
      onSynced,
      onFailed,
      hasPeers: () => true,
    },
  );
  onTestFinished(() => storage.close());
  return {
    files,
    onSynced,
    onFailed,
    dataDir,
    storage,
    append(text: string): void {
      const writeSet = [{ name: "public:words", writes: [[utf8(text), utf8(text)] as const], removes: [] }];
      storage.handle({ type: "append", entries: [ledger.append({ view: view(2), writeSet })] });
    },
    persist(token: number): Promise<number> {
      storage.handle({ type: "persist", token });
      return new Promise((resolve) => {
        persisted = resolve;
      });
    },
  };
}

it("uses one fdatasync for all decisions of a turn", async () => {
  const { files, append, persist } = await openStorage();
  append("one");
  append("two");
  expect(await persist(7)).toBe(7);
  expect(files.lastSeqno).toBe(2);
  expect(files.stats.syncs).toBe(1);
});

it("reports the time of a sync only if there was one", async () => {
  const { files, storage, onSynced, append, persist } = await openStorage();
  append("one");
  await persist(1);
  storage.handle({ type: "commit", seqno: seqno(1), reconfigures: false });
  await persist(2);
  expect(files.stats.syncs).toBe(1);
  expect(onSynced).toHaveBeenCalledTimes(1);
});

it("stores the commit seqno at once when the nodes change, and otherwise now and then", async () => {
  const { dataDir, storage, append, persist } = await openStorage();
  const stored: number[] = [];
  for (const [index, reconfigures] of [false, true, false].entries()) {
    append(`word ${index}`);
    storage.handle({ type: "commit", seqno: seqno(index + 1), reconfigures });
    await persist(index);
    stored.push((await dataDir.readHardState()).commitSeqno);
  }
  expect(stored).toEqual([0, 2, 2]);
});

it("stores the commit seqno of a node that becomes idle", async () => {
  const { dataDir, storage, append, persist } = await openStorage(Date.now);
  append("first");
  await persist(1);
  storage.handle({ type: "commit", seqno: seqno(1), reconfigures: false });
  append("second");
  await persist(2); // stores the first one, because a second has passed since 1970
  storage.handle({ type: "commit", seqno: seqno(2), reconfigures: false });
  await expect.poll(async () => (await dataDir.readHardState()).commitSeqno).toBe(2);
});

it("acknowledges entries before it stores the commit seqno, but a vote only afterwards", async () => {
  const { dataDir, storage, append, persist } = await openStorage(Date.now);
  const order = [];
  vi.spyOn(dataDir, "writeHardState").mockImplementation(async (state) => {
    await new Promise(setImmediate);
    order.push(`view ${state.view}`);
  });
  append("first");
  storage.handle({ type: "commit", seqno: seqno(1), reconfigures: false });
  order.push(await persist(1));
  storage.handle({ type: "persist", token: 2, hardState: { view: view(3), commitSeqno: seqno(1) } });
  order.push(await persist(3));
  expect(order).toEqual([1, "view 2", "view 3", 3]);
});

it("stores no commit seqno whose entries a failed disk may lack", async () => {
  const { dataDir, files, storage, onFailed, append, persist } = await openStorage();
  append("first");
  storage.handle({ type: "commit", seqno: seqno(1), reconfigures: false });
  await persist(1);
  const failed = new Promise((resolve) => onFailed.mockImplementation(resolve));
  vi.spyOn(files, "flush").mockRejectedValueOnce(new Error("EIO"));
  append("second");
  storage.handle({ type: "commit", seqno: seqno(2), reconfigures: false });
  await failed;
  // The last turn of the core comes after the failure.
  storage.handle({ type: "commit", seqno: seqno(2), reconfigures: true });
  await storage.close();
  expect((await dataDir.readHardState()).commitSeqno).toBe(1);
});

it("continues when a timer finds nothing to store", async () => {
  fakeNodeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const { storage, append, persist } = await openStorage(); // its clock stands still
  append("first");
  storage.handle({ type: "commit", seqno: seqno(1), reconfigures: false });
  await persist(1);
  await new Promise(setImmediate);
  expect(vi.getTimerCount()).toBe(2); // The other one looks at the files.
  vi.runOnlyPendingTimers();
  append("second");
  expect(await persist(2)).toBe(2);
});
