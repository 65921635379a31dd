/** The curves of the library. They have their own file, because the native suite needs none. */
import { p256, p384 } from "@noble/curves/nist.js";
import { type CurveFacts, curveFacts } from "../encoding/curves.js";
import type { Curve } from "../suite.js";

/** @throws {RangeError} for an unknown curve. */
export function nobleCurve(curve: Curve): CurveFacts & { readonly noble: typeof p384 } {
  return { ...curveFacts(curve), noble: curve === "P-384" ? p384 : p256 };
}
