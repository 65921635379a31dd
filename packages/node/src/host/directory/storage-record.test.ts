/** When the storage writes `durable` to the record. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openLedger } from "@sealane/ledger/files";
import { seqno, view } from "@sealane/wire";
import { expect, it, onTestFinished, vi } from "vitest";
import { systemEnvironment } from "../shared/environment.js";
import { DataDir } from "./data-dir.js";
import { storageOf } from "./storage.js";
import { storedState } from "./stored.js";

const FLAG_CHUNK_ENDS_AFTER = 0x01;

async function openStorage() {
  const path = await mkdtemp(join(tmpdir(), "sealane-record-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  // With a clock that stands still, no commit is ever due.
  const clock = { ...systemEnvironment.clock, nowMs: () => 0, after: () => () => {} };
  const dataDir = new DataDir(path, undefined, undefined, { ...systemEnvironment, clock });
  const { storage: files } = await openLedger(dataDir.ledgerPath);
  let persisted = (): void => {};
  const handlers = { onPersisted: () => persisted(), onBound() {}, onSynced() {}, hasPeers: () => true };
  const storage = storageOf(files, dataDir, undefined, {
    ...handlers,
    onFailed: (error) => expect.fail(error.message),
  });
  onTestFinished(() => storage.close());
  const persist = (): Promise<void> =>
    new Promise((resolve) => {
      persisted = resolve;
      storage.handle({ type: "persist", token: 1 });
    });
  storage.handle({ type: "bind", needs: { formats: 5, release: "0.6.0" } });
  await persist();
  return {
    files,
    storage,
    persist,
    writes: vi.spyOn(dataDir, "writeHardState"),
    durable: async () => (await storedState(path))?.durable?.seqno,
    sign(at: number, flags = 0): Promise<void> {
      const entry = { seqno: seqno(at), view: view(2), flags, bytes: new Uint8Array(64), isSignature: true };
      storage.handle({ type: "append", entries: [entry] });
      return persist();
    },
  };
}

it("notes the first signature of each chunk before it is acknowledged, and no other", async () => {
  const { sign, durable, writes } = await openStorage();
  const noted = [];
  for (const [index, flags] of [0, 0, FLAG_CHUNK_ENDS_AFTER, 0, 0].entries()) {
    await sign(index + 1, flags);
    noted.push(await durable());
  }
  expect(noted).toEqual([1, 1, 1, 4, 4]);
  expect(writes).toHaveBeenCalledTimes(2);
});

it("lowers the record before it rolls that signature back", async () => {
  const { files, storage, sign, persist, durable, writes } = await openStorage();
  await sign(1);
  await sign(2, FLAG_CHUNK_ENDS_AFTER);
  await sign(3);
  writes.mockClear();
  const truncate = vi.spyOn(files, "truncate");
  storage.handle({ type: "truncate", to: seqno(2) });
  await persist();
  expect(await durable()).toBe(2);
  expect(writes).toHaveBeenCalledBefore(truncate);
});
