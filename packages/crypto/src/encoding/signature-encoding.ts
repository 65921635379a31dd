/**
 * Converts ECDSA signatures between raw r ‖ s (IEEE P1363) and the DER ECDSA-Sig-Value of RFC 3279
 * §2.2.3. Every node does this for every signature, and a library that converts through `bigint`
 * would add a tenth to the time of a verification. A test compares this code with such a library.
 */

import { CryptoError } from "../errors.js";
import type { Curve } from "../suite.js";
import { CURVES, type CurveFacts, curveFacts } from "./curves.js";

const SEQUENCE = 0x30;
const INTEGER = 0x02;

/**
 * Converts a raw signature to DER.
 * @param raw - r ‖ s, 96 bytes (P-384) or 64 (P-256).
 * @throws {CryptoError} "bad-signature" for another length, or if r or s is not from 1 to n − 1.
 */
export function signatureToDer(raw: Uint8Array): Uint8Array {
  const facts = CURVES.find(({ fieldBytes }) => raw.length === 2 * fieldBytes);
  if (facts === undefined) throw new CryptoError("bad-signature", "signature");
  const { fieldBytes } = facts;
  const der = [SEQUENCE, 0];
  for (const at of [0, fieldBytes]) {
    if (!isScalar(raw, at, facts)) throw new CryptoError("bad-signature", "signature");
    let first = at;
    while (raw[first] === 0) first++;
    // A first bit of 1 would make the number negative.
    const padding = (raw[first] ?? 0) >> 7;
    der.push(INTEGER, padding + at + fieldBytes - first);
    if (padding === 1) der.push(0);
    for (let index = first; index < at + fieldBytes; index++) der.push(raw[index] ?? 0);
  }
  der[1] = der.length - 2; // at most 102, so one byte holds it
  return new Uint8Array(der);
}

/**
 * Converts a DER signature to raw bytes.
 * @returns r ‖ s, 96 bytes (P-384) or 64 (P-256).
 * @throws {CryptoError} "bad-signature" if the DER is not minimal, or r or s is not from 1 to n −
 * 1.
 */
export function signatureFromDer(der: Uint8Array, curve: Curve): Uint8Array {
  const facts = curveFacts(curve);
  const { fieldBytes } = facts;
  const raw = new Uint8Array(2 * fieldBytes);
  let isValid = der[0] === SEQUENCE && der[1] === der.length - 2;
  let at = 2;
  for (const start of [0, fieldBytes]) {
    const end = at + 2 + (der[at + 1] ?? 0);
    const isPadded = der[at + 2] === 0;
    const first = at + (isPadded ? 3 : 2);
    isValid &&= der[at] === INTEGER && first < end && end - first <= fieldBytes;
    // A leading zero byte is required before a first bit of 1, and is forbidden elsewhere.
    isValid &&= isPadded === (der[first] ?? 0) >= 0x80;
    for (let index = first; isValid && index < end; index++) raw[start + fieldBytes - end + index] = der[index] ?? 0;
    isValid &&= isScalar(raw, start, facts);
    at = end;
  }
  if (!isValid || at !== der.length) throw new CryptoError("bad-signature", "signature");
  return raw;
}

/** Whether the number at this place is from 1 to n − 1. Signatures are public, so time may vary. */
function isScalar(raw: Uint8Array, at: number, facts: CurveFacts): boolean {
  const { fieldBytes, order } = facts;
  let [zeros, equal] = [0, 0];
  while (zeros < fieldBytes && raw[at + zeros] === 0) zeros++;
  while (equal < fieldBytes && raw[at + equal] === order[equal]) equal++;
  return zeros < fieldBytes && equal < fieldBytes && (raw[at + equal] ?? 0) < (order[equal] ?? 0);
}
