import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { OwnFiles } from "./own-files.js";

test("a removed chunk is missed also if the ledger has taken it for an archived one", async () => {
  const path = mkdtempSync(join(tmpdir(), "sealane-own-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const ledgerPath = join(path, "ledger");
  mkdirSync(ledgerPath);
  const files = ["ledger_1-14.committed", "ledger_15"].map((name) => ({ path: join(ledgerPath, name), bytes: 0 }));
  for (const file of files) writeFileSync(file.path, "");
  const ledger = { firstSeqno: 1, filesAfter: (at) => files.slice(at < 14 ? 0 : -1) };
  const dataDir = { path, ledgerPath, snapshotsPath: join(path, "snapshots"), disk: { list: readdir } };
  const own = new OwnFiles(dataDir, ledger);

  rmSync(files.shift().path);
  ledger.firstSeqno = 15;
  await expect(own.check()).rejects.toThrow(/ledger_1-14.committed was removed/);
});
