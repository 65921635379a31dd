/** Reads the option that names the time-stamp authorities. No message shows a whole address. */
import { createSecureContext } from "node:tls";
import { readTlsIdentity, type TlsInput } from "@sealane/crypto/files";
import { errorMessage } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { OperateError } from "../errors.js";
import type { ClientIdentity } from "../route.js";

const AUTHORITIES_MAX = 9;
/** X.660: below the arcs 0 and 1, the second number is at most 39. */
const OID = /^([01]\.[1-3]?\d|2\.(0|[1-9]\d*))(\.(0|[1-9]\d*))*$/;

/** Give this in place of an address, if the authority demands more than a request. */
export interface AuthorityOptions {
  readonly url: string;
  /** The OID of the policy to ask for, such as `0.4.0.2023.1.1`. The time stamp must have it. */
  readonly policy?: string | undefined;
  /** The content of the files with which you log in. It needs an https address. */
  readonly clientCertificate?: TlsInput | undefined;
}

export interface Authority {
  readonly url: URL;
  readonly policy: string | undefined;
  readonly identity: ClientIdentity | undefined;
}

/** @throws {OperateError} `bad-option`. */
export function readAuthorities(given: readonly (string | AuthorityOptions)[]): Authority[] {
  if (!Array.isArray(given) || given.length > AUTHORITIES_MAX) throw badAddresses();
  // A program without types may give a `URL`.
  return given.map((each) => readAuthority(URL.canParse(each) ? { url: `${each}` } : { ...each }));
}

function readAuthority(options: AuthorityOptions): Authority {
  checkOptions("a time-stamp authority", options, { url: ANY, policy: ANY, clientCertificate: ANY }, badOption);
  const { url: address, policy, clientCertificate } = options;
  if (!URL.canParse(address) || !/^https?:/.test(address)) throw badAddresses();
  const url = new URL(address);
  if (policy !== undefined && (typeof policy !== "string" || !OID.test(policy)))
    throw badOption(`the time-stamp policy for ${url.host} must be an OID, such as 0.4.0.2023.1.1`);
  return { url, policy, identity: clientCertificate === undefined ? undefined : identityFor(url, clientCertificate) };
}

function identityFor({ protocol, host }: URL, input: TlsInput): ClientIdentity {
  if (protocol !== "https:") throw badOption(`the client certificate for ${host} needs an https address`);
  if (!input?.certificate || !input.privateKey)
    throw badOption(`the client certificate for ${host} needs "certificate" and "privateKey"`);
  try {
    const identity = readTlsIdentity(input);
    createSecureContext({ cert: identity.certificate, key: identity.privateKey }); // Throws for a weak key.
    return identity;
  } catch (error) {
    throw badOption(`the client certificate for ${host} cannot be used: ${errorMessage(error)}`);
  }
}

function badAddresses(): OperateError {
  return badOption(`expected up to ${AUTHORITIES_MAX} http or https addresses of time-stamp authorities`);
}

function badOption(message: string): OperateError {
  return new OperateError("bad-option", message, { option: "timestamp" });
}
