/** Tests AES-256-GCM and the wiping of secrets. */

import { expect, test } from "vitest";
import type { CryptoSuite } from "../suite.js";
import { ascii, bytes, flipped, hex } from "./bytes.js";
import { expectPlain } from "./expect.js";
import { GCM_SPEC } from "./vectors.js";

export function aead(suite: CryptoSuite, reference: CryptoSuite): void {
  test.each(GCM_SPEC)("GCM specification, $name", ({ key, nonce, aad, plaintext, ciphertext, tag }) => {
    const aeadKey = suite.aead(bytes(key));
    const sealed = aeadKey.seal(bytes(nonce), bytes(aad), bytes(plaintext));
    expect(hex(sealed.ciphertext)).toBe(ciphertext);
    expect(hex(sealed.tag)).toBe(tag);
    expect(hex(aeadKey.open(bytes(nonce), bytes(aad), bytes(ciphertext), bytes(tag)))).toBe(plaintext);
  });

  test("what one suite seals the other opens, for nonces of 8, 12, 16 and 128 bytes", () => {
    const key = suite.randomBytes(32);
    for (const nonceBytes of [8, 12, 16, 128]) {
      for (const length of [0, 1, 16, 1_000]) {
        const nonce = suite.randomBytes(nonceBytes);
        const aad = suite.randomBytes(length);
        const plaintext = suite.randomBytes(length);
        const sealed = suite.aead(key).seal(nonce, aad, plaintext);
        expect(sealed).toEqual(reference.aead(key).seal(nonce, aad, plaintext));
        const opened = reference.aead(key).open(nonce, aad, sealed.ciphertext, sealed.tag);
        expect(opened).toEqual(plaintext);
        for (const part of [sealed.ciphertext, sealed.tag]) expectPlain(part);
        expectPlain(suite.aead(key).open(nonce, aad, sealed.ciphertext, sealed.tag));
      }
    }
  });

  test("opens views at any offset, and does not change its inputs", () => {
    const key = suite.aead(new Uint8Array(32).fill(1));
    const memory = suite.randomBytes(64);
    const before = memory.slice();
    const nonce = memory.subarray(1, 13);
    const aad = memory.subarray(13, 20);
    const plaintext = memory.subarray(21, 60);
    const { ciphertext, tag } = key.seal(nonce, aad, plaintext);
    const shifted = Uint8Array.of(9, 9, 9, ...ciphertext, ...tag);
    const view = shifted.subarray(3, 3 + ciphertext.length);
    expect(key.open(nonce, aad, view, shifted.subarray(3 + ciphertext.length))).toEqual(plaintext);
    expect(memory).toEqual(before);
    expect(view).toEqual(ciphertext);
  });

  test("a change anywhere does not open", () => {
    const key = suite.aead(suite.randomBytes(32));
    const nonce = suite.randomBytes(12);
    const aad = ascii("header");
    const plaintext = ascii("text");
    const { ciphertext, tag } = key.seal(nonce, aad, plaintext);
    expect(key.open(nonce, aad, ciphertext, tag)).toEqual(plaintext);
    expect(key.open(flipped(nonce, 0), aad, ciphertext, tag)).toBeUndefined();
    expect(key.open(nonce, flipped(aad, 0), ciphertext, tag)).toBeUndefined();
    expect(key.open(nonce, ascii(""), ciphertext, tag)).toBeUndefined();
    expect(key.open(nonce, aad, flipped(ciphertext, 0), tag)).toBeUndefined();
    expect(key.open(nonce, aad, ciphertext.subarray(1), tag)).toBeUndefined();
    expect(key.open(nonce, aad, ciphertext, flipped(tag, 15))).toBeUndefined();
    expect(suite.aead(suite.randomBytes(32)).open(nonce, aad, ciphertext, tag)).toBeUndefined();
  });

  // A suite that was written for 0.1.0 has no streams.
  if ("sealingStream" in suite) {
    test("pieces of any length give the same result as the whole message", () => {
      const key = suite.randomBytes(32);
      const nonce = suite.randomBytes(12);
      const aad = suite.randomBytes(100);
      const plaintext = suite.randomBytes(1_000);
      const whole = reference.aead(key).seal(nonce, aad, plaintext);
      for (const pieceBytes of [1, 7, 16, 33, 1_000]) {
        const sealing = suite.sealingStream(key, nonce);
        for (const piece of piecesOf(aad, pieceBytes)) sealing.authenticate(piece);
        const ciphertext = piecesOf(plaintext, pieceBytes).flatMap((piece) => [...sealing.update(piece)]);
        expect(hex(Uint8Array.from(ciphertext))).toBe(hex(whole.ciphertext));
        expect(hex(sealing.finish())).toBe(hex(whole.tag));

        const opening = suite.openingStream(key, nonce, whole.tag);
        for (const piece of piecesOf(aad, pieceBytes)) opening.authenticate(piece);
        const opened = piecesOf(whole.ciphertext, pieceBytes).flatMap((piece) => [...opening.update(piece)]);
        expect(hex(Uint8Array.from(opened))).toBe(hex(plaintext));
        expect(opening.finish()).toBe(true);
      }
      const nothing = suite.sealingStream(key, nonce);
      nothing.authenticate(ascii(""));
      expect(nothing.update(ascii(""))).toEqual(ascii(""));
      expect(nothing.finish()).toEqual(reference.aead(key).seal(nonce, ascii(""), ascii("")).tag);
    });
  }

  if ("openingStream" in suite) {
    test("a change anywhere does not open in pieces either", () => {
      const key = suite.randomBytes(32);
      const nonce = suite.randomBytes(12);
      const { ciphertext, tag } = suite.aead(key).seal(nonce, ascii("header"), ascii("text"));
      const opens = (aad: Uint8Array, text: Uint8Array, end: Uint8Array, start = nonce) => {
        const opening = suite.openingStream(key, start, end);
        opening.authenticate(aad);
        opening.update(text);
        return opening.finish();
      };
      expect(opens(ascii("header"), ciphertext, tag)).toBe(true);
      expect(opens(ascii("header"), ciphertext, tag, flipped(nonce, 0))).toBe(false);
      expect(opens(ascii("headers"), ciphertext, tag)).toBe(false);
      expect(opens(ascii("header"), flipped(ciphertext, 0), tag)).toBe(false);
      expect(opens(ascii("header"), ciphertext.subarray(1), tag)).toBe(false);
      expect(opens(ascii("header"), ciphertext, flipped(tag, 15))).toBe(false);
      expect(opens(ascii("header"), ciphertext, tag.subarray(1))).toBe(false);
      expect(() => suite.sealingStream(key, nonce.subarray(1))).toThrow(RangeError);
      expect(() => suite.openingStream(key.subarray(1), nonce, tag)).toThrow(RangeError);
    });
  }

  test("a shortened or lengthened tag does not open", () => {
    const key = suite.aead(suite.randomBytes(32));
    const nonce = suite.randomBytes(12);
    const { ciphertext, tag } = key.seal(nonce, ascii(""), ascii("text"));
    for (const other of [new Uint8Array(), tag.subarray(0, 4), tag.subarray(0, 12), Uint8Array.of(...tag, 0)]) {
      expect(key.open(nonce, ascii(""), ciphertext, other)).toBeUndefined();
    }
  });

  test("refuses keys and nonces of other lengths", () => {
    for (const length of [0, 16, 24, 31, 33]) expect(() => suite.aead(new Uint8Array(length))).toThrow(RangeError);
    const key = suite.aead(new Uint8Array(32));
    const none = new Uint8Array();
    for (const length of [0, 7, 129]) {
      expect(() => key.seal(new Uint8Array(length), none, none)).toThrow(RangeError);
      expect(() => key.open(new Uint8Array(length), none, none, new Uint8Array(16))).toThrow(RangeError);
    }
  });

  test("copies the key", () => {
    const raw = suite.randomBytes(32);
    const nonce = suite.randomBytes(12);
    const key = suite.aead(raw);
    const same = suite.aead(raw.slice());
    suite.wipe(raw);
    expect(key.seal(nonce, ascii(""), ascii("text"))).toEqual(same.seal(nonce, ascii(""), ascii("text")));
  });
}

