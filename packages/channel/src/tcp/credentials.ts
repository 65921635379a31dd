/** The forms in which a program gives its credentials, and a way to make some. */
import { createServiceIdentity, endorse, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { hex } from "@sealane/wire";

const DAY_MS = 86_400_000;
/** RFC 5280 §4.1.2.5: this time says that a certificate has no end. */
const NO_END = "9999-12-31T23:59:59Z";

/** PEM text, the bytes of a file in PEM or DER, or the path of such a file. */
export type Pem = string | Uint8Array;

export interface CredentialParts {
  /** This program's private key, on P-256 or P-384. */
  readonly key: Pem;
  /** The certificate of that key. Its common name, or else its host, is this program's name. */
  readonly certificate: Pem;
  /** The authorities that this program trusts. One must have issued the peer's certificate. */
  readonly authority: Pem;
  /** Opens an encrypted key. */
  readonly passphrase?: string | undefined;
}

/** The three parts, or one PEM that holds all of them. */
export type Credentials = Pem | CredentialParts;

/**
 * Makes an authority, and an identity for each name. The key of the authority is thrown away, so
 * nobody can add an identity later. Nobody could renew them either, so they do not expire.
 * @param names - Each has 1 to 64 characters.
 * @returns For each name, PEM text with its key, its certificate and the authority. It is a secret.
 * @example
 * const { server, client } = createCredentials("server", "client");
 */
export function createCredentials<const Name extends string>(...names: readonly Name[]): Record<Name, string> {
  if (names.length === 0 || names.some((name) => typeof name !== "string")) {
    throw new TypeError('Give one name for each program, as in createCredentials("server", "client").');
  }
  // They begin a day early, because the clock of another machine may be slow.
  const times = { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(NO_END) };
  const authority = createServiceIdentity(suite, { name: `Authority ${hex(suite.randomBytes(4))}`, ...times });
  const entries = names.map((name) => {
    const { publicKey, privateKey } = suite.generateKeyPair("P-256");
    const blocks = [
      pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey)),
      pemEncode("CERTIFICATE", endorse(suite, authority, { publicKey, name, hosts: [], ...times })),
      pemEncode("CERTIFICATE", authority.certificate),
    ];
    return [name, blocks.join("")];
  });
  suite.wipe(authority.keyPair.privateKey);
  return Object.fromEntries(entries);
}
