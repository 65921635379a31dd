import { expect, test } from "vitest";
import { suite } from "../../test/fixture.js";
import { History, identity } from "../../test/histories.js";
import { verifyLedgerContains } from "./contains.js";

const own = identity();
const history = new History(own).write(..."abc");
const fork = new History(own, history.entries.slice(0, 3)).write(..."BC");

async function findings(of: History, length: number, ...receipts: (Uint8Array | string)[]) {
  const result = await verifyLedgerContains(await of.source(length), { suite }, receipts);
  return result.ok ? result.findings.map(({ type }) => type) : result;
}

test.each([
  ["the whole ledger", history, 7, ["contained", "contained"]],
  ["a ledger that ends with the signature", history, 5, ["contained", "contained"]],
  ["a ledger without the signature", history, 4, ["cut-off", "cut-off"]],
  ["a ledger without the transaction", history, 3, ["cut-off", "cut-off"]],
  ["a fork", fork, 7, ["forked", "forked"]],
  ["a fork that is not signed yet", fork, 4, ["forked", "cut-off"]],
])("judges %s", async (_, of, length, [expected, ofRoot]) => {
  const { json, cose } = history.receipts(4);
  const receipts = [history.receipts(2).json, json, cose, history.consistency(2, 5)];
  expect(await findings(of, length, ...receipts)).toEqual(["contained", expected, expected, ofRoot]);
});

test("does not guess for a receipt that names no transaction", async () => {
  expect(await findings(fork, 7, history.receipts(3).json, history.receipts(5).json)).toEqual(["contained", "missing"]);
});

test("does not blame the ledger for a receipt that is false or of another service", async () => {
  const other = new History(identity()).write("a").receipts(2);
  const changed = history.receipts(4).json.replace("ce:2.4", "ce:2.6");
  const found = await findings(history, 7, other.json, other.cose, changed, "{}");
  expect(found).toEqual(["other-service", "other-service", "invalid", "invalid"]);
});
