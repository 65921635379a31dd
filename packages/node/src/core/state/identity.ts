/** The keys inside a node, and the certificates that they sign (docs/spec/channel.md §3). */

import {
  type CertificateTimes,
  type CryptoSuite,
  type Curve,
  createServiceIdentity,
  endorse,
  type KeyPair,
  type PublicKey,
  parseCertificate,
  pemDecode,
  spkiHash,
} from "@sealane/crypto";
import { formatAddress, type NodeId, parseNodeId } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";

/**
 * The service's identity. Every trusted node holds the key and can endorse node certificates with
 * it.
 */
export interface ServiceKeys {
  /** Hex SHA-256 of the service key's SPKI. Ballots use it to name the service. */
  readonly id: string;
  readonly keyPair: KeyPair;
  /** DER. */
  readonly certificate: Uint8Array;
}

/** A member of the consortium. */
export interface Member {
  /** Hex SHA-256 of the key's SPKI. */
  readonly id: string;
  /** A certificate or a public key, PEM. Only the key counts. */
  readonly certificate: string;
  /**
   * PEM, RSA with 2,048 bits. The member's share of the ledger secrets is encrypted with it. A
   * member without an encryption key gets no share.
   */
  readonly encryptionKey?: string;
}

/** Who can recover a service's ledger secrets. */
export interface ShareHolding {
  readonly members: readonly Member[];
  /** How many members are needed. Default: more than half of those that have encryption keys. */
  readonly threshold?: number;
}

/**
 * All certificates of a service are valid at any time, so a wrong clock cannot shut anyone out
 * (docs/design.md#keys-and-certificates). 9999-12-31 means "no well-defined expiration date" (RFC
 * 5280 §4.1.2.5).
 */
export const ALWAYS: CertificateTimes = { notBefore: new Date(0), notAfter: new Date("9999-12-31T23:59:59Z") };

/**
 * The curves that node keys may use: P-384 in any service, and the curve of the service key. So no
 * node has a weaker key than its service (docs/spec/channel.md §1).
 * @param curve - The curve of the service key.
 */
export function nodeCurves(curve: Curve): readonly Curve[] {
  return curve === "P-384" ? ["P-384"] : ["P-384", curve];
}

interface ServiceKeyOptions {
  readonly curve?: Curve;
  readonly former?: number;
}

/**
 * @param options.former - How many identities the service had before. The new certificate allows a
 * chain through all of them.
 */
export function newServiceKeys(suite: CryptoSuite, options?: ServiceKeyOptions): ServiceKeys;
/** @deprecated Leave out `nowMs`. The certificate is valid at any time. */
export function newServiceKeys(suite: CryptoSuite, nowMs: number, options?: ServiceKeyOptions): ServiceKeys;
export function newServiceKeys(
  suite: CryptoSuite,
  second: ServiceKeyOptions | number = {},
  third: ServiceKeyOptions = {},
): ServiceKeys {
  const options = typeof second === "number" ? third : second;
  checkOptions("newServiceKeys", options, { curve: ["P-256", "P-384"], former: ANY });
  const { curve = "P-384", former = 0 } = options;
  const identity = createServiceIdentity(suite, {
    name: "Sealane service",
    curve,
    pathLength: former,
    ...ALWAYS,
  });
  return serviceKeys(suite, identity.keyPair, identity.certificate);
}

export function serviceKeys(suite: CryptoSuite, keyPair: KeyPair, certificate: Uint8Array): ServiceKeys {
  return { id: spkiHash(suite, keyPair.publicKey.spki), keyPair, certificate };
}

/**
 * Makes the certificate of a node.
 * @param node.hosts - The names and addresses under which clients reach the node's API.
 * @param _nowMs - Deprecated and ignored. The certificate is valid at any time.
 */
export function endorseNode(
  suite: CryptoSuite,
  service: ServiceKeys,
  node: { readonly id: NodeId; readonly publicKey: PublicKey; readonly hosts: readonly string[] },
  _nowMs?: number,
): Uint8Array {
  return endorse(suite, service, {
    publicKey: node.publicKey,
    name: node.id,
    hosts: [...node.hosts],
    ...ALWAYS,
  });
}

/**
 * Whether a node's certificate (DER) is valid for a host. Ignores upper and lower case, and
 * different spellings of an IPv6 address.
 */
export function isEndorsedFor(suite: CryptoSuite, certificate: Uint8Array, host: string): boolean {
  const canonical = (text: string): string => new URL(`https://${formatAddress({ host: text, port: 1 })}`).hostname;
  return parseCertificate(suite, certificate).hosts.some((endorsed) => canonical(endorsed) === canonical(host));
}

export function nodeIdOf(suite: CryptoSuite, publicKey: PublicKey): NodeId {
  return parseNodeId(spkiHash(suite, publicKey.spki));
}

/**
 * Reads a member's certificate or public key.
 * @throws CertificateError or CryptoError when it is malformed, or not on P-384 or P-256.
 */
export function readMember(suite: CryptoSuite, pem: string): Member & { readonly publicKey: PublicKey } {
  const publicKey = pem.includes("-----BEGIN PUBLIC KEY-----")
    ? suite.importPublicKey(pemDecode("PUBLIC KEY", pem))
    : parseCertificate(suite, pemDecode("CERTIFICATE", pem)).publicKey;
  return { id: spkiHash(suite, publicKey.spki), certificate: pem, publicKey };
}
