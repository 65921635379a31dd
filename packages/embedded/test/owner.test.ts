/** A process must not leave files that the owner of a folder cannot write. */
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { noteBackup } from "@sealane/node";
import { openPublisher } from "@sealane/operate";
import { expect, onTestFinished, test, vi } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

const OWNER = 4242;

/** Only root could give a file away. So `lstat` shows the files with `names` as `shown` says. */
async function foreignFolder() {
  const folder = await newFolder();
  await (await open(folder)).close();
  const files = { names: /node\.private\.json$/, shown: { uid: OWNER, gid: OWNER, mode: 0o100600 } };
  const [{ lstat, lchown }, { geteuid }] = [fs, process];
  fs.lstat = async (path, ...rest) => Object.assign(await lstat(path, ...rest), files.names.test(path) && files.shown);
  fs.lchown = vi.fn(async () => {});
  process.geteuid = () => OWNER + 1;
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(fs, { lstat, lchown });
    process.geteuid = geteuid;
    syncBuiltinESMExports();
  });
  return { folder, files };
}

test("nobody takes the folder of another user, and a backup gives its note to that user", async () => {
  const { folder } = await foreignFolder();
  const before = await fs.readdir(folder, { recursive: true });
  const refusal = /belongs to the user 4242.*sudo -u/;
  await expect(open(folder)).rejects.toThrow(refusal);
  await expect(open(folder, { visit: true, create: false })).rejects.toThrow(refusal);
  for (const [to, stateDir] of [
    [join(folder, "log"), `${folder}-publisher`],
    [`${folder}-log`, join(folder, "publisher")],
  ])
    await expect(openPublisher({ ledger: folder, to, stateDir, origin: "example.com/log" })).rejects.toThrow(refusal);
  expect(await fs.readdir(folder, { recursive: true })).toEqual(before);
  await noteBackup(folder, 1);
  expect(fs.lchown).toHaveBeenCalledWith(join(folder, "backed-up"), OWNER, OWNER);
});

test("a folder that root owns, that is shared, or that shows one owner for all files stays open", async () => {
  const { folder, files } = await foreignFolder();
  const { shown } = files;
  for (const other of [{ shown: { uid: 0 } }, { shown: { ...shown, mode: 0o100660 } }, { shown, names: /./ }]) {
    Object.assign(files, other);
    await (await open(folder)).close();
  }
  expect((await fs.readdir(folder)).filter((name) => name.startsWith("part-"))).toEqual([]);
});
