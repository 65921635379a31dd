/**
 * Checks that a service has endorsed a node: the trusted service certificate must have issued the
 * node's certificate directly. This is much less than RFC 5280 §6 asks for. There are no
 * intermediate certificates, no policies and no revocation, because the ledger says which nodes may
 * act.
 *
 * An attacker with a node's key could issue certificates with it. They are refused, because the
 * issuer must be the service itself. An attacker could also get the service to endorse a
 * certificate that may issue others. This check refuses that certificate itself.
 */

import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { samePublicBytes } from "../bytes.js";
import { signatureFromDer } from "../encoding/signature-encoding.js";
import { CertificateError } from "../errors.js";
import type { CryptoSuite, Curve } from "../suite.js";
import { type Certificate, parseCertificate } from "./certificate.js";
import type { EndorsementCache } from "./endorsement-cache.js";
import { PURPOSE } from "./fields.js";
import { timeOfDayMs } from "./time-of-day.js";

export interface EndorsementOptions {
  /** The time at which both certificates must be valid, in ms since 1970. Default: now. */
  readonly nowMs?: number | undefined;
  /**
   * Accepts certificates that have expired or are not valid yet. Use it for stored signatures, or
   * if you have no trusted clock and something else decides who may act.
   */
  readonly ignoresTime?: boolean | undefined;
  /** The curves that the node's key may be on. Default: P-384, and that of the service key. */
  readonly curves?: readonly Curve[] | undefined;
  /** Remembers certificates that passed, so each signature is verified only once. */
  readonly cache?: EndorsementCache;
}

const KNOWN: Known<EndorsementOptions> = { nowMs: ANY, ignoresTime: FLAG, curves: ANY, cache: ANY };
const ACCEPTED_USAGES: readonly string[] = [PURPOSE.serverAuth, PURPOSE.clientAuth, PURPOSE.any];

/**
 * Verifies a node's certificate.
 * @param leafDer - The node's certificate. Any bytes.
 * @param serviceDer - The service certificate that the caller trusts. Its own signature is not
 * checked.
 * @returns The node's certificate.
 * @throws {CertificateError} with the code of the first check that failed, for either certificate.
 * @example
 * const { publicKey } = verifyEndorsement(suite, certificate, serviceCertificate, { cache });
 */
export function verifyEndorsement(
  suite: CryptoSuite,
  leafDer: Uint8Array,
  serviceDer: Uint8Array,
  options: EndorsementOptions = {},
): Certificate {
  checkOptions("verifyEndorsement", options, KNOWN);
  const { cache, nowMs, ignoresTime } = options;
  // Every comparison with NaN is false, so such a time would pass.
  if (nowMs !== undefined && (ignoresTime || !Number.isFinite(nowMs)))
    throw new TypeError('the option "nowMs" must be a number of ms since 1970, and cannot be used with "ignoresTime"');
  let pair = cache?.get(suite, leafDer, serviceDer);
  if (pair === undefined) {
    const service = cache?.anchor(suite, serviceDer) ?? parseCertificate(suite, serviceDer);
    pair = { leaf: parseCertificate(suite, leafDer), service };
    checkSignedBy(suite, pair.leaf, pair.service);
    cache?.add(suite, leafDer, serviceDer, pair);
  }
  // The cache holds only what depends on the bytes. What depends on the options is checked every
  // time.
  const { leaf, service } = pair;
  const { curves = ["P-384", service.publicKey.curve] } = options;
  if (!curves.includes(leaf.publicKey.curve)) throw new CertificateError("unsupported-curve");
  if (!ignoresTime) for (const each of [leaf, service]) checkTime(each, nowMs ?? timeOfDayMs());
  return leaf;
}

function checkSignedBy(suite: CryptoSuite, leaf: Certificate, service: Certificate): void {
  for (const { extensions } of [leaf, service]) {
    const unknown = extensions.find(({ critical, known }) => critical && !known);
    if (unknown !== undefined) {
      const rule = `the extension ${unknown.oid} must not be critical`;
      throw new CertificateError("unknown-critical-extension", { rule });
    }
  }
  if (!service.isCa || service.keyUsage?.includes("keyCertSign") === false) throw new CertificateError("anchor-not-ca");
  if (leaf.isCa || leaf.keyUsage?.includes("keyCertSign") === true) throw new CertificateError("not-end-entity");
  if (leaf.keyUsage?.includes("digitalSignature") === false) throw new CertificateError("wrong-usage");
  if (leaf.extendedKeyUsage?.some((usage) => ACCEPTED_USAGES.includes(usage)) === false) {
    throw new CertificateError("wrong-usage");
  }
  if (!samePublicBytes(leaf.issuerDer, service.subjectDer)) throw new CertificateError("issuer-mismatch");
  checkAuthority(leaf, service);
  if (!isSignedBy(suite, leaf, service)) throw new CertificateError("bad-signature");
}

/**
 * If a node's certificate names its issuer's key, it must name the right one (RFC 5280 §4.2.1.1).
 */
function checkAuthority({ authority }: Certificate, service: Certificate): void {
  const { keyId, issuerDers, serialNumber } = authority;
  const matches =
    (keyId === undefined || (service.subjectKeyId !== undefined && samePublicBytes(keyId, service.subjectKeyId))) &&
    (issuerDers === undefined || issuerDers.some((der) => samePublicBytes(der, service.issuerDer))) &&
    (serialNumber === undefined || samePublicBytes(serialNumber, service.serialNumber));
  if (!matches) throw new CertificateError("authority-key-mismatch");
}

function isSignedBy(suite: CryptoSuite, leaf: Certificate, service: Certificate): boolean {
  let signature: Uint8Array;
  try {
    signature = signatureFromDer(leaf.signature, service.publicKey.curve);
  } catch {
    return false;
  }
  return suite.verify(service.publicKey, leaf.tbs, signature, leaf.signatureHash);
}

/** The last second belongs to the period of validity (RFC 5280 §4.1.2.5). */
function checkTime({ notBefore, notAfter }: Certificate, nowMs: number): void {
  if (nowMs < notBefore.getTime()) throw new CertificateError("not-yet-valid");
  if (nowMs >= notAfter.getTime() + 1_000) throw new CertificateError("expired");
}
