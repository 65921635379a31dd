/** Decides whether an authority that the reader trusts has made a time stamp. */
import { X509Certificate } from "node:crypto";
import { readCertificates } from "@sealane/crypto/input";
import { nameOf } from "./certificate.js";
import { requireChain } from "./chain.js";
import type { TimestampCheck } from "./dating.js";
import { readTimestamp } from "./token.js";

/**
 * Makes the option `timestamps.authority` of `verify`. Each certificate of a chain must have been
 * valid when the time stamp was made, so it may have ended since. Nothing asks for revocations.
 * A chain must meet the rules of OpenSSL's security level 2 (docs/spec/witnesses.md §11).
 * @param trusted - One or more certificates: roots, or those of the authorities themselves.
 * @throws {InputError} if that has no certificate.
 * @example
 * const timestamps = { authority: timestampAuthority(await readFile("authority.pem")) };
 * const verdict = await verify(proof, { serviceCertificate, timestamps });
 */
export function timestampAuthority(trusted: Uint8Array | string): TimestampCheck {
  const anchors = readCertificates(trusted).map((der) => new X509Certificate(der));
  return (answer, text) => {
    const token = readTimestamp(answer, text);
    requireChain(token, anchors);
    return { timeMs: token.timeMs, accuracyMs: token.timeMs - token.madeAtMs, authority: nameOf(token.signer) };
  };
}
