/** Decides whom the client trusts in Node and what it shows. */
import { checkServerIdentity, createSecureContext, type PeerCertificate } from "node:tls";
import { pemEncode } from "@sealane/crypto";
import { readTlsIdentity } from "@sealane/crypto/files";
import { InputError, readCertificates } from "@sealane/crypto/input";
import { malformed } from "../errors.js";
import type { ClientCertificate } from "../interface.js";
import { distrust, namesOf } from "./distrust.js";

/**
 * Reads the option `serviceCertificate` for `node:tls`. An invalid one trusts no server, and the
 * first call then says why. `connect` does not throw, because earlier releases did not.
 */
export function trustIn(given: string | undefined): {
  readonly ca?: string[];
  readonly distrust: typeof distrust;
} {
  if (given === undefined || given === "") return { distrust };
  try {
    return { ca: readCertificates(given).map((der) => pemEncode("CERTIFICATE", der)), distrust };
  } catch (cause) {
    if (!(cause instanceof InputError)) throw cause;
    const invalid = { mayEnd: false, reason: `The option \`serviceCertificate\` is invalid: ${cause.message}` };
    // An empty list replaces the authorities of Node.
    return { ca: [], distrust: (error) => distrust(error) && invalid };
  }
}

/**
 * Reads the option `clientCertificate` for `node:tls`.
 * @throws {ClientError} `malformed`. Otherwise each connection would fail, as if no node ran.
 */
export function identityIn(given: ClientCertificate): { readonly cert: string; readonly key: string } {
  try {
    const { certificate: cert, privateKey: key } = readTlsIdentity(given);
    createSecureContext({ cert, key }); // Throws for a weak key.
    return { cert, key };
  } catch (cause) {
    throw malformed(`\`clientCertificate\` is invalid: ${cause instanceof Error ? cause.message : ""}`, cause);
  }
}

/**
 * Checks the host like `checkServerIdentity` of `node:tls`, but treats all names of this machine as
 * equal.
 */
export function checkHost(host: string, certificate: PeerCertificate): Error | undefined {
  const errors = namesOf(host).map((name) => checkServerIdentity(name, certificate));
  return errors.includes(undefined) ? undefined : errors[0];
}
