/** Today's `open` continues the folder, the log and the time stamps of each release. */
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { ProvingClient } from "@sealane/client";
import { type Embedded, type OpenOptions, open } from "@sealane/embedded";
import { migration, recordsApp } from "@sealane/node";
import { need } from "@sealane/test-support/programs";
import { describe, expect, onTestFinished, test } from "vitest";
import { expectReleasesApart } from "../../../packages/embedded/test/processes/holding.js";
import { LINUX, openedOn } from "../../../packages/embedded/test/processes/system.js";
import { FORMATS_NEWEST } from "../../../packages/node/src/core/state/formats.js";
import { RELEASE } from "../../../packages/node/src/host/shared/release.js";
import { verify } from "../../../packages/verify/src/index.js";
import { startAuthority } from "../src/authority.js";
import { GATHERED, STAMPED, TRUSTING } from "../src/make-embedded.js";
import { hasEmbedded, hasEvents, hasLogs } from "../src/programs.js";
import type { Report } from "../src/report.js";
import { dataOf, LAST_RELEASE, libraryOf, RELEASES, temporaryDir } from "./support.js";
import { expectVerdicts, todayIn } from "./today.js";

async function openWhole(folder: string, report: Report, options: OpenOptions): Promise<Embedded<ProvingClient>> {
  const { histories, events = [] } = report.embedded ?? expect.fail('the report has no part "embedded"');
  const ledger = await open(folder, options);
  onTestFinished(() => ledger.close());
  for (const [key, history] of Object.entries(histories)) {
    const changes: unknown[] = [];
    for await (const change of ledger.history(key)) changes.push(change);
    expect(changes, key).toMatchObject(history);
  }
  const appended: unknown[] = [];
  for await (const event of events.length > 0 ? ledger.events({ limit: events.length }) : []) appended.push(event);
  expect(appended).toMatchObject(events);
  const [first, second] = await Promise.all([ledger.get("line-1"), ledger.get("line-2")]);
  expect(second).toEqual({ key: "line-2", value: { of: "line-2" }, txId: first.txId });
  await expect(ledger.get("line-3")).rejects.toMatchObject({ code: "not-found" });
  return ledger;
}

/** One sentence no longer names the primary, and a report has one more limit before its level. */
function inTodaysWords(verdict) {
  const text = JSON.stringify(verdict).replace(
    /commits to (\w+ change, its caller and its time) by the primary's/g,
    "proves $1 by the operators'",
  );
  const limit = {
    isLimit: true,
    text: "The program that wrote to the ledger has named callers. Nothing has checked those names.",
  };
  const isReport = verdict.args.includes("export.html");
  return JSON.parse(text, (name, value) => (name === "parts" && isReport ? value.toSpliced(-1, 0, limit) : value));
}

/** Its time stamps cover only the changes. So its export, which has no statement, is `limited`. */
function withEndUnstamped(verdict) {
  const [head, ...rows] = verdict.lines;
  if (head?.timestamps === undefined) return verdict;
  const open =
    head.kind === "proof"
      ? "The time stamp does not show that the key had no later change."
      : "No time stamp shows that nothing is missing. An old copy of the ledger, which lacks later changes, gives such a file too. Ask for a file with a recorded and stamped statement.";
  const parts = head.parts.flatMap((part) => {
    const text = part.text.replace("cut off the end", "dropped changes between two time stamps");
    return text === part.text
      ? part
      : [
          { isLimit: true, text: open },
          { ...part, text },
        ];
  });
  if (head.kind === "proof")
    return { ...verdict, lines: [{ ...head, parts, title: `${head.title} (only the write)` }] };
  const title = head.title.replace(/time-stamped .*/, "but only what it shows has time stamps, and its end has none");
  return { ...verdict, exitCode: 1, lines: [{ ...head, ok: false, result: "limited", parts, title }, ...rows] };
}

