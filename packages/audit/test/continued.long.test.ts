/** A check that continues from its last run. A small slice makes these logs large. */
import { connect } from "@sealane/client";
import { describe, expect, test } from "vitest";
import { openLog } from "../src/audit.js";
import { check } from "../src/checking/check.js";
import { queryAlone } from "../src/database.js";
import { apiKey } from "./log.js";
import { useServer } from "./server.js";

const SLICE_EVENTS = 20;
const HOUR_MS = 3_600_000;

describe.concurrent("a check of a large log", () => {
  const { server, newDatabase } = useServer(true);

  /** The log has four notices, and 61 rows in seven batches. A relay's role checks it. */
  async function checkedOnce(onFinished: (close: () => void) => void) {
    const { name, app, owner, open, session } = await newDatabase("create table orders (id serial primary key, n int)");
    const audit = await open({ tables: { orders: {} }, relays: ["clerk"] });
    await audit.baseline();
    const { urls, serviceCertificate } = server.cluster;
    const ledger = connect({ urls, serviceCertificate, headers: () => ({ "x-api-key": apiKey }) });
    onFinished(() => ledger.close());
    const database = await session("clerk");
    await database.query("set sealane_audit.step = 10");
    const query = queryAlone(database, 60_000);
    const log = openLog({ name, query, ledger }, { database, urls, serviceCertificate }, new AbortController().signal);
    let until: Date | undefined;
    async function write(sql = "insert into orders (n) select generate_series(1, 10)") {
      await owner.query(sql);
      await audit.flush();
      until = undefined;
    }
    async function next(scope = {}) {
      until ??= await log.proofs.endOfPeriod();
      return (await check(log, { until, lateMs: HOUR_MS, full: false, ...scope }, SLICE_EVENTS)).report;
    }
    async function firstWith(problem: string) {
      for (let runs = 1; runs < 40; runs++)
        if ((await next()).findings.some((each) => each.problem === problem)) return runs;
      return expect.fail(`no check has found "${problem}"`);
    }
    // One id stays unused, and one event commits long after its neighbours.
    await app.query("begin; insert into orders (n) values (0); rollback; begin; insert into orders (n) values (0)");
    for (let batch = 0; batch < 6; batch++) await write();
    await app.query("commit");
    for (const _ of [1, 2]) await write("select");
    expect(await next()).toEqual({ events: 65, erased: 0, problems: 0, findings: [] });
    return { owner, audit, write, next, firstWith };
  }

  test("reads the new events and a slice, and dates the rest", async ({ onTestFinished }) => {
    const { write, next } = await checkedOnce(onTestFinished);
    await write();
    const { partial, ...report } = await next();
    expect(report).toEqual({ events: 75, erased: 0, problems: 0, findings: [] });
    expect(partial).toMatchObject({ events: 44, newEvents: 10, tables: ["public.orders"] });
    const later = [];
    for (let run = 0; run < 16; run++) later.push(await next());
    expect(later.filter((each) => each.problems > 0 || each.partial.events > 30)).toEqual([]);
    expect(later[0].partial.restCheckedSince).toBe(partial.restCheckedSince);
    expect(later.at(-1).partial.restCheckedSince > partial.restCheckedSince).toBe(true);
  });

  test("finds old tampering in the end, and repeats it until it is acknowledged", async ({ onTestFinished }) => {
    const { owner, audit, write, next, firstWith } = await checkedOnce(onTestFinished);
    await owner.query(`update sealane_audit.events set after[2] = '99' where id = 60; delete from sealane_audit.holes`);
    expect(await firstWith("changed")).toBe(3);
    await firstWith("differs");
    await owner.query("insert into sealane_audit.events (id, what) overriding system value values (5, 'forged')");
    await firstWith("added");
    for (let run = 0; run < 4; run++)
      expect((await next()).findings.map(({ problem }) => problem)).toEqual(["changed", "added", "differs"]);
    expect(await audit.acknowledge(["changed", "added", "differs"])).toBe(3);
    await write();
    expect(await next()).toMatchObject({ problems: 0, partial: {} });
  });

  test("is made only on request", async ({ onTestFinished }) => {
    const { owner, audit, write } = await checkedOnce(onTestFinished);
    for (let batch = 0; batch < 22; batch++) await write("insert into orders (n) select generate_series(1, 1000)");
    await audit.check();
    await owner.query("update sealane_audit.events set who = 'eve' where id = 22000");
    expect(await audit.check({ quick: true })).toMatchObject({ problems: 0, partial: {} });
    expect((await audit.check()).findings).toMatchObject([{ problem: "changed" }]);
  });

  test("reads everything on request, and whenever its bookmark does not apply", async ({ onTestFinished }) => {
    const { owner, write, next } = await checkedOnce(onTestFinished);
    const isFull = async (scope?: object) => (await next(scope)).partial === undefined;
    expect([await isFull(), await isFull({ lateMs: HOUR_MS - 1 }), await isFull()]).toEqual([false, true, false]);
    await owner.query(`update sealane_audit.bookmark set content = '{"end": 1}'`);
    expect(await isFull()).toBe(true);
    await write(`set search_path = sealane_audit, public; select announce('restore', '{"events": []}')`);
    expect([await isFull(), await isFull()]).toEqual([true, false]);
    await owner.query("update events set who = 'eve' where id = 7");
    expect([await next(), await next({ full: true }), await next()].map(({ problems }) => problems)).toEqual([0, 1, 1]);
    await write("alter table orders disable trigger user; delete from orders where id = 9; select mend(1, 1)");
    expect((await next()).findings.map(({ problem }) => problem)).toEqual(["changed", "gap", "differs"]);
  });
});
