import * as fc from "fast-check";
import { expect, test } from "vitest";
import { nobleCurve } from "../suites/noble-curves.js";
import { CURVES } from "./curves.js";
import { signatureFromDer, signatureToDer } from "./signature-encoding.js";

function attempt(convert) {
  try {
    return convert();
  } catch {
    return "refused";
  }
}

test.each(CURVES.map(({ curve }) => nobleCurve(curve)))(
  "DER signatures on $curve are those of noble",
  async ({ curve, fieldBytes, noble }) => {
    const n = noble.Point.Fn.ORDER;
    const bits = fc.integer({ min: 0, max: 8 * fieldBytes }).chain((count) => fc.bigInt(0n, 2n ** BigInt(count) - 1n));
    const scalar = fc.oneof(bits, fc.constantFrom(0n, 1n, 127n, 128n, n - 1n, n, n + 1n));
    const edit = fc.tuple(
      fc.nat(),
      fc.nat(1),
      fc.array(fc.constantFrom(0, 1, 2, 0x30, 0x7f, 0x80, 0x81), { maxLength: 1 }),
    );
    const property = fc.property(scalar, scalar, fc.array(edit, { maxLength: 3 }), (r, s, edits) => {
      const digits = [r, s].map((each) => each.toString(16).padStart(2 * fieldBytes, "0")).join("");
      const raw = new Uint8Array(Buffer.from(digits, "hex"));
      const der = attempt(() => noble.Signature.fromBytes(raw, "compact").toBytes("der"));
      expect(attempt(() => signatureToDer(raw))).toEqual(der);
      if (der === "refused") return;
      const bytes = [...der];
      for (const [at, removed, added] of edits)
        bytes.splice((at >> 1) % Math.min(bytes.length, at % 2 ? 8 : 200), removed, ...added);
      const changed = Uint8Array.from(bytes);
      const expected = attempt(() => noble.Signature.fromBytes(changed, "der").toBytes("compact"));
      expect(attempt(() => signatureFromDer(changed, curve))).toEqual(expected);
    });
    await fc.assert(property, { numRuns: 2_000 });
  },
);
