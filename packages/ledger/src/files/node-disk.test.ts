import { mkdtemp, rm, unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { nodeDisk } from "./node-disk.js";

// Linux counts the links of a removed file as Windows does. Wine does not.
test("on Windows, a write to a removed chunk does not become durable", async () => {
  const folder = await mkdtemp(join(tmpdir(), "sealane-disk-"));
  const { platform } = process;
  Object.defineProperty(process, "platform", { value: "win32" });
  const file = await nodeDisk
    .open(join(folder, "ledger_1"), "create", true)
    .finally(() => Object.defineProperty(process, "platform", { value: platform }));
  onTestFinished(() => file.close().then(() => rm(folder, { recursive: true })));

  await file.write([Uint8Array.of(1)], 0);
  await file.sync();
  await unlink(join(folder, "ledger_1"));
  await file.write([Uint8Array.of(2)], 1);
  await expect(file.sync()).rejects.toThrow("ledger_1 was removed while it was open");
});
