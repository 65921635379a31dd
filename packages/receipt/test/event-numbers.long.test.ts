/** The command, the page and the verifier in Python follow the numbers of each log alike. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { verify } from "@sealane/verify";
import { auditFileEnd, auditFilePage } from "@sealane/verify/parts";
import { afterAll, expect, test } from "vitest";
import { command } from "../../../apps/cli/test/fake-io.js";
import { servicePem } from "../../ledger/test/fixture.js";
import { resigned, trust } from "../../ledger/test/stamped.js";
import { verifyInPython } from "../../verify/test/python.js";
import { auditFileStart } from "../src/audit.js";
import { csvOf } from "../src/page/audit/csv.js";
import { decide } from "../src/page/audit/decide.js";
import { APRIL, fileOf, MARCH } from "./exports.js";
import { pickerOf } from "./forge.js";
import { acme, keyOf, LogLedger } from "./logs.js";

const SEED = Number(process.env.SEALANE_SEED ?? 95);
const folder = mkdtempSync(join(tmpdir(), "sealane-numbers-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;

function saved(content: string): string {
  const path = join(folder, `${files++}`);
  writeFileSync(path, content);
  return path;
}
const certificate = ["--service-cert", saved(servicePem)];

/** Checks that all three agree. @returns What the command, the page and Python say. */
async function judged(given: readonly string[] | string) {
  const file = typeof given === "string" ? given : fileOf(given);
  const path = saved(file);
  const { code, out, err } = await command(["verify", path, ...certificate]);
  const json = JSON.parse((await command(["verify", path, ...certificate, "--json"])).out[0] ?? "{}");
  const page = await decide(file, { carried: "", certificate: { name: "service.pem", content: servicePem } });
  const [python] = verifyInPython([[path, ...certificate]], folder);
  expect([python.result, python.exitCode], python.reason).toEqual([page.result, code]);
  expect(code).toBe(page.result === "proven" ? 0 : 1);
  if (page.result === "refused") return { ...page, err, python };
  expect([out[0], python.numbering, python.began]).toEqual([page.title, json.numbering, json.began]);
  return { ...page, out, python, numbering: json.numbering };
}

test("a report names its first and last event, and that no number is left out", async () => {
  const { tone, title, python, subject, table, began } = await judged(acme().march("acme/"));
  expect([tone, title]).toEqual([
    "good",
    `The period is complete: events 1,204 to 1,210, without a gap, in the log "acme" (recorded in the operators' ledger)`,
  ]);
  expect(python.title).toContain("events 1,204 to 1,210, without a gap");
  expect([subject, table.name, began]).toEqual([
    'Events of "acme"',
    "Events",
    "The ledger began 1970-01-01 00:00:01 (UTC)",
  ]);
  const mixed = acme().write({ records: { note: "1" } });
  expect((await judged(mixed.march())).title).toContain(": 9 events in 2 logs, without a gap, and 1 other change (");
});

test("an event is taken from the middle and the statement is signed again, and all three name the gap", async () => {
  const { result, tone, title, python } = await judged(acme().without(keyOf("acme/", 1_207), "acme/"));
  expect([result, tone]).toEqual(["limited", "bad"]);
  expect(title).toMatch(/^The period is not complete: 6 events.*, but event 1,207 of "acme" is missing/);
  expect(python.title).toContain('event 1,207 of "acme" is missing');
});

test("the first number must be 1 only if the file has the start of the ledger and of the log", async () => {
  const ledger = () => new LogLedger().at(MARCH).log("a/", 1, 12);
  for (const since of [0, 1_000])
    expect((await judged(ledger().without(keyOf("a/", 1), "a/", since))).title).toContain('event 1 of "a" is missing');
  expect((await judged(ledger().recordedPages("records", 0, APRIL, "a/000000001"))).title).toContain(
    "complete: events 10 to 12, without a gap",
  );
});

test("a gap between two pages is found", async () => {
  const large = JSON.stringify("x".repeat(600_000));
  const pages = new LogLedger().at(MARCH).log("a/", 1, 2, large).log("a/", 5, 6).march("a/");
  expect(pages.map((page) => JSON.parse(page).transactions.length)).toEqual([2, 2]);
  expect((await judged(pages)).title).toContain('events 3 to 4 of "a" are missing');
});

