import { fromUtf8, seqno, utf8, view } from "@sealane/wire";
import { expect, test, vi } from "vitest";
import { Copies } from "./copies.js";
import {
  KEY_BYTES_MAX,
  MAP_KEYS_MAX,
  TRANSACTION_BYTES_MAX,
  TRANSACTION_CHANGES_MAX,
  TRANSACTION_MAPS_MAX,
  VALUE_BYTES_MAX,
} from "./limits.js";
import { Store } from "./store.js";
import { isPublicMap, Transaction } from "./transaction.js";

const A = utf8("a");
const B = utf8("b");
const C = utf8("c");
const V = utf8("v");
const W = utf8("w");

function commit(store: Store, change: (tx: Transaction) => void): void {
  const tx = store.begin();
  change(tx);
  store.apply(tx.writeSet(), { view: view(2), seqno: seqno(store.lastSeqno + 1) });
}

function storeWith(...keys: Uint8Array[]): Store {
  const store = new Store();
  commit(store, (tx) => {
    for (const key of keys) tx.put("m", key, V);
  });
  return store;
}

test("a write set has its maps in order of their names, and keys in order of their bytes", () => {
  const tx = storeWith(A, B).begin();
  tx.put("z", A, V);
  tx.put("m", Uint8Array.of(200), V);
  tx.put("m", Uint8Array.of(100), V);
  tx.put("public:m", C, V);
  tx.remove("m", B);
  tx.remove("m", A);
  expect(tx.writeSet()).toEqual([
    {
      name: "m",
      writes: [
        [Uint8Array.of(100), V],
        [Uint8Array.of(200), V],
      ],
      removes: [A, B],
    },
    { name: "public:m", writes: [[C, V]], removes: [] },
    { name: "z", writes: [[A, V]], removes: [] },
  ]);
});

test("a write set has each key once, with the last value", () => {
  const tx = storeWith(A, B).begin();
  tx.put("m", A, V);
  tx.put("m", A, W);
  tx.put("m", B, V);
  tx.remove("m", B);
  tx.remove("m", B);
  expect(tx.writeSet()).toEqual([{ name: "m", writes: [[A, W]], removes: [B] }]);
});

test("a transaction without changes gives an empty write set", () => {
  const tx = storeWith(A).begin();
  expect(tx.writeSet()).toEqual([]);
  tx.get("m", A);
  expect(tx.remove("m", B)).toBe(false);
  tx.put("new", A, V);
  expect(tx.remove("new", A)).toBe(true);
  expect(tx.writeSet()).toEqual([]);
});

test("writing a removed key again is a write", () => {
  const tx = storeWith(A).begin();
  tx.remove("m", A);
  tx.put("m", A, W);
  expect(tx.writeSet()).toEqual([{ name: "m", writes: [[A, W]], removes: [] }]);
});

test("a transaction reads its own writes", () => {
  const tx = storeWith(A, B).begin();
  tx.put("m", C, W);
  tx.put("m", B, W);
  tx.remove("m", A);
  expect([tx.get("m", A), tx.get("m", B), tx.get("m", C)]).toEqual([undefined, W, W]);
  expect([tx.has("m", A), tx.has("m", C)]).toEqual([false, true]);
  expect(tx.size("m")).toBe(2);
  expect([...tx.entries("m")]).toEqual([
    [B, W],
    [C, W],
  ]);
  expect(tx.versionOf("m", B)).toBeUndefined();
  tx.clear("m");
  expect([tx.size("m"), tx.maps()]).toEqual([0, []]);
});

test("versionOf returns the transaction that wrote the value", () => {
  const store = storeWith(A);
  expect(store.begin().versionOf("m", A)).toEqual({ view: 2, seqno: 1 });
  commit(store, (tx) => tx.put("m", A, W));
  expect(store.begin().versionOf("m", A)).toEqual({ view: 2, seqno: 2 });
});

test("nobody sees the changes of a transaction before apply", () => {
  const store = storeWith(A);
  const tx = store.begin();
  tx.put("m", A, W);
  expect(store.read("latest").get("m", A)).toEqual(V);
  expect(store.begin().get("m", A)).toEqual(V);
});

test("a transaction fails after the state has changed", () => {
  const store = storeWith(A);
  const stale = expect.objectContaining({ name: "KvError", code: "stale-transaction" });
  const beforeApply = store.begin();
  beforeApply.put("m", A, W);
  commit(store, (tx) => tx.put("m", B, V));
  expect(() => beforeApply.writeSet()).toThrow(stale);
  expect(() => beforeApply.get("m", A)).toThrow(stale);
  expect(() => beforeApply.put("m", A, V)).toThrow(stale);
  const beforeRollback = store.begin();
  store.rollback(seqno(1));
  expect(() => beforeRollback.size("m")).toThrow(stale);
});

test("a commit does not affect a transaction", () => {
  const store = storeWith(A);
  const tx = store.begin();
  store.compact(seqno(1));
  store.rollback(seqno(1));
  expect(tx.get("m", A)).toEqual(V);
});

test("put copies the value", () => {
  const tx = new Store().begin();
  const value = utf8("value").slice();
  tx.put("m", A, value);
  value.fill(0);
  expect(tx.get("m", A)).toEqual(utf8("value"));
});

