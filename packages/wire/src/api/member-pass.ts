/**
 * A pass proves for some time that a member sends a request (docs/spec/node.md). TLS can prove that
 * too, but not with a key in a token or on another machine, and not through a backup. A pass lets
 * its holder look into the service, and nothing else.
 *
 *     header `member-pass`    member id (hex) "." end (ms since 1970) "." signature (hex, r ‖ s)
 *     signed                  "sealane/member-pass/1" ‖ 0x00 ‖ service id (32) ‖ u64 end
 */
import { fromHex, hex, utf8 } from "../base/bytes.js";
import { Writer } from "../codec.js";

const LABEL = "sealane/member-pass/1";

/** What a member signs for a pass. @param serviceId - SHA-256 of the service's key, in hex. */
export function memberPassBytes(serviceId: string, endMs: number): Uint8Array {
  return new Writer().bytes(utf8(LABEL)).u8(0).bytes(fromHex(serviceId)).u64(endMs).done();
}

/** The value of the header `member-pass`. @param signature - Over `memberPassBytes`. */
export function memberPass(memberId: string, endMs: number, signature: Uint8Array): string {
  return `${memberId}.${endMs}.${hex(signature)}`;
}
