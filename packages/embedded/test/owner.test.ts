/** A process must not leave files that the owner of a folder cannot write. */
import * as fs from "node:fs/promises";
import { join } from "node:path";
import { noteBackup } from "@sealane/node";
import { openPublisher } from "@sealane/operate";
import { expect, onTestFinished, test, vi } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

const OWNER = 4242;

/** Only root could give a file away. So `lstat` shows the key with another owner. */
const key = vi.hoisted(() => ({ shown: undefined, names: /node\.private\.json$/ }));
vi.mock("node:fs/promises", async (original) => {
  const real = await original();
  const lstat = async (path, ...rest) =>
    Object.assign(await real.lstat(path, ...rest), key.names.test(path) && key.shown);
  return { ...real, lstat, lchown: vi.fn(async () => {}) };
});

async function folderOf(shown) {
  const folder = await newFolder();
  await (await open(folder)).close();
  key.shown = { gid: OWNER, ...shown };
  // Windows has no such function.
  const { geteuid } = process;
  process.geteuid = () => OWNER + 1;
  onTestFinished(() => {
    key.shown = undefined;
    process.geteuid = geteuid;
  });
  return folder;
}

test("nobody takes the folder of another user, and a backup gives its note to that user", async () => {
  const folder = await folderOf({ uid: OWNER, mode: 0o100600 });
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
  const folder = await folderOf({ uid: 0, mode: 0o100600 });
  await (await open(folder)).close();
  key.shown = { uid: OWNER, mode: 0o100660 };
  await (await open(folder)).close();

  key.shown = { uid: OWNER, mode: 0o100600 };
  const { names } = key;
  key.names = /./;
  onTestFinished(() => void (key.names = names));
  await (await open(folder)).close();
  expect((await fs.readdir(folder)).filter((name) => name.startsWith("part-"))).toEqual([]);
});