describe.each(RELEASES.filter(hasEmbedded))("the embedded ledger of %s", (release) => {
  test("gets the same exit code and facts for each file", async () => {
    const { dir, report } = await dataOf(release);
    await expectVerdicts(
      join(dir, "embedded"),
      report.embedded?.verdicts.map((each) => (release === "0.4.0" ? withEndUnstamped(inTodaysWords(each)) : each)),
      // The files of 0.5.0 have events, and a format that neither marks them nor dates its end.
      ({ args: [, file, flag] }) => {
        if (release !== "0.5.0" || flag !== "--list") return [];
        return ["does not say if they are", ...(file === "report.html" ? ["does not date the first entry"] : [])];
      },
    );
  });

  test("opens whole, keeps its time stamps, and gets new ones", async () => {
    need("openssl");
    const { dir, report } = await dataOf(release);
    const at = (file: string): string => join(dir, "embedded", file);
    const command = todayIn(at("."));
    const authority = await startAuthority(at("authority"));
    onTestFinished(() => authority.stop());
    const errors: Error[] = [];
    const checkpoints = { timestamp: authority.url, onError: (error: Error) => errors.push(error) };
    const ledger = await openWhole(at("ledger"), report, { as: "kim", gather: true, checkpoints });
    const prove = async (key: string) => {
      const { proof, facts } = await ledger.proof(key);
      await writeFile(at("today.json"), proof);
      await command.run("verify", "today.json", "--key", key, ...STAMPED);
      return { tokens: JSON.parse(proof).timestamps.map(({ token }) => token), change: facts.change };
    };

    const writes = await Promise.all(GATHERED.map((key) => ledger.put(`next-${key}`, "today")));
    expect(new Set(writes.map(({ txId }) => txId)).size).toBe(1);
    const [fresh, old] = [await prove("next-line-2"), await prove("line-2")];
    const [{ token }] = JSON.parse(await readFile(at("gathered.json"), "utf8")).timestamps;
    expect(old).toMatchObject({ tokens: [token], change: { caller: "ada (program's word)" } });
    expect(fresh).toMatchObject({ change: { caller: "kim (program's word)" } });
    expect(fresh.tokens).not.toContain(token);

    await ledger.close();
    expect(errors).toEqual([]);
    expect(await readFile(at("ledger/log/checkpoint"), "utf8")).toMatch(/^example\.com\/embedded\n/);
    const kept = ["single.json", "gathered.json", "export.html"].flatMap((file) => ["--contains", file]);
    await command.run("ledger", "verify", "ledger", ...TRUSTING, "--secrets", "secrets.json", ...kept);
  });

  test("can go back to that release, unless a write has changed its formats", async () => {
    const { dir, report } = await dataOf(release);
    const folder = join(dir, "embedded/ledger");
    const old = { ...LINUX, entry: await libraryOf(release) };
    await (await openWhole(folder, report, {})).close();
    const earlier = await openedOn(old, folder);
    expect(await earlier("put", "note", "earlier")).toBe("committed");
    await earlier.kill();

    const ledger = await openWhole(folder, report, { gather: true });
    const appended = await Promise.all([1, 2].map((value) => ledger.append(value, { prefix: "new/" })));
    expect(appended.map(({ key }) => key)).toEqual(["new/0000000001", "new/0000000002"]);
    expect(await ledger.call("GET /node/upgrade")).toMatchObject({ formats: FORMATS_NEWEST });
    expect((await ledger.proof("new/0000000001")).verdict.result).toBe("proven");
    await ledger.close();
    if (hasLogs(release)) await (await openedOn(old, folder)).kill();
    else await expect(openedOn(old, folder)).rejects.toThrow(`Install Sealane ${RELEASE.name} or later`);
    const again = await openWhole(folder, report, {});
    expect((await again.get("note")).value).toBe("earlier");
    expect((await again.append(3, { prefix: "new/" })).key).toBe("new/0000000003");
    await todayIn(join(dir, "embedded")).run("ledger", "verify", "ledger", ...TRUSTING, "--secrets", "secrets.json");
  });

  test("is restored whole from its backup", async () => {
    const { dir, report } = await dataOf(release);
    const restoring = ["--embedded", "--data-dir", "restored", "--secrets", "secrets.json", ...TRUSTING];
    await todayIn(join(dir, "embedded")).run("restore", "backup", ...restoring);
    const ledger = await openWhole(join(dir, "embedded/restored"), report, {});
    expect(await ledger.put("invoice", "today")).toMatchObject({ created: false });
  });

  test("makes its recovery file, continues its backup, and gets its time stamps back from there", async () => {
    const { dir, report } = await dataOf(release);
    const at = (file: string): string => join(dir, "embedded", file);
    const command = todayIn(at("."));
    const backingUp = command.run("backup", "backup", "--data-dir", "ledger");
    await (hasLogs(release) ? backingUp : expect(backingUp).rejects.toThrow("lacks the time stamps"));
    await command.run("restore", "backup", "--key", "ledger/recovery-key.pem", "--data-dir", "first");
    await openWhole(at("first"), report, {});

    await (await openWhole(at("ledger"), report, { backup: at("backup") })).close();
    await command.run("restore", "backup", "--key", "ledger/recovery-key.pem", "--data-dir", "second");
    await openWhole(at("second"), report, {});
    const [{ token }] = JSON.parse(await readFile(at("gathered.json"), "utf8")).timestamps;
    const proving = command.run("proof", "get", "line-2", "--data-dir", "second", "--out", "again.json");
    await expect(proving).rejects.toThrow(/the proof is written, but it has limits.*recovered or restored/s);
    expect(JSON.parse(await readFile(at("again.json"), "utf8")).timestamps).toMatchObject([{ token }]);
  });
});

