/**
 * What an adversary on the path can change in a message, and flaws that would let such a change
 * pass. The offsets are those of docs/spec/channel.md §2.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { concatBytes } from "@sealane/wire";
import { FINAL, INIT, RESPONSE } from "../harness.js";

const KEM_BYTES = 1568;
const VERSION_AT = 8;
const OFFER = [80, 88] as const;
const SHARE = [57, 153] as const;
const KEM_KEY = [153, 153 + KEM_BYTES] as const;
const CIPHERTEXT = [24, 24 + KEM_BYTES] as const;
/** The adversary's own shares, keys and ciphertexts consist of this byte. */
const FORGED = 0xee;

/** The adversary knows each secret that is made from such a value. */
export const isForged = (value: Uint8Array): boolean => value.subarray(1).every((byte) => byte === FORGED);

const replaced = (payload: Uint8Array, [from, to]: readonly [number, number]) => payload.slice().fill(FORGED, from, to);
const asVersion2 = (payload: Uint8Array, [from, to]: readonly [number, number]) =>
  concatBytes(payload.subarray(0, from), payload.subarray(to)).with(VERSION_AT, 2);

/** Returns the changed copies of a message, by their names. */
export function forgeriesOf(payload: Uint8Array): Readonly<Record<string, Uint8Array>> {
  const isHybrid = payload[VERSION_AT] === 3;
  if (payload[0] === INIT) return { "no offer": replaced(payload, OFFER) };
  if (payload[0] === RESPONSE && isHybrid) {
    return {
      "own share": replaced(payload, SHARE),
      "own ML-KEM key": replaced(payload, KEM_KEY),
      "version 2": asVersion2(payload, KEM_KEY),
    };
  }
  if (payload[0] === FINAL && isHybrid) {
    return { "own ciphertext": replaced(payload, CIPHERTEXT), "version 2": asVersion2(payload, CIPHERTEXT) };
  }
  return {};
}

/** What a flawed transcript leaves out. */
export type Flaw = "ML-KEM key" | "offer";

/** Every signature and every key takes its transcript through `sha384`, so the flaw lies there. */
export function withFlaw(suite: CryptoSuite, flaw: Flaw | undefined): CryptoSuite {
  if (flaw === undefined) return suite;
  const responseHead = Uint8Array.from({ length: 16 }, (_, at) => ({ 0: RESPONSE, [VERSION_AT]: 3 })[at] ?? 0);
  return {
    ...suite,
    sha384: (...parts) => {
      const bytes = Buffer.concat(parts);
      const at = bytes.indexOf(responseHead);
      if (flaw === "offer" && bytes[0] === INIT) bytes.fill(0, ...OFFER);
      if (flaw === "ML-KEM key" && at >= 0) bytes.fill(0, at + KEM_KEY[0], at + KEM_KEY[1]);
      return suite.sha384(bytes);
    },
  };
}
