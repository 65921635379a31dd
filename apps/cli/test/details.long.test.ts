/** The details of events in reports of real ledgers, before the command, the page and Python. */
import { cp, readFile, writeFile } from "node:fs/promises";
import { conceal, connect, open } from "@sealane/embedded";
import { openPublisher, startWitness } from "@sealane/operate";
import { verify } from "@sealane/verify";
import { auditFilePage } from "@sealane/verify/parts";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { all, warnings } from "../../../packages/embedded/test/support.js";
import { csvOf } from "../../../packages/receipt/src/page/audit/csv.js";
import { Database, judged, partsOf } from "./details-support.js";
import { command } from "./fake-io.js";
import { newLog, PATIENTLY } from "./served-log.js";
import { newDirectory, ok } from "./service.js";

const DAY_MS = 86_400_000;
const START_MS = Date.UTC(2025, 0, 10);
/** As it stands in a file. The letters alone may occur in any base64. */
const ADA = String.raw`\"Ada\"`;

async function opened(folder: string, options = {}) {
  const ledger = await open(folder, options);
  onTestFinished(() => ledger.close().catch(() => {}));
  return ledger;
}

/** Three days of one tenant. The report ends before any notice. */
async function story() {
  const at = await newDirectory();
  const [db, heard, clock] = [new Database(), warnings(), { nowMs: START_MS }];
  const ledger = await opened(at("ledger"), { clock: () => clock.nowMs });
  const acme = ledger.log("acme");
  const digests: string[] = [];
  for (const name of ["Old", "Held", "Ada", "Grace", "Ada"]) {
    digests.push(await db.append(acme, { name, ip: "192.0.2.7" }));
    await acme.append({ action: "plain" });
    if (name === "Held") clock.nowMs += DAY_MS;
  }
  clock.nowMs += DAY_MS;
  const to = new Date(clock.nowMs);
  clock.nowMs += DAY_MS;
  const report = (options = {}) => db.report(acme, { to, ...options });
  const judge = (file: string, more = {}) => judged(at, file, ledger.serviceCertificate, more);
  async function forget(): Promise<void> {
    await db.erase(acme, [digests[2], digests[4]]);
    await acme.noteErasure({ before: new Date(START_MS + DAY_MS) }, { as: "cron" });
    db.rows.delete(digests[0]);
  }
  return { at, db, heard, clock, ledger, acme, digests, to, report, judge, forget };
}

test("each event's details are shown, erased or expired, and the earlier report still passes", async () => {
  const { report, judge, forget, heard, acme } = await story();
  const earlier = await report({ timeZone: "Europe/Berlin" });
  expect(earlier).toContain(ADA);
  await forget();
  const file = await report({ record: true });
  const { result, title, states, rows, page } = await judge(file);
  expect([result, page.tone, states]).toEqual(["proven", "good", ["expired", "shown", "erased", "shown", "erased"]]);
  expect(title).toContain("is complete: events 1 to 10, without a gap");
  expect(title).toContain("; details of 2 shown, 2 erased, 1 expired (recorded");
  expect(rows[4].details.notice).toMatchObject({ key: "acme/0000000011", caller: "dpo (program's word)" });
  expect([partsOf(file).notices.length, file.includes(ADA), heard]).toEqual([2, false, []]);
  const csv = csvOf(page.table).join("");
  expect(csv).toContain('"name: Grace\nip: 192.0.2.7"');
  expect(csv).toContain('<erased> by ""dpo"" (unverified) at 2025-01-13 00:00:00 (UTC)');
  expect(csv).toContain("for all before 2025-01-11 00:00:00 (UTC)");
  expect(csv).not.toContain("hmacSha256");
  expect(await judge(earlier)).toMatchObject({ result: "proven", details: { shown: 5 } });

  // A repeat changes nothing, and a list has no notice.
  await forget();
  expect((await judge(await report())).rows).toEqual(rows);
  await acme.append({ action: "last" });
  const newest = await all(acme.events({ newestFirst: true, limit: 2 }));
  expect(newest.map(({ key }) => key)).toEqual(["acme/0000000015", "acme/0000000010"]);
});

