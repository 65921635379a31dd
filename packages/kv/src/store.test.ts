import { fromUtf8, seqno, type TxId, utf8, view, type WriteSet } from "@sealane/wire";
import { expect, test } from "vitest";
import { type KeptState, Store } from "./store.js";

const KEY = utf8("vega");

function txId(position: number, epoch = 2): TxId {
  return { view: view(epoch), seqno: seqno(position) };
}

function put(value: string, map = "ships", key = KEY): WriteSet {
  return [{ name: map, writes: [[key, utf8(value)]], removes: [] }];
}

function remove(map = "ships", key = KEY): WriteSet {
  return [{ name: map, writes: [], removes: [key] }];
}

test("a new store is empty", () => {
  const store = new Store();
  expect([store.lastSeqno, store.committedSeqno]).toEqual([0, 0]);
  expect(store.read("latest").maps()).toEqual([]);
  expect(store.read("latest").get("ships", KEY)).toBeUndefined();
  expect(store.read("committed").size("ships")).toBe(0);
});

test("the latest state has all entries, the committed state only committed ones", () => {
  const store = new Store();
  store.apply(put("one"), txId(1));
  store.apply(put("two"), txId(2));
  store.compact(seqno(1));
  expect(store.read("latest").get("ships", KEY)).toEqual(utf8("two"));
  expect(store.read("committed").get("ships", KEY)).toEqual(utf8("one"));
  expect(store.read("committed").versionOf("ships", KEY)).toEqual(txId(1));
});

test("a key stays in the committed state until its removal is committed", () => {
  const store = new Store();
  store.apply(put("one"), txId(1));
  store.compact(seqno(1));
  store.apply(remove(), txId(2));
  expect(store.read("latest").has("ships", KEY)).toBe(false);
  expect(store.read("latest").versionOf("ships", KEY)).toBeUndefined();
  expect(store.read("committed").has("ships", KEY)).toBe(true);
  store.compact(seqno(2));
  expect(store.read("committed").has("ships", KEY)).toBe(false);
  expect(store.read("committed").maps()).toEqual([]);
});

test("a rollback restores the older value and its version", () => {
  const store = new Store();
  store.apply(put("one"), txId(1));
  store.apply(put("two"), txId(2));
  store.apply(remove(), txId(3));
  store.rollback(seqno(1));
  expect(store.lastSeqno).toBe(1);
  expect(store.read("latest").get("ships", KEY)).toEqual(utf8("one"));
  expect(store.read("latest").versionOf("ships", KEY)).toEqual(txId(1));
  store.apply(put("three"), txId(2, 3));
  expect(store.read("latest").versionOf("ships", KEY)).toEqual(txId(2, 3));
});

test("a rollback to a committed removal leaves no key", () => {
  const store = new Store();
  store.apply(put("one"), txId(1));
  store.apply(remove(), txId(2));
  store.apply(put("three"), txId(3));
  store.compact(seqno(2));
  store.rollback(seqno(2));
  expect(store.read("latest").has("ships", KEY)).toBe(false);
  expect(store.read("latest").size("ships")).toBe(0);
  store.apply(put("again"), txId(3, 3));
  expect(store.read("latest").get("ships", KEY)).toEqual(utf8("again"));
});

test("apply accepts only the next seqno", () => {
  const store = new Store();
  store.apply(put("one"), txId(1));
  for (const wrong of [0, 1, 3]) {
    expect(() => store.apply(put("x"), txId(wrong))).toThrow(expect.objectContaining({ code: "bad-seqno" }));
  }
  expect(store.read("latest").get("ships", KEY)).toEqual(utf8("one"));
});

test("an entry without changes still has a seqno", () => {
  const store = new Store();
  store.apply([], txId(1));
  expect(store.lastSeqno).toBe(1);
  store.compact(seqno(1));
  expect(store.committedSeqno).toBe(1);
});

test("rollback and compact refuse seqnos outside the uncommitted entries", () => {
  const store = new Store();
  for (const position of [1, 2, 3]) store.apply(put(`${position}`), txId(position));
  store.compact(seqno(2));
  const outOfRange = expect.objectContaining({ name: "KvError", code: "out-of-range" });
  expect(() => store.rollback(seqno(1))).toThrow(outOfRange);
  expect(() => store.rollback(seqno(4))).toThrow(outOfRange);
  expect(() => store.compact(seqno(4))).toThrow(outOfRange);
  expect([store.lastSeqno, store.committedSeqno]).toEqual([3, 2]);
  store.compact(seqno(1)); // committed already
  store.rollback(seqno(3)); // nothing above
  expect([store.lastSeqno, store.committedSeqno]).toEqual([3, 2]);
});

