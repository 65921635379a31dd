import { json, map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, recordsApp, write } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { all, seeds, temporary } from "./support.js";

const PREFIXES = ["", "shop-1/", "shop-10/", "shop-1/eu/", `${"𝒜".repeat(245)}/`];
const CALLERS = ["ada", "ada@example.org", "null", "𝒜".repeat(256)];
const START = Date.UTC(2030, 0, 1);
const keyOf = (number, prefix = "") => prefix + `${number}`.padStart(10, "0");
const seqnoOf = ({ txId }) => Number(txId.split(".")[1]);

test.each(seeds(4))("each question gets what a filter of all events gives, and so does a report: %i", async (seed) => {
  const random = new SeededRandom(seed);
  const maybe = (value) => (random.chance(0.5) ? value : undefined);
  let now = START;
  const ledger = await temporary({ gather: seed % 2 === 0, clock: () => now });
  const model = [];
  for (let round = 0; round < 30; round++, now += random.below(3)) {
    const calls = Array.from({ length: 1 + random.below(16) }, async () => {
      const [prefix, caller, value] = [random.pick(PREFIXES), maybe(random.pick(CALLERS)), { total: random.below(2) }];
      const answer = await ledger.append(value, { prefix, as: caller });
      return { ...answer, value, caller, isProgramsWord: caller && true, time: new Date(now).toISOString() };
    });
    model.push(...(await Promise.all(calls)).sort((a, b) => seqnoOf(a) - seqnoOf(b)));
  }
  for (const prefix of PREFIXES) {
    const keys = model.map(({ key }) => key).filter((key) => key.slice(0, -10) === prefix);
    expect(keys).toEqual(keys.map((_, at) => keyOf(at + 1, prefix)));
  }
  expect(await all(ledger.events())).toEqual(model);

  now += 60_000;
  for (let round = 0; round < 100; round++) {
    const first = START + random.below(30);
    const [from, to] = [maybe(new Date(first)), new Date(first + 1 + random.below(30))];
    const [prefix, caller] = [maybe(random.pick(PREFIXES)), maybe(random.pick(CALLERS))];
    const [after, limit, newestFirst] = [maybe(random.pick(model).key), maybe(random.below(20)), random.chance(0.5)];
    const isReported = ({ key, time }) =>
      key.startsWith(prefix ?? "") && !(new Date(time) < from) && new Date(time) < to;
    const ordered = newestFirst ? model.toReversed() : model;
    const expected = ordered
      .slice(ordered.findIndex(({ key }) => key === after) + 1)
      .filter((event) => isReported(event) && (caller === undefined || event.caller === caller));
    const log = prefix ? { prefix } : {};
    expect(await all(ledger.events({ ...log, caller, from, to, after, limit, newestFirst }))).toEqual(
      expected.slice(0, limit),
    );
    if (round % 25 !== 0) continue;
    const proven = [];
    await all(await ledger.report({ ...log, from, to, onPage: ({ changes }) => proven.push(...changes) }));
    expect(new Map(proven.map(({ key, time }) => [fromUtf8(key), time]))).toEqual(
      new Map(model.filter(isReported).map(({ key, time }) => [key, Date.parse(time)])),
    );
  }
});

test("an event has the time of its proof, also after the clock has gone back", async () => {
  let now = START;
  const ledger = await temporary({ clock: () => now });
  await ledger.append(1);
  now -= 500;
  const { key } = await ledger.append(2);
  const [, { time, value }] = await all(ledger.events());
  expect([value, Date.parse(time)]).toEqual([2, (await ledger.proof(key)).facts.change.time]);
});

test("gathered appends share an entry, and a refused one leaves no gap", async () => {
  const ledger = await temporary({ gather: true });
  const [a, b, c] = await Promise.allSettled(["a/", "a", "a/"].map((prefix) => ledger.append(1, { prefix })));
  expect([a.value.key, b.reason.code, c.value]).toEqual([
    keyOf(1, "a/"),
    "malformed",
    { ...a.value, key: keyOf(2, "a/") },
  ]);
});

