/** Every reason why a channel refuses something. Each has its own code for the local log. */
import type { CertificateErrorCode } from "@sealane/crypto";

/**
 * Why a message of the key exchange was refused, in the order of the checks (docs/spec/channel.md
 * §3). A refused message has changed no key and no attempt.
 * - `truncated`, `trailing`, `too-large`, `out-of-range`, `malformed`: its layout is wrong, as
 *   `WireError` says.
 * - `unknown-kind`: this version has no such message.
 * - `wrong-version`: it belongs to another version of this protocol.
 * - `wrong-receiver`: it is for another node.
 * - `own-id`: it claims to come from this node. Somebody sends our own messages back to us.
 * - `wrong-sender`: it comes from another node than this channel's peer.
 * - `untrusted`: the peer is not a trusted node, or no longer one.
 * - `replayed-init`: this init has been answered already.
 * - `no-attempt`: it is a response, but this node waits for none.
 * - `unknown-handshake`: it names an exchange that is not under way.
 * - `rate-limited`: the allowance for signature checks is used up.
 * - `anchor-not-self-signed`: the service certificate is not self-signed. Only the interoperable
 *   protocol asks for that.
 * - `certificate-…`: the certificate is refused, as `CertificateError` says.
 * - `identity-mismatch`: the key in the certificate does not match the peer's id.
 * - `bad-share`: the key share is not a point on P-384, or its encoding is wrong. Or the ML-KEM key
 *   is invalid.
 * - `signature-length`: the signature's length does not fit the certificate's curve.
 * - `bad-signature`: the signature does not verify.
 * - `not-post-quantum`: the message is valid, but its sender lacks version 3, which is required.
 * - `collision`: the init is valid, but this node's own attempt goes first.
 */
export type HandshakeErrorCode =
  | "truncated"
  | "trailing"
  | "too-large"
  | "out-of-range"
  | "malformed"
  | "unknown-kind"
  | "wrong-version"
  | "wrong-receiver"
  | "own-id"
  | "wrong-sender"
  | "untrusted"
  | "replayed-init"
  | "no-attempt"
  | "unknown-handshake"
  | "rate-limited"
  | "anchor-not-self-signed"
  | `certificate-${CertificateErrorCode}`
  | "identity-mismatch"
  | "bad-share"
  | "signature-length"
  | "bad-signature"
  | "not-post-quantum"
  | "collision";

/**
 * Why a record was refused, in the order of the checks.
 * - `truncated-record`: it is shorter than its header and trailer.
 * - `no-keys`: there is no receive key. The peer seems to have keys that we lost, so an exchange
 *   was started.
 * - `unknown-key`: no receive key has its key id.
 * - `replayed-counter`: a record with this counter was accepted before, or the counter is so old
 *   that nobody can tell.
 * - `counter-too-high`: it is above the number of records that one key may protect.
 * - `bad-tag`: the tag does not verify. Only these records count as failed opens.
 */
export type RecordErrorCode =
  "truncated-record" | "no-keys" | "unknown-key" | "replayed-counter" | "counter-too-high" | "bad-tag";

/**
 * What did not come in time: the response to our init, the final after our response, or the first
 * record after our final.
 */
export type TimeoutCode = "response-timeout" | "final-timeout" | "record-timeout";

export type ChannelErrorCode = HandshakeErrorCode | RecordErrorCode | TimeoutCode;

const FORGERIES: ReadonlySet<ChannelErrorCode> = new Set([
  "identity-mismatch",
  "bad-share",
  "signature-length",
  "bad-signature",
]);

/**
 * True if no node of this service can have sent a message that was refused with this code. Expired
 * certificates do not count: they may be genuine, and a clock may be wrong.
 */
export function isForgery(code: ChannelErrorCode): boolean {
  if (code === "certificate-expired" || code === "certificate-not-yet-valid") return false;
  return FORGERIES.has(code) || code.startsWith("certificate-");
}

/**
 * A message of the key exchange was refused. The channel catches this error and makes a `rejected`
 * output from it. The peer gets no answer.
 */
export class HandshakeError extends Error {
  override readonly name = "HandshakeError";
  /** A `RecordErrorCode` if the refused message is a confirm, because a confirm is a record. */
  readonly code: HandshakeErrorCode | RecordErrorCode;
  constructor(code: HandshakeErrorCode | RecordErrorCode, options?: ErrorOptions) {
    super(`handshake message refused: ${code}`, options);
    this.code = code;
  }
}
