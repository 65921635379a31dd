/**
 * The keys of the made-up processors. They come from public texts, and sign without randomness. So
 * every process makes the same bytes, and a simulation can be repeated.
 */
import { constants, createHash, createPrivateKey, createPublicKey, type KeyObject, privateEncrypt } from "node:crypto";
import { invert } from "@noble/curves/abstract/modular.js";
import { p384 } from "@noble/curves/nist.js";
import { bytesToNumberBE, numberToVarBytesBE } from "@noble/curves/utils.js";
import { concatBytes } from "@sealane/wire";

/** AMD's keys have 512 bytes. Shorter ones sign faster. */
const RSA_BYTES = 256;
const RSA_EXPONENT = 65_537n;
const SHA384_BYTES = 48;
/** How far the next prime is from each derived number. The search would take a second. */
const PRIME_DISTANCES = { ARK: { p: 718n, q: 460n }, ASK: { p: 754n, q: 416n } } as const;

export interface Signer {
  readonly publicKey: KeyObject;
  sign(message: Uint8Array): Uint8Array;
}

/** Signs with RSA-PSS and SHA-384. */
export function authorityKey(role: "ARK" | "ASK"): Signer {
  const prime = (name: "p" | "q") =>
    (bytesToNumberBE(derive(`${role} ${name}`, RSA_BYTES / 2)) | (3n << 1022n) | 1n) + PRIME_DISTANCES[role][name];
  const p = prime("p");
  const q = prime("q");
  const d = invert(RSA_EXPONENT, (p - 1n) * (q - 1n));
  const numbers = { n: p * q, e: RSA_EXPONENT, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: invert(q, p) };
  const fields = Object.entries(numbers).map(([name, value]) => [name, base64Url(numberToVarBytesBE(value))]);
  const key = createPrivateKey({ format: "jwk", key: { kty: "RSA", ...Object.fromEntries(fields) } });
  return {
    publicKey: createPublicKey(key),
    sign: (message) => privateEncrypt({ key, padding: constants.RSA_NO_PADDING }, encodePss(message)),
  };
}

/** Signs with ECDSA on P-384 (RFC 6979), and returns `r ‖ s`. */
export function chipKey(name: string): Signer {
  const secret = derive(name, SHA384_BYTES);
  const point = p384.getPublicKey(secret, false);
  const x = base64Url(point.subarray(1, 49));
  const y = base64Url(point.subarray(49));
  return {
    publicKey: createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-384", x, y } }),
    sign: (message) => p384.sign(message, secret),
  };
}

/** Returns bytes that depend only on the name. */
export function derive(name: string, bytes: number): Uint8Array {
  return createHash("shake256", { outputLength: bytes }).update(`made-up ${name}`).digest();
}

/** RFC 8017 §9.1.1 with a salt of zeros. Node's own PSS always draws a random one. */
function encodePss(message: Uint8Array): Uint8Array {
  const sha384 = (...parts: Uint8Array[]) =>
    createHash("sha384")
      .update(concatBytes(...parts))
      .digest();
  const digest = sha384(new Uint8Array(8), sha384(message), new Uint8Array(SHA384_BYTES));
  const mask = concatBytes(...[0, 1, 2, 3, 4].map((counter) => sha384(digest, Uint8Array.of(0, 0, 0, counter))));
  const block = mask.slice(0, RSA_BYTES - SHA384_BYTES - 1);
  // Under the mask, all is zero except for the 1 before the salt.
  const one = block.length - SHA384_BYTES - 1;
  block[one] = (block[one] ?? 0) ^ 1;
  block[0] = (block[0] ?? 0) & 0x7f;
  return concatBytes(block, digest, Uint8Array.of(0xbc));
}

function base64Url(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64url");
}
