import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeDisk, openLedger } from "@sealane/ledger/files";
import { expect, onTestFinished, test } from "vitest";
import { systemEnvironment } from "../shared/environment.js";
import { OwnFiles } from "./own-files.js";

const CHUNK_ENDS_AFTER = 1;

/** Each of three entries has a chunk of its own. The first two are then removed, and forgotten. */
async function withoutTwoChunks() {
  const path = mkdtempSync(join(tmpdir(), "sealane-own-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const [ledgerPath, snapshotsPath] = [join(path, "ledger"), join(path, "snapshots")];
  mkdirSync(snapshotsPath);
  const { storage } = await openLedger(ledgerPath);
  onTestFinished(() => storage.close());
  const entry = { flags: CHUNK_ENDS_AFTER, isSignature: true, bytes: new Uint8Array(64) };
  storage.append([1, 2, 3].map((seqno) => ({ ...entry, seqno })));
  storage.commit(3);
  await storage.flush();
  const own = new OwnFiles(
    { path, ledgerPath, snapshotsPath, disk: nodeDisk, environment: systemEnvironment },
    storage,
  );
  await own.check();
  for (const { path } of storage.filesAfter(0).slice(0, 2)) rmSync(path);
  await storage.forgetArchived();
  expect(storage.firstSeqno).toBe(3);
  return { own, addSnapshot: (at) => writeFileSync(join(snapshotsPath, `snapshot_${at}_${at + 1}.committed`), "") };
}

test("a removed chunk is missed also if the ledger has taken it for an archived one", async () => {
  const { own, addSnapshot } = await withoutTwoChunks();
  addSnapshot(1);
  await expect(own.check()).rejects.toThrow("ledger_*-2.committed was removed");
});

test("chunks may leave once a snapshot covers them", async () => {
  const { own, addSnapshot } = await withoutTwoChunks();
  addSnapshot(2);
  await expect(own.check()).resolves.toBeUndefined();
});