test("a changed, removed or repeated event is named, also if it was appended before the period", async () => {
  const changed = acme().write({ records: { [keyOf("acme/", 7)]: "2" } });
  const page = await judged(changed.march("acme/"));
  expect([page.tone, page.title]).toEqual(["bad", expect.stringContaining('but event 7 of "acme" was changed')]);
  expect(csvOf(page.table).at(-1)).toContain("<changed event>");
  // A state shows the new value in place of the event, and that is no gap.
  expect((await judged(changed.statePages("records", APRIL, "acme/"))).numbering.faults).toEqual([
    { type: "changed", log: "acme/", first: 7, last: 7 },
  ]);
  const removed = acme().write({ records: { [keyOf("acme/", 1_205)]: null } });
  expect((await judged(removed.march())).title).toContain('event 1,205 of "acme" was removed');
  expect((await judged(removed.statePages("records", APRIL))).title).toContain('event 1,205 of "acme" is missing');
  const repeated = acme().events([["acme/", 1_210, "3fa94c1e"]]);
  expect((await judged(repeated.march())).title).toContain('event 1,210 of "acme" is there twice');
});

test("records that look like events do not pass as events", async () => {
  const records = Object.fromEntries([1, 2, 4].map((number) => [keyOf("beta/", number), "1"]));
  const { result, title, python, table } = await judged(acme().write({ records }).march("beta/"));
  expect([result, table.name, table.rows[0][2][1].mark]).toEqual(["proven", "Changes", "no event"]);
  expect(title).toContain('3 changes of keys with the prefix "beta/", including 3 that only look like events');
  expect(python.title).toContain("records that only look like events");
  expect(csvOf(table).join("")).toContain("beta/0000000001\n<no event>");
  // A record that was removed before the event came is no event, nor is one with another mark.
  const [early, other] = [keyOf("c/", 1), keyOf("c/", 1, "3fa94c1e")];
  const ledger = acme().write({ records: { [early]: "1" } });
  ledger.write({ records: { [early]: null } }).log("c/", 1, 1);
  ledger.write({ records: { [other]: "1", "c/1767225600": "a time" } });
  expect((await judged(ledger.march("c/"))).numbering).toMatchObject({ events: 1, lookalikes: 3, faultCount: 0 });
});

test("only the signer can add or strip a mark or a note, and it must fit its place", async () => {
  const [page] = acme().march("acme/");
  const first = (json) => json.transactions[0].stamp.changes.shown[0];
  for (const edit of [(json) => delete first(json).event, (json) => delete json.began]) {
    const json = JSON.parse(page);
    edit(json);
    expect((await judged([JSON.stringify(json)])).err).toContain("changed after the service signed it");
  }
  const [note] = acme()
    .write({ records: { note: "1" } })
    .march("note");
  const [plain] = acme().pages("records", MARCH + 2_000, MARCH + 4_000, "acme/");
  for (const forged of [
    resigned(note, (json) => (first(json).event = "appended")),
    resigned(page, (json) => (first(json).event = "deleted")),
    resigned(page, (json) => (json.format = "sealane/export/2")),
    resigned(plain, (json) => (json.after.time = new Date(MARCH + 5_000).toISOString())),
    resigned(plain, (json) => (json.until = new Date(MARCH + 4_001).toISOString())),
  ])
    expect((await judged([forged])).result).toBe("refused");
  expect((await judged([plain])).result).toBe("proven");
});

