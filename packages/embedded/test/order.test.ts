import { json, map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, read, write } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { expect, test } from "vitest";
import { z } from "zod";
import { all, newFolder, opened, seeds } from "./support.js";

const LONG = "x".repeat(70_000);
const { signal } = new AbortController();
/** With most of these, a call goes alone or with other calls than its neighbours. */
const OPTIONS = [{}, {}, {}, {}, { timeoutMs: 30_000 }, { signal }, { as: "ada" }, { as: "bob" }];

/** @returns calls, each with what it does to a `Map` of histories. */
function draw(random, keys) {
  return Array.from({ length: 40 }, () => {
    const [key, other] = [random.pick(keys), random.pick(keys)];
    const value = random.chance(0.1) ? LONG : random.below(4);
    const options = random.pick(OPTIONS);
    const put = (past, key, isAbsent = false) => {
      const held = past.get(key).at(-1) ?? null;
      if (held !== value && !(isAbsent && held !== null)) past.get(key).push(value);
    };
    const kind = random.pick(["put", "put", "put", "absent", "async", "remove", "batch", "call"]);
    const batch = [...new Set([key, other])];
    return {
      put: [(ledger) => ledger.put(key, value, options), (past) => put(past, key)],
      absent: [(ledger) => ledger.put(key, value, { ...options, if: "absent" }), (past) => put(past, key, true)],
      async: [(ledger) => ledger.put(key, value, { ...options, commit: "async" }), (past) => put(past, key)],
      remove: [
        (ledger) => ledger.remove(key, options),
        (past) => (past.get(key).at(-1) ?? null) === null || past.get(key).push(null),
      ],
      batch: [
        (ledger) => ledger.putMany(batch.map((key) => [key, value])),
        (past) => batch.map((key) => put(past, key)),
      ],
      call: [
        (ledger) => ledger.call("PUT /records/:key", { ...options, params: { key }, body: { value } }),
        (past) => put(past, key),
      ],
    }[kind];
  });
}

test("the same calls, not awaited, give a plain and a gathering client the same histories", async () => {
  const ledgers = await Promise.all([false, true].map(async (gather) => opened(await newFolder(), { gather })));
  for (const seed of seeds(8)) {
    const keys = ["a", "b/é", "c", "d"].map((key) => `${seed}${key}`);
    const calls = draw(new SeededRandom(seed), keys);
    const expected = new Map(keys.map((key) => [key, []]));
    for (const [, apply] of calls) apply(expected);
    const runs = ledgers.map(async (ledger) => {
      const ends = await Promise.allSettled(calls.map(([call]) => call(ledger)));
      await ledger.put("last", seed); // It commits the writes that were only executed.
      const past = new Map();
      for (const key of keys) {
        const changes = await all(ledger.history(key));
        past.set(
          key,
          changes.map(({ value = null }) => value),
        );
        expect((await ledger.get(key).catch(() => ({ value: null }))).value).toBe(past.get(key).at(-1) ?? null);
      }
      expect(past, `seed ${seed}`).toEqual(expected);
      return ends.map(({ value, reason }) => reason?.code ?? value.created ?? value === true);
    });
    const [plain, gathered] = await Promise.all(runs);
    expect(gathered, `seed ${seed}`).toEqual(plain);
  }
});

test("a write that waits for its turn keeps the headers of its call", async () => {
  let user = "";
  const ledger = await opened(await newFolder(), { headers: () => ({ "sealane-as": user }) });
  const put = (name) => {
    user = name;
    return ledger.put("doc", name);
  };
  await put("first");
  await Promise.all(["ada", "bob", "eve"].map(put));
  for (const { txId, value } of await all(ledger.history("doc")))
    expect((await ledger.proof("doc", { at: txId })).facts.change.caller).toBe(`${value} (program's word)`);
});

