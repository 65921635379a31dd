import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Occupancy, type OccupancyTimes } from "./occupancy.js";

/** The occupant never checks by itself, and newcomers do not wait long. */
const TIMES: OccupancyTimes = { beatMs: 60_000, freshMs: 60_000, watchMs: 200, settleMs: 50 };
const ELSEWHERE = "another-boot\nanother-node\nmachine-b";

async function directory(occupant?: string) {
  const dir = await mkdtemp(join(tmpdir(), "sealane-occupancy-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const file = join(dir, "occupant");
  if (occupant !== undefined) await writeFile(file, occupant);
  return { dir, file };
}

async function begin(dir: string, times: Partial<OccupancyTimes> = {}): Promise<Occupancy> {
  const occupancy = await Occupancy.begin(dir, { ...TIMES, ...times });
  onTestFinished(() => occupancy.end());
  return occupancy;
}

const refused = (code: string) => expect.objectContaining({ name: "NodeError", code });

test("a second node on this machine is refused, and the first one continues", async () => {
  const { dir } = await directory();
  const first = await begin(dir, { freshMs: 0 });
  await expect(begin(dir)).rejects.toEqual(refused("data-dir-in-use"));
  await first.checkLately();
});

test("after a crash on this machine, the next node starts at once", async () => {
  const { dir, file } = await directory();
  const first = await begin(dir);
  const left = await readFile(file, "utf8");
  await first.end();
  expect(existsSync(file)).toBe(false);
  await writeFile(file, left);
  await begin(dir, { watchMs: 2 ** 31 - 1 }); // It would time out if it watched.
});

// Windows has neither sockets in a directory nor O_NOFOLLOW.
test.skipIf(process.platform === "win32")(
  "a live node on another machine keeps the directory and its lock",
  async () => {
    const { dir, file } = await directory(ELSEWHERE);
    // This file refuses connections, like any socket of another machine.
    const lock = join(dir, `lock.01234567.${"0".repeat(16)}`);
    await writeFile(lock, "");
    const beat = setInterval(() => void utimes(file, new Date(), new Date()), 10);
    const error = await begin(dir, { watchMs: 600_000 }).catch((cause: unknown) => cause);
    clearInterval(beat);
    expect(error).toEqual(refused("data-dir-in-use"));
    expect(String(error)).toContain("machine-b");
    expect(await readFile(file, "utf8")).toBe(ELSEWHERE);
    expect(existsSync(lock)).toBe(true);
    await begin(dir); // Nobody touches the file now.
    expect(existsSync(lock)).toBe(false);
  },
);

test("a node that loses its directory to another machine notices before it writes", async () => {
  const { dir, file } = await directory();
  const first = await begin(dir, { freshMs: 0 });
  await first.checkLately();
  await writeFile(file, ELSEWHERE);
  await expect(first.checkLately()).rejects.toEqual(refused("data-dir-taken"));
  await expect(first.checkLately()).rejects.toEqual(refused("data-dir-taken"));
  await first.end();
  expect(await readFile(file, "utf8")).toBe(ELSEWHERE);

  const second = await begin(dir, { freshMs: 0 });
  await second.checkLately();
});

test("an idle node notices that, too", async () => {
  const { dir, file } = await directory();
  const first = await begin(dir, { beatMs: 5 });
  await writeFile(file, ELSEWHERE);
  expect(await first.lost).toEqual(refused("data-dir-taken"));
});

test("when two machines replace a third one, the first to write its name gives up", async () => {
  const { dir, file } = await directory("another-boot\nanother-node\nmachine-a");
  const error = begin(dir, { settleMs: 600_000 }).catch((cause: unknown) => cause);
  while (!(await readFile(file, "utf8")).includes(`\n${hostname()}\n`)) await new Promise(setImmediate);
  await writeFile(file, ELSEWHERE);
  expect(await error).toEqual(refused("data-dir-in-use"));
  expect(await readFile(file, "utf8")).toBe(ELSEWHERE);
});

test.skipIf(process.platform === "win32")(
  "a link in place of the file is refused, and its target is neither read nor written",
  async () => {
    for (const leadsTo of ["another file", "nothing"]) {
      const { dir, file } = await directory();
      const target = join(dir, "target");
      if (leadsTo === "another file") await writeFile(target, "precious");
      await symlink(target, file);
      await expect(begin(dir), leadsTo).rejects.toMatchObject({ code: "ELOOP" });
      expect(existsSync(target) && (await readFile(target, "utf8"))).toBe(leadsTo === "nothing" ? false : "precious");
    }
  },
);