test.each(RELEASES.filter(hasEvents))("the logs of %s keep their events, and continue", async (release) => {
  const { dir, report } = await dataOf(release);
  const ledger = await openWhole(join(dir, "embedded/ledger"), report, { as: "ada" });
  await expect(ledger.remove("acme/0000000002")).rejects.toMatchObject({ code: "forbidden" });
  expect((await ledger.append({ total: 3 }, { prefix: "acme/" })).key).toBe("acme/0000000003");
  expect((await ledger.append({ action: "logout" })).key).toBe("0000000002");
  expect((await ledger.proof("acme/0000000001")).verdict.result).toBe("proven");
});

test("events that a migration of 0.5.0 has changed are listed as they were, and are named", async () => {
  const folder = join(await temporaryDir(), "ledger");
  const program = `const { embedded: { open }, node: { recordsApp } } = await import(process.argv[1]);
    const first = await open(process.argv[2]);
    for (const total of [1, 2, 3]) await first.append({ total }, { prefix: "acme/" });
    await first.close();
    const step = (tx) => {
      tx.put("records", Buffer.from("acme/0000000001"), Buffer.from('{"total":9}'));
      tx.remove("records", Buffer.from("acme/0000000002"));
    };
    await (await open(process.argv[2], { app: { ...recordsApp, migrations: [{ name: "change", step }] } })).close();`;
  await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program, await libraryOf("0.5.0"), folder]);

  const ledger = await open(folder, { app: { ...recordsApp, migrations: [migration("change", () => {})] } });
  onTestFinished(() => ledger.close());
  const log = ledger.log("acme");
  await log.append({ total: 4 });
  const listed = [];
  for await (const { value, isChanged } of log.events()) listed.push([value.total, isChanged]);
  expect(listed).toEqual([
    [1, true],
    [2, true],
    [3, undefined],
    [4, undefined],
  ]);
  await expect(ledger.put("acme/0000000002", "again")).rejects.toMatchObject({ code: "forbidden" });
  const verdict = await verify(await log.report({ onPage() {} }), { serviceCertificate: ledger.serviceCertificate });
  expect(verdict).toMatchObject({ result: "limited", title: expect.stringMatching(/changed|removed/) });
});

test("a folder is never held by 0.4.0 and by today's release at once", async () => {
  const old = { ...LINUX, entry: await libraryOf("0.4.0") };
  await Promise.all([expectReleasesApart(old, LINUX, old), expectReleasesApart(LINUX, old, old)]);
});

test.each(["holds", "uses"])("a program of the last release that %s a folder shares it with today's", async (role) => {
  const folder = join((await dataOf(LAST_RELEASE)).dir, "embedded/ledger");
  const old = { ...LINUX, entry: await libraryOf(LAST_RELEASE) };
  const holder = await openedOn(role === "holds" ? old : LINUX, folder);
  const occupant = await readFile(join(folder, "occupant"), "utf8");
  const newcomer = await openedOn(role === "holds" ? LINUX : old, folder);
  expect(await newcomer("put", "note", "shared")).toBe("committed");
  expect(await holder("get", "note")).toBe("shared");
  expect(await readFile(join(folder, "occupant"), "utf8")).toBe(occupant);
});
