import { concatBytes } from "@sealane/wire";
import { expect, test } from "vitest";
import { createLedger, fill } from "../../test/fixture.js";
import { memorySource } from "../chunks/ledger-source.js";
import { planRestore } from "./restore-plan.js";

test("a restore names an entry whose damaged length hides later ones, but not one that is cut short", async () => {
  const entries = fill(createLedger(), 30).map(({ bytes }) => bytes);
  const chunk = concatBytes(new Uint8Array(8), ...entries);
  const at = chunk.length - concatBytes(...entries.slice(-5)).length;
  const plan = (bytes) => planRestore(memorySource(new Map([["ledger/ledger_1", bytes]])));
  const cut = await plan(chunk.subarray(0, at + 60));
  expect(cut.damage).toBeUndefined();
  chunk[at + 4] = 2;
  expect(await plan(chunk)).toEqual({ ...cut, damage: expect.stringContaining("bad sector") });
});