test("the caller may reuse keys and values after apply, and change what it reads", () => {
  for (const length of [4, 100, 5_000]) {
    const store = new Store();
    const key = utf8("vega").slice();
    const value = new Uint8Array(length).fill(7);
    store.apply([{ name: "ships", writes: [[key, value]], removes: [] }], txId(1));
    key.fill(0);
    value.fill(0);
    const reader = store.read("latest");
    reader.get("ships", KEY)?.fill(1);
    for (const [readKey, readValue] of reader.entries("ships")) {
      readKey.fill(1);
      readValue.fill(1);
    }
    expect([...reader.entries("ships")]).toEqual([[KEY, new Uint8Array(length).fill(7)]]);
  }
});

test("entries are in order of their unsigned bytes, with a prefix first", () => {
  const store = new Store();
  const keys = [[], [0], [0, 0], [0, 255], [1], [127], [128], [255], [255, 0]].map((bytes) => Uint8Array.from(bytes));
  const writes = keys.map((key): [Uint8Array, Uint8Array] => [key, KEY]);
  for (const [index, write] of [...writes].reverse().entries()) {
    store.apply([{ name: "m", writes: [write], removes: [] }], txId(index + 1));
  }
  expect([...store.read("latest").entries("m")].map(([key]) => key)).toEqual(keys);
});

test("committing a key takes the same time with many versions", () => {
  // If a commit or a rollback went through all versions of a key, this test would take minutes.
  const store = new Store();
  const depth = 10_000;
  for (let position = 1; position <= depth; position += 1) store.apply(put("x"), txId(position));
  for (let position = 1; position <= depth / 2; position += 1) store.compact(seqno(position));
  for (let position = depth - 1; position >= depth / 2; position -= 1) store.rollback(seqno(position));
  expect(store.read("committed").versionOf("ships", KEY)).toEqual(txId(depth / 2));
  expect(store.read("latest").versionOf("ships", KEY)).toEqual(txId(depth / 2));
});

test("a loop over a store continues after its last key when the store changes", () => {
  const store = new Store();
  const key = (index: number): Uint8Array => utf8(`${index}`.padStart(4, "0"));
  const write = (...indexes: number[]): WriteSet => [
    { name: "m", writes: indexes.map((index): [Uint8Array, Uint8Array] => [key(index), KEY]), removes: [] },
  ];
  store.apply(write(...Array.from({ length: 500 }, (_, index) => 2 * index)), txId(1));
  for (const reverse of [false, true]) {
    const seen: number[] = [];
    for (const [found] of store.read("latest").entries("m", { reverse })) {
      seen.push(Number(fromUtf8(found)));
      const last = store.lastSeqno;
      if (seen.length === 10) store.apply(write(501), txId(last + 1));
      if (seen.length === 20) store.compact(last);
      if (seen.length === 400) store.apply([{ name: "m", writes: [], removes: [key(501)] }], txId(last + 1));
    }
    expect(seen).toHaveLength(501);
    expect(seen).toEqual(seen.toSorted((a, b) => (reverse ? b - a : a - b)));
  }
});

test("writes to the same keys need no more memory, also while snapshots are taken", () => {
  const store = new Store();
  const keys = Array.from({ length: 500 }, (_, index) => utf8(`${index}`));
  const write = (count: number): void => {
    let state: KeptState | undefined;
    for (let index = 0; index < count; index++) {
      const key = keys[(index * 7) % keys.length] ?? KEY;
      const value = new Uint8Array(index % 40 === 0 ? 2_000 : 100);
      store.apply([{ name: "m", writes: [[key, value]], removes: [] }], txId(store.lastSeqno + 1));
      if (index % 64 === 63) store.compact(store.lastSeqno);
      if (index % 5_000 === 1_000) state = store.keepCommitted();
      if (index % 5_000 === 2_000) state?.release();
    }
  };
  write(5_000);
  const before = store.allocatedBytes;
  write(50_000);
  expect(store.allocatedBytes).toBeLessThan(1.1 * before);
});

test("a key that was just found stands for no other key, map or state", () => {
  const store = new Store();
  // More maps and keys than a reader remembers. Many keys are prefixes of others.
  const names = Array.from({ length: 2_000 }, (_, index) => String(index));
  const tx = store.begin();
  for (const name of names) tx.put("ships", utf8(name), utf8(name));
  store.apply(tx.writeSet(), txId(1));
  for (const [index, name] of names.entries()) store.apply(put(name, name), txId(index + 2));
  const get = (map: string, key: Uint8Array) => fromUtf8(store.read("latest").get(map, key) ?? utf8("none"));
  for (const order of [names, names.toReversed()]) {
    expect(order.map((name) => get("ships", utf8(name)))).toEqual(order);
    expect(order.map((name) => get(name, KEY))).toEqual(order);
  }
  // The entries of a group share a root, and only the second one copies this key's leaf.
  store.apply(put("first", "ships", utf8("0")), txId(2_002), false);
  expect(get("ships", utf8("999"))).toBe("999");
  store.apply(put("second", "ships", utf8("999")), txId(2_003));
  expect(get("ships", utf8("999"))).toBe("second");
  store.rollback(seqno(2_001));
  expect(get("ships", utf8("999"))).toBe("999");
});
