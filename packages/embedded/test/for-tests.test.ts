/** What the tests of a user need: a temporary ledger, a clock, and their fake timers. */
import { existsSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { verify } from "@sealane/verify";
import { expect, onTestFinished, test, vi } from "vitest";
import { open, openTemporary } from "../src/index.js";
import { all, newFolder, opened } from "./support.js";

async function timeOf(ledger, key) {
  const proofs = await Promise.all((await all(ledger.history(key))).map(({ txId }) => ledger.proof(key, { at: txId })));
  return proofs.map(({ facts }) => new Date(facts.change.time).toISOString());
}

test("a temporary ledger gives real proofs, has no slow key, and leaves nothing", async () => {
  const place = await newFolder();
  await mkdir(place);
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, place);
  onTestFinished(() => void vi.unstubAllEnvs());
  const [ledger, other] = [await openTemporary({ as: "ada" }), await openTemporary()];
  await ledger.put("a", 1);
  await expect(other.get("a")).rejects.toMatchObject({ code: "not-found" });
  const { proof } = await ledger.proof("a");
  expect((await verify(proof, { serviceCertificate: ledger.serviceCertificate })).result).toBe("proven");
  expect((await verify(proof, { serviceCertificate: other.serviceCertificate })).result).not.toBe("proven");
  const [first] = await readdir(place);
  expect(existsSync(join(place, first, "member0.encryption.private.pem"))).toBe(false);
  await Promise.all([ledger.close(), other.close()]);
  for (const mistake of ["./ledger", { create: false }, { clock: 5 }, { clock: () => "soon" }, { clock() {} }])
    await expect(openTemporary(mistake)).rejects.toThrow(TypeError);
  expect(await readdir(place)).toEqual([]);
});

test("each change gets the time of the clock, which may jump by years and stand still", async () => {
  const folder = await newFolder();
  let now = new Date("2019-01-31T23:59:59.999Z");
  const times = [now.toISOString(), "2019-02-01T00:00:00.000Z", "2019-02-01T00:00:00.000Z", "2049-06-01T00:00:00.000Z"];
  for (const part of [times.slice(0, 2), times.slice(2)]) {
    const ledger = await opened(folder, { clock: () => now });
    for (const time of part) {
      now = new Date(time);
      await ledger.put("a", Math.random());
    }
    await ledger.close();
  }
  const ledger = await opened(folder, { clock: () => now.getTime() });
  expect(await timeOf(ledger, "a")).toEqual(times);
  const january = await ledger.proof("a", { at: new Date("2019-01-31T23:59:59.999Z") });
  expect(new Date(january.facts.change.time).toISOString()).toBe(times[0]);
  await ledger.proof("a", { at: runInNewContext(`new Date(${now.getTime()})`) });
  await expect(ledger.proof("a", { at: new Date(now.getTime() + 2) })).rejects.toThrow("is in the future");
});

test("a recorded report that waits for a standing clock names that reason", async () => {
  const ledger = await opened(await newFolder(), { clock: () => Date.UTC(2020, 5) });
  await ledger.put("a", 1);
  const report = ledger.report({ record: true, timeoutMs: 500 });
  await expect(report).rejects.toThrow('until "clock" has passed its end');
});

test("a clock that is behind the ledger causes a warning", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const folder = await newFolder();
  await (await open(folder)).close();
  let now = Date.UTC(2020, 5);
  const ledger = await opened(folder, { clock: () => now });
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("shows 2020-06-01"), "Sealane");
  now = Date.UTC(2020, 4);
  await ledger.put("a", 1);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining("shows 2020-05-01"), "Sealane");
  expect(warn).toHaveBeenCalledTimes(2);
});

test("fake timers stop nothing, and give no time unless `clock` asks them", async () => {
  const beganMs = Date.now();
  const folder = await newFolder();
  vi.useFakeTimers({ now: new Date("2031-03-04T05:06:07Z") });
  onTestFinished(() => void vi.useRealTimers());
  const [holder, guest] = [await opened(folder, { gather: true }), await opened(folder)];
  await holder.put("a", 1);
  await holder.close();
  await guest.put("a", 2);
  const faked = await openTemporary({ clock: () => Date.now() });
  await faked.put("a", 1);
  expect(await timeOf(faked, "a")).toEqual(["2031-03-04T05:06:07.000Z"]);
  await faked.close();
  const times = (await timeOf(guest, "a")).map(Date.parse);
  await guest.close();
  vi.useRealTimers();
  for (const timeMs of times) expect(timeMs).toSatisfy((ms) => ms >= beganMs - 1_000 && ms <= Date.now() + 1_000);
});

test("a fake date that was there before the ledger's code does not stop its time", async () => {
  const beganMs = Date.now();
  vi.useFakeTimers({ now: new Date("2031-03-04T05:06:07Z") });
  onTestFinished(() => void vi.useRealTimers());
  vi.resetModules();
  const { timeOfDayMs } = await import("../../node/src/host/shared/clock.js");
  expect(timeOfDayMs() - beganMs).toSatisfy((ms) => ms >= 0 && ms < 3_600_000);
});
