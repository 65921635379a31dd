/**
 * Property tests try the same cases in each run, so a failure has to do with the change under test.
 * Set SEALANE_SEED to another number to try other cases.
 */
import * as fc from "fast-check";

const { SEALANE_SEED: seed = "1" } = process.env;
// The simulator makes a thousand seeds of 32 bits from it.
if (!/^[1-9]\d*$/.test(seed) || Number(seed) > 4_000_000) {
  throw new RangeError("SEALANE_SEED must be a whole number from 1 to 4000000.");
}
fc.configureGlobal({ seed: Number(seed) });
