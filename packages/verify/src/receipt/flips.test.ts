/**
 * The verifier refuses receipts with a flipped bit. This samples the bits, and
 * `receipt-flips.deep.test.ts` tries all.
 */
import { test } from "vitest";
import { checkFlips, RECEIPTS } from "../../../ledger/test/receipt-flips.js";

test.each(RECEIPTS)("$form", ({ whole, bytes }) => checkFlips(whole, bytes, 61));
