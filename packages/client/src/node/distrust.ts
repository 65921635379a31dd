/** Says why the client must not use a server, after a handshake of TLS has failed. */
import { fieldsOf } from "@sealane/wire";
import type { Distrust } from "../errors.js";

/**
 * The names of this machine. A node that listens at `127.0.0.1` has a certificate for that name
 * alone, but people also type `localhost`.
 */
const LOOPBACK = ["127.0.0.1", "localhost", "::1"];
/** How many causes of an error are read. */
const CAUSES_MAX = 8;

/** A node shows a certificate without an issuer until its service has endorsed it. */
const NOT_ENDORSED = "DEPTH_ZERO_SELF_SIGNED_CERT";
const WRONG_HOST = /^(ERR_TLS_CERT_ALTNAME_INVALID|HOSTNAME_MISMATCH)$/;
const WRONG_TIME: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: "is no longer valid",
  CERT_NOT_YET_VALID: "is not valid yet",
};
/** The other codes with which OpenSSL refuses a certificate. */
const WRONG_SERVICE =
  /^(SELF_SIGNED_CERT|UNABLE_TO_|CERT_|INVALID_CA$|INVALID_PURPOSE$|PATH_LENGTH_EXCEEDED$|ISSUER_|AKID_)/;
/** The server does not speak TLS, or only an old version of it. */
const NOT_TLS =
  /^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|UNSUPPORTED_PROTOCOL|TLSV1_ALERT_PROTOCOL_VERSION)$/;

/**
 * Says why the client must not use a server, after an error of a connection. Returns undefined for
 * other errors.
 */
export function distrust(error: unknown): Distrust | undefined {
  for (const code of codesOf(error)) {
    // The first three end by themselves: a node gets a new certificate when members trust it.
    if (code === NOT_ENDORSED)
      return { mayEnd: true, reason: "Check the address. If the node is new, members must let it in first" };
    if (WRONG_HOST.test(code))
      return { mayEnd: true, reason: "Its certificate is for another host. Use the address that the node printed" };
    const when = WRONG_TIME[code];
    if (when !== undefined) {
      const check = `Check the clock of this machine: ${new Date().toISOString()}`;
      const reason = `Its certificate ${when}. ${check}. If it is right, get the current service.pem from a node`;
      return { mayEnd: true, reason };
    }
    if (NOT_TLS.test(code)) return { mayEnd: false, reason: "It does not speak TLS 1.3. Check the address" };
    if (WRONG_SERVICE.test(code)) {
      const reason = "Its certificate is from another service. Check the address and the service certificate";
      return { mayEnd: false, reason };
    }
  }
  return undefined;
}

/** The codes of an error and its causes. */
function codesOf(error: unknown): readonly string[] {
  const codes: string[] = [];
  const queue: unknown[] = [error];
  for (let read = 0; queue.length > 0 && read < CAUSES_MAX; read += 1) {
    const next = queue.shift();
    if (!(next instanceof Error)) continue;
    const code: unknown = Reflect.get(next, "code");
    if (typeof code === "string") codes.push(code);
    if (next instanceof AggregateError) queue.push(...next.errors.slice(0, CAUSES_MAX));
    queue.push(next.cause);
  }
  return codes;
}

/** The names for which the certificate of this host may be. */
export function namesOf(host: string): readonly string[] {
  return LOOPBACK.includes(host) ? [host, ...LOOPBACK] : [host];
}

/** Returns the reason of a `Refusal`, if the error or its cause is one. */
export function refusalIn(error: unknown): Distrust | undefined {
  const refusal = [error, fieldsOf(error).cause].find((each) => each instanceof Refusal);
  return refusal && { mayEnd: refusal.mayEnd, reason: refusal.message };
}

/** The client's own check has refused a server. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  /** Whether the server may pass the check later. */
  readonly mayEnd: boolean;

  constructor(reason: string, mayEnd = false, options?: ErrorOptions) {
    super(reason, options);
    this.mayEnd = mayEnd;
  }
}
