/** No bit of a real report can change, and no byte of its certificate. */
import { X509Certificate } from "node:crypto";
import { pemEncode } from "@sealane/crypto";
import { describe, expect, test } from "vitest";
import { verifyReport } from "../src/index.js";
import { outcome } from "./outcome.js";
import { AT_MS, chainOf, FOLDER, file, NAMES } from "./real.js";

function flipped(bytes: Uint8Array, bit: number): Uint8Array {
  return bytes.map((byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
}

describe.runIf(FOLDER)("real reports", () => {
  test.each(NAMES)("every flipped bit in the report of %s is refused", { timeout: 120_000 }, (name) => {
    const [report, chain] = [file(`${name}/report.bin`), chainOf(name)];
    expect(outcome(() => verifyReport(report, chain, AT_MS))).toBe("accepted");
    const bits = Array.from({ length: 8 * report.length }, (_, bit) => bit);
    expect(
      bits.filter((bit) => outcome(() => verifyReport(flipped(report, bit), chain, AT_MS)) === "accepted"),
    ).toEqual([]);
  });

  test("a flipped bit in any byte of a VCEK is refused", { timeout: 120_000 }, () => {
    const [vcek = "", ...others] = chainOf("genoa").split(/(?=-----BEGIN)/);
    const [der, report] = [Uint8Array.from(new X509Certificate(vcek).raw), file("genoa/report.bin")];
    const accepted = [...der.keys()].filter((index) => {
      const chain = pemEncode("CERTIFICATE", flipped(der, 8 * index + (index % 8))) + others.join("");
      return outcome(() => verifyReport(report, chain, AT_MS)) === "accepted";
    });
    expect(accepted).toEqual([]);
  });
});
