/** The audit of links and statements, when the keys do not fit into its memory. */
import { seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { secrets, suite } from "../../test/fixture.js";
import { MapsState, StampedLedger } from "../../test/stamped.js";
import { memorySource } from "../chunks/ledger-source.js";
import { openLedger } from "../files/node-ledger.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { KeyVersions, REMOVED } from "./key-versions.js";
import { verifyStatementsWithin } from "./verify-statements.js";

/** This holds the links of about 30 keys, or a state of 40. */
const BYTES_MAX = 4_096;

const keys = (from: number, to: number, value: string | null) =>
  Object.fromEntries(Array.from({ length: to - from }, (_, index) => [`k${from + index}`, value]));

function filled(): StampedLedger {
  const ledger = new StampedLedger();
  for (let from = 0; from < 120; from += 20) ledger.write({ m: keys(from, from + 20, "1") });
  return ledger.tick().write({ m: { ...keys(10, 30, null), ...keys(70, 90, "2") } });
}

async function audit(ledger: StampedLedger) {
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(ledger.sign().entries);
  await storage.close();
  let readings = 0;
  const files = () => {
    readings += 1;
    return memorySource(disk.contents()).files();
  };
  const whole = { firstSeqno: seqno(1), entries: ledger.entries.length };
  const found = await verifyStatementsWithin(BYTES_MAX, { files }, { suite, secrets }, whole);
  return { ...found, readings };
}

test("further readings check the link of every key", async () => {
  const found = await audit(filled());
  expect(found.ok).toBe(true);
  expect(found.readings).toBeGreaterThan(2);
  for (const key of ["k0", "k15", "k33", "k50", "k75", "k119"]) {
    const ledger = filled().append([{ name: "m", writes: [[utf8(key), utf8("3")]], removes: [] }], new MapsState());
    expect(await audit(ledger)).toMatchObject({ code: "bad-evidence", at: { seqno: 9 } });
  }
});

test("further readings check the rest of each state", async () => {
  const ledger = filled();
  for (const [at, prefix] of [[1_000], [2_000], [2_000, "k1"]]) ledger.statePages("m", at, prefix);
  expect(await audit(ledger)).toMatchObject({ ok: true, checked: 3, unchecked: 0 });
  ledger.lie = (claim) => ({ ...claim, keys: 60 });
  ledger.statePages("m", 2_000);
  expect(await audit(ledger)).toHaveProperty("message", expect.stringContaining("and the ledger has 100"));
});

test("each key is in exactly one table, and no table exceeds its memory", () => {
  const all = Array.from({ length: 20_000 }, (_, index) => utf8(`${index}`));
  const bytesMax = 200_000;
  const found = [];
  let table = new KeyVersions(suite, { firstPart: 0, bytesMax, keepsRemoved: false });
  for (; table !== undefined; table = table.rest()) {
    for (const [index, key] of all.entries()) table.replace("m", key, 2 ** 32 - 100 + index);
    expect(table.bytes).toBeLessThanOrEqual(bytesMax);
    found.push(...all.map((key) => table.replace("m", key, REMOVED)).filter((each) => each !== "other-part"));
  }
  expect(found.sort((a, b) => a - b).join()).toBe(all.map((_, index) => 2 ** 32 - 100 + index).join());
});

test("a table forgets removed keys", () => {
  const table = new KeyVersions(suite, { firstPart: 0, bytesMax: 200_000, keepsRemoved: false });
  for (let index = 0; index < 20_000; index++)
    for (const version of [1, REMOVED]) table.replace("m", utf8(`${index}`), version);
  expect(table.rest()).toBeUndefined();
});
