/** No bit of a real report can change, and no byte of its certificate. */
import { X509Certificate } from "node:crypto";
import { pemEncode } from "@sealane/crypto";
import { describe, expect, test } from "vitest";
import { type Product, verifyReport } from "../src/index.js";
import { verifyEndorsements } from "../src/snp/endorsements.js";
import { AMD_ROOTS, checkReport } from "../src/snp/verify.js";
import { outcome } from "./outcome.js";
import { AT_MS, chainOf, FOLDER, file, NAMES } from "./real.js";

function flipped(bytes: Uint8Array, bit: number): Uint8Array {
  return bytes.map((byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
}

describe.runIf(FOLDER)("outside data: real reports", () => {
  test.each(NAMES)("every flipped bit in the report of %s is refused", (name) => {
    const report = file(`${name}/report.bin`);
    const chain = chainOf(name);
    // Checking the same chain for each bit would take most of the time.
    const vcekOf = (product: Product) => verifyEndorsements(chain, product, AMD_ROOTS, AT_MS);
    const { product } = verifyReport(report, chain, AT_MS);
    const vcek = vcekOf(product);
    const isAccepted = (bytes: Uint8Array) =>
      outcome(() => checkReport(bytes, (named) => (named === product ? vcek : vcekOf(named)))) === "accepted";
    expect(isAccepted(report)).toBe(true);
    const bits = Array.from({ length: 8 * report.length }, (_, bit) => bit);
    expect(bits.filter((bit) => isAccepted(flipped(report, bit)))).toEqual([]);
  });

  test("a flipped bit in any byte of a VCEK is refused", () => {
    const [vcek = "", ...others] = chainOf("genoa").split(/(?=-----BEGIN)/);
    const der = Uint8Array.from(new X509Certificate(vcek).raw);
    const report = file("genoa/report.bin");
    const accepted = [...der.keys()].filter((index) => {
      const chain = pemEncode("CERTIFICATE", flipped(der, 8 * index + (index % 8))) + others.join("");
      return outcome(() => verifyReport(report, chain, AT_MS)) === "accepted";
    });
    expect(accepted).toEqual([]);
  });
});
