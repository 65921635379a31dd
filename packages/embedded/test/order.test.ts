import { json, map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, read, write } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { expect, test } from "vitest";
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
