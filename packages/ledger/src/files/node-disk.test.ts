import { type FileHandle, mkdtemp, open, readdir, rm, unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { nodeDisk } from "./node-disk.js";
import { writeAtomically } from "./whole-file.js";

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

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "sealane-disk-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

/** @returns for each full sync of a file, the names that its folder had then. */
async function watchSyncs(folder: string, directoryError?: string): Promise<string[]> {
  const handle = await open(import.meta.filename);
  await handle.close();
  const seen = [];
  const spy = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "sync").mockImplementation(async function () {
    if (!(await this.stat()).isDirectory()) seen.push((await readdir(folder)).join());
    else if (directoryError) throw Object.assign(new Error(directoryError), { code: directoryError });
  });
  onTestFinished(() => spy.mockRestore());
  return seen;
}

test("on Windows, a file is synced again under its new name", async () => {
  const folder = await newFolder();
  const synced = await watchSyncs(folder);
  const { platform } = process;
  Object.defineProperty(process, "platform", { value: "win32" });
  await writeAtomically(join(folder, "state.json"), "{}").finally(() =>
    Object.defineProperty(process, "platform", { value: platform }),
  );
  expect(synced).toEqual(["state.json"]);
});

test("a directory whose sync fails is an error", async () => {
  const folder = await newFolder();
  await watchSyncs(folder, "EIO");
  await expect(nodeDisk.syncDirectory(folder)).rejects.toMatchObject({ code: "EIO" });
});

test("a file system that syncs no directory causes one warning, and its files are synced instead", async () => {
  const folder = await newFolder();
  const synced = await watchSyncs(join(folder, "new"), "EINVAL");
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warning.mockRestore());
  // The module remembers such a file system, so this test takes a copy of its own.
  const { nodeDisk: disk } = await import("./node-disk.js?copy");
  await disk.makeDirectory(join(folder, "new"));
  await writeAtomically(join(folder, "new", "state.json"), "{}", { disk });
  expect(warning.mock.calls).toEqual([[expect.stringContaining("cannot sync a directory"), "Sealane"]]);
  expect(synced).toEqual(["state.json"]);
});
