import { seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { Store, Transaction } from "../src/index.js";

const at = { view: view(2), seqno: seqno(1) };
const entry = { key: utf8("ship"), value: utf8("Vega"), writtenAt: 1 };
const maps = [{ name: "records", changedAt: 1, entries: [entry] }];

test("committedMaps returns what install took, and later commits do not change it", () => {
  const store = new Store();
  store.install(maps.values(), at, () => at.view);
  const committed = [...store.committedMaps()];
  for (let next = 2; next < 6; next++) {
    const tx = new Transaction(store.read("latest"), () => true);
    tx.put("records", entry.key, utf8(`No ${next}`));
    store.apply(tx.writeSet(), { ...at, seqno: seqno(next) });
    store.compact(seqno(next));
  }
  expect(committed).toEqual(maps);
});

test("a store stays empty and usable when install refuses whole maps", () => {
  const store = new Store();
  expect(() => store.install([...maps, ...maps], at, () => at.view)).toThrow(
    expect.objectContaining({ code: "bad-write-set" }),
  );
  store.install(maps, at, () => at.view);
  expect(store.read("committed").get("records", entry.key)).toEqual(entry.value);
});
