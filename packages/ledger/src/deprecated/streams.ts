import { type CryptoSuite, nobleSuite } from "@sealane/crypto";

/**
 * A suite that was written for 0.1.0 has no stream methods. They take plain bytes as keys, so the
 * portable suite can do that part of the work.
 */
export function streamsOf(suite: CryptoSuite): Pick<CryptoSuite, "sha256Stream" | "sealingStream" | "openingStream"> {
  return typeof suite.sealingStream === "function" ? suite : nobleSuite;
}
