/** Decides whether to trust the other program's certificate, and says why not. */
import {
  type Certificate,
  CertificateError,
  type CertificateErrorCode,
  type EndorsementCache,
  parseCertificate,
  spkiHash,
  verifyEndorsement,
} from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, safeText } from "@sealane/wire";
import { ConnectionError } from "./errors.js";

export const CURVES = ["P-256", "P-384"] as const;

/** The program at the other end. */
export interface Peer {
  /** The common name in its certificate. */
  readonly name: string;
  /** SHA-256 of its public key (SubjectPublicKeyInfo), in hex. */
  readonly fingerprint: string;
}

export interface Trust {
  readonly authorities: readonly Certificate[];
  /** Undefined allows every name. */
  readonly names: readonly string[] | undefined;
  readonly cache: EndorsementCache;
}

export interface Trusted {
  readonly peer: Peer;
  /** The certificate of its issuer, DER. */
  readonly authority: Uint8Array;
}

/** A refused certificate. The other program learns only the `reason`. */
export interface Distrust {
  readonly reason: string;
  readonly error: ConnectionError;
}

/**
 * Checks a certificate. That proves nothing yet, because anyone can show a copy. The key exchange
 * proves that the other end has the key.
 */
export function checkPeer(der: Uint8Array, { authorities, names, cache }: Trust): Trusted | Distrust {
  let whose = "the other program";
  const distrust = (reason: string, more = ""): Distrust => ({
    reason,
    error: new ConnectionError("untrusted", `Cannot trust the certificate of ${whose}: ${explain(reason)}${more}.`),
  });
  try {
    const certificate = parseCertificate(suite, der);
    const { subject: name, hosts, publicKey } = certificate;
    whose = quoted(name);
    const issuers = authorities.filter((authority) => mayHaveIssued(authority, certificate));
    let refusal: CertificateErrorCode = "issuer-mismatch";
    // An authority that was renewed may be there twice under one name.
    const issuer = issuers.find((authority) => {
      try {
        return verifyEndorsement(suite, der, authority.der, { cache, curves: CURVES, nowMs: Date.now() });
      } catch (error) {
        if (!(error instanceof CertificateError)) throw error;
        refusal = error.code;
        return false;
      }
    });
    if (issuer === undefined) return distrust(refusal);
    if (names !== undefined && !names.some((each) => each === name || hosts.includes(each))) {
      return distrust("wrong-name", `, which allows ${names.map(quoted).join(", ")}`);
    }
    return { peer: { name, fingerprint: spkiHash(suite, publicKey.spki) }, authority: issuer.der };
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    return distrust(error.code);
  }
}

function mayHaveIssued({ subjectDer }: Certificate, { issuerDer }: Certificate): boolean {
  return equalBytes(subjectDer, issuerDer);
}

/** A name for a message. It may come from a stranger. */
export function quoted(name: string): string {
  return `"${safeText(name.slice(0, 64))}"`;
}

/** Says what is wrong with a certificate, and what to do. The reason may come from a stranger. */
export function explain(reason: string): string {
  switch (reason) {
    case "issuer-mismatch":
    case "authority-key-mismatch":
    case "bad-signature":
      return "no trusted authority has issued it directly. Give each program the other one's issuer as `authority`";
    case "wrong-name":
      return "its name is not allowed. Check the address, and the option `peer`";
    case "expired":
      return "it or its authority has expired. Renew it, or correct the clock";
    case "not-yet-valid":
      return "it or its authority is not valid yet. Correct the clock";
    case "unsupported-version":
    case "not-end-entity":
      return "it must be X.509 version 3, and no authority. Issue it with the extension basicConstraints=CA:FALSE";
    case "unsupported-algorithm":
    case "unsupported-curve":
      return "it must use ECDSA on P-256 or P-384, with SHA-256 or SHA-384. Issue it and its authority with such keys";
    case "wrong-usage":
      return "its key may not sign. Issue it with the usage digitalSignature, and with serverAuth or clientAuth";
    case "anchor-not-ca":
      return "its authority may not sign certificates. Give the authority the usage keyCertSign";
    default:
      return `it is not well-formed (${quoted(reason)}). Issue it again`;
  }
}
