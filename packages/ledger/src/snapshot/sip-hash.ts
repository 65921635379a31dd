/**
 * SipHash-2-4 with 64 bits (Aumasson and Bernstein, 2012). Snapshots order their keys with it. It
 * protects no secret here: the key is a constant of the format.
 *
 * Each 64-bit word is stored as two numbers. `bigint` would be tens of times slower, and a snapshot
 * hashes every live key.
 */

/** The two 64-bit words of the key: k0 low, k0 high, k1 low, k1 high. */
export type SipKey = readonly [number, number, number, number];

/** @returns The low and the high half of the hash, unsigned. */
export function sipHash24([k0l, k0h, k1l, k1h]: SipKey, bytes: Uint8Array): readonly [low: number, high: number] {
  const wholeWords = bytes.length >>> 3;
  // The last word has the remaining bytes and the length.
  const compressionRounds = 2 * (wholeWords + 1);
  // The initial state is the text "somepseudorandomlygeneratedbytes" XOR the key.
  let v0l = k0l ^ 0x70736575;
  let v0h = k0h ^ 0x736f6d65;
  let v1l = k1l ^ 0x6e646f6d;
  let v1h = k1h ^ 0x646f7261;
  let v2l = k0l ^ 0x6e657261;
  let v2h = k0h ^ 0x6c796765;
  let v3l = k1l ^ 0x79746573;
  let v3h = k1h ^ 0x74656462;
  let ml = 0;
  let mh = 0;
  for (let step = 0; step < compressionRounds + 4; step++) {
    const compressing = step < compressionRounds;
    if (compressing && step % 2 === 0) {
      ml = u32(bytes, 4 * step);
      mh = u32(bytes, 4 * step + 4);
      if (step === 2 * wholeWords) mh |= bytes.length << 24;
      v3l ^= ml;
      v3h ^= mh;
    }
    if (step === compressionRounds) v2l ^= 0xff;

    // One SipRound. If the sum of two low halves needs more than 32 bits, 1 is carried to the high
    // half.
    let sum = (v0l >>> 0) + (v1l >>> 0);
    v0l = sum | 0;
    v0h = (v0h + v1h + (sum > 0xffff_ffff ? 1 : 0)) | 0;
    let low = ((v1l << 13) | (v1h >>> 19)) ^ v0l;
    v1h = ((v1h << 13) | (v1l >>> 19)) ^ v0h;
    v1l = low;
    low = v0h;
    v0h = v0l;
    v0l = low;
    sum = (v2l >>> 0) + (v3l >>> 0);
    v2l = sum | 0;
    v2h = (v2h + v3h + (sum > 0xffff_ffff ? 1 : 0)) | 0;
    low = ((v3l << 16) | (v3h >>> 16)) ^ v2l;
    v3h = ((v3h << 16) | (v3l >>> 16)) ^ v2h;
    v3l = low;
    sum = (v0l >>> 0) + (v3l >>> 0);
    v0l = sum | 0;
    v0h = (v0h + v3h + (sum > 0xffff_ffff ? 1 : 0)) | 0;
    low = ((v3l << 21) | (v3h >>> 11)) ^ v0l;
    v3h = ((v3h << 21) | (v3l >>> 11)) ^ v0h;
    v3l = low;
    sum = (v2l >>> 0) + (v1l >>> 0);
    v2l = sum | 0;
    v2h = (v2h + v1h + (sum > 0xffff_ffff ? 1 : 0)) | 0;
    low = ((v1l << 17) | (v1h >>> 15)) ^ v2l;
    v1h = ((v1h << 17) | (v1l >>> 15)) ^ v2h;
    v1l = low;
    low = v2h;
    v2h = v2l;
    v2l = low;

    if (compressing && step % 2 === 1) {
      v0l ^= ml;
      v0h ^= mh;
    }
  }
  return [(v0l ^ v1l ^ v2l ^ v3l) >>> 0, (v0h ^ v1h ^ v2h ^ v3h) >>> 0];
}

/** Reads four bytes, little-endian. Bytes after the end count as zeros. */
function u32(bytes: Uint8Array, start: number): number {
  let value = 0;
  for (let index = Math.min(start + 4, bytes.length) - 1; index >= start; index--)
    value = (value << 8) | (bytes[index] ?? 0);
  return value;
}
