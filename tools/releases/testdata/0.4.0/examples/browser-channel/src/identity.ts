/** Node ids and certificates. A private key never leaves the place that created it. */
import { type CryptoSuite, endorse, type KeyPair, type ServiceIdentity, spkiHash } from "@sealane/crypto";
import { NodeId } from "@sealane/wire";

const DAY_MS = 86_400_000;

/** What an end needs before it can open a channel. */
export interface Endorsement {
  /** The certificate of this end. DER. */
  readonly certificate: Uint8Array;
  /** DER. */
  readonly serviceCertificate: Uint8Array;
  /** The id of the other end. */
  readonly peer: NodeId;
}

export function nodeIdOf(suite: CryptoSuite, { publicKey }: Pick<KeyPair, "publicKey">): NodeId {
  return NodeId.parse(spkiHash(suite, publicKey.spki));
}

/** From yesterday until tomorrow, so that small errors of clocks do not matter. */
export function aroundNow(): { readonly notBefore: Date; readonly notAfter: Date } {
  return { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + DAY_MS) };
}

/**
 * Issues a certificate for a node.
 * @param spki - The node's public key. It can come from an attacker.
 * @returns the certificate. DER.
 * @throws {CryptoError} when the key is invalid.
 */
export function endorseNode(suite: CryptoSuite, service: ServiceIdentity, spki: Uint8Array): Uint8Array {
  const publicKey = suite.importPublicKey(spki);
  return endorse(suite, service, { publicKey, name: nodeIdOf(suite, { publicKey }), hosts: [], ...aroundNow() });
}
