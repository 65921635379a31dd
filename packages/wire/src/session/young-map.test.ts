import { expect, test } from "vitest";
import { YoungMap } from "./young-map.js";

test("it keeps the entries of a Map in their order, while it begins new ones", () => {
  const [young, plain, tables] = [new YoungMap(), new Map(), new Set()];
  for (let step = 0; step < 3_000; step++) {
    for (const map of [young, plain]) map.set((step * 7) % 31, step);
    const key = (step * step) % 29;
    expect([young.has(key), young.get(key)]).toEqual([plain.has(key), plain.get(key)]);
    expect(young.delete(key)).toBe(plain.delete(key));
    expect([young.size, ...young.entries]).toEqual([plain.size, ...plain]);
    tables.add(young.entries);
  }
  expect(tables.size).toBeGreaterThan(5);
});

test("a map that only grows is never copied", () => {
  const young = new YoungMap();
  const first = young.entries;
  for (let key = 0; key < 10_000; key++) young.set(key, key);
  expect(young.entries).toBe(first);
});
