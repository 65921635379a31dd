/** Compares indexes with a scan of the whole map, for any sequence of operations. */
import { type Seqno, seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { integer, json, KEY_BYTES_MAX, map, type Range, type Reader, Store, utf8Text } from "../src/index.js";

interface Account {
  readonly owner?: string | undefined;
  readonly balance: number;
}

const accounts = map("accounts", {
  key: utf8Text,
  value: json((value) => value as Account),
  indexes: {
    owner: { key: utf8Text, of: ({ owner }) => owner },
    /** Also sorts by a part of the key. */
    balance: { key: integer, of: ({ balance }, id) => (id === "hidden" ? undefined : balance) },
  },
});

const malformed = expect.objectContaining({ name: "KvError", code: "malformed" });

const owner = fc.constantFrom("", "a", "a\u0000", "ab", "b", "ü");
const id = fc.constantFrom("", "\u0000", "a", "b", "hidden", ...Array.from({ length: 40 }, (_, index) => `x${index}`));
const balance = fc.integer({ min: -2, max: 300 });
const change = fc.record({
  id,
  account: fc.option(fc.record({ owner: fc.option(owner, { nil: undefined }), balance }), { nil: undefined, freq: 3 }),
});
const part = fc.nat(4).map((quarters) => quarters / 4);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ type: fc.constant("apply" as const), changes: fc.array(change) }) },
  // Written by a node whose application has no such indexes.
  { weight: 1, arbitrary: fc.record({ type: fc.constant("misfit" as const), id }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("mend" as const), removes: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("rollback" as const), part }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant("compact" as const), part }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant("snapshot" as const) }) },
);

const ownerBound = fc.oneof(fc.tuple(owner), fc.tuple(owner, id));
const ownerRange = fc.record(
  { gt: ownerBound, gte: ownerBound, lt: ownerBound, lte: ownerBound, reverse: fc.boolean(), limit: fc.nat(9) },
  { requiredKeys: [] },
);

test("after any sequence of operations, a search by an index equals a scan of the whole map, or fails", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25, size: "max" }), ownerRange, (steps, range) => {
      let store = new Store([accounts]);
      let currentView = 2;
      for (const next of steps) {
        const txId = { view: view(currentView), seqno: seqno(store.lastSeqno + 1) };
        const open = store.lastSeqno - store.committedSeqno;
        const target = seqno("part" in next ? store.committedSeqno + Math.round(open * next.part) : 0);
        if (next.type === "apply") {
          const tx = store.begin();
          for (const { id, account } of next.changes) {
            if (account === undefined) tx.map(accounts).delete(id);
            else tx.map(accounts).put(id, account);
          }
          expectScanned(tx, range);
          store.apply(tx.writeSet(), txId);
        } else if (next.type === "misfit") {
          store.apply([{ name: accounts.name, writes: [[utf8(next.id), utf8("[")]], removes: [] }], txId);
        } else if (next.type === "mend") {
          const tx = store.begin();
          for (const [key, bytes] of tx.entries(accounts.name)) {
            if (bytes.length > 1) continue;
            if (next.removes) tx.remove(accounts.name, key);
            else tx.map(accounts).put(accounts.key.decode(key), { owner: "a", balance: 1 });
            expectScanned(tx, range);
          }
          store.apply(tx.writeSet(), txId);
        } else if (next.type === "rollback") {
          store.rollback(target);
          currentView += 1;
        } else if (next.type === "compact") {
          store.compact(target);
        } else if (store.committedSeqno > 0) {
          store = restored(store);
        }
        for (const state of ["latest", "committed"] as const) expectScanned(store.read(state), range);
      }
    }),
    { numRuns: 40 },
  );
});

/** Another store, with the committed state of this one. */
function restored(store: Store): Store {
  const other = new Store([accounts]);
  const at = { view: view(2), seqno: store.committedSeqno };
  const installation = other.install(at, (_written: Seqno) => view(2));
  const { maps, release } = store.keepCommitted();
  expect(maps.map(({ name }) => name)).toEqual(maps.length === 0 ? [] : [accounts.name]);
  for (const { entries, ...head } of maps) {
    const take = installation.map(head);
    for (const place of entries.keys()) take(entries.at(place));
  }
  release();
  installation.end();
  return other;
}

