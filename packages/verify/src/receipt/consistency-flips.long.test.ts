import { expect, test } from "vitest";
import { History, identity } from "../../../ledger/test/histories.js";
import { verifyConsistencyReceipt } from "./consistency-receipt.js";
import { ReceiptError } from "./errors.js";

const own = identity();
const { trust } = own;
const history = new History(own).write(..."abcdef");
const receipt = history.consistency(6);
const olderRoot = history.receipts(6).root;

test("every flipped bit makes a consistency receipt invalid, and none makes it look like a fork", async () => {
  const passed: number[] = [];
  for (let bit = 0; bit < 8 * receipt.length; bit++) {
    const changed = receipt.map((byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
    const result = await verifyConsistencyReceipt(changed, { ...trust, olderRoot }).catch((error: unknown) => error);
    if (!(result instanceof ReceiptError)) passed.push(bit);
  }
  expect(passed).toEqual([]);
});
