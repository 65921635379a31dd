/**
 * Finds a valid chain from the signer of a time stamp to a trusted certificate (RFC 5280 §6.1).
 * The rules are those of `openssl verify -purpose timestampsign -auth_level 2 -partial_chain`. So
 * the constraints of the trusted certificate count too, but the signature on it does not.
 */
import type { X509Certificate } from "node:crypto";
import { safeText } from "@sealane/wire";
import { badTimestamp } from "./asn1.js";
import { Certificate, isValidAt, nameOf } from "./certificate.js";
import { allowsNames, isSelfIssued } from "./names.js";
import type { Token } from "./token.js";

/** A few certificates that all vouch for each other make billions of chains. */
const LINKS_TRIED_MAX = 100;

/** @throws {WitnessError} `bad-timestamp`, with the fault of the first chain that it has found. */
export function requireChain(token: Token, anchors: readonly X509Certificate[]): void {
  let firstFault: string | undefined;
  for (const found of chainsOf(token, anchors)) {
    const chain = found.map((x509) => new Certificate(x509));
    const [fault] = chain.flatMap((certificate, depth) => {
      const what = faultOf(certificate, chain.slice(0, depth), depth === chain.length - 1, token.madeAtMs);
      return what === undefined ? [] : `the certificate "${safeText(nameOf(certificate.x509))}" in its chain ${what}`;
    });
    if (fault === undefined) return;
    firstFault ??= fault;
  }
  throw badTimestamp(firstFault ?? "none of your certificates vouched for its signer at its time");
}

/** Yields each chain whose signatures are right. An issuer may have several certificates. */
function chainsOf({ signer, certificates }: Token, anchors: readonly X509Certificate[]): Iterable<X509Certificate[]> {
  let tried = 0;
  function* above(below: readonly X509Certificate[], last: X509Certificate): Generator<X509Certificate[]> {
    const chain = [...below, last];
    if (isAmong(anchors, last)) return yield chain;
    for (const issuer of [...anchors, ...certificates]) {
      // This compares names and key ids. It refuses an issuer whose key usage lacks `keyCertSign`.
      if (!last.checkIssued(issuer) || isAmong(chain, issuer)) continue;
      if (++tried > LINKS_TRIED_MAX) return;
      if (hasSigned(issuer, last)) yield* above(chain, issuer);
    }
  }
  return above([], signer);
}

/** @param below - The certificates for which this one vouches. The signer's comes first. */
function faultOf(
  own: Certificate,
  below: readonly Certificate[],
  isAnchor: boolean,
  timeMs: number,
): string | undefined {
  if (!isValidAt(own.x509, timeMs)) return "was not valid at the stamped time";
  if (!own.hasStrongKey) return "has a key that is too weak";
  if (!isAnchor && !own.hasStrongSignature) return "is signed with a weak algorithm, such as SHA-1";
  if (own.unsupportedExtension !== undefined) return `has the unsupported extension ${own.unsupportedExtension}`;
  if (below.length === 0) return undefined;
  if (!own.x509.ca) return "may not issue certificates";
  // RFC 5280 §6.1: a certificate with which an issuer changes its key does not count.
  const counted = below.filter((each, depth) => depth === 0 || !isSelfIssued(each));
  if (counted.length - 1 > own.pathLengthMax) return "does not allow so many issuers below it";
  if (!counted.every((each, depth) => allowsNames(own, each, depth === 0))) return "does not allow a name below it";
  return undefined;
}

function isAmong(certificates: readonly X509Certificate[], { raw }: X509Certificate): boolean {
  return certificates.some((each) => each.raw.equals(raw));
}

function hasSigned(issuer: X509Certificate, certificate: X509Certificate): boolean {
  try {
    return certificate.verify(issuer.publicKey);
  } catch {
    return false; // OpenSSL cannot read that key.
  }
}