function expectScanned(reader: Reader, range: Range<readonly [string, string]>): void {
  const all: [string, Account][] = [];
  for (const [key, bytes] of reader.entries(accounts.name)) {
    if (bytes.length > 1) all.push([accounts.key.decode(key), accounts.value.decode(bytes)]);
  }
  expect(reader.maps()).toEqual(reader.size(accounts.name) > 0 ? [accounts.name] : []);
  if (all.length < reader.size(accounts.name)) {
    expect(() => [...reader.map(accounts).entriesBy("owner", range)]).toThrow(malformed);
    expect(() => [...reader.map(accounts).entriesBy("balance")]).toThrow(malformed);
    return;
  }
  const byOwner = all
    .flatMap(([id, account]) => (account.owner === undefined ? [] : [{ at: [account.owner, id] as const, account }]))
    .sort((a, b) => compare(a.at, b.at));
  const found = (part: Range<readonly [string, string]>) =>
    Array.from(reader.map(accounts).entriesBy("owner", part), ([at, account]) => ({ at, account }));
  expect(found({})).toEqual(byOwner);
  expect(found({ prefix: ["a"] })).toEqual(byOwner.filter(({ at }) => at[0] === "a"));
  const { gt, gte, lt, lte, reverse, limit } = range;
  const selected = byOwner.filter(
    ({ at }) =>
      (gt === undefined || compare(at, gt) > 0) &&
      (gte === undefined || compare(at, gte) >= 0) &&
      (lt === undefined || compare(at, lt) < 0) &&
      (lte === undefined || compare(at, lte) <= 0),
  );
  expect(found(range)).toEqual((reverse ? selected.reverse() : selected).slice(0, limit));
  const byBalance = all
    .filter(([id]) => id !== "hidden")
    .sort(([a, { balance: more }], [b, { balance }]) => more - balance || compare([a], [b]));
  const balances = Array.from(reader.map(accounts).entriesBy("balance"), ([[, id], account]) => [id, account]);
  expect(balances).toEqual(byBalance);
}

/**
 * Compares only the parts that both have. The texts of this test sort alike as UTF-16 and UTF-8.
 */
function compare(a: readonly string[], b: readonly string[]): number {
  for (const [index, text] of a.slice(0, b.length).entries()) {
    const other = b[index] ?? "";
    if (text !== other) return text < other ? -1 : 1;
  }
  return 0;
}

test("a transaction refuses an entry that an index cannot take, and stays as it was", () => {
  const strict = map("accounts", {
    key: utf8Text,
    value: json((value) => value as { readonly owner: string }),
    indexes: {
      owner: {
        key: utf8Text,
        of: ({ owner }) => {
          if (owner === "") throw new RangeError("no owner");
          return owner;
        },
      },
    },
  });
  const tx = new Store([strict]).begin();
  tx.map(strict).put("x", { owner: "ada" });
  expect(() => tx.map(strict).put("x", { owner: "" })).toThrow(RangeError);
  const long = "a".repeat(KEY_BYTES_MAX);
  expect(() => tx.map(strict).put("x", { owner: long })).toThrow(expect.objectContaining({ code: "key-too-large" }));
  expect(() => tx.put("accounts", utf8("x"), utf8("["))).toThrow(expect.objectContaining({ code: "malformed" }));
  expect([...tx.map(strict).entriesBy("owner")]).toEqual([[["ada", "x"], { owner: "ada" }]]);
  expect(tx.writeSet()).toHaveLength(1);
});

test("an older entry stops only the index that cannot take it, and only until it is mended", () => {
  const store = new Store([accounts]);
  const long = { owner: "a".repeat(KEY_BYTES_MAX), balance: 7 };
  const older = [{ name: accounts.name, writes: [[utf8("x"), accounts.value.encode(long)] as const], removes: [] }];
  store.apply(older, { view: view(2), seqno: seqno(1) });
  store.compact(seqno(1));
  for (const each of [store, restored(store)]) {
    const tx = each.begin();
    const byOwner = () => [...tx.map(accounts).entriesBy("owner", { prefix: ["ada"] })];
    expect(byOwner).toThrow(expect.objectContaining({ cause: expect.objectContaining({ code: "key-too-large" }) }));
    expect([...tx.map(accounts).entriesBy("balance")]).toEqual([[[7, "x"], long]]);
    expect(tx.map(accounts).get("x")).toEqual(long);
    tx.inPart(() => void tx.map(accounts).delete("x")); // undone
    expect(byOwner).toThrow(malformed);
    tx.map(accounts).put("x", { owner: "ada", balance: 7 });
    expect(byOwner()).toHaveLength(1);
  }
});

test("a store that was made without the map does not keep its indexes", () => {
  const reader = new Store().read("latest").map(accounts);
  expect(() => [...reader.entriesBy("owner")]).toThrow(expect.objectContaining({ code: "no-index" }));
});
