/** Checks the verdict of the scan for each flipped bit at the end of a ledger. */
import { test } from "vitest";
import { checkFlips } from "../../test/scanned-tail.js";

test("every flipped bit in the tail gets the right verdict", () => checkFlips(8, () => true), 300_000);
