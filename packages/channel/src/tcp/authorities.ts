/**
 * Decides whether one of a program's authorities has issued a certificate directly
 * (docs/spec/connection.md §2). There are no chains, no policies and no revocation.
 */
import { constants, createPublicKey, type KeyObject, verify } from "node:crypto";
import { CertificateError, type PublicKey, pemEncode } from "@sealane/crypto";
import type { Issued } from "@sealane/crypto/internal";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, hex } from "@sealane/wire";

/** NIST SP 800-131A §3 allows no smaller key for signatures. */
const RSA_BITS_MIN = 2048;
const AUTHORITY_CURVES = ["prime256v1", "secp384r1", "secp521r1"];
const VERIFIED_MAX = 1024;

/**
 * A cache of verified signatures, oldest first. Its keys are hashes of the certificate and of the
 * authority's key. It saves a key exchange from verifying the certificate of the greeting again. A
 * stranger cannot add an entry.
 */
const verified = new Set<string>();

/**
 * Checks a program's certificate.
 * @returns The authority that has issued it. If that was renewed, it is the one that ends last.
 * @throws {CertificateError}
 */
export function issuerOf(certificate: Issued, authorities: readonly Issued[], nowMs: number): Issued {
  const named = authorities.filter(({ subject }) => subject === certificate.issuer);
  let refusal = new CertificateError(named.length === 0 ? "issuer-mismatch" : "bad-signature");
  for (const authority of named.sort((a, b) => b.endMs - a.endMs)) {
    try {
      if (!hasSigned(authority, certificate)) continue;
      checkExtensions(authority, "its authority's");
      if (authority.keyUsage?.includes("keyCertSign") === false) throw new CertificateError("anchor-not-ca");
      checkTime(authority, nowMs, "its authority");
      checkHolder(certificate, nowMs);
      return authority;
    } catch (error) {
      if (!(error instanceof CertificateError)) throw error;
      refusal = error;
    }
  }
  throw refusal;
}

/**
 * Checks what a program's certificate says about itself.
 * @throws {CertificateError}
 */
export function checkHolder(certificate: Issued, nowMs: number): void {
  const { isCa, keyUsage, isForConnections } = certificate;
  checkExtensions(certificate, "its");
  if (isCa || keyUsage?.includes("keyCertSign")) throw new CertificateError("not-end-entity");
  if (keyUsage?.includes("digitalSignature") === false || !isForConnections) throw new CertificateError("wrong-usage");
  checkTime(certificate, nowMs, "it");
}

/**
 * The key of a program, in the one form from which its id is made.
 * @throws {CertificateError} `unsupported-curve`.
 */
export function publicKeyOf({ spki }: Issued): PublicKey {
  try {
    return suite.importPublicKey(spki);
  } catch {
    // The key may have a compressed point or explicit parameters. Converting it to a JWK removes
    // both.
  }
  try {
    const plain = createPublicKey({ key: importKey(spki).export({ format: "jwk" }), format: "jwk" });
    return suite.importPublicKey(new Uint8Array(plain.export({ format: "der", type: "spki" })));
  } catch (cause) {
    throw new CertificateError("unsupported-curve", { cause, rule: "its key must be on P-256 or P-384" });
  }
}

/** Whether both are certificates of one authority, which may have been renewed. */
export function isSameAuthority(a: Issued, b: Issued): boolean {
  return a.subject === b.subject && equalBytes(a.spki, b.spki);
}

function checkExtensions({ unknownCritical }: Issued, whose: string): void {
  if (unknownCritical === undefined) return;
  const rule = `${whose} extension ${unknownCritical} is not supported, so it must not be critical`;
  throw new CertificateError("unknown-critical-extension", { rule });
}

function checkTime({ notBeforeMs, endMs }: Issued, nowMs: number, who: string): void {
  if (nowMs < notBeforeMs) {
    throw new CertificateError("not-yet-valid", { rule: `${who} is not valid before ${timeText(notBeforeMs)}` });
  }
  if (nowMs >= endMs) throw new CertificateError("expired", { rule: `${who} has expired at ${timeText(endMs)}` });
}

export function timeText(timeMs: number): string {
  return new Date(timeMs).toISOString().replace(".000", "");
}

function hasSigned(authority: Issued, certificate: Issued): boolean {
  const pair = hex(suite.sha256(certificate.der)) + hex(suite.sha256(authority.spki));
  if (verified.has(pair)) return true;
  const { scheme, tbs, signature } = certificate;
  if (scheme === undefined) {
    const rule = "its signature must be EdDSA, or ECDSA or RSA with SHA-256, SHA-384 or SHA-512";
    throw new CertificateError("unsupported-algorithm", { rule });
  }
  const key = authorityKey(authority);
  const isPss = scheme.key === "rsa-pss";
  if (key.asymmetricKeyType !== scheme.key && !(isPss && key.asymmetricKeyType === "rsa")) return false;
  try {
    const padded = isPss ? { key, padding: constants.RSA_PKCS1_PSS_PADDING } : key;
    if (!verify(scheme.hash, tbs, padded, signature)) return false;
  } catch {
    return false; // A key for PSS may forbid this hash.
  }
  const [oldest = ""] = verified.add(pair);
  if (verified.size > VERIFIED_MAX) verified.delete(oldest);
  return true;
}

function authorityKey({ spki }: Issued): KeyObject {
  const rule = "its authority's key must be on P-256, P-384 or P-521, EdDSA, or RSA with at least 2,048 bits";
  let key: KeyObject;
  try {
    key = importKey(spki);
  } catch (cause) {
    throw new CertificateError("unsupported-algorithm", { cause, rule });
  }
  const { modulusLength = RSA_BITS_MIN, namedCurve = "" } = key.asymmetricKeyDetails ?? {};
  if (modulusLength < RSA_BITS_MIN || (key.asymmetricKeyType === "ec" && !AUTHORITY_CURVES.includes(namedCurve))) {
    throw new CertificateError("unsupported-algorithm", { rule });
  }
  return key;
}

function importKey(spki: Uint8Array): KeyObject {
  return createPublicKey({ key: pemEncode("PUBLIC KEY", spki) });
}
