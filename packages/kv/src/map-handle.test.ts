import { seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { json, u64, utf8Text } from "./codecs.js";
import { map } from "./map-handle.js";
import type { Range } from "./range.js";
import { Store } from "./store.js";

const ships = map("ships", { key: utf8Text, value: u64 });

test("a typed map uses its codecs", () => {
  const store = new Store();
  const tx = store.begin();
  const typed = tx.map(ships);
  typed.put("Vega", 42);
  typed.put("Antares", 7);
  typed.put("Deneb", 1);
  expect([typed.delete("Deneb"), typed.delete("Deneb")]).toEqual([true, false]);
  expect([typed.get("Vega"), typed.has("Antares"), typed.get("Deneb"), typed.size]).toEqual([42, true, undefined, 2]);
  store.apply(tx.writeSet(), { view: view(2), seqno: seqno(1) });
  const committed = store.read("committed").map(ships);
  expect(committed.size).toBe(0);
  store.compact(seqno(1));
  expect([...committed.entries()]).toEqual([
    ["Antares", 7],
    ["Vega", 42],
  ]);
  expect(committed.versionOf("Vega")).toEqual({ view: 2, seqno: 1 });
  const clearing = store.begin();
  clearing.map(ships).clear();
  expect(clearing.writeSet()).toEqual([{ name: "ships", writes: [], removes: [utf8("Antares"), utf8("Vega")] }]);
});

test("bytes that a codec cannot read are refused", () => {
  const tx = new Store().begin();
  tx.put("ships", utf8("Vega"), utf8("not eight bytes"));
  expect(() => tx.map(ships).get("Vega")).toThrow(expect.objectContaining({ name: "KvError", code: "malformed" }));
  const notes = map("ships", {
    key: utf8Text,
    value: json((value) => {
      if (typeof value !== "string") throw new TypeError("expected a string");
      return value;
    }),
  });
  expect(() => tx.map(notes).get("Vega")).toThrow(expect.objectContaining({ code: "malformed" }));
  tx.put("ships", utf8("Vega"), utf8("17"));
  expect(() => tx.map(notes).get("Vega")).toThrow(expect.objectContaining({ code: "malformed" }));
  tx.map(notes).put("Vega", "fine");
  expect(tx.map(notes).get("Vega")).toBe("fine");
});

test("a range of a typed map", () => {
  const store = new Store();
  const tx = store.begin();
  const names = ["Altair", "Deneb", "Denebola", "Vega"];
  for (const [index, name] of names.entries()) tx.map(ships).put(name, index);
  const select = (range: Range<string>): string[] => Array.from(tx.map(ships).entries(range), ([name]) => name);
  expect(select({ prefix: "Deneb" })).toEqual(["Deneb", "Denebola"]);
  expect(select({ gt: "Deneb" })).toEqual(["Denebola", "Vega"]);
  expect(select({ gte: "Deneb", lt: "Vega", reverse: true })).toEqual(["Denebola", "Deneb"]);
  expect(select({ lte: "Vega", reverse: true, limit: 1 })).toEqual(["Vega"]);
  const untyped = map("ships", { key: json((value) => String(value)), value: u64 });
  expect(() => [...tx.map(untyped).entries({ prefix: "D" })]).toThrow(expect.objectContaining({ code: "bad-range" }));
});

test("a transaction refuses a map whose indexes its store does not keep", () => {
  const indexed = map("ships", { key: utf8Text, value: u64, indexes: { berth: { key: u64, of: (berth) => berth } } });
  expect(() => new Store().begin().map(indexed)).toThrow(
    expect.objectContaining({ name: "KvError", code: "no-index" }),
  );
  expect(new Store([indexed]).begin().map(indexed).size).toBe(0);
  expect(new Store().read("latest").map(indexed).size).toBe(0);
});

test("a value that the schema would refuse or change is not stored, but a default may be added", () => {
  const parse = ({ cents, name, tags = [] }) => {
    if (!Number.isInteger(cents)) throw new TypeError("cents are whole");
    return { cents, name: name?.trim(), tags: tags.slice(0, 1) };
  };
  const accounts = new Store().begin().map(map("accounts", { key: utf8Text, value: json(parse) }));
  for (const value of [
    { cents: 1.05 },
    { cents: 1, note: "x" },
    { cents: 1, name: " Ada" },
    { cents: 1, tags: [1, 2] },
  ])
    expect(() => accounts.put("a", value)).toThrow(expect.objectContaining({ code: "malformed" }));
  expect(accounts.size).toBe(0);
  accounts.put("a", { cents: 1, name: "Ada", note: undefined });
  expect(accounts.get("a")).toEqual({ cents: 1, name: "Ada", tags: [] });
});
