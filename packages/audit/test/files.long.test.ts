/** Files that rest on the ledger's index must say what files with a line for every event say. */
import { setMaxListeners } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect, Proofs } from "@sealane/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { verifyInPython } from "../../verify/test/python.js";
import { apiKey, fileOf, readFile, users } from "./log.js";
import { useServer } from "./server.js";

// All files of a test wait for the end of their period at once.
setMaxListeners(20);

const SCHEMA = `create table invoices (id int primary key, customer int, cents int);
  create table clicks (id serial primary key, visitor int)`;
const tables = { invoices: { person: "customer", kind: "customer" }, clicks: { person: "visitor", kind: "visitor" } };
const clicks = (count: number) => `insert into clicks (visitor) select n % 50 from generate_series(1, ${count}) as n`;
const dataOf = (html: string) => html.slice(html.lastIndexOf("<plaintext>"));

describe("files for a table and a row", () => {
  const { server, newDatabase, exported } = useServer();

  function clientWith(key: string) {
    const { urls, serviceCertificate } = server.cluster;
    const client = connect({ urls, serviceCertificate, headers: () => ({ "x-api-key": key }) });
    onTestFinished(() => client.close());
    return client;
  }

  /** With it, the library acts as release 0.4.0 does: it feeds no index, and writes format 2. */
  function withoutIndex() {
    const client = clientWith(apiKey);
    async function call(route, options) {
      const answer = await client.call(route, options);
      return route === "GET /audit/logs/:log" ? { count: answer.count, mark: answer.mark } : answer;
    }
    const own = { call, serviceCertificate: server.cluster.serviceCertificate };
    return new Proxy(client, { get: (_, name) => own[name] ?? client[name]?.bind?.(client) ?? client[name] });
  }

  test.each([
    ["from its first day", []],
    ["after a relay of 0.4.0 has come and gone twice", [0, 1, 4]],
  ])("say the same in both formats and both verifiers, %s", async (_, oldSteps) => {
    const { app, owner, open, name } = await newDatabase(SCHEMA);
    const [audit, old] = [await open({ tables }), await open({ ledger: withoutIndex() })];
    const { serviceCertificate } = server.cluster;
    const times = [];
    const steps = [
      "insert into invoices values (1, 7, 1), (2, 8, 2), (3, 9, 3)",
      (own) => app.query("delete from invoices where id = 2").then(() => own.erase("8", { kind: "customer" })),
      "truncate invoices; insert into invoices values (1, 7, 4), (2, 6, 5), (3, 9, 6)",
      `update invoices set id = 4 where id = 3; ${clicks(1_100)}`,
      "update invoices set cents = cents + 1; alter table invoices add note text default 'x'",
      "truncate invoices; insert into invoices values (1, 7, 7), (3, 9, 8)",
      (own) => app.query("delete from invoices where id = 3").then(() => own.erase("9", { kind: "customer" })),
      `create table next (like invoices including all); insert into next table invoices;
       alter table invoices rename to former; alter table next rename to invoices`,
      `update invoices set cents = 9; ${clicks(1_100)}`,
      (own) => own.expire({ before: times[2] }),
      "truncate invoices",
      // This event is deleted after it has got its number, so the ledger cannot know its table.
      () =>
        owner.query(`${clicks(1)}; select sealane_audit.take(numbered, null, true) from sealane_audit.state;
          delete from sealane_audit.events where id = (select max(id) from sealane_audit.events)`),
    ];
    for (const [index, step] of steps.entries()) {
      const own = oldSteps.includes(index) ? old : audit;
      await own.baseline();
      await (typeof step === "string" ? app.query(step) : step(own));
      await own.baseline();
      await own.flush();
      times.push(new Date(Date.now() + 1));
      await expect.poll(Date.now, { interval: 1 }).toBeGreaterThan(times[index].getTime() + 1);
    }

    const questions = [
      ...[1, 2, 3, 4, 99].map((key) => ({ key, until: times[6] })),
      ...[{ key: 1 }, { key: 1, since: times[8], until: times[10] }, { key: 3, until: times[3], record: true }],
      ...[{}, { since: times[4], until: times[10], record: true }, { table: "former", until: times[10] }],
      ...[0, 3, 5, 8].map((index) => ({ at: times[index] })),
    ].map((question) => ({ table: "invoices", ...question }));
    const proofs = new Proofs(clientWith(users.auditor.apiKey));
    const verdicts = await Promise.all(
      questions.map(async (question, index) => {
        const [indexed, whole] = await Promise.all([fileOf(audit, question), fileOf(old, question)]);
        expect([indexed, whole].map((html) => /events\/(\d)/.exec(dataOf(html))[1])).toEqual(["3", "2"]);
        const said = async (html) => {
          const { rows, facts } = await readFile(html, serviceCertificate);
          const sorted = rows.toSorted((a, b) => Buffer.compare(a.key, b.key));
          return { question, ...facts.events, rows: ("key" in question ? rows : sorted).map(({ map, ...row }) => row) };
        };
        expect(await said(indexed)).toEqual(await said(whole));
        await writeFile(join(server.dir, `${name}-${index}.html`), indexed);
        const { result, level, facts } = await proofs.verify(indexed);
        expect([facts.confirmedBy, facts.erasures.confirmedBy]).toEqual(["service", "service"]);
        const { erased, missing, expired, migrations } = facts.events;
        return {
          result,
          level,
          events: { erased, missing, ...(expired && { expired }), ...(migrations && { migrations }) },
        };
      }),
    );
    expect(new Set(verdicts.map(({ level }) => level))).toEqual(new Set(["asserted", "recorded", "unconfirmed"]));
    await writeFile(join(server.dir, "service.pem"), serviceCertificate);
    const cases = questions.map((_, index) => [`${name}-${index}.html`, "--service-cert", "service.pem"]);
    expect(verifyInPython(cases, server.dir)).toMatchObject(verdicts);
  });

  test("have nothing of other tables, and do not grow with them", async () => {
    const { app, open } = await newDatabase(`${SCHEMA}; insert into invoices values (1, 7, 1)`);
    const audit = await open({ tables });
    const files = async () => {
      await audit.baseline();
      await audit.flush();
      const made = [{ key: 1 }, {}, { at: "now" }].map((more) => fileOf(audit, { table: "invoices", ...more }));
      return (await Promise.all(made)).map(dataOf);
    };
    const before = await files();
    await app.query(`${clicks(5_000)}; alter table clicks add page text`);
    await audit.erase("3", { kind: "visitor" });
    for (const [index, data] of (await files()).entries()) {
      expect(data).not.toContain("clicks");
      expect(data.length).toBeLessThan(before[index].length + 100);
    }
  });

  test("a table at a date is the one that had the name then", async () => {
    const { app, open, name } = await newDatabase(`create table prices (id int primary key, v int, secret text);
      create table draft (like prices including all); insert into prices values (1, 100, 'x'); insert into draft values (1, 999)`);
    const audit = await open({ tables: { prices: {}, draft: {} } });
    const at = new Date((await exported(audit)).facts.until - 1);
    await audit.baseline(); // It sees that the tables were unchanged then.
    await app.query(
      "alter table prices rename to past; alter table draft rename to prices; alter table past drop secret",
    );
    await audit.flush();
    const questions = ["prices", "past"].flatMap((table) =>
      [at, "now"].map((time) => ({ table, at: time, hiddenValues: table === "past" && time === "now" })),
    );
    const files = await Promise.all(questions.map((question) => exported(audit, question)));
    expect(
      files.map(({ events, facts }) => [events[0].v, facts.events.nameThen, facts.events.hasFormerColumns]),
    ).toEqual([
      [100, undefined, undefined],
      [999, undefined, undefined],
      [100, "public.prices", undefined],
      [100, undefined, true],
    ]);
    expect(files[2].title).toContain('when its name was "public.prices"');
    await writeFile(join(server.dir, "service.pem"), server.cluster.serviceCertificate);
    await Promise.all(
      [0, 2, 3].map((index) => writeFile(join(server.dir, `${name}-${index}`), audit.export(questions[index]))),
    );
    const cases = [0, 2, 3].map((index) => [`${name}-${index}`, "--service-cert", "service.pem"]);
    const verdicts = verifyInPython(cases, server.dir);
    expect(verdicts).toMatchObject([
      { result: "proven" },
      { result: "proven", events: { nameThen: "public.prices" } },
      { result: "proven" },
    ]);
    expect(verdicts.map(({ events }) => events.hasFormerColumns)).toEqual([undefined, undefined, true]);
  });

  test("the verdict on a row says what migrations may have done to it", async () => {
    const cases = [
      ["int", "alter table % alter id type text", "may not be complete"],
      ["numeric(8,1)", "alter table % alter id type numeric(10,3)", "may not be complete"],
      ["int", "alter table % alter id type bigint", "is complete"],
      ["numeric(8,1)", "alter table % drop v, add v int default 0", "is complete: 1 event, apart from 1 migration"],
      ["int", "drop table %", "is complete: 1 event, and its table was dropped"],
    ];
    const { app, open } = await newDatabase(
      cases
        .map(([type], n) => `create table t${n} (v int, id ${type} primary key); insert into t${n} values (9, 1)`)
        .join(";"),
    );
    const audit = await open({ tables: Object.fromEntries(cases.map((_, n) => [`t${n}`, {}])) });
    await audit.baseline();
    await app.query(cases.map(([, sql], n) => sql.replace("%", `t${n}`)).join(";"));
    await audit.baseline();
    const files = await Promise.all(cases.map((_, n) => exported(audit, { table: `t${n}`, key: 1 })));
    expect(files.map(({ title }) => title)).toEqual(cases.map(([, , words]) => expect.stringContaining(words)));
  });

  test("the ledger refuses to list an event under another row", async () => {
    const digest = Buffer.alloc(32, 1).toString("base64");
    const body = { first: 1, digests: [digest], erased: [], mark: crypto.randomUUID() };
    for (const openings of [[], [["00".repeat(32), '{"tableId":1}', '{"from":null,"to":null}']]]) {
      const sent = clientWith(apiKey).call("POST /audit/logs/other", { body: { ...body, openings } });
      await expect(sent).rejects.toMatchObject({ code: "malformed" });
    }
  });
});