test("gathering keeps the order of an application's writes to one path", async () => {
  const docs = map("docs", { key: utf8Text, value: json((value) => value) });
  const save = write({
    allow: everyone,
    handler: (tx, { query }) => void tx.map(docs).put("doc", [...(tx.map(docs).get("doc") ?? []), Number(query.n)]),
  });
  const endpoints = {
    "PUT /doc": save,
    "POST /doc": save,
    "GET /doc": read({ allow: everyone, handler: (state) => state.map(docs).get("doc") }),
  };
  const ledger = await opened(await newFolder(), { app: defineApp({ name: "docs", endpoints }), gather: true });
  const send = (method, n, options) => ledger.call(`${method} /doc`, { query: { n }, ...options });
  const numbers = [...Array(52).keys()];
  await Promise.all(numbers.slice(0, 50).map((n) => send("PUT", n, OPTIONS[n % OPTIONS.length])));
  await Promise.all([send("POST", 50), send("POST", 51, { signal })]);
  expect(await ledger.call("GET /doc")).toEqual(numbers);
});

test.each(seeds(4))("appends that nothing awaits keep the order of their calls: %i", async (seed) => {
  const random = new SeededRandom(seed);
  const folder = await newFolder();
  const schema = z.object({ n: z.number(), text: z.string() }).refine(async () => true);
  const options = { gather: seed % 2 === 0, ...(seed % 4 > 1 && { schema }) };
  const ledger = random.pick([await opened(folder, options), await opened(folder, options)]);
  const [expected, calls] = [[], []];
  let given = {};
  // One object serves all calls.
  const event = { n: 0, text: "" };
  for (; event.n < 1_500; event.n++) {
    if (random.chance(0.1)) given = random.pick([...OPTIONS, { headers: { "idempotency-key": "" } }]);
    const kind = random.chance(0.02) ? random.pick(["long", "refused", "id", "id", "id"]) : "plain";
    event.text = kind === "long" ? LONG : "";
    const own = { refused: { prefix: "no slash" }, id: { id: "once", prefix: "a/" } }[kind];
    const headers = given.headers && { "idempotency-key": `${event.n}` };
    calls.push(
      ledger
        .append(event, { prefix: random.pick(["a/", "b/"]), ...given, headers, ...own })
        .catch(({ code }) => expect(`${kind} ${code}`).toMatch(/^(refused malformed|id conflict)$/)),
    );
    if (kind !== "refused" && !(kind === "id" && expected.some((each) => each.kind === kind)))
      expected.push({ kind, n: event.n, caller: given.as });
    if (random.chance(0.01)) await new Promise(setImmediate);
  }
  await Promise.all(calls);
  expect((await all(ledger.events())).map(({ value, caller }) => [value.n, caller])).toEqual(
    expected.map(({ n, caller }) => [n, caller]),
  );
});

test("30,000 appends at once keep their order, and share their entries", async () => {
  const ledger = await opened(await newFolder(), { gather: true, timeoutMs: 120_000 });
  const answers = await Promise.all(Array.from({ length: 30_000 }, (_, n) => ledger.append(n)));
  expect(answers.filter(({ key }, n) => Number(key) !== n + 1)).toEqual([]);
  expect(new Set(answers.map(({ txId }) => txId)).size).toBeLessThan(2_000);
});

test("a call that is repeated with its idempotency key is one event, whichever call it follows", async () => {
  const ledger = await opened(await newFolder());
  const both = () => Promise.all([ledger.append("before"), ledger.append(1, { headers: { "idempotency-key": "a" } })]);
  expect((await both())[1]).toEqual((await both())[1]);
});

test("an asynchronous schema gets the value as it was at the call, or the call fails", async () => {
  class Invoice {
    total = 1;
  }
  const ledger = await opened(await newFolder(), { schema: z.any().refine(async () => true) });
  const [bytes, invoice] = [Buffer.from([1]), new Invoice()];
  const calls = [ledger.append({ bytes }), ledger.append({ invoice }), ledger.append(new Invoice())];
  bytes[0] = invoice.total = 2;
  const [ofBytes, ofInvoice] = await Promise.allSettled(calls);
  expect(ofBytes.reason.code).toBe("malformed");
  expect(ofInvoice.reason.message).toContain("has changed while the schema checked it");
  expect((await all(ledger.events())).map(({ value }) => value)).toEqual([{ total: 1 }]);
});

test("an append that has waited for the schema of another one is not sent at its last moment", async () => {
  const schema = z.string().refine((text) => text === "quick" || new Promise(() => {}));
  const ledger = await opened(await newFolder(), { schema });
  const calls = [ledger.append("slow", { timeoutMs: 500 }), ledger.append("quick", { timeoutMs: 520 })];
  expect((await Promise.allSettled(calls))[1].reason.message).toContain("or an earlier one, so nothing was written");
});
