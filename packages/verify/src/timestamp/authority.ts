/** Decides whether an authority that the reader trusts has made a time stamp. */
import { X509Certificate } from "node:crypto";
import { readCertificates } from "@sealane/crypto/input";
import { badTimestamp } from "./asn1.js";
import type { TimestampCheck } from "./dating.js";
import { isValidAt, readTimestamp } from "./token.js";

/**
 * Makes the option `timestamps.authority` of `verify`. Each certificate of a chain must have been
 * valid when the time stamp was made, so it may have ended since. Nothing asks for revocations.
 * @param trusted - One or more certificates: roots, or those of the authorities themselves.
 * @throws {InputError} if that has no certificate.
 * @example
 * const timestamps = { authority: timestampAuthority(await readFile("authority.pem")) };
 * const verdict = await verify(proof, { serviceCertificate, timestamps });
 */
export function timestampAuthority(trusted: Uint8Array | string): TimestampCheck {
  const anchors = readCertificates(trusted).map((der) => new X509Certificate(der));
  return (answer, text) => {
    const { signer, certificates, madeAtMs, timeMs } = readTimestamp(answer, text);
    const issuers = [...anchors, ...certificates].filter((each) => each.ca && isValidAt(each, madeAtMs));
    // A set also yields what is added meanwhile, and each member only once.
    const chain = new Set([signer]);
    for (const certificate of chain) {
      if (anchors.some(({ raw }) => raw.equals(certificate.raw)))
        return { timeMs, authority: signer.subject?.replaceAll("\n", ", ") ?? "" };
      for (const issuer of issuers) if (hasIssued(issuer, certificate)) chain.add(issuer);
    }
    throw badTimestamp("none of your certificates vouched for its signer at its time");
  };
}

function hasIssued(issuer: X509Certificate, certificate: X509Certificate): boolean {
  try {
    return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
  } catch {
    return false; // OpenSSL cannot read that key.
  }
}