test("a file without details keeps its version and passes, unless the auditor demands them", async () => {
  const { report, judge, acme } = await story();
  const file = await report({ details: undefined });
  expect(file).toContain('\n{"version":1,');
  expect(await judge(file)).toMatchObject({ result: "proven", title: expect.stringContaining("of 5 not included") });
  const flags = ["--details"];
  expect(await judge(file, { flags })).toMatchObject({ result: "limited", states: Array(5).fill("missing") });
  expect((await judge(await report(), { flags })).result).toBe("proven");
  // A ledger does not vouch for the time before it began.
  const early = await acme.report({ from: new Date("2024-01-01"), to: new Date("2025-01-01") });
  expect((await judge(await new Response(early).text())).title).toContain("is from before the ledger began");
});

test("no changed text, withheld row, dropped notice or foreign notice passes as whole", async () => {
  const { at, db, report, judge, forget, ledger, digests, clock } = await story();
  const erasedText = partsOf(await report()).texts[2];
  await forget();
  const file = await report();
  const { texts, notices } = partsOf(file);
  const proofOf = async (log, erased) =>
    auditFilePage((await log.proof((await log.noteErasure(erased)).keys[0])).proof).trim();
  const grace = { digests: [digests[3]] };
  const stranger = await opened(at("stranger"), { clock: () => clock.nowMs });
  for (let count = 0; count < 30; count++) await stranger.log("acme").append(count);
  for (const log of [ledger.log("other"), ledger]) await log.append(1);
  await ledger.append(1, { prefix: "acme/eu/" });
  const below = {
    noteErasure: (erased) => ledger.noteErasure(erased, { prefix: "acme/eu/" }),
    proof: ledger.proof.bind(ledger),
  };
  const withheld = (notice: string) => file.replace(texts[1], `${notice}\n{}`);
  const refused = {
    "changed text": file.replace("Grace", "Grade"),
    "changed salt": file.replace(/(?<="salt":")[0-9a-f]{64}/, "0".repeat(64)),
    "longer salt": file.replace(/(?<="salt":")[0-9a-f]{64}/, "$&00"),
    "swapped texts": file.replace(texts[0], "\0").replace(texts[1], texts[0]).replace("\0", texts[1]),
    "dropped line": file.replace(`${texts[1]}\n`, ""),
    "dropped last line": file.replace("{}\nend", "end"),
    "added line": file.replace("{}\nend", "{}\n{}\nend"),
    "added member": file.replace('{"salt"', '{"note":"x","salt"'),
    "earlier version": file.replace('{"version":5,', '{"version":2,'),
    "erased text": file.replace("{}\nend", `${erasedText}\nend`),
    "changed notice": file.replace(notices[1], notices[1].replace(digests[2], digests[3])),
    "repeated notice": file.replace(notices[1], `${notices[1]}\n${notices[1]}`),
    "no notice": withheld((await ledger.proof("acme/0000000010")).proof),
    "other log": withheld(await proofOf(ledger.log("other"), grace)),
    "other log's expiry": withheld(await proofOf(ledger.log("other"), { before: new Date(clock.nowMs) })),
    "log without a name": withheld(await proofOf(ledger, grace)),
    "longer prefix": withheld(await proofOf(below, grace)),
    "other service": withheld(await proofOf(stranger.log("acme"), grace)),
  };
  for (const [name, forged] of Object.entries(refused)) expect((await judge(forged)).result, name).toBe("refused");
  const limited = {
    "withheld row": [file.replace(texts[1], "{}"), 1],
    "dropped notice": [file.replace(`${notices[1]}\n`, ""), 2],
    "dropped expiry": [file.replace(`${notices[0]}\n`, ""), 1],
  };
  for (const [name, [forged, missing]] of Object.entries(limited)) {
    const verdict = await judge(forged);
    expect(verdict, name).toMatchObject({ result: "limited", details: { missing }, page: { tone: "bad" } });
    expect([verdict.title, verdict.err]).toEqual([
      expect.stringMatching(/^The period lacks details/),
      expect.stringContaining("details of some events are missing"),
    ]);
  }

  // The maker takes no notice of another log either. The log's own one does count.
  db.rows.delete(digests[3]);
  expect((await judge(await report())).states[3]).toBe("missing");
  expect((await judge(withheld(await proofOf(ledger.log("acme"), grace)))).result).toBe("proven");
});

test("a notice counts only for earlier events, and only a member at the top has details", async () => {
  const { db, acme, judge, clock, ledger } = await story();
  const [late, hidden] = [conceal("late"), { details: { hmacSha256: "1".repeat(64) } }];
  const from = new Date(clock.nowMs);
  await acme.noteErasure({ digests: [late.row.digest] });
  const value = { "sealane:expiredBefore": "2999-01-01T00:00:00.000Z" };
  const body = { value, tags: ["sealane:erasure"] };
  const { key } = await ledger.call("POST /events", { query: { prefix: "acme/" }, body });
  await acme.append({ a: ['"}]', "\\"], details: late.details, z: { details: hidden.details } });
  await acme.append({ a: { details: hidden.details }, b: JSON.stringify({ details: hidden.details }) });
  await acme.append([{ details: hidden.details }]);
  await ledger.put("acme/note", { details: hidden.details });
  db.rows.set(late.row.digest, late.row);
  clock.nowMs += DAY_MS;
  const file = await db.report(acme, { from, to: new Date(clock.nowMs - 1_000 * 60) });
  expect((await judge(file)).states).toEqual(["missing"]);
  const notice = auditFilePage((await acme.proof(key)).proof);
  expect((await judge(file.replace("{}\nend", `${notice}{}\nend`))).result).toBe("refused");
});

test("a notice from a copy of the folder is refused where the file covers its time or its number", async () => {
  const { at, db, ledger, clock, digests, judge } = await story();
  await ledger.close();
  await cp(at("ledger"), at("copy"), { recursive: true });
  const [copy, own] = [
    await opened(at("copy"), { clock: () => clock.nowMs }),
    await opened(at("ledger"), { clock: () => clock.nowMs }),
  ];
  const { keys } = await copy.log("acme").noteErasure({ digests: [digests[0]] });
  const notice = auditFilePage((await copy.proof(keys[0])).proof);
  async function forged(to: Date) {
    const file = await db.report(own.log("acme"), { to });
    return (await judge(file.replace(partsOf(file).texts[0], `${notice}{}`))).result;
  }
  const earlier = new Date(clock.nowMs);
  clock.nowMs += DAY_MS;
  expect([await forged(earlier), await forged(new Date(clock.nowMs - 60_000))]).toEqual(["proven", "refused"]);

  // An ordinary record can have the form of a notice, and the number of an earlier event.
  const key = "acme/0000000001-3fa94c1e";
  await own.put(key, { "sealane:erased": [digests[0]] });
  const file = await db.report(own.log("acme"), { to: earlier });
  const borrowed = `${auditFilePage((await own.proof(key)).proof)}{}`;
  expect((await judge(file.replace(partsOf(file).texts[0], borrowed))).result).toBe("refused");
});

test("a row never gets into the ledger, and misplaced details are refused", async () => {
  const { db, ledger, judge, clock } = await story();
  const [log, made] = [ledger.log("other"), conceal({ name: "Ada" })];
  for (const value of [{ ...made }, { details: made.row }, { note: JSON.stringify(made) }])
    await expect(log.append(value)).rejects.toMatchObject({ code: "malformed" });
  await expect(ledger.put("row", made.row)).rejects.toMatchObject({ code: "malformed" });
  expect(() => conceal("x".repeat(2 ** 23))).toThrow("characters");
  await expect(log.append({ data: { details: made.details } })).rejects.toThrow("where no report finds it");
  // Another process does not know that this is a digest.
  await log.append({ data: { details: { hmacSha256: "0".repeat(64) } } });
  clock.nowMs += DAY_MS;
  for (const details of [db.details, undefined]) {
    const file = await db.report(log, { details, to: new Date(clock.nowMs - 60_000) });
    expect((await judge(file, { flags: ["--details"] })).title).toContain("; details of no event");
  }
});

test("after a restore of the database, a row that is back stays hidden, and a lost one is missing", async () => {
  const { db, report, judge, forget, digests, heard } = await story();
  const backup = new Map(db.rows);
  backup.delete(digests[3]);
  await forget();
  db.rows = backup;
  const file = await report();
  expect(file).not.toContain(ADA);
  expect(await judge(file)).toMatchObject({
    result: "limited",
    states: ["shown", "shown", "erased", "missing", "erased"],
  });
  expect(heard).toEqual([expect.stringContaining("details of 2 of its events"), expect.stringContaining("1 missing")]);
});

test("a restore of the ledger loses a notice, and the same call fixes that", async () => {
  const at = await newDirectory();
  const db = new Database();
  warnings();
  const first = await opened(at("ledger"), { backup: at("backup") });
  const digests = [await db.append(first, { name: "Ada" }), await db.append(first, { name: "Grace" })];
  await db.erase(first, [digests[1]]);
  const to = new Date((await all(first.events())).at(-1).time);
  to.setTime(to.getTime() + 1);
  await first.append("later");
  await first.close();
  await cp(at("backup"), at("old-backup"), { recursive: true });
  const second = await opened(at("ledger"), { backup: at("backup") });
  await db.erase(second, [digests[0]]);
  const before = await db.report(second, { to });
  await second.close();

  await ok("restore", at("old-backup"), "--key", at("ledger/recovery-key.pem"), "--data-dir", at("restored"));
  const restored = await opened(at("restored"));
  const both = restored.serviceCertificate + second.serviceCertificate;
  const file = await db.report(restored, { to });
  expect(await judged(at, file, both)).toMatchObject({ result: "limited", states: ["missing", "erased"] });
  // The lost notice is genuine, but not of this ledger.
  const patched = file.replace(/^\{\}$/m, () => `${partsOf(before).notices[0]}\n{}`);
  expect((await judged(at, patched, both)).result).toBe("refused");
  await db.erase(restored, [digests[0]]);
  const fixed = await judged(at, await db.report(restored, { to }), both);
  expect(fixed).toMatchObject({ result: "proven", states: ["erased", "erased"] });

  // The restored ledger confirms its own notices, and refutes the one that it has lost.
  await restored.close();
  const key = ["--encryption-key", at("ledger/recovery-key.pem")];
  await ok("ledger", "recover-secrets", at("restored"), ...key, "--out", at("secrets.json"));
  const trust = [
    "--service-cert",
    at("restored/service.pem"),
    "--with",
    at("restored"),
    "--secrets",
    at("secrets.json"),
  ];
  await ok("verify", at("report.html"), ...trust);
  await writeFile(at("before.html"), before);
  expect(await command(["verify", at("before.html"), ...trust])).toMatchObject({ code: 1, out: [] });

  // A backup from before a notice neither confirms nor refutes it.
  const older = ["--service-cert", at("ledger/service.pem"), "--with", at("old-backup"), ...trust.slice(-2)];
  const { code, out } = await command(["verify", at("before.html"), ...older]);
  expect([code, out.join("\n")]).toEqual([1, expect.stringContaining("the ledger reaches only to")]);
});

test("a mistake of the maker is an error before the first byte", async () => {
  const { db, acme, to, digests, clock, ledger, heard } = await story();
  const changed = (change) => acme.report({ to, details: (wanted) => db.details(wanted).map(change) });
  const malformed = (text: string) => ({ code: "malformed", message: expect.stringContaining(text) });
  for (const text of [JSON.parse, (own) => own.replaceAll('":', '": ')])
    await expect(changed((row) => ({ ...row, text: text(row.text) }))).rejects.toMatchObject(malformed("of JSON"));
  await expect(changed(({ text }) => text)).rejects.toMatchObject(malformed("list of rows"));
  await expect(acme.report({ details: db.rows })).rejects.toMatchObject(malformed("a function"));
  await expect(acme.report({ to, details: () => Promise.reject(new RangeError("down")) })).rejects.toThrow(RangeError);
  const before = new Date(clock.nowMs + 1);
  const wrong = [{}, undefined, { digests, before }, { before }, { before: "2020" }, { digests, as: "dpo" }];
  for (const erased of [...wrong, { digests: digests[0] }, { digests: [...digests, "ada"] }])
    await expect(acme.noteErasure(erased)).rejects.toMatchObject({ code: "malformed" });
  await expect(acme.append({ "sealane:erased": digests })).rejects.toMatchObject(malformed("Only `noteErasure`"));
  expect(await acme.noteErasure({ digests: [] })).toEqual({ keys: [] });
  expect((await acme.append(1)).key).toBe("acme/0000000011");
  await expect(ledger.noteErasure({ digests })).rejects.toThrow("never had an event");
  expect(heard).toEqual([]);
});

test("users' text stays text on the terminal and in the CSV", async () => {
  const { db, acme, judge, clock } = await story();
  const from = new Date(clock.nowMs);
  const text = "\u001b[2J\u202e\n</plaintext><script>alert(1)</script>\ud800";
  for (const value of [{ "=1+1": text, b: "x\n<erased> by dpo" }, "<erased>", -1, {}]) await db.append(acme, value);
  await acme.noteErasure({ digests: [await db.append(acme, 1)] }, { as: "=cmd|<b>" });
  clock.nowMs += DAY_MS;
  const { result, page, words } = await judge(await db.report(acme, { from, to: new Date(clock.nowMs - 60_000) }));
  expect(result).toBe("proven");
  const { out } = await command(["verify", ...words]);
  const csv = csvOf(page.table).slice(2).join("");
  for (const hidden of ["\u001b", "\u202e"]) expect(out.join("") + csv).not.toContain(hidden);
  expect(csv.match(/(^|[,\n])"?[=+@]/g)).toBeNull();
  expect(csv.match(/(^|[,\n])"?<erased>/g)).toHaveLength(1);
});

test("100,000 digests take one call, and a large report asks in batches", { timeout: 240_000 }, async () => {
  const at = await newDirectory();
  const db = new Database();
  const ledger = await opened(at("ledger"), { gather: true });
  const digests: string[] = [];
  for (let count = 0; count < 12; count++)
    digests.push(...(await Promise.all(Array.from({ length: 500 }, (_, index) => db.append(ledger, { index })))));
  const erased = Array.from({ length: 100_000 }, (_, index) =>
    index % 50 ? conceal(0).row.digest : digests[index / 25],
  );
  expect((await ledger.noteErasure({ digests: erased })).keys).toHaveLength(100);
  for (const digest of erased) db.rows.delete(digest);
  const verdict = await judged(at, await db.report(ledger), ledger.serviceCertificate);
  expect(verdict).toMatchObject({ result: "proven", details: { shown: 4_000, erased: 2_000 } });
  expect(Math.max(...db.queries)).toBe(500);
});

test("witnesses and time stamps cover a report with notices, and no notice of a copy", async () => {
  const at = await newDirectory();
  const db = new Database();
  const heard = warnings();
  await (await opened(at("ledger"))).close();
  const place = { ledger: at("ledger"), stateDir: at("ledger/publisher"), to: at("ledger/log") };
  const publisher = await openPublisher({ ...place, origin: "example.com/people" });
  await publisher.close();
  const witness = await startWitness({ stateDir: at("witness"), name: "auditor", logs: [publisher.key] });
  onTestFinished(() => witness.stop());
  const policy = `log ${publisher.key}\n${witness.policyLine}\nquorum auditor\n`;
  const authority = await startAuthority(at("authority"));
  const checkpoints = { policy, timestamp: authority.url };
  const first = await opened(at("ledger"), { checkpoints });
  const digests = [await db.append(first, "Ada"), await db.append(first, "Grace")];
  await first.close();
  await cp(at("ledger"), at("copy"), { recursive: true });
  const ledger = await opened(at("ledger"), { checkpoints });
  await db.erase(ledger, [digests[0]]);
  const file = await db.report(ledger, { callers: true });
  const { serviceCertificate } = ledger;
  const witnessed = { result: "proven", level: "witnessed", states: ["erased", "shown"] };
  expect(await judged(at, file, serviceCertificate, { policy })).toMatchObject(witnessed);
  const timestamps = { authority: timestampAuthority(authority.root) };
  const stamped = await verify(file, { serviceCertificate, timestamps });
  expect([stamped.result, stamped.dated.stamped, heard]).toEqual(["proven", 3, []]);

  const copy = await opened(at("copy"));
  await db.erase(copy, digests);
  const { notices, texts } = partsOf(file);
  const forked = partsOf(await db.report(copy, { checkpoints: false })).notices[0];
  const forged = file.replace(notices[0], forked).replace(texts[0], "{}");
  expect((await judged(at, forged, serviceCertificate, { policy })).result).toBe("refused");
});

test("a tenant's key erases only for its log, and --with confirms notices after a new key", async () => {
  const { at, serve, asOwner, connect: unlimited } = await newLog();
  const db = new Database();
  warnings();
  const folder = await opened(at("ledger"));
  const [own, kept] = [await db.append(folder.log("acme"), "Ada"), await db.append(folder.log("acme"), "Grace")];
  const foreign = await db.append(folder.log("other"), "Lin");
  await folder.close();
  await cp(at("ledger"), at("copy"), { recursive: true });
  const node = await serve();
  await ok("user", "add", "tenant", "--role", "log:acme", "--api-key", at("tenant"), ...(await asOwner()));
  const tenant = connect((await readFile(at("tenant"), "utf8")).trim());
  onTestFinished(() => tenant.close());
  for (const other of [tenant.log("other"), tenant])
    await expect(other.noteErasure({ digests: [foreign] })).rejects.toMatchObject({ code: "forbidden" });
  await db.erase(tenant.log("acme"), [own, foreign]);
  const whole = await unlimited();
  const secret = conceal(0).row.digest;
  await whole.log("other").noteErasure({ digests: [secret] });
  const file = await db.report(tenant.log("acme"), { record: true });
  const former = folder.serviceCertificate;
  expect(await judged(at, file, former)).toMatchObject({ result: "proven", states: ["erased", "shown"] });
  expect(file).not.toContain(secret);
  expect((await judged(at, await db.report(whole), former)).states).toEqual(["erased", "shown", "missing"]);

  // The holder of a former key makes up a notice in a copy.
  const copy = await opened(at("copy"));
  await copy.log("acme").append("This takes the number of the true notice.");
  await db.erase(copy.log("acme"), [kept]);
  const invented = partsOf(await db.report(copy.log("acme"))).notices[0];
  await writeFile(at("true.html"), file);
  await writeFile(at("false.html"), file.replace(partsOf(file).texts[0], `${invented}\n{}`));
  await ok("rotate-service-key", ...(await asOwner()));
  const current = () => readFile(at("ledger/service.pem"), "utf8");
  await expect.poll(current, PATIENTLY).not.toBe(former);
  const trust = ["--service-cert", at("ledger/service.pem")];
  const apiKey = /\/\/(\w+)@/.exec(await readFile(at("ledger/setting.txt"), "utf8"))[1];
  await writeFile(at("key"), apiKey);
  const check = (name: string) =>
    command(["verify", at(name), ...trust, "--with", node.apiUrl, "--user-api-key", at("key")]);
  await expect.poll(async () => (await check("true.html")).err, PATIENTLY).toBe("");
  expect(await check("false.html")).toMatchObject({ code: 1, err: expect.stringContaining("no record of a notice") });

  // A chain of identities confirms no part.
  const saved = await whole.call("GET /node/identities");
  await writeFile(at("identities.json"), JSON.stringify(saved));
  const alone = await judged(at, file, await current(), { flags: ["--with", at("identities.json")] });
  expect([alone.result, alone.level]).toEqual(["limited", "unconfirmed"]);
});
