/**
 * How an init offers version 3 (docs/spec/channel.md §2). Its nonce begins with a mark, which a
 * peer of version 2 takes for random bytes. The init's signature covers the nonce, so nobody on the
 * path can remove the mark. TLS 1.3 guards its version in a similar way (RFC 8446 §4.1.3).
 */
import { equalBytes, utf8 } from "@sealane/wire";
import { HANDSHAKE_NONCE_BYTES } from "@sealane/wire/channel";
import type { Party } from "../party.js";

/** One more byte follows it: the newest version that the initiator knows. */
const MARK = utf8("sealane");

/** The newest version that this end can speak. */
export function newestVersion({ kem }: Party): 2 | 3 {
  return kem === undefined ? 2 : 3;
}

export function initNonce(party: Party): Uint8Array {
  const nonce = party.suite.randomBytes(HANDSHAKE_NONCE_BYTES);
  if (newestVersion(party) === 3) nonce.set([...MARK, 3]);
  return nonce;
}

/** A later release may name a higher version there, and still knows version 3. */
export function offersHybrid(nonce: Uint8Array): boolean {
  return equalBytes(nonce.subarray(0, MARK.length), MARK) && (nonce[MARK.length] ?? 0) >= 3;
}
