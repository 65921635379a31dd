/**
 * Reads and writes keys: SubjectPublicKeyInfo (RFC 5480 §2) and PKCS#8 (RFC 5958, with an
 * ECPrivateKey of RFC 5915 inside). Each key has one encoding: uncompressed points, named curves,
 * canonical DER. The suites check whether a point is on its curve, and whether a public key fits
 * the private one.
 */

import { samePublicBytes } from "../bytes.js";
import { DerReader, INTEGER, OCTET_STRING, SEQUENCE } from "../certificates/der-reader.js";
import { CertificateError, CryptoError } from "../errors.js";
import type { Curve } from "../suite.js";
import { CURVES, type CurveFacts, curveFacts, hasPointShape, spkiPoint } from "./curves.js";
import { bits, element, integer, objectId, sequence } from "./der.js";

/** RFC 5480 §2.1.1. */
const EC_PUBLIC_KEY = "1.2.840.10045.2.1";
/** The tags of the optional fields of an ECPrivateKey (RFC 5915 §3). */
const PARAMETERS = 0xa0;
const PUBLIC_KEY = 0xa1;

/**
 * Reads a public key. Does not check that the point is on the curve.
 * @throws {CryptoError} with the codes of `CryptoSuite.importPublicKey`.
 */
export function decodeSpki(spki: Uint8Array): { curve: Curve; point: Uint8Array } {
  const known = spkiPoint(spki);
  if (known !== undefined) return known;
  // The encoding is wrong. Find out why.
  const algorithm = readWhole(spki, "public key", (fields) => {
    const found = readAlgorithm(fields);
    fields.bits();
    return found;
  });
  curveOf(algorithm, "public key");
  throw new CryptoError("bad-point", "public key"); // compressed or of the wrong length
}

/**
 * Writes a private key.
 * @param scalar - The private value, as long as a coordinate. Borrowed.
 * @param point - The public key, if it should be inside (RFC 5915 §3).
 */
export function encodePkcs8(curve: Curve, scalar: Uint8Array, point?: Uint8Array): Uint8Array {
  const publicKey = point === undefined ? [] : [element(PUBLIC_KEY, bits(point))];
  const inner = sequence(integer(1), element(OCTET_STRING, scalar), ...publicKey);
  const algorithm = sequence(objectId(EC_PUBLIC_KEY), objectId(curveFacts(curve).oid));
  return sequence(integer(0), algorithm, element(OCTET_STRING, inner));
}

/**
 * Reads a private key. Does not check that the point belongs to it.
 * @throws {CryptoError} with the codes of `CryptoSuite.importPrivateKey`.
 */
export function decodePkcs8(pkcs8: Uint8Array): { curve: Curve; scalar: Uint8Array; point: Uint8Array | undefined } {
  const outer = readWhole(pkcs8, "private key", (fields) => ({
    version: fields.element(INTEGER),
    algorithm: readAlgorithm(fields),
    key: fields.contents(OCTET_STRING),
  }));
  if (!samePublicBytes(outer.version, integer(0))) throw new CryptoError("malformed", "private key");
  const facts = curveOf(outer.algorithm, "private key");
  const { version, scalar, parameters, point } = readWhole(outer.key, "private key", (fields) => ({
    version: fields.element(INTEGER),
    scalar: new Uint8Array(fields.contents(OCTET_STRING)),
    parameters: fields.has(PARAMETERS) ? fields.contents(PARAMETERS) : undefined,
    point: fields.has(PUBLIC_KEY) ? readPoint(fields.enter(PUBLIC_KEY)) : undefined,
  }));
  if (!samePublicBytes(version, integer(1))) throw new CryptoError("malformed", "private key");
  if (parameters !== undefined && !samePublicBytes(parameters, objectId(facts.oid))) {
    throw new CryptoError("unsupported-curve", "private key");
  }
  if (!isSecretScalar(scalar, facts)) throw new CryptoError("bad-scalar", "private key");
  if (point !== undefined && !hasPointShape(facts, point)) throw new CryptoError("bad-point", "private key");
  return { curve: facts.curve, scalar, point };
}

/** Reads a SEQUENCE that fills the bytes. `read` must take all its fields. */
function readWhole<T>(bytes: Uint8Array, what: string, read: (fields: DerReader) => T): T {
  try {
    const whole = new DerReader(bytes);
    const fields = whole.enter(SEQUENCE);
    const result = read(fields);
    fields.end();
    whole.end();
    return result;
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    throw new CryptoError(error.code === "not-canonical" ? "not-canonical" : "malformed", what);
  }
}

interface Algorithm {
  readonly oid: string;
  readonly parameters: Uint8Array;
}

function readAlgorithm(outer: DerReader): Algorithm {
  const fields = outer.enter(SEQUENCE);
  const oid = fields.objectId();
  const parameters = fields.isAtEnd ? new Uint8Array() : fields.element(fields.tag);
  fields.end();
  return { oid, parameters };
}

function readPoint(field: DerReader): Uint8Array {
  const point = new Uint8Array(field.bits());
  field.end();
  return point;
}

function curveOf({ oid, parameters }: Algorithm, what: string): CurveFacts {
  if (oid !== EC_PUBLIC_KEY) throw new CryptoError("unsupported-algorithm", what);
  const facts = CURVES.find((each) => samePublicBytes(parameters, objectId(each.oid)));
  if (facts === undefined) throw new CryptoError("unsupported-curve", what);
  return facts;
}

/** Checks the exact length, and 0 < scalar < n (RFC 5915 §3). No branch depends on the secret. */
function isSecretScalar(scalar: Uint8Array, { order }: CurveFacts): boolean {
  if (scalar.length !== order.length) return false;
  let [borrow, anyBit] = [0, 0];
  for (let index = order.length - 1; index >= 0; index--) {
    const byte = scalar[index] ?? 0;
    borrow = (byte - (order[index] ?? 0) - borrow) >>> 31;
    anyBit |= byte;
  }
  return (borrow & (-anyBit >>> 31)) === 1;
}
