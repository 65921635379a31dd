/**
 * Checks the vectors with Node.js alone. It follows docs/spec/channel.md, and uses no code of
 * Sealane. Usage: node check-vectors.mjs FILE
 */
import assert from "node:assert/strict";
import crypto from "node:crypto";
import { readFileSync } from "node:fs";

const isHex = (value) => typeof value === "string" && /^[0-9a-f]+$/.test(value);
const text = readFileSync(process.argv[2], "utf8");
const { exchanges, refusals } = JSON.parse(text, (_, value) => (isHex(value) ? Buffer.from(value, "hex") : value));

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

/** Each signature has the curve of its signer. */
function schemeOf(sender) {
  const isP256 = nodeKeyOf(sender).asymmetricKeyDetails.namedCurve === "prime256v1";
  return isP256 ? { hash: "sha256", bytes: 64 } : { hash: "sha384", bytes: 96 };
}

function isSigned(message, sender, label, before) {
  const { hash, bytes } = schemeOf(sender);
  const signed = join(`sealane/channel/${label}\0`, sha384(...before, unsignedOf(message, sender)));
  return crypto.verify(hash, signed, { key: nodeKeyOf(sender), dsaEncoding: "ieee-p1363" }, message.subarray(-bytes));
}

function checkSigned(message, fields, sender, label, ...before) {
  assert.deepEqual(unsignedOf(message, sender), join(...fields), label);
  assert.ok(isSigned(message, sender, label, before), label);
}

/** Seals the first record under a key. */
function sealed({ key, iv, keyId }, frameType, header, plaintext) {
  const cipher = crypto.createCipheriv("aes-256-gcm", key, join(iv.subarray(0, 11), [iv[11] ^ 1]));
  cipher.setAAD(join([frameType], header));
  const ciphertext = join(cipher.update(plaintext), cipher.final());
  return join(header, keyId, u64(1), cipher.getAuthTag(), ciphertext);
}

const shown = (end) => [end.nonce, curveOf(end).getPublicKey()];
const unsignedOf = (message, sender) => message.subarray(0, -schemeOf(sender).bytes);

/** The pair of ML-KEM-1024 keys for a seed. */
function kemKeysOf({ kemSeed }) {
  const seed = join(Buffer.from("3054020100300b060960864801650304040304428040", "hex"), kemSeed); // PKCS #8
  const secret = crypto.createPrivateKey({ key: seed, format: "der", type: "pkcs8" });
  return { secret, key: crypto.createPublicKey(secret).export({ format: "der", type: "spki" }).subarray(-1568) };
}

function checkExchange({ inputs, derived, messages }) {
  const { initiator, responder } = inputs;
  const { init, response, final, confirm, record } = messages;
  const version = responder.version ?? 3;
  const kem = version === 3 ? kemKeysOf(responder) : undefined;
  const ciphertext = final.subarray(24, kem ? 24 + 1568 : 24);
  const id = sha384(init).subarray(0, 8);
  const ids = [idOf(initiator), idOf(responder)];

  assert.deepEqual(initiator.nonce.subarray(0, 8), join("sealane", [3]));
  checkSigned(init, [u64(16), u64(2), ...ids, ...shown(initiator), blob(initiator.certificate)], initiator, "2/init");
  const answer = [u64(17), u64(version), id, ...shown(responder), kem?.key ?? [], blob(responder.certificate)];
  checkSigned(response, answer, responder, `${version}/response`, init);
  checkSigned(final, [u64(18), u64(version), id, ciphertext], initiator, `${version}/final`, init, response);

  const Z = curveOf(initiator).computeSecret(curveOf(responder).getPublicKey());
  const K = kem && crypto.decapsulate(kem.secret, ciphertext);
  const ikm = join(Z, K ?? []);
  const TH = sha384(init, response, kem ? unsignedOf(final, initiator) : []);
  const expand = (label, d, length) =>
    Buffer.from(crypto.hkdfSync("sha384", ikm, TH, join(`sealane/channel/${version}/${label}`, ...d), length));
  const keysOf = (d) => ({ key: expand("key", d, 32), iv: expand("iv", d, 12), keyId: expand("id", d, 4) });
  const PRK = crypto.createHmac("sha384", TH).update(ikm).digest();
  const keys = { fromInitiator: keysOf(ids), fromResponder: keysOf(ids.toReversed()) };
  assert.deepEqual(derived, { Z, ...(K && { K }), TH, PRK, ...keys });

  assert.deepEqual(confirm, sealed(derived.fromResponder, 0, join(u64(19), u64(version), id), join()));
  assert.deepEqual(record, sealed(derived.fromInitiator, 2, inputs.header, inputs.plaintext));
}

/** @returns The first of the checks 9 to 11 that an init or a response fails. */
function failedCheck({ exchange, replaces, payload, requiresVersion3 }) {
  const { inputs, messages } = exchanges[exchange];
  const [sender, ...before] = replaces === "init" ? [inputs.initiator] : [inputs.responder, messages.init];
  const version = payload[8];
  if (!isSigned(payload, sender, `${version}/${replaces}`, before)) return 9;
  if (requiresVersion3 && version !== 3) return 10;
  const numberAt = (index) => (payload.readUInt16LE(153 + Math.floor(1.5 * index)) >> (4 * (index % 2))) & 0xfff;
  return Array.from({ length: 1024 }, (_, index) => numberAt(index)).some((number) => number >= 3329) ? 11 : undefined;
}

for (const exchange of Object.values(exchanges)) checkExchange(exchange);
for (const refusal of refusals) assert.equal(failedCheck(refusal), refusal.check, refusal.about);
process.stdout.write("The vectors are right.\n");
