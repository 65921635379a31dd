/**
 * Checks the vectors with Node.js 24 alone. It follows docs/spec/channel.md, and uses no code of
 * Sealane. Usage: node check-vectors.mjs FILE
 */
import assert from "node:assert/strict";
import crypto from "node:crypto";
import { readFileSync } from "node:fs";

const isHex = (value) => typeof value === "string" && /^[0-9a-f]+$/.test(value);
const text = readFileSync(process.argv[2], "utf8");
const { inputs, derived, messages } = JSON.parse(text, (_, value) =>
  isHex(value) ? Buffer.from(value, "hex") : value,
);
const { initiator, responder } = inputs;
const { init, response, final, confirm, record } = messages;

const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const sha384 = (...parts) => crypto.hash("sha384", join(...parts), "buffer");
const u32 = (value) => Buffer.from(Uint32Array.of(value).buffer);
const u64 = (value) => join(u32(value), u32(0));
const blob = (bytes) => join(u32(bytes.length), bytes);
const nodeKeyOf = ({ certificate }) => new crypto.X509Certificate(certificate).publicKey;
const idOf = (end) => crypto.hash("sha256", nodeKeyOf(end).export({ format: "der", type: "spki" }), "buffer");
function curveOf({ ephemeralKey }) {
  const curve = crypto.createECDH("secp384r1");
  curve.setPrivateKey(ephemeralKey);
  return curve;
}

/** @returns The message without its signature. */
function checkSigned(message, fields, sender, label, ...before) {
  const unsigned = join(...fields);
  assert.deepEqual(message.subarray(0, -96), unsigned, label);
  const signed = join(`sealane/channel/${label}\0`, sha384(...before, unsigned));
  const key = { key: nodeKeyOf(sender), dsaEncoding: "ieee-p1363" };
  assert.ok(crypto.verify("sha384", signed, key, message.subarray(-96)), label);
  return unsigned;
}

/** Seals the first record under a key. */
function sealed({ key, iv, keyId }, frameType, header, plaintext) {
  const cipher = crypto.createCipheriv("aes-256-gcm", key, join(iv.subarray(0, 11), [iv[11] ^ 1]));
  cipher.setAAD(join([frameType], header));
  const ciphertext = join(cipher.update(plaintext), cipher.final());
  return join(header, keyId, u64(1), cipher.getAuthTag(), ciphertext);
}

// PKCS #8 for the seed of an ML-KEM-1024 key.
const seed = join(Buffer.from("3054020100300b060960864801650304040304428040", "hex"), responder.kemSeed);
const kemPrivate = crypto.createPrivateKey({ key: seed, format: "der", type: "pkcs8" });
const kemKey = crypto.createPublicKey(kemPrivate).export({ format: "der", type: "spki" }).subarray(-1568);
const ciphertext = final.subarray(24, -96);
const id = sha384(init).subarray(0, 8);

assert.deepEqual(initiator.nonce.subarray(0, 8), join("sealane", [3]));
const shown = (end) => [end.nonce, curveOf(end).getPublicKey()];
const ids = [idOf(initiator), idOf(responder)];
checkSigned(init, [u64(16), u64(2), ...ids, ...shown(initiator), blob(initiator.certificate)], initiator, "2/init");
const answer = [u64(17), u64(3), id, ...shown(responder), kemKey, blob(responder.certificate)];
checkSigned(response, answer, responder, "3/response", init);
const unsignedFinal = checkSigned(final, [u64(18), u64(3), id, ciphertext], initiator, "3/final", init, response);

const Z = curveOf(initiator).computeSecret(curveOf(responder).getPublicKey());
const K = crypto.decapsulate(kemPrivate, ciphertext);
const TH = sha384(init, response, unsignedFinal);
const expand = (label, d, length) =>
  Buffer.from(crypto.hkdfSync("sha384", join(Z, K), TH, join(`sealane/channel/3/${label}`, ...d), length));
const keysOf = (d) => ({ key: expand("key", d, 32), iv: expand("iv", d, 12), keyId: expand("id", d, 4) });
const PRK = crypto.createHmac("sha384", TH).update(join(Z, K)).digest();
assert.deepEqual(derived, { Z, K, TH, PRK, fromInitiator: keysOf(ids), fromResponder: keysOf(ids.toReversed()) });

assert.deepEqual(confirm, sealed(derived.fromResponder, 0, join(u64(19), u64(3), id), join()));
assert.deepEqual(record, sealed(derived.fromInitiator, 2, inputs.header, inputs.plaintext));
process.stdout.write("The vectors are right.\n");