test("the report of a log needs its slash, so that it shows no other customer", async () => {
  let now = START;
  const ledger = await temporary({ clock: () => now });
  for (const prefix of ["shop-1/", "shop-10/", "shop-20/"]) await ledger.append(1, { prefix });
  await ledger.put(keyOf(1, "note-1/"), "no event");
  now += 60_000;
  const asked = { to: new Date(START + 1), onPage() {} };
  await expect(ledger.report({ ...asked, prefix: "shop-1" })).rejects.toThrow('"shop-1/"');
  // This customer has no event yet.
  for (const endpoint of [undefined, "/node/maps/records/changes"])
    await expect(ledger.report({ ...asked, prefix: "shop-2", endpoint })).rejects.toThrow("a log's whole name");
  expect(await new Response(await ledger.report({ ...asked, prefix: "note-" })).text()).toContain("note-1/");
});

test("wide events come in several pages", async () => {
  const ledger = await temporary();
  for (const letter of "abcde") await ledger.append(letter.repeat(600_000));
  expect((await ledger.call("GET /events")).next).toBe(keyOf(2));
  expect((await all(ledger.events({ newestFirst: true, limit: 4 }))).map(({ value }) => value[0])).toEqual([..."edcb"]);
});

test("no call changes an event, removes it, or takes a number that is to come", async () => {
  const ledger = await temporary();
  const { key, txId } = await ledger.append("first", { prefix: "a/" });
  for (const attempt of [
    () => ledger.put(key, "other"),
    () => ledger.put(key, "other", { if: txId }),
    () => ledger.remove(key),
    () =>
      ledger.putMany([
        ["fine", 1],
        [key, "other"],
      ]),
    () => ledger.putMany([{ key, remove: true }]),
    () => ledger.put(keyOf(2, "a/"), "other"),
  ])
    await expect(attempt()).rejects.toMatchObject({ code: "forbidden" });
  expect(await all(ledger.list())).toEqual([{ key, txId, value: "first" }]);
  for (const seconds of [1_798_792_611, 2 ** 32 + 1]) await ledger.put(`a/${seconds}`, "no event");
});

test("an older record with a numbered key stays an ordinary one, and no append replaces it", async () => {
  const ledger = await temporary();
  await ledger.put(keyOf(2), "mine");
  await ledger.append(1);
  await expect(ledger.append(2)).rejects.toMatchObject({ code: "conflict" });
  await ledger.putMany([
    [keyOf(2), "still mine"],
    [keyOf(1, "b/"), "no log"],
  ]);
  expect(await all(ledger.events())).toHaveLength(1);
  await ledger.remove(keyOf(2));
  expect((await ledger.append(2)).key).toBe(keyOf(2));
});

test("a call that its program repeats with an idempotency key is one event", async () => {
  const ledger = await temporary({ gather: true });
  const append = () => ledger.append(1, { as: "ada", headers: { "idempotency-key": "request-1" } });
  expect(await append()).toEqual(await append());
  expect(await all(ledger.events())).toHaveLength(1);
});

test("a list never shows a value that the application's own handler has put over an event", async () => {
  const records = map("records", { key: utf8Text, value: json((value) => value) });
  const overwrite = write({ allow: everyone, handler: (tx) => tx.map(records).put(keyOf(1), "other") });
  const own = defineApp({ name: "own", endpoints: { "POST /overwrite": overwrite } });
  await expect((await temporary({ app: own })).append(1)).rejects.toThrow("default application");
  const ledger = await temporary({ app: { ...own, routes: [...own.routes, ...recordsApp.routes] } });
  await ledger.append("first");
  await ledger.call("POST /overwrite");
  await expect(all(ledger.events())).rejects.toMatchObject({ code: "conflict" });
});

test("`ada` also finds her changes of a map", async () => {
  const ledger = await temporary();
  for (const as of ["ada", "adam"]) await ledger.put(as, 1, { as });
  for (const caller of ["ada", "ada (program's word)"])
    expect((await ledger.call("GET /node/maps/records/changes", { query: { caller } })).transactions).toHaveLength(1);
});