export function secrets(suite: CryptoSuite): void {
  test("wiped bytes are zero", () => {
    const secret = suite.randomBytes(32);
    suite.wipe(secret);
    expect(secret).toEqual(new Uint8Array(32));
  });

  test("a wiped private key refuses every use, and its public key still works", () => {
    const { privateKey, publicKey } = suite.generateKeyPair("P-256");
    const signature = suite.sign(privateKey, ascii("before"));
    suite.wipe(privateKey);
    suite.wipe(privateKey); // The second call does nothing.
    expect(() => suite.sign(privateKey, ascii("after"))).toThrow(TypeError);
    expect(() => suite.agree(privateKey, publicKey)).toThrow(TypeError);
    expect(() => suite.exportPrivateKey(privateKey)).toThrow(TypeError);
    expect(suite.verify(publicKey, ascii("before"), signature)).toBe(true);
  });

  test("a wiped AEAD key neither seals nor opens", () => {
    const key = suite.aead(suite.randomBytes(32));
    const nonce = suite.randomBytes(12);
    const { ciphertext, tag } = key.seal(nonce, ascii(""), ascii("text"));
    suite.wipe(key);
    expect(() => key.seal(nonce, ascii(""), ascii("text"))).toThrow(TypeError);
    expect(() => key.open(nonce, ascii(""), ciphertext, tag)).toThrow(TypeError);
  });

  test("a private key of another suite is refused", () => {
    const stranger = { type: "private", curve: "P-384" } as const;
    expect(() => suite.sign(stranger, ascii(""))).toThrow(TypeError);
    expect(() => suite.exportPrivateKey(stranger)).toThrow(TypeError);
    expect(() => suite.agree(stranger, suite.generateKeyPair("P-384").publicKey)).toThrow(TypeError);
    expect(() => suite.wipe(stranger)).toThrow(TypeError);
  });

  test("key handles show nothing but their type and curve", () => {
    const { privateKey } = suite.generateKeyPair("P-384");
    expect(JSON.parse(JSON.stringify(privateKey))).toEqual({ type: "private", curve: "P-384" });
    expect(JSON.stringify(suite.aead(new Uint8Array(32).fill(0x41)))).toBe("{}");
  });

  test("compares the length and every byte", () => {
    const bytes = suite.randomBytes(48);
    expect(suite.equal(bytes, bytes.slice())).toBe(true);
    expect(suite.equal(new Uint8Array(), new Uint8Array())).toBe(true);
    for (const at of [0, 23, 47]) expect(suite.equal(bytes, flipped(bytes, at))).toBe(false);
    expect(suite.equal(bytes, bytes.subarray(1))).toBe(false);
    expect(suite.equal(bytes, new Uint8Array())).toBe(false);
  });
}

function piecesOf(bytes: Uint8Array, pieceBytes: number): Uint8Array[] {
  const count = Math.ceil(bytes.length / pieceBytes);
  return Array.from({ length: count }, (_, index) => bytes.subarray(index * pieceBytes, (index + 1) * pieceBytes));
}
