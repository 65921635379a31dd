import { mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Disk } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { writeAtomically } from "./whole-file.js";

async function newPath(): Promise<{ dir: string; path: string }> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-whole-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return { dir, path: join(dir, "file") };
}

test("the draft is durable before it takes the name, and the name before the call returns", async () => {
  const { path } = await newPath();
  const steps: string[] = [];
  const noting = (step: string) => () => void steps.push(step);
  const disk: Disk = {
    ...nodeDisk,
    async open(...args) {
      const file = await nodeDisk.open(...args);
      return { ...file, sync: () => file.sync().then(noting("sync")) };
    },
    rename: (from, to) => nodeDisk.rename(from, to).then(noting("rename")),
    syncDirectory: (directory) => nodeDisk.syncDirectory(directory).then(noting("sync directory")),
  };
  await writeAtomically(path, ["é", Uint8Array.of(98)], { disk });
  expect(steps).toEqual(["sync", "rename", "sync directory"]);
  expect(await readFile(path, "utf8")).toBe("éb");
});

test("a write that fails leaves the old file, and no draft", async () => {
  const { dir, path } = await newPath();
  await writeAtomically(path, "old");
  function* broken(): Generator<string> {
    yield "new";
    throw new RangeError("broken");
  }
  await expect(writeAtomically(path, broken())).rejects.toThrow(RangeError);
  expect(await readFile(path, "utf8")).toBe("old");
  expect(await readdir(dir)).toEqual(["file"]);
});

// Windows has no such rights.
test.skipIf(process.platform === "win32")("a secret never goes into a draft that was there before", async () => {
  const { dir, path } = await newPath();
  await writeFile(join(dir, "public"), "public");
  await symlink(join(dir, "public"), join(dir, "part-file"));
  await writeAtomically(path, "secret", { mode: 0o600 });
  expect(await readFile(join(dir, "public"), "utf8")).toBe("public");
  expect((await stat(path)).mode & 0o777).toBe(0o600);
});

test("a shared draft is used again, and cut to its new length", async () => {
  const { dir, path } = await newPath();
  await writeFile(join(dir, "part-file"), "a longer draft");
  await writeAtomically(path, "short", { isShared: true });
  expect(await readFile(path, "utf8")).toBe("short");
});
