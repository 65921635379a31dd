import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fromUtf8 } from "@sealane/wire";
import { describe, expect, onTestFinished, test } from "vitest";
import { confinedDisk } from "./confined-disk.js";
import { withFile } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { writeAtomically } from "./whole-file.js";

const { O_CREAT, O_TRUNC, O_WRONLY } = fs.constants;

function world() {
  const all = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "sealane-confined-")));
  onTestFinished(() => fs.rmSync(all, { recursive: true }));
  const [root, outside] = [join(all, "root"), join(all, "root-outside")];
  for (const folder of [root, outside]) fs.mkdirSync(folder);
  fs.writeFileSync(join(outside, "file"), "secret");
  const disk = confinedDisk(root);
  const read = (path: string) => withFile(disk, path, async (file) => fromUtf8(await file.read(0, 100)));
  const expectUntouched = () => {
    expect(fs.readdirSync(outside)).toEqual(["file"]);
    expect(fs.readFileSync(join(outside, "file"), "utf8")).toBe("secret");
  };
  return { all, root, outside, disk, read, expectUntouched };
}

describe.skipIf(process.platform === "win32")("a confined disk", () => {
  test("works as the local disk does, and makes its root", async () => {
    const root = join(world().all, "new", "root");
    const disk = confinedDisk(root);
    const [folder, file] = [join(root, "a", "b"), join(root, "a", "b", "file")];
    await disk.makeDirectory(folder);
    await writeAtomically(file, "text", { disk, mode: 0o600 });
    expect([fs.readFileSync(file, "utf8"), (await disk.status(file)).mode & 0o777]).toEqual(["text", 0o600]);
    expect(await disk.locate(file)).toEqual(await nodeDisk.locate(file));
    await disk.rename(file, join(root, "moved"));
    expect([await disk.list(root, true), await disk.list(folder)]).toEqual([["moved"], []]);
    await disk.remove(join(root, "moved"));
    await expect(disk.open(file, "read")).rejects.toMatchObject({ code: "ENOENT" });
    await expect(disk.open(file, "read")).rejects.toThrow(file);
  });

  test.each([
    ["a link", "is a symbolic link", (path, target) => fs.symlinkSync(target, path)],
    ["a link to no file", "is a symbolic link", (path, target) => fs.symlinkSync(`${target}.new`, path)],
    ["a hard link", "is a hard link", (path, target) => fs.linkSync(target, path)],
    ["a pipe", "is not a regular file", (path) => execFileSync("mkfifo", [path])],
    ["a folder", "is not a regular file", (path) => fs.mkdirSync(path)],
  ])("does not open %s", async (_, why, plant) => {
    const { root, outside, disk, expectUntouched } = world();
    const path = join(root, "file");
    plant(path, join(outside, "file"));
    for (const mode of ["read", "write"] as const)
      await expect(disk.open(path, mode)).rejects.toThrow(`${path} ${why}`);
    await expect(disk.openHandle(path, O_WRONLY | O_CREAT | O_TRUNC)).rejects.toThrow(why);
    await expect(disk.open(path, "create")).rejects.toMatchObject({ code: "EEXIST" });
    expectUntouched();
  });

  test.each(["a linked folder", "a linked root", "two dots", "a neighbour"])("does not leave by %s", async (way) => {
    const { root, outside, disk, expectUntouched } = world();
    fs.writeFileSync(join(root, "own"), "");
    fs.symlinkSync(outside, join(root, "link"));
    if (way === "a linked root") {
      fs.rmSync(root, { recursive: true });
      fs.symlinkSync(outside, root);
    }
    const ways = {
      "a linked folder": join(root, "link"),
      "a linked root": root,
      "two dots": `${root}/../root-outside`,
    };
    const folder = ways[way] ?? outside;
    const calls = [
      disk.list(folder),
      disk.syncDirectory(folder),
      disk.makeDirectory(`${folder}/new`),
      disk.status(`${folder}/file`),
      disk.open(`${folder}/file`, "read"),
      disk.open(`${folder}/new`, "create"),
      disk.remove(`${folder}/file`),
      disk.rename(`${folder}/file`, join(root, "taken")),
      disk.rename(join(root, "own"), `${folder}/file`),
    ];
    expect((await Promise.allSettled(calls)).map(({ reason }) => reason?.code)).toEqual(calls.map(() => "EPERM"));
    expectUntouched();
  });

  test.runIf(process.platform === "linux")("reads nothing outside while another process swaps a folder", async () => {
    const { root, outside, read } = world();
    fs.mkdirSync(join(root, "real"));
    fs.writeFileSync(join(root, "real", "file"), "own");
    fs.symlinkSync(outside, join(root, "link"));
    const swap = `for (console.log(); ; ) for (const name of ["real", "link"]) {
      fs.renameSync(name, "folder"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.05);
      fs.renameSync("folder", name); }`;
    const enemy = spawn(process.execPath, ["-e", swap], { cwd: root });
    try {
      await once(enemy.stdout, "data");
      const seen = new Set();
      for (let tries = 0; tries < 200 || !seen.has("own") || !seen.has("EPERM"); tries++)
        seen.add(await read(join(root, "folder", "file")).catch(({ code }) => code));
      expect(seen).not.toContain("secret");
    } finally {
      enemy.kill("SIGKILL");
      await once(enemy, "exit");
    }
  });
});