test("put and remove refuse names, keys and values above their limits", () => {
  const tx = new Store().begin();
  expect(() => tx.put("ä", A, V)).toThrow(expect.objectContaining({ code: "bad-map-name" }));
  expect(() => tx.remove("", A)).toThrow(expect.objectContaining({ code: "bad-map-name" }));
  expect(() => tx.put("m", new Uint8Array(KEY_BYTES_MAX + 1), V)).toThrow(
    expect.objectContaining({ code: "key-too-large" }),
  );
  expect(() => tx.remove("m", new Uint8Array(KEY_BYTES_MAX + 1))).toThrow(
    expect.objectContaining({ code: "key-too-large" }),
  );
  expect(() => tx.put("m", A, new Uint8Array(VALUE_BYTES_MAX + 1))).toThrow(
    expect.objectContaining({ code: "value-too-large" }),
  );
  expect(tx.writeSet()).toEqual([]);
});

test("a transaction is limited by its exact length in the ledger", () => {
  const tx = new Store().begin();
  const first = new Uint8Array(VALUE_BYTES_MAX);
  tx.put("m", A, first);
  // One map (5 counts and lengths of 8, a name of 1) and two writes (two lengths of 8, a key of 1).
  const rest = TRANSACTION_BYTES_MAX - VALUE_BYTES_MAX - (5 * 8 + 1) - 2 * (2 * 8 + 1);
  const tooLarge = expect.objectContaining({ code: "transaction-too-large" });
  expect(() => tx.put("m", B, new Uint8Array(rest + 1))).toThrow(tooLarge);
  expect(tx.has("m", B)).toBe(false);
  tx.put("m", B, new Uint8Array(rest));
  tx.put("m", B, new Uint8Array(rest)); // replaces, so it adds nothing
  expect(() => tx.put("m", C, new Uint8Array(0))).toThrow(tooLarge);
  tx.remove("m", A); // removes its own write, so there is room again
  tx.put("m", C, new Uint8Array(1024));
  expect(tx.size("m")).toBe(2);
});

test("a transaction changes no more keys and maps than an entry of the ledger takes", () => {
  const tooLarge = expect.objectContaining({ code: "transaction-too-large" });
  const keys = new Store().begin();
  const key = new Uint8Array(4);
  const put = (index: number): void => {
    new DataView(key.buffer).setUint32(0, index);
    keys.put("m", key, A);
  };
  for (let index = 0; index < TRANSACTION_CHANGES_MAX; index++) put(index);
  expect(() => put(TRANSACTION_CHANGES_MAX)).toThrow(tooLarge);
  put(0); // replaces, so it adds nothing
  keys.remove("m", key); // removes its own write, so there is room again
  put(TRANSACTION_CHANGES_MAX);

  const maps = new Store().begin();
  for (let index = 0; index < TRANSACTION_MAPS_MAX; index++) maps.put(`m${index}`, A, V);
  expect(() => maps.put("m", A, V)).toThrow(tooLarge);
  maps.put("m0", B, V);
});

test("the name of a map says whether it is public", () => {
  expect([isPublicMap("public:nodes"), isPublicMap("records"), isPublicMap("Public:nodes")]).toEqual([
    true,
    false,
    false,
  ]);
});

test("a full map takes no new keys, but existing ones can be changed and removed", () => {
  const writeSet = (size: number, change: (tx: Transaction) => void) => {
    const base = storeWith(A, B).read("latest");
    vi.spyOn(base, "size").mockReturnValue(size);
    const tx = new Transaction(base, new Copies(), () => true);
    change(tx);
    return tx.writeSet();
  };
  const add = (tx: Transaction) => tx.put("m", C, V);
  const change = (tx: Transaction) => {
    tx.put("m", A, W);
    tx.remove("m", B);
  };
  expect(writeSet(MAP_KEYS_MAX - 1, add)).toHaveLength(1);
  expect(() => writeSet(MAP_KEYS_MAX, add)).toThrow(expect.objectContaining({ name: "KvError", code: "map-full" }));
  expect(writeSet(MAP_KEYS_MAX, change)).toHaveLength(1);
  expect(writeSet(MAP_KEYS_MAX + 1, change)).toHaveLength(1);
});

test("a loop over a transaction sees what the transaction changes meanwhile", () => {
  const tx = storeWith(A, C).begin();
  const seen: string[] = [];
  for (const [key] of tx.entries("m")) {
    seen.push(fromUtf8(key));
    if (seen.length > 1) continue;
    tx.put("m", B, V);
    tx.remove("m", C);
    tx.put("m", utf8("0"), V); // the loop has passed this one
  }
  expect(seen).toEqual(["a", "b"]);
});

test("nothing can appear in a range that a transaction has read", () => {
  const store = storeWith(A, C);
  const tx = store.begin();
  const isFree = [...tx.entries("m", { gt: A, lt: C })].length === 0;
  if (isFree) tx.put("m", utf8("b1"), V);
  commit(store, (other) => other.put("m", utf8("b2"), V));
  expect(() => tx.writeSet()).toThrow(expect.objectContaining({ code: "stale-transaction" }));
});

test("holds compares with the stored value, or with the transaction's own", () => {
  const tx = storeWith(A, B).begin();
  tx.put("m", B, W);
  const held = (value: Uint8Array) => [A, B, C].map((key) => tx.holds("m", key, value));
  expect([held(V), held(W)]).toEqual([
    [true, false, false],
    [false, true, false],
  ]);
  tx.remove("m", A);
  expect(tx.holds("m", A, V)).toBe(false);
});
