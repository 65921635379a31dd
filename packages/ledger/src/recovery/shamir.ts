/**
 * Shamir's secret sharing in CCF's format (docs/spec/ledger.md §11.2). A secret has ten elements of
 * the field of order 2³¹ − 1. Each is the constant term of its own random polynomial. Any
 * `threshold` shares give the secret. Fewer shares reveal nothing.
 *
 * We use no library, because common ones share bytes over GF(2⁸), which is another format. The
 * arithmetic with BigInt does not take constant time. That is safe here: the machine that runs it
 * knows the secret anyway, and an attacker cannot trigger it repeatedly.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "../errors.js";

const PRIME = 2n ** 31n - 1n;
/** The number of field elements in a secret. They have 310 bits, enough to derive a 256-bit key. */
const ELEMENTS = 10;
const ELEMENT_BYTES = 4;
/** The length of the secret. The wrapping key is derived from it. */
export const SECRET_BYTES = ELEMENTS * ELEMENT_BYTES;
/** u32 x, then ten u32 y. */
export const SHARE_BYTES = ELEMENT_BYTES + SECRET_BYTES;
/** The most shares of one secret. Each member of a service gets one. */
export const SHARES_MAX = 1_024;

/** @returns 40 random bytes: ten u32, little-endian, each uniform in the field. */
export function newSecret(suite: CryptoSuite): Uint8Array {
  return packed(Array.from({ length: ELEMENTS }, () => randomElement(suite)));
}

/**
 * @param secret - 40 bytes from `newSecret`.
 * @returns `count` shares of 44 bytes. Their x values start at 1.
 * @throws {RangeError} unless 1 <= threshold <= count <= `SHARES_MAX`.
 */
export function splitSecret(suite: CryptoSuite, secret: Uint8Array, threshold: number, count: number): Uint8Array[] {
  if (!(Number.isInteger(threshold) && Number.isInteger(count) && threshold >= 1 && threshold <= count))
    throw new RangeError(`the threshold must be from 1 to the number of shares, not ${threshold} of ${count}`);
  if (count > SHARES_MAX) throw new RangeError(`a secret has at most ${SHARES_MAX} shares`);
  const polynomials = unpacked(secret).map((constant) => [
    constant,
    ...Array.from({ length: threshold - 1 }, () => randomElement(suite)),
  ]);
  return Array.from({ length: count }, (_, index) => {
    const x = BigInt(index + 1);
    return packed([x, ...polynomials.map((coefficients) => valueAt(coefficients, x))]);
  });
}

/**
 * Computes the secret from its shares. With too few or wrong shares, the result is a wrong secret,
 * and this function cannot tell. Decrypting with it will fail.
 * @param shares - 44 bytes each, all different. A share with x = 0 is the secret itself.
 * @throws {LedgerError} `bad-share` for an invalid share, or for the same x twice.
 */
export function combineShares(shares: readonly Uint8Array[]): Uint8Array {
  const points = shares.map((share) => {
    const [x, ...ys] = share.length === SHARE_BYTES ? unpacked(share) : [];
    if (x === undefined || [x, ...ys].some((element) => element >= PRIME))
      throw new LedgerError("bad-share", `a share needs ${SHARE_BYTES} bytes that encode field elements`);
    return { x, ys };
  });
  if (points.length === 0 || points.length > SHARES_MAX)
    throw new LedgerError("bad-share", `1 to ${SHARES_MAX} shares are needed, not ${points.length}`);
  if (new Set(points.map(({ x }) => x)).size < points.length)
    throw new LedgerError("bad-share", "the same share was given twice");
  const whole = points.find(({ x }) => x === 0n);
  if (whole !== undefined) return packed(whole.ys);
  // Lagrange interpolation at 0: the sum of y_i times the product of x_j / (x_j − x_i).
  const weights = points.map(({ x }) =>
    points.reduce((product, other) => {
      return other.x === x ? product : mod(product * other.x * inverse(mod(other.x - x)));
    }, 1n),
  );
  return packed(
    Array.from({ length: ELEMENTS }, (_, element) =>
      points.reduce((sum, { ys }, index) => mod(sum + (ys[element] ?? 0n) * (weights[index] ?? 0n)), 0n),
    ),
  );
}

function valueAt(coefficients: readonly bigint[], x: bigint): bigint {
  return coefficients.reduceRight((value, coefficient) => mod(value * x + coefficient), 0n);
}

function mod(value: bigint): bigint {
  const rest = value % PRIME;
  return rest < 0n ? rest + PRIME : rest;
}

/** Computes 1 / value as value^(p−2), by Fermat. @param value - Not 0. */
function inverse(value: bigint): bigint {
  let result = 1n;
  let base = value;
  for (let exponent = PRIME - 2n; exponent > 0n; exponent >>= 1n) {
    if ((exponent & 1n) === 1n) result = mod(result * base);
    base = mod(base * base);
  }
  return result;
}

/** Draws again if the 31 random bits equal the prime, so that the result is uniform. */
function randomElement(suite: CryptoSuite): bigint {
  for (;;) {
    const [value = 0n] = unpacked(suite.randomBytes(ELEMENT_BYTES));
    const element = value & PRIME;
    if (element < PRIME) return element;
  }
}

function packed(elements: readonly bigint[]): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(elements.length * ELEMENT_BYTES));
  for (const [index, element] of elements.entries()) bytes.setUint32(index * ELEMENT_BYTES, Number(element), true);
  return new Uint8Array(bytes.buffer);
}

function unpacked(bytes: Uint8Array): bigint[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return Array.from({ length: Math.floor(bytes.length / ELEMENT_BYTES) }, (_, index) =>
    BigInt(view.getUint32(index * ELEMENT_BYTES, true)),
  );
}
