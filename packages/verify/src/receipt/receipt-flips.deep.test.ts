/** The verifier refuses a receipt with any single flipped bit. */
import { test } from "vitest";
import { checkFlips, RECEIPTS } from "../../../ledger/test/receipt-flips.js";

test.each(RECEIPTS)("$form", ({ whole, bytes }) => checkFlips(whole, bytes));
