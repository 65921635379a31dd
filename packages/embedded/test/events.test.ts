import { defineApp } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { all, newFolder, opened, seeds, temporary } from "./support.js";

const PREFIXES = ["", "shop-1/", "shop-10/", "shop-1/eu/", `${"𝒜".repeat(243)}/a/`];
const CALLERS = ["ada", "ada@example.org", "null", "𝒜".repeat(256)];
const TAGS = ["invoice:17", "invoice:170", "ada", "Zoë 𝒜"];
const START = Date.UTC(2030, 0, 1);
const keyOf = (number, prefix = "") => prefix + `${number}`.padStart(10, "0");

test.each(seeds(4))("each question gets what a filter of all events gives, and so does a report: %i", async (seed) => {
  const random = new SeededRandom(seed);
  const maybe = (value) => (random.chance(0.5) ? value : undefined);
  let now = START;
  const ledger = await temporary({ gather: seed % 2 === 0, clock: () => now });
  const [model, tagsOf] = [[], new Map()];
  for (let round = 0; round < 30; round++, now += random.below(3)) {
    const calls = Array.from({ length: 1 + random.below(16) }, async () => {
      const [prefix, caller, value] = [random.pick(PREFIXES), maybe(random.pick(CALLERS)), { total: random.below(2) }];
      const tags = Array.from({ length: random.below(4) }, () => random.pick(TAGS));
      const answer = await ledger.append(value, { tags, as: caller, ...(prefix && { prefix }) });
      tagsOf.set(answer.key, tags);
      return { ...answer, value, caller, isProgramsWord: caller && true, time: new Date(now).toISOString() };
    });
    model.push(...(await Promise.all(calls)));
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
    const [prefix, caller, tag] = [PREFIXES, CALLERS, TAGS].map((list) => maybe(random.pick(list)));
    const [after, limit, newestFirst] = [maybe(random.pick(model).key), maybe(random.below(20)), random.chance(0.5)];
    const isReported = ({ key, time }) =>
      (!prefix || key.slice(0, -10) === prefix) && !(new Date(time) < from) && new Date(time) < to;
    const ordered = newestFirst ? model.toReversed() : model;
    const expected = ordered
      .slice(ordered.findIndex(({ key }) => key === after) + 1)
      .filter((event) => isReported(event) && (caller === undefined || event.caller === caller))
      .filter(({ key }) => tag === undefined || tagsOf.get(key).includes(tag));
    const log = prefix ? { prefix } : {};
    expect(await all(ledger.events({ ...log, caller, tag, from, to, after, limit, newestFirst }))).toEqual(
      expected.slice(0, limit),
    );
    if (round % 25 !== 0) continue;
    const proven = [];
    const source =
      prefix === "shop-1/" ? ledger.log("shop-1") : { report: (asked) => ledger.report({ ...log, ...asked }) };
    await all(await source.report({ from, to, onPage: ({ changes }) => proven.push(...changes) }));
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
  await expect(ledger.report({ ...asked, prefix: "shop-1" })).rejects.toThrow("separator");
  for (const endpoint of [undefined, "/node/maps/records/changes"])
    await expect(ledger.report({ ...asked, prefix: "shop-", endpoint })).rejects.toThrow("a log's whole name");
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

test("an application without the endpoints of records says why it cannot append", async () => {
  const app = defineApp({ name: "own", endpoints: {} });
  await expect((await temporary({ app })).append(1)).rejects.toThrow("default application");
});

test.each([false, true])("an id gives the first event, also after ten years (gather: %s)", async (gather) => {
  const folder = await newFolder();
  let now = START;
  const early = await opened(folder, { gather, clock: () => now });
  const calls = [
    ["a", 1],
    ["b", 2],
    ["a", 1],
    ["c", 4],
    ["b", 5],
    ["b", 2],
  ];
  const [a, b, ...rest] = await Promise.all(
    calls.map(([id, value]) => early.append(value, { id, prefix: "x/" }).catch((error) => error)),
  );
  expect(rest).toEqual([
    { ...a, unchanged: true },
    { key: keyOf(3, "x/"), txId: expect.any(String) },
    expect.objectContaining({ code: "conflict", message: expect.stringContaining(b.key) }),
    { ...b, unchanged: true },
  ]);
  await early.close();

  now += 10 * 366 * 86_400_000;
  const late = await opened(folder, { gather, clock: () => now });
  expect(await late.append(1, { id: "a", prefix: "x/" })).toEqual({ ...a, unchanged: true });
  for (const [value, more] of [["other"], [1, { as: "bob" }], [1, { tags: ["t"] }]])
    await expect(late.append(value, { id: "a", prefix: "x/", ...more })).rejects.toMatchObject({ code: "conflict" });
  const request = { query: { prefix: "x/" }, body: { value: "other", id: "a" } };
  await expect(late.call("POST /events", request)).rejects.toMatchObject({ code: "conflict", status: 409 });
  for (const prefix of ["y/", "x/eu/"]) expect((await late.append(6, { id: "a", prefix })).key).toBe(keyOf(1, prefix));
  expect((await all(late.events())).map(({ value }) => value)).toEqual([1, 2, 4, 6, 6]);
  expect(await all(late.events({ tag: "t" }))).toEqual([]);
});

test("a tag or an id that cannot be kept as it is stops the append", async () => {
  const ledger = await temporary();
  const names = ["", " a", "a\n", "x".repeat(257), 17, null];
  const lists = ["invoice:17", new Set(["a"]), Array(1), Array.from({ length: 17 }, (_, at) => `${at}`)];
  for (const options of [
    ...names.flatMap((name) => [{ id: name }, { tags: [name] }]),
    ...lists.map((tags) => ({ tags })),
  ])
    await expect(ledger.append(1, options), JSON.stringify(options)).rejects.toMatchObject({ code: "malformed" });
  for (const tag of ["", ["a"], 17])
    await expect(all(ledger.events({ tag }))).rejects.toMatchObject({ code: "malformed" });
  expect(await all(ledger.events())).toEqual([]);
});

test("the handle of a log takes any name, and reaches no other log", async () => {
  let now = START;
  const ledger = await temporary({ clock: () => now });
  const names = [
    "acme",
    "acme/eu",
    "acme%2Feu",
    "Acme",
    "acme ",
    "Müller & Co",
    "..",
    "0000000001",
    "a\nb",
    "x".repeat(236),
  ];
  const keys = await Promise.all(names.map(async (name) => (await ledger.log(name).append(name, { tags: ["t"] })).key));
  expect(keys).toEqual(names.map((name) => keyOf(1, `${encodeURIComponent(name)}/`)));
  now += 60_000;
  for (const [at, name] of names.entries()) {
    const log = ledger.log(name);
    const proven = [];
    await all(await log.report({ to: new Date(START + 1), onPage: ({ changes }) => proven.push(...changes) }));
    expect(proven.map(({ key }) => fromUtf8(key))).toEqual([keys[at]]);
    expect(await all(log.events({ tag: "t" }))).toMatchObject([{ key: keys[at], value: name }]);
    expect((await log.proof(keys[at])).verdict.result).toBe("proven");
  }

  for (const name of [undefined, null, "", " ", 17, ["acme"], "\ud800", "x".repeat(237)])
    expect(() => ledger.log(name)).toThrow("the name of a log");
  const log = ledger.log("acme");
  for (const attempt of [
    () => log.append(1, { prefix: "Acme/" }),
    () => all(log.events({ prefix: "" })),
    () => all(log.events({ after: keys[3] })),
    () => all(log.events(new URLSearchParams("tag=t"))),
    () => log.report({ prefix: "" }),
    () => log.report({ endpoint: "/node/maps/records/changes" }),
    () => log.report({ callers: true }),
    () => log.proof(keys[3]),
    () => log.proof({ map: "records", key: keys[3] }),
    () => log.proof(keys[0], { callers: true }),
  ])
    await expect(attempt(), `${attempt}`).rejects.toMatchObject({ code: "malformed" });
});

test("a value that would return changed is refused by each call that writes", async () => {
  const ledger = await temporary();
  class Money {
    #cents = 900;
    get cents() {
      return this.#cents;
    }
  }
  for (const value of [{ total: new Money() }, { file: Buffer.from("hi") }]) {
    for (const write of [
      () => ledger.append(value),
      () => ledger.put("a", value),
      () => ledger.putMany([["a", value]]),
      () => ledger.call("PUT /records/a", { body: { value } }),
    ])
      await expect(write()).rejects.toMatchObject({ code: "malformed" });
  }
  await expect(ledger.append(1, { id: undefined })).rejects.toThrow("leave the option out");
  expect(await all(ledger.list())).toEqual([]);
});

test("long numbers return exactly, and with their type", async () => {
  const ledger = await temporary();
  const value = [1234567890123456800n, 2n ** 53n, -(10n ** 18n), 2 ** 60, 1e20, 2 ** 53 - 1];
  const { key } = await ledger.append(value);
  expect((await ledger.get(key)).value).toStrictEqual(value);
  expect((await all(ledger.events()))[0].value).toStrictEqual(value);
  expect((await all(ledger.history(key)))[0].value).toStrictEqual(value);
});

test("a ledger is never in memory", async () => {
  await expect(opened(":memory:")).rejects.toThrow("openTemporary");
});

test("`ada` also finds her changes of a map", async () => {
  const ledger = await temporary();
  for (const as of ["ada", "adam"]) await ledger.put(as, 1, { as });
  for (const caller of ["ada", "ada (program's word)"])
    expect((await ledger.call("GET /node/maps/records/changes", { query: { caller } })).transactions).toHaveLength(1);
});

test.each(seeds(3))("a log's report skips other logs, and misses no record with its prefix: %i", async (seed) => {
  const random = new SeededRandom(seed);
  let now = START;
  const ledger = await temporary({ gather: true, clock: () => now });
  const logs = ["a/us/", "a/eu/", "b/"];
  for (const prefix of logs) await ledger.append(0, { prefix });
  for (let round = 0; round < 150; round++, now += random.below(2)) {
    const prefix = random.chance(0.2) ? random.pick(logs) : "others/";
    const key = `${prefix}note`;
    const call = random.pick([
      ...Array(6).fill(() => ledger.append(round, { prefix })),
      () => ledger.put(key, round),
      () => ledger.remove(key),
      // One entry has both.
      () =>
        Promise.all([
          ledger.call("POST /events", { query: { prefix: "others/" }, body: { value: 1 } }),
          ledger.put(key, round),
        ]),
    ]);
    await call();
  }
  const end = now + 1;
  now += 60_000;
  const changesIn = async (options) => {
    const proven = [];
    await all(await ledger.report({ ...options, onPage: ({ changes }) => proven.push(...changes) }));
    return proven.map(({ key, txId }) => [fromUtf8(key), txId]);
  };
  for (let round = 0; round < 8; round++) {
    const [first, prefix] = [START + random.below(end - START), random.pick([...logs, "a/"])];
    const period = {
      from: new Date(round === 0 ? 0 : first),
      to: new Date(round < 2 ? end : first + 1 + random.below(40)),
    };
    const whole = await changesIn(period);
    expect(await changesIn({ ...period, prefix })).toEqual(whole.filter(([key]) => key.startsWith(prefix)));
  }
});

test("the report of a log has all its pages, also if its events have one time", async () => {
  let now = START;
  const ledger = await temporary({ gather: true, clock: () => now });
  const pad = "x".repeat(2_000);
  await Promise.all(
    Array.from({ length: 3_000 }, (_, n) => ledger.log(`${Math.floor(n / 50) % 2}`).append({ n, pad })),
  );
  now += 60_000;
  const pages = [];
  await all(
    await ledger.log("1").report({ to: new Date(START + 1), onPage: ({ changes }) => pages.push(changes.length) }),
  );
  expect([pages.length > 2, pages.reduce((sum, count) => sum + count)]).toEqual([true, 1_500]);
});
