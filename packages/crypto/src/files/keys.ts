/**
 * Turns keys and certificates as people supply them into the strict form of each purpose. OpenSSL
 * decodes and decrypts the keys. No error has a cause from it, so none can quote a key.
 */

import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
import { readCertificate } from "../certificates/read-certificate.js";
import { pemEncode } from "../encoding/pem.js";
import type { Block } from "../input/armor.js";
import { readBlocks, wrongKind } from "../input/blocks.js";
import { readCertificates, readChain, readPublicKey } from "../input/certificates.js";
import { InputError } from "../input/errors.js";
import { MODULUS_BITS } from "../suites/key-wrapping.js";
import { orUndefined } from "./or-undefined.js";
import { systemCode } from "./read-file.js";

type Input = Uint8Array | string;

const PRIVATE_KEY = /^((EC|RSA|ENCRYPTED) )?PRIVATE KEY$/;
const CURVES = ["secp384r1", "prime256v1"];

/**
 * Reads a private key in PKCS#8, SEC1 or PKCS#1, which may be encrypted.
 * @param purpose - A member signs with a key on P-384 or P-256, and decrypts with an RSA key.
 * @returns PKCS#8 in DER. A secret.
 * @throws {InputError} also `encrypted` if it needs a passphrase, and `wrong-passphrase`.
 */
export function readPrivateKey(input: Input, purpose: "signing" | "encryption", passphrase?: string): Uint8Array {
  const key = privateKeyIn(input, passphrase, purpose === "signing" ? "ec" : "rsa");
  const checked = purpose === "signing" ? signingKey(key) : encryptionKey(key);
  return new Uint8Array(checked.export({ format: "der", type: "pkcs8" }));
}

/**
 * Reads the certificate or public key of a member. Only the key matters, so a certificate that
 * ledgers cannot hold, such as one from an RSA authority, gives its public key.
 * @returns One block of PEM: a certificate or a public key on P-384 or P-256.
 * @throws {InputError}
 */
export function readMemberKey(input: Input): string {
  const spki = signingKey(publicKeyIn(input)).export({ format: "der", type: "spki" });
  const certificate = orUndefined(() => readChain(input)[0]);
  const fields = certificate && orUndefined(() => readCertificate(certificate));
  const isStrict = certificate !== undefined && fields !== undefined && spki.equals(fields.spki);
  return isStrict ? pemEncode("CERTIFICATE", certificate) : pemEncode("PUBLIC KEY", spki);
}

/**
 * Reads the public key with which a member gets a share of the ledger secrets.
 * @returns One block of PEM: a public RSA key of 2,048 bits.
 * @throws {InputError}
 */
export function readEncryptionKey(input: Input): string {
  return pemEncode("PUBLIC KEY", encryptionKey(publicKeyIn(input)).export({ format: "der", type: "spki" }));
}

/** What one side of TLS proves its name with. Both may be the content of the same file. */
export interface TlsInput {
  /** The certificate and its authorities, in any order. */
  readonly certificate: Input;
  readonly privateKey: Input;
  readonly passphrase?: string | undefined;
}

/**
 * @returns Both in PEM, as `node:tls` takes them.
 * @throws {InputError} whose message begins with the part that is wrong.
 */
export function readTlsIdentity(input: TlsInput): { readonly certificate: string; readonly privateKey: string } {
  const all = about("the certificate", () => readCertificates(input.certificate));
  const key = about("the key", () => privateKeyIn(input.privateKey, input.passphrase));
  const own = all.find((der) => orUndefined(() => new X509Certificate(der).checkPrivateKey(key)));
  if (own === undefined) throw new InputError("wrong-kind", "the key does not belong to the certificate");
  // TLS 1.3 asks only that the own certificate comes first (RFC 8446 §4.4.2).
  const ordered = orUndefined(() => readChain(input.certificate)) ?? all;
  const chain = new Set([own, ...ordered].map((der) => pemEncode("CERTIFICATE", der)));
  return { certificate: [...chain].join(""), privateKey: key.export({ format: "pem", type: "pkcs8" }).toString() };
}

