/**
 * Property tests try the same cases in each run, so a failure has to do with the change under test.
 * Set SEALANE_SEED to any number to try other cases.
 */
import fc from "fast-check";

fc.configureGlobal({ seed: Number(process.env.SEALANE_SEED ?? 1) });
