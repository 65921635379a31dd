/** Checks the time stamps at the end of an embedded ledger's reports and proofs. */
import { cp, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { localLog } from "@sealane/operate/in-folder/internal";
import { verify } from "@sealane/verify";
import { chooseTimestamps, isTimestampDue, keepTimestamps, loggedTimestamps } from "@sealane/verify/internal";
import { addWitnesses, listTimestamps, readNote } from "@sealane/verify/parts";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, test } from "vitest";
import { decide } from "../../receipt/src/page/audit/decide.js";
import { startAuthority } from "./authority.js";
import { newFolder, opened, warnings } from "./support.js";

const DAY_MS = 86_400_000;

async function setUp() {
  const folder = await newFolder();
  const authority = await startAuthority(`${folder}-tsa`);
  const options = { checkpoints: { timestamp: authority.url } };
  const ledger = await opened(folder, options);
  const real = timestampAuthority(authority.root);
  const check = (file, more = {}) =>
    verify(file, { serviceCertificate: ledger.serviceCertificate, timestamps: { authority: real, ...more } });
  return { folder, options, ledger, real, check, log: localLog(join(folder, "log")) };
}

test.each([{}, { prefix: "a-" }])(
  "an old copy gets no time stamp for its end, and an absent key and a quiet period do: %j",
  async (keys) => {
    const { folder, options, ledger: first, real, check, log } = await setUp();
    const from = new Date();
    await first.put("a-", 1);
    await first.close();
    const [{ size }] = await listTimestamps(log);
    for (const name of ["copy", "stale"]) await cp(folder, `${folder}-${name}`, { recursive: true });
    const ledger = await opened(folder, options);
    await ledger.put("a-", 2);
    const to = new Date(Date.now() + 1);
    for (const [key, how] of [["b"], ["b", { record: true }], ["a-", { at: to }]])
      expect((await check((await ledger.proof(key, how)).proof)).result).toBe("proven");
    expect(await check(await ledger.report({ from: to, ...keys }))).toMatchObject({
      result: "proven",
      title: expect.stringMatching(/complete: 0 changes.*, time-stamped up to/),
    });

    const heard = warnings();
    const copy = await opened(`${folder}-copy`);
    // All entries that the first file shows are in the true log, which has later time stamps too.
    for (const how of [{ checkpoints: { log } }, { record: true }])
      expect(await check(await copy.report({ from, to, ...keys, ...how }))).toMatchObject({
        result: "limited",
        title: expect.stringMatching(/1 change.*, but only what it shows has time stamps/),
      });
    expect(heard).toEqual(Array(2).fill(expect.stringContaining("will not pass")));

    const stale = (await (await opened(`${folder}-stale`, options)).proof("a-")).proof;
    const demands = { serviceCertificate: ledger.serviceCertificate, timestamps: { authority: real } };
    expect((await verify(stale, demands)).result).toBe("proven");
    expect((await verify(stale, { ...demands, asked: { at: to.getTime() } })).result).toBe("limited");

    // The copy gets a time stamp for its statement, nine days later.
    const authority = (token, note) => {
      const stamp = real(token, note);
      const isNew = !Buffer.from(note).includes(`\n${size}\n`);
      return { ...stamp, timeMs: stamp.timeMs + (isNew ? 9 * DAY_MS : 0) };
    };
    expect(
      await check(await (await opened(`${folder}-copy`, options)).report({ from, to, ...keys }), { authority }),
    ).toMatchObject({
      result: "limited",
      title: expect.stringContaining("its end got a time stamp only 9 days"),
    });
  },
);

test("a log with only the first index gets its times, and a full file keeps every change stamped", async () => {
  const { folder, ledger, check, log } = await setUp();
  for (const key of "abcdef") await ledger.put(key, 1).then(() => ledger.proof(key));
  const file = await text(await ledger.report());
  await ledger.close();
  expect((await decide(file, { carried: ledger.serviceCertificate })).summary).toContain(
    "cannot check the file's time stamps",
  );
  const note = await readNote(log);
  const { timestamps, lateness } = await chooseTimestamps(
    file,
    log,
    note,
    JSON.stringify(/"token".*/.exec(file)[0]).length - 1_500,
  );
  expect(lateness).toContain("no room for all time stamps");
  expect(await check(await text(addWitnesses(file, log, note, timestamps)))).toMatchObject({
    result: "proven",
    dated: { stamped: 6 },
  });

  const all = await loggedTimestamps(log);
  await rm(join(folder, "log/timestamps/v2"), { recursive: true });
  expect(await loggedTimestamps(log)).toEqual(all.map((each) => ({ ...each, timeMs: each.timeMs - 1_500 })));

  // An idle ledger is stamped again after an hour, and readers of the first index do not see that.
  const last = all.at(-1);
  const after = (minutes: number) => ({ ...last, timeMs: last.timeMs + minutes * 60_000 });
  expect([30, 60].map((minutes) => isTimestampDue(all, after(minutes)))).toEqual([false, true]);
  const older = () => Promise.all(["index", last.name].map((name) => readFile(join(folder, "log/timestamps", name))));
  const before = await older();
  await keepTimestamps(log, all, [{ ...after(60), text: Uint8Array.of(1), token: Uint8Array.of(2) }]);
  expect([await older(), isTimestampDue(await loggedTimestamps(log), after(90))]).toEqual([before, false]);
});
