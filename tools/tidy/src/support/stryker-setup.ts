/** In mutation tests, property tests use the same few cases in every run. */
import fc from "fast-check";

fc.configureGlobal({ seed: 1, numRuns: 40, endOnFailure: true });
