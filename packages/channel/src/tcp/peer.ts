/** Decides whether to trust the other program's certificate, and says why not. */
import { CertificateError, type PublicKey, spkiHash } from "@sealane/crypto";
import { type Issued, readIssued } from "@sealane/crypto/internal";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { safeText } from "@sealane/wire";
import { issuerOf, publicKeyOf } from "./authorities.js";
import { ConnectionError } from "./errors.js";

/** The program at the other end. */
export interface Peer {
  /**
   * A name that it has proven: the common name in its certificate, or else the first host, or else
   * the first URI or mail address. Several common names are joined with "/". Without any name, it
   * is "sha256:" and the fingerprint. It never changes while a connection exists.
   */
  readonly name: string;
  /** The DNS names and IP addresses in its certificate. */
  readonly hosts: readonly string[];
  /** SHA-256 of its public key (SubjectPublicKeyInfo), in hex. A renewal may change it. */
  readonly fingerprint: string;
}

/** Whom a certificate names. */
export interface Holder {
  readonly certificate: Issued;
  readonly publicKey: PublicKey;
  readonly peer: Peer;
  /** Every name that the certificate proves. */
  readonly names: readonly string[];
}

export interface Trusted extends Holder {
  readonly authority: Issued;
}

/** A refused certificate. The other program learns only the `reason`. */
export interface Distrust {
  readonly reason: string;
  readonly error: ConnectionError;
}

/** @throws {CertificateError} `unsupported-curve`. */
export function holderOf(certificate: Issued): Holder {
  const { commonNames, hosts, otherNames } = certificate;
  const publicKey = publicKeyOf(certificate);
  const fingerprint = spkiHash(suite, publicKey.spki);
  // One of several common names may be that of a group, as in "CN=Users, CN=alice".
  const name = commonNames.join("/") || (hosts[0] ?? otherNames[0] ?? `sha256:${fingerprint}`);
  const names = [name, ...commonNames, ...hosts, ...otherNames];
  return { certificate, publicKey, peer: { name, hosts: [...hosts], fingerprint }, names };
}

/**
 * Checks a certificate. That proves nothing yet, because anyone can show a copy. The key exchange
 * proves that the other end has the key.
 * @param allowed - Undefined allows every name.
 */
export function checkPeer(
  der: Uint8Array,
  authorities: readonly Issued[],
  allowed: readonly string[] | undefined,
): Trusted | Distrust {
  let whose = "the other program";
  const distrust = (reason: string, why: string): Distrust => ({
    reason,
    error: new ConnectionError("untrusted", `Cannot trust the certificate of ${whose}: ${why}.`),
  });
  try {
    const holder = holderOf(readIssued(der));
    whose = quoted(holder.peer.name);
    const authority = issuerOf(holder.certificate, authorities, Date.now());
    if (allowed !== undefined && !allowed.some((name) => holder.names.includes(name))) {
      return distrust("wrong-name", `${explain("wrong-name")}, which allows ${allowed.map(quoted).join(", ")}`);
    }
    return { ...holder, authority };
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    const more =
      error.code === "expired" ? ". If you have renewed it, read the warnings of the program that has it" : "";
    return distrust(error.code, explain(error.code, error.rule) + more);
  }
}

/** A name for a message. It may come from a stranger. */
export function quoted(name: string): string {
  return `"${safeText(name.slice(0, 128))}"`;
}

/**
 * Says what is wrong with a certificate, and what to do.
 * @param reason - It may come from a stranger.
 * @param rule - The field and the rule. Only the program that has made the check knows them.
 */
export function explain(reason: string, rule?: string): string {
  switch (reason) {
    case "issuer-mismatch":
    case "authority-key-mismatch":
    case "bad-signature":
      return "no trusted authority has issued it directly. Give each program the other one's issuer as `authority`";
    case "wrong-name":
      return "its name is not allowed. Check the address, and the option `peer`";
    case "expired":
      return `${rule ?? "it or its authority has expired"}. Renew it, or correct the clock`;
    case "not-yet-valid":
      return `${rule ?? "it or its authority is not valid yet"}. Correct the clock`;
    case "not-end-entity":
      return "it must not be an authority. Issue it with basicConstraints=CA:FALSE, and without the usage keyCertSign";
    case "wrong-usage":
      return "its key may not sign. Issue it with the usage digitalSignature, and with serverAuth or clientAuth";
    case "anchor-not-ca":
      return "its authority may not sign certificates. Give the authority the usage keyCertSign";
    default:
      if (rule !== undefined) return `${rule}. Issue a certificate that follows this rule`;
      return `it cannot use its form (${quoted(reason)}). Read that program's error, or update it`;
  }
}
