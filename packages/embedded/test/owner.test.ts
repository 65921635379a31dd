/** A process must not leave files that the owner of a folder cannot write. */
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { noteBackup, startNode } from "@sealane/node";
import { backUpNode, openPublisher } from "@sealane/operate";
import { expect, onTestFinished, test, vi } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

const OWNER = 4242;
const ANY_PORTS = { node: { host: "127.0.0.1", port: 0 }, api: { host: "127.0.0.1", port: 0 } };

/**
 * Only root could give a file away. So the files with `names` look as `shown` says, and the calls
 * in `denies` fail for them.
 */
async function foreignFolder(user = OWNER + 1) {
  const folder = await newFolder();
  await (await open(folder)).close();
  const files = { names: /node\.private\.json$/, shown: { uid: OWNER, gid: OWNER, mode: 0o100600 } };
  const [{ access, lchown, lstat, open: openFile, readFile, stat }, { geteuid }] = [fs, process];
  fs.lstat = async (path, ...rest) => Object.assign(await lstat(path, ...rest), files.names.test(path) && files.shown);
  fs.stat = async (path, ...rest) =>
    Object.assign(await stat(path, ...rest), files.names.test(path) && { uid: files.shown.uid });
  for (const [name, real] of Object.entries({ access, open: openFile, readFile }))
    fs[name] = async (path, ...rest) => {
      if (files.denies?.includes(name) && files.names.test(path))
        throw Object.assign(new Error("EACCES: permission denied"), { code: "EACCES" });
      return real(path, ...rest);
    };
  fs.lchown = vi.fn(async () => {});
  process.geteuid = () => user;
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(fs, { access, lchown, lstat, open: openFile, readFile, stat });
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
  expect((await fs.readdir(folder)).filter((name) => name.includes("owner"))).toEqual([]);
});

test("root does not get a shared folder", async () => {
  const { folder, files } = await foreignFolder(0);
  files.shown.mode = 0o100660;
  await expect(open(folder)).rejects.toThrow(/belongs to the user 4242.*sudo -u/);
});

test.each([
  ["ledger/ledger_1", "write", ["access"]],
  ["ledger", "write", ["access"]],
  ["snapshots", "write", ["access"]],
  ["pages.cache", "write", ["access"]],
  ["node.private.json", "read", ["access", "open"]],
  ["guests/holder.json", "read", ["access", "readFile"]],
])("if root has left %s, the error names the file, its owner and the remedy", async (name, action, denies) => {
  const { folder, files } = await foreignFolder(OWNER);
  const path = join(folder, name);
  if (/cache|holder/.test(name)) await fs.writeFile(path, "");
  Object.assign(files, { names: { test: (each) => each.replace(".copy.", ".") === path }, shown: { uid: 0 }, denies });
  const error = await open(folder).catch((error) => error);
  expect(error.message).toContain(`${path} belongs to the user 0, and the user 4242 cannot ${action} it`);
  expect(error.message).toContain(`chown -R 4242 ${folder}`);
  files.denies = [];
  await (await open(folder)).close();
});

test("`open` does not look at committed chunks", async () => {
  const { folder, files } = await foreignFolder(OWNER);
  const looks = vi.spyOn(fs, "stat");
  syncBuiltinESMExports();
  await fs.writeFile(join(folder, "ledger", "old.committed"), "");
  Object.assign(files, { names: /\.committed$/, shown: { uid: 0 }, denies: ["access"] });
  await (await open(folder)).close();
  expect(looks.mock.calls.join()).not.toContain(".committed");
});

test.each([
  ["open", async (to) => (await open(to)).close()],
  ["a node", async (dataDir) => (await startNode({ dataDir, service: { type: "new" }, ...ANY_PORTS })).stop()],
  ["a backup", (to, dataDir) => backUpNode({ dataDir, to })],
])("%s of root refuses the empty folder of the user of sudo, and warns about that of another", async (_, use) => {
  const { folder, files } = await foreignFolder(0);
  const empty = `${folder}-empty`;
  await fs.mkdir(empty);
  files.names = /-empty$/;
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => {
    warn.mockRestore();
    vi.unstubAllEnvs();
  });
  vi.stubEnv("SUDO_UID", `${OWNER}`);
  await expect(use(empty, folder)).rejects.toThrow(/belongs to the user 4242.*without sudo/);
  expect(await fs.readdir(empty)).toEqual([]);
  vi.stubEnv("SUDO_UID", `${OWNER + 1}`);
  await use(empty, folder);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/belongs to the user 4242.*chown -R/), "Sealane"]]);
});