/** @param type - Chooses among several keys, as in the recovery file of a folder. */
function privateKeyIn(input: Input, passphrase: string | undefined, type?: "ec" | "rsa"): KeyObject {
  const blocks = readBlocks(input);
  const all = [...new Set(blocks.filter(({ label }) => PRIVATE_KEY.test(label)).map(pemOf))];
  const isOfOtherType = (key: string): boolean =>
    type !== undefined &&
    (orUndefined(() => createPrivateKey({ key, passphrase: "" }).asymmetricKeyType) ?? type) !== type;
  const fitting = all.length > 1 ? all.filter((key) => !isOfOtherType(key)) : all;
  const [pem, other] = fitting.length > 0 ? fitting : all;
  if (pem === undefined) throw wrongKind(blocks, "a private key");
  if (other !== undefined) throw new InputError("ambiguous", "it holds several private keys. Keep only one");
  const isEncrypted = /BEGIN ENCRYPTED|DEK-Info:/.test(pem);
  if (isEncrypted && passphrase === undefined) throw new InputError("encrypted", "it is encrypted with a passphrase");
  try {
    return createPrivateKey({ key: pem, passphrase: passphrase ?? "" });
  } catch (error) {
    if (!isEncrypted) throw new InputError("damaged", "its private key is damaged. Copy it again");
    if (systemCode(error) !== "ERR_OSSL_EVP_UNSUPPORTED") {
      throw new InputError("wrong-passphrase", "the passphrase is wrong");
    }
    throw new InputError("wrong-kind", 'its cipher is too old. Encrypt it again with "openssl pkey -aes256"');
  }
}

function pemOf({ label, der, dekInfo }: Block): string {
  const pem = pemEncode(label, der);
  return dekInfo === undefined ? pem : pem.replace("\n", `\nProc-Type: 4,ENCRYPTED\nDEK-Info: ${dekInfo}\n\n`);
}

function publicKeyIn(input: Input): KeyObject {
  if (readBlocks(input).every(({ label }) => !/PUBLIC KEY|CERTIFICATE|PKCS/.test(label))) {
    const isPrivate = readBlocks(input).some(({ label }) => PRIVATE_KEY.test(label));
    const advice = 'Give its public key, which "openssl pkey -in FILE -pubout" prints';
    if (isPrivate) throw new InputError("wrong-kind", `it holds a private key. ${advice}`);
  }
  const spki = Buffer.from(readPublicKey(input));
  const key = orUndefined(() => createPublicKey({ key: spki, format: "der", type: "spki" }));
  if (key === undefined) throw new InputError("damaged", "its public key is damaged. Copy it again");
  return key;
}

function signingKey(key: KeyObject): KeyObject {
  if (!CURVES.includes(key.asymmetricKeyDetails?.namedCurve ?? "")) {
    throw new InputError("wrong-kind", `its key is ${kindOf(key)}, but a member signs with a key on P-384 or P-256`);
  }
  // A JWK holds only the numbers of a key. So converting to it drops compressed points and explicit
  // curve parameters.
  const create = key.type === "private" ? createPrivateKey : createPublicKey;
  const plain = orUndefined(() => create({ key: key.export({ format: "jwk" }), format: "jwk" }));
  if (plain === undefined) throw new InputError("damaged", "its key is damaged. Copy it again");
  return plain;
}

function encryptionKey(key: KeyObject): KeyObject {
  if (key.asymmetricKeyType === "rsa" && key.asymmetricKeyDetails?.modulusLength === MODULUS_BITS) return key;
  const rule = 'an encryption key must be RSA with 2,048 bits, as from "openssl genrsa 2048"';
  throw new InputError("wrong-kind", `its key is ${kindOf(key)}, but ${rule}`);
}

function kindOf({ asymmetricKeyType, asymmetricKeyDetails: details }: KeyObject): string {
  const type = asymmetricKeyType ?? "unknown";
  if (details?.namedCurve !== undefined) return `on the curve ${details.namedCurve}`;
  const bits = details?.modulusLength?.toLocaleString("en-US");
  return bits === undefined ? type : `${type.toUpperCase()} with ${bits} bits`;
}

function about<T>(part: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, `${part}: ${error.message}`);
  }
}
