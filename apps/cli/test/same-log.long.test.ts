/**
 * One program runs against a folder, a served folder and three nodes. All three must give the same
 * answers, errors, warnings and verdicts.
 */
import { readFile } from "node:fs/promises";
import { open } from "@sealane/embedded";
import { verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { all, warnings } from "../../../packages/embedded/test/support.js";
import { Database } from "./details-support.js";
import { newLog, PATIENTLY } from "./served-log.js";

const schema = {
  "~standard": {
    version: 1,
    vendor: "test",
    validate: (value) => (typeof value?.action === "string" ? { value } : { issues: [{ message: "needs an action" }] }),
  },
};
const did = (action: string, more = {}) => ({ action, ...more });
const LATER = new Date("2999-01-01");

/** @param ledgerWith - The one line that differs. @returns what each step has seen. */
async function program(ledgerWith, check) {
  const seen = {};
  const heard = warnings();
  const step = async (name: string, work) => {
    const result = await Promise.resolve()
      .then(work)
      .catch(({ name: type, code, message, retryable }) => ({ error: { type, code, message, retryable } }));
    seen[name] = { result, warnings: heard.splice(0) };
  };
  const verdictOf = async (report) => check(await new Response(await report).text());
  const ledger = await ledgerWith({ schema, as: "web" });
  heard.length = 0;
  const [acme, other] = [ledger.log("acme"), ledger.log("Zoë & Söhne/1")];

  for (const as of ["ada", "Zoë", "李 雷", "ada via app", "50% (program's word)", { id: "grace", roles: ["admin"] }])
    await step(`append as ${JSON.stringify(as)}`, () => acme.append(did("approved"), { as, tags: ["invoice:17"] }));
  await step("append as the default", () => other.append(did("paid", { total: 12.5, note: "<b>\u2028" })));
  await step("append without a log", () => ledger.append(did("began")));
  for (const as of ["", " ada", "a\nb", "a".repeat(300), 7])
    await step(`bad name ${JSON.stringify(as)}`, () => acme.append(did("no"), { as }));
  await step("schema", () => acme.append({ action: 1 }));
  await step("too large", () => acme.append(did("a".repeat(2 ** 20 + 1))));
  await step("too many tags", () => acme.append(did("no"), { tags: Array.from({ length: 17 }, (_, at) => `${at}`) }));
  await step("unknown option", () => acme.append(did("no"), { tag: "a" }));
  await step("foreign prefix", () => acme.append(did("no"), { prefix: "other/" }));
  await step("no name", () => ledger.log(""));
  await step("aborted", () => acme.append(did("no"), { signal: AbortSignal.abort() }));

  await step("id", () => acme.append(did("sent"), { id: "a", as: "ada" }));
  await step("id again", () => acme.append(did("sent"), { id: "a", as: "ada" }));
  await step("id with another value", () => acme.append(did("other"), { id: "a" }));
  await step("id in another log", () => other.append(did("sent"), { id: "a" }));
  await step("unawaited", () =>
    Promise.all([1, 2, 3, 4, 5, 6].map((at) => acme.append(did(`n${at}`), { as: at % 2 ? "ada" : "grace" }))),
  );
  const gathering = await ledgerWith({ gather: true });
  await step("gathered", async () => {
    const log = gathering.log("many");
    const done = await Promise.all(Array.from({ length: 200 }, (_, at) => log.append(at, { as: `u${at >> 6}` })));
    const events = await all(log.events());
    const isGathered = new Set(done.map(({ txId }) => txId)).size < 100;
    return { isGathered, keys: done.map(({ key }) => key), events: events.map(({ value, caller }) => [value, caller]) };
  });
  await step("close finishes writes", async () => {
    void gathering.log("last").append(1, { as: "ada" });
    await gathering.close();
    return all(ledger.log("last").events());
  });
  await step("after close", () => gathering.append(1).catch(({ code }) => code));

  const lists = {
    ...{ all: {}, caller: { caller: "ada" }, Zoë: { caller: "Zoë" }, alike: { caller: "ada via app" } },
    ...{ tag: { tag: "invoice:17" }, both: { tag: "invoice:17", caller: "grace" }, nobody: { caller: "app" } },
    ...{ newest: { newestFirst: true, limit: 3 }, after: { after: "acme/0000000010" }, later: { from: LATER } },
    ...{ missing: { after: "acme/0000000099" }, foreign: { after: "many/0000000001" }, bad: { limit: -1 } },
    word: { caller: "ada (program's word)" },
  };
  for (const [name, options] of Object.entries(lists)) await step(`events ${name}`, () => all(acme.events(options)));
  await step("events of all logs", () => all(ledger.events({ caller: "web" })));
  await step("events of an unknown prefix", () => all(ledger.events({ prefix: "acne/" })));

  await step("change an event", () => ledger.put("acme/0000000001", did("changed")));
  await step("remove an event", () => ledger.remove("acme/0000000001"));
  await step("put", () => ledger.put("note", did("noted"), { as: "ada", if: "absent" }));
  await step("conflict", () => ledger.put("note", did("again"), { if: "absent" }).catch(({ code }) => code));
  await step("get", () => ledger.get("note"));
  await step("get nothing", () => ledger.get("nothing"));
  await step("history", () => all(ledger.history("acme/0000000002")));

  await step("report", () => verdictOf(acme.report({ title: "Acme", timeZone: "Europe/Berlin" })));
  await step("report of all", () => verdictOf(ledger.report()));
  await step("report of nothing", () => verdictOf(ledger.log("nobody").report()));
  await step("report without stamps", () => verdictOf(acme.report({ checkpoints: false })));
  await step("report as somebody", () => ledger.report({ as: "ada" }));
  await step("report of the future", () => acme.report({ from: LATER }));
  await step("report in no zone", () => acme.report({ timeZone: "Mars" }));
  for (const record of [undefined, true])
    await step(`proof ${record}`, async () => check((await acme.proof("acme/0000000002", { record })).proof));
  await step("proof of nothing", async () => check((await acme.proof("acme/0000000099")).proof));
  await step("proof in another log", () => acme.proof("many/0000000001"));
  const [db, people] = [new Database(), ledger.log("people")];
  const digests: string[] = [];
  for (const name of ["Old", "Ada", "Grace", "Lost"]) {
    digests.push(await db.append(people, { name }));
    if (name !== "Old") continue;
    const [{ time }] = await all(people.events());
    await expect.poll(Date.now).toBeGreaterThan(Date.parse(time));
    await step("expire", () => people.noteErasure({ before: new Date(Date.parse(time) + 1) }, { as: "cron" }));
    await expect.poll(Date.now).toBeGreaterThan(Date.parse(time) + 1);
  }
  await step("erase", () => people.noteErasure({ digests: [digests[1]] }, { as: "dpo" }));
  await step("erase again", () => people.noteErasure({ digests: [digests[1]] }));
  await step("erase in the future", () => people.noteErasure({ before: LATER }));
  await step("erase in an empty log", () => ledger.log("empty").noteErasure({ digests }));
  await step("events without notices", async () => (await all(people.events())).map(({ key }) => key));
  db.rows.delete(digests[0]);
  await step("report with a row that is back", async () => check(await db.report(people)));
  for (const at of [1, 3]) db.rows.delete(digests[at]);
  await step("report with a lost row", async () => check(await db.report(people)));
  await step("report without details", () => verdictOf(people.report()));
  await step("backup", async () => {
    await expect.poll(async () => (await ledger.backupStatus()).isCurrent, PATIENTLY).toBe(true);
    return Object.entries(await ledger.backupStatus());
  });
  await step("close", () => ledger.close());
  return seen;
}

/** Leaves out what no two runs share, and the key that has vouched for a name. */
function comparable(seen: object): object {
  const text = JSON.stringify(seen, (name, value) => (name === "via" ? undefined : value))
    .replaceAll(" via app  (", " (")
    .replace(/\d{4}-\d\d-\d\d[T ][\d:.]+Z?/g, "TIME")
    .replace(/(?<![\d.])\d+\.\d+(?="| )/g, "TX")
    .replace(/(?<=digests are )[0-9a-f]{64}/, "DIGEST")
    .replace(/\d+ seconds?/g, "SECONDS");
  return JSON.parse(text);
}

async function runOn(nodes: number) {
  const { at, serve, addNode, connect } = await newLog();
  const authority = await startAuthority(at("authority"));
  const kept = { checkpoints: { timestamp: authority.url }, backup: at("backup") };
  const opened = async (options) => {
    const ledger = await open(at("ledger"), { ...options, ...kept });
    onTestFinished(() => ledger.close());
    return ledger;
  };
  warnings();
  const folder = await opened({});
  await folder.append(did("first"), { as: "ada" });
  await folder.close();
  const serviceCertificate = await readFile(at("ledger/service.pem"), "utf8");
  if (nodes > 0) await serve();
  for (let count = 1; count < nodes; count++) await addNode();
  const timestamps = { authority: timestampAuthority(authority.root) };
  return program(nodes === 0 ? opened : connect, async (file: string) => {
    const { result, level, title, error } = await verify(file, { serviceCertificate, timestamps });
    return { result, level, title, code: error?.code };
  });
}

test("a folder, a served folder and three nodes behave the same", { timeout: 600_000 }, async () => {
  const folder = await runOn(0);
  // The comparison is worth something only if the program has done its work.
  expect(folder).toMatchObject({
    "events Zoë": { result: [{ key: "acme/0000000002", caller: "Zoë", isProgramsWord: true }] },
    "id with another value": { result: { error: { code: "conflict" } } },
    "id again": { result: { key: "acme/0000000006", unchanged: true } },
    gathered: { result: { isGathered: true } },
    "change an event": { result: { error: { type: "ClientError" } } },
    report: { result: { result: "proven", title: expect.stringContaining("with time stamps") }, warnings: [] },
    "report with a row that is back": {
      result: { result: "proven", title: expect.stringContaining("details of 2 shown, 1 erased, 1 expired") },
    },
    "report with a lost row": { result: { result: "limited" } },
    "proof true": { result: { result: "proven" } },
  });
  for (const nodes of [1, 3]) {
    const served = await runOn(nodes);
    expect(comparable(served), `${nodes} nodes`).toEqual(comparable(folder));
    expect(served["events Zoë"].result[0].via).toBe("app");
  }
});
