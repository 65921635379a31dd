/**
 * Verifies an ECDSA signature over a digest (FIPS 186-5 §6.4.2), which Web Crypto cannot do. Only
 * the receipt of a signature transaction needs this, because it does not contain the children of
 * the root.
 *
 * All inputs are public, so the time may depend on them. It takes some 50 ms. `@noble/curves`
 * would be faster, but it is longer than the rest of the verifier. A dynamic import does not help,
 * because a page in one file, or a client that is bundled into one, must hold the library too.
 */
import { hex } from "@sealane/wire";
import type { VerifyingKey } from "./receipt-crypto.js";

/** y² = x³ − 3x + b over the integers modulo p, with the generator g of prime order n. */
interface Curve {
  readonly p: bigint;
  readonly n: bigint;
  readonly g: readonly [x: bigint, y: bigint];
}
/** Undefined is the point at infinity. */
type Point = Curve["g"] | undefined;

/** NIST SP 800-186 §3.2.1. */
const CURVES: Readonly<Record<VerifyingKey["curve"], Curve>> = {
  "P-256": {
    p: 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n,
    n: 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n,
    g: [
      0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
      0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
    ],
  },
  "P-384": {
    p: 2n ** 384n - 2n ** 128n - 2n ** 96n + 2n ** 32n - 1n,
    n: 0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973n,
    g: [
      0xaa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7n,
      0x3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5fn,
    ],
  },
};

/**
 * @param digest - At most as long as the order of the curve, as SHA-256 always is.
 * @param signature - r ‖ s.
 * @returns false also if the key is not on its curve.
 */
export function verifyDigest(key: VerifyingKey, digest: Uint8Array, signature: Uint8Array): boolean {
  const { curve, fieldBytes, spki } = key;
  const { p, n, g } = CURVES[curve];
  const [x, y] = halves(spki.subarray(-2 * fieldBytes));
  const [r, s] = halves(signature);
  const isOnCurve = x < p && y < p && mod(b([x, y]) - b(g), p) === 0n;
  if (!isOnCurve || signature.length !== 2 * fieldBytes || r === 0n || r >= n || s === 0n || s >= n) return false;
  const w = inverse(s, n);
  const sum = add(multiply(g, mod(integer(digest) * w, n), p), multiply([x, y], mod(r * w, n), p), p);
  return sum !== undefined && mod(sum[0], n) === r;
}

/** The b of the curve through a point. */
function b([x, y]: Curve["g"]): bigint {
  return y * y - (x * x - 3n) * x;
}

function add(left: Point, right: Point, p: bigint): Point {
  if (left === undefined) return right;
  if (right === undefined) return left;
  const [[x1, y1], [x2, y2]] = [left, right];
  if (x1 === x2 && y1 !== y2) return undefined; // y = 0 does not occur, because the order is odd
  const slope = x1 === x2 ? mod((3n * x1 * x1 - 3n) * inverse(2n * y1, p), p) : mod((y2 - y1) * inverse(x2 - x1, p), p);
  const x = mod(slope * slope - x1 - x2, p);
  return [x, mod(slope * (x1 - x) - y1, p)];
}

function multiply(point: Point, times: bigint, p: bigint): Point {
  let [sum, power]: [Point, Point] = [undefined, point];
  for (let left = times; left > 0n; left >>= 1n) {
    if (left & 1n) sum = add(sum, power, p);
    power = add(power, power, p);
  }
  return sum;
}

/** The extended algorithm of Euclid. `modulus` is prime and does not divide `value`. */
function inverse(value: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [mod(value, modulus), modulus, 1n, 0n];
  while (a > 1n) {
    const quotient = b / a;
    [a, b, x, y] = [b - quotient * a, a, y - quotient * x, x];
  }
  return mod(x, modulus);
}

function mod(value: bigint, modulus: bigint): bigint {
  const rest = value % modulus;
  return rest < 0n ? rest + modulus : rest;
}

function halves(bytes: Uint8Array): readonly [bigint, bigint] {
  return [integer(bytes.subarray(0, bytes.length / 2)), integer(bytes.subarray(bytes.length / 2))];
}

function integer(bytes: Uint8Array): bigint {
  return BigInt(`0x0${hex(bytes)}`);
}
