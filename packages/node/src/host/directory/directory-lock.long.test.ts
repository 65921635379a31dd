import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type DirectoryLock, lockWithSocket } from "./directory-lock.js";

const MACHINE = "0123abcd";

async function temporaryDir(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "sealane-lock-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

function isLock(found: DirectoryLock | string): found is DirectoryLock {
  return typeof found === "object";
}

test("when many start at once, exactly one gets the lock", async () => {
  const dir = await temporaryDir();
  for (let round = 0; round < 20; round++) {
    const found = await Promise.all(Array.from({ length: 8 }, () => lockWithSocket(dir, MACHINE)));
    const [winner, ...more] = found.filter(isLock);
    expect(more).toEqual([]);
    expect(await readdir(dir)).toHaveLength(1);
    expect(await lockWithSocket(dir, MACHINE)).toBe("held");
    await winner?.release();
    expect(await readdir(dir)).toEqual([]);
  }
});

test("the path of the directory may be too long for a socket", async () => {
  const dir = join(await temporaryDir(), "d".repeat(120));
  await mkdir(dir);
  const first = await lockWithSocket(dir, MACHINE);
  expect(await lockWithSocket(dir, MACHINE)).toBe("held");
  if (isLock(first)) await first.release();
  expect(isLock(await lockWithSocket(dir, MACHINE))).toBe(true);
});

test("the lock of a killed process is free, even if the process is still a zombie", async () => {
  const dir = await temporaryDir();
  const path = join(dir, `lock.${MACHINE}.${"0".repeat(16)}`);
  const script = 'require("net").createServer().listen(process.argv[1], () => console.log(process.pid))';
  // The shell becomes a program that does not wait for its child, so the killed child stays a
  // zombie.
  const parent = spawn("sh", ["-c", '"$0" -e "$1" "$2" & exec sleep 3600', process.execPath, script, path], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  onTestFinished(() => void parent.kill("SIGKILL"));
  const holder = Number(String((await once(parent.stdout, "data"))[0]));
  expect(await lockWithSocket(dir, MACHINE)).toBe("held");
  process.kill(holder, "SIGKILL");
  let lock = await lockWithSocket(dir, MACHINE);
  while (!isLock(lock)) lock = await lockWithSocket(dir, MACHINE); // The process needs a moment to end.
  expect(await readdir(dir)).toHaveLength(1);
  expect(() => process.kill(holder, 0)).not.toThrow();
  await lock.release();
});
