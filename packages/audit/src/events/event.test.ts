import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { COLUMNS, seal } from "./event.js";

const NOTHING = Object.fromEntries(Object.keys(COLUMNS).map((name) => [name, null]));
const UPDATE = {
  ...NOTHING,
  ...{ number: 9, id: "12", salt: "ab".repeat(16), at: "2026-01-02T03:04:05.678Z", tx: "731", what: "update" },
  ...{ tableId: "1", table: "public.invoices", from: "AAAA", to: "AAAA", isErasable: "true" },
  ...{ who: "ada", login: "shop", person: "17", formerPerson: "16", kind: "customer" },
  layout: '[[1,3],["id","total €"],[1]]',
  before: ["7", null, "12345678901234567890"],
  after: ["7", null, null],
};

test("the layers of an event are these for ever, because ledgers have their digests", () => {
  const { layers, digest } = seal(UPDATE);
  expect(layers).toEqual([
    '{"tableId":1}',
    '{"from":"AAAA","to":"AAAA","copies":1,"rank":12,"clears":false}',
    '{"at":"2026-01-02T03:04:05.678Z","what":"update","source":"table","table":"public.invoices","erasable":true}',
    '{"key":{"id":7},"after":{"id":7,"total €":null},"slots":[1,3],"person":"17","kind":"customer"}',
    '{"who":"ada","login":"shop","role":"shop","transaction":"731","before":{"id":7,"total €":12345678901234567890},"formerPerson":"16"}',
  ]);
  const hashed = (seed, layer) => createHash("sha256").update(seed).update(layer).update(Uint8Array.of(0xff)).digest();
  expect(digest).toBe(layers.reduceRight(hashed, Buffer.from(UPDATE.salt.padEnd(64, "0"), "hex")).toString("base64"));
});

test("so are those of a notice and of an application's event", () => {
  const base = { ...NOTHING, number: 1, id: "1", salt: "", at: UPDATE.at, login: "shop", before: null, after: null };
  expect(seal({ ...base, what: "gap", notice: '{"since": "x"}', layout: '{"a": 1}' }).layers.slice(2)).toEqual([
    '{"at":"2026-01-02T03:04:05.678Z","what":"gap","source":"log","table":null,"erasable":false}',
    '{"since": "x","a": 1}',
    '{"who":"shop","login":"shop","role":"shop","transaction":null}',
  ]);
  expect(seal({ ...base, what: "login", data: "[1]" }).layers.slice(3)).toEqual([
    "{}",
    '{"who":"shop","login":"shop","role":"shop","transaction":null,"data":[1]}',
  ]);
});

test.each([3, 4])("an event keeps its digest with %i layers and the right seed", (depth) => {
  const { digest, seeds } = seal(UPDATE);
  expect(seal({ ...UPDATE, depth: `${depth}`, salt: seeds[depth], before: null, who: null }).digest).toBe(digest);
  expect(seal({ ...UPDATE, depth: `${depth}` }).digest).not.toBe(digest);
});
