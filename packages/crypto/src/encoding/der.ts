/**
 * Reads DER strictly with `@peculiar/asn1-schema`. That library reads BER and accepts much that DER
 * forbids: lengths with extra bytes, trailing bytes, unknown extra fields. So this file encodes
 * each value again and compares the bytes. Then no two byte strings mean the same (X.690 §10 and
 * §11).
 */

import { AsnConvert } from "@peculiar/asn1-schema";
import { samePublicBytes } from "../bytes.js";

/** These limits bound the work. A certificate has at most 8 levels. */
const BER_LIMITS = { maxDepth: 16, maxNodes: 2_000, maxContentLength: 65_536 };

export type DerResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly code: "malformed" | "not-canonical" };

/** Reads one value. No input makes it throw. */
export function decodeDer<T>(type: new () => T, bytes: Uint8Array): DerResult<T> {
  let value: T;
  let again: Uint8Array;
  try {
    value = AsnConvert.parse(bytes, type, { berOptions: BER_LIMITS });
    again = encodeDer(value);
  } catch {
    return { ok: false, code: "malformed" };
  }
  return samePublicBytes(bytes, again) ? { ok: true, value } : { ok: false, code: "not-canonical" };
}

export function encodeDer(value: unknown): Uint8Array {
  return new Uint8Array(AsnConvert.serialize(value));
}

/** Copies a view. The library takes only a whole ArrayBuffer, which may hold more than the view. */
export function toArrayBuffer(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
