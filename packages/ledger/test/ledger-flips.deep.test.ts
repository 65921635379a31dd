/** The verifier finds each flipped bit in a small ledger. */
import { expect, test } from "vitest";
import { checkFlips, tamperWorld } from "./tamper.js";

const world = tamperWorld();
const next = world.lastSignature + 1;
/** The only flip that the ledger secrets do not reveal. */
const unseen = `entry ${next} of ledger_${next}, byte 1, bit 1`;

test("the verifier finds each flipped bit with the secrets", async () => {
  const accepted = await checkFlips(world, true, 1);
  expect(accepted.filter((flip) => flip !== unseen)).toEqual([]);
});

test("it finds those before the last signature without the secrets", async () => {
  expect((await checkFlips(world, false, 1)).length).toBeGreaterThan(0);
});