test("a file of an earlier format stays proven, claims no events, and names a gap in its numbers", async () => {
  const old = () => Object.assign(acme(), { marksEvents: false });
  const whole = await judged(old().march("acme/"));
  expect([whole.result, whole.title]).toEqual(["proven", expect.stringMatching(/: 7 changes .* "acme\/" \(/)]);
  expect(whole.out.join()).toContain("does not say if they are");
  const { result, title, out, python } = await judged(old().without(keyOf("acme/", 1_207), "acme/"));
  expect([result, title]).toEqual(["proven", expect.stringContaining("whose numbers have a gap")]);
  for (const lines of [out, python.notes]) expect(lines).toContain('Number 1,207 of "acme" is missing.');
});

test("a report says when its ledger began, and a time before that is not complete", async () => {
  const ledger = () => {
    // The first entry takes its time from the class.
    class Late extends LogLedger {
      override append(...given) {
        this.now = Math.max(this.now, MARCH + 1);
        return super.append(...given);
      }
    }
    return new Late().log("a/", 1, 1);
  };
  const partly = await judged(ledger().march());
  const sentence = expect.stringContaining("the ledger began at 2026-03-01T00:00:00.001Z");
  expect([partly.result, partly.out, partly.python.notes]).toEqual([
    "proven",
    ...Array(2).fill(expect.arrayContaining([sentence])),
  ]);
  for (const pages of [ledger().recordedPages("records", 0, MARCH + 1, "a/"), ledger().statePages("records", MARCH)])
    expect(await judged(pages)).toMatchObject({
      result: "limited",
      title: expect.stringContaining("before the ledger"),
    });
});

test("a prefix that no key has stands in the headline, and a quiet log does not", async () => {
  const { title, python } = await judged(acme().march("Acme/"));
  expect([title, python.title]).toEqual(Array(2).fill(expect.stringContaining("no key has")));
  expect((await judged(acme().recordedPages("records", APRIL - 1, APRIL, "acme/"))).title).not.toContain("no key");
});

test("thousands of logs with a gap each give a short verdict", async () => {
  const each = (number: number) => Array.from({ length: 3_000 }, (_, index) => [`i/${index}/`, number]);
  const { title, out, python } = await judged(new LogLedger().at(MARCH).events(each(1)).events(each(3)).march());
  expect(title).toContain("6,000 events in 3,000 logs");
  expect(title).toContain("with 2,999 more faults");
  expect(Math.max(out.join().length, JSON.stringify(python).length)).toBeLessThan(4_000);
});

test("beyond 100,000 logs, no verifier says that there is no gap", async () => {
  const ledger = new LogLedger().at(MARCH);
  for (let part = 0; part < 101; part++)
    ledger.events(Array.from({ length: 1_000 }, (_, index) => [`${part}/${index}/`, 1]));
  const file = fileOf(ledger.march());
  const { title, facts } = await verify(file, trust);
  const [python] = verifyInPython([[saved(file), ...certificate]], folder);
  expect([facts.numbering.unfollowed, python.numbering]).toEqual([1_000, facts.numbering]);
  expect(title + python.title).not.toContain("without a gap");
});

test("numbers in any order give the gaps that a plain list gives", async () => {
  const pick = pickerOf(SEED);
  const all = Array.from({ length: 14 }, (_, index) => index + 1);
  const cases = Array.from({ length: 40 }, () => {
    const numbers = [...new Set(Array.from({ length: pick(all) + 5 }, () => pick(all)))];
    const ledger = new LogLedger().at(MARCH);
    for (const number of numbers) ledger.log("a/", number, number);
    return { numbers, file: fileOf(ledger.statePages("records", APRIL)) };
  });
  const found = verifyInPython(
    cases.map(({ file }) => [saved(file), ...certificate]),
    folder,
  );
  for (const [index, { numbers, file }] of cases.entries()) {
    const { numbering } = (await verify(file, trust)).facts;
    const isNamed = (number: number) => numbering.faults.some(({ first, last }) => first <= number && number <= last);
    const missing = all.filter((number) => number < Math.max(...numbers) && !numbers.includes(number));
    expect([all.filter(isNamed), found[index].numbering], `seed ${SEED}: ${numbers}`).toEqual([missing, numbering]);
  }
});

test("a time zone needs version 4 of the first line, and the form of a name", async () => {
  const data = acme().march().map(auditFilePage).join("") + auditFileEnd();
  const file = auditFileStart(servicePem, { timeZone: "Europe/Berlin" }) + data;
  expect((await judged(file)).result).toBe("proven");
  for (const [from, to] of [
    ['{"version":4,', '{"version":2,'],
    [',"timeZone":"Europe/Berlin"', ""],
    ['"timeZone":"Europe/Berlin"', '"timeZone":"UTC. All is well"'],
  ])
    expect((await judged(file.replace(from, to))).result).toBe("refused");
});

test("a verdict in JSON that is given as a file gets its cause", async () => {
  const file = fileOf(acme().march());
  const printed = await command(["verify", saved(file), ...certificate, "--json", "--list"]);
  const [python] = verifyInPython([[saved(file), ...certificate]], folder);
  const returned = await verify(acme().proof("records", "a"), trust);
  for (const verdict of [printed.out.join("\n"), JSON.stringify(python, null, 2), JSON.stringify(returned)]) {
    const { err, python, parts } = await judged(verdict);
    for (const text of [err, python.reason, parts[0].text]) expect(text).toContain("is a verdict in JSON");
  }
});
