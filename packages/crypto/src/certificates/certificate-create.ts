/**
 * Makes the certificates of a Sealane service (X.509 v3, RFC 5280). The service signs its own
 * certificate and those of its nodes. A node that the service does not know yet signs its own.
 * OpenSSL and Node's TLS accept them.
 */

import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { samePublicBytes } from "../bytes.js";
import { curveFacts } from "../encoding/curves.js";
import { bits, element, integer, objectId, sequence } from "../encoding/der.js";
import { signatureToDer } from "../encoding/signature-encoding.js";
import { CertificateError } from "../errors.js";
import type { CryptoSuite, Curve, KeyPair, PublicKey } from "../suite.js";
import { parseCertificate } from "./certificate.js";
import { BIT_STRING, BOOLEAN, INTEGER, OCTET_STRING, SET } from "./der-reader.js";
import { PURPOSE } from "./fields.js";
import { addressBytes, parseHost } from "./host.js";

// It exists in Node and in every browser, but the language's own types do not know it.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** The limit `ub-common-name` of RFC 5280, Appendix A.1. A node id has exactly 64 characters. */
const NAME_CHARACTERS_MAX = 64;
/** RFC 5280 §4.1.2.2 allows up to 20 bytes. */
const SERIAL_BYTES = 16;
/** The first 160 bits of SHA-256 over the key: method 1 of RFC 7093 §2. */
const KEY_ID_BYTES = 20;
/** With 16 of the longest names a certificate stays below CERTIFICATE_BYTES_MAX. */
const HOSTS_MAX = 16;

/** RFC 5280 §4.2.1. */
const EXTENSION = {
  subjectKeyId: "2.5.29.14",
  keyUsage: "2.5.29.15",
  subjectAltName: "2.5.29.17",
  basicConstraints: "2.5.29.19",
  authorityKeyId: "2.5.29.35",
  extendedKeyUsage: "2.5.29.37",
} as const;
/** RFC 5758 §3.2. */
const ECDSA_WITH = { "SHA-256": "1.2.840.10045.4.3.2", "SHA-384": "1.2.840.10045.4.3.3" } as const;
const COMMON_NAME = "2.5.4.3";
/** The tags of RFC 5280, Appendix A, that only this file writes. */
const TAG = {
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  keyId: 0x80,
  dnsName: 0x82,
  ipAddress: 0x87,
  version: 0xa0,
  extensions: 0xa3,
} as const;
/** The contents of a key usage: the number of unused bits, and the bits (RFC 5280 §4.2.1.3). */
const SIGNS = [7, 0x80];
const SIGNS_ALSO_CERTIFICATES = [2, 0x84];

/** A service: its key pair, and the certificate that every node and client trusts. */
export interface ServiceIdentity {
  readonly keyPair: KeyPair;
  /** DER. */
  readonly certificate: Uint8Array;
}

export interface CertificateTimes {
  /** Fractions of a second are cut off. The year must be from 1950 to 9999. */
  readonly notBefore: Date;
  readonly notAfter: Date;
}

export interface ServiceOptions extends CertificateTimes {
  /** The common name, 1 to 64 characters. */
  readonly name: string;
  /** By default P-384. */
  readonly curve?: Curve;
  /**
   * The longest chain of earlier service identities that it may endorse (RFC 5280 §4.2.1.9). By
   * default 0.
   */
  readonly pathLength?: number;
}

export interface SubjectOptions extends CertificateTimes {
  /** The common name, 1 to 64 characters. A node uses its id. */
  readonly name: string;
  /** At most 16 DNS names, IPv4 or IPv6 addresses, without brackets or port. May be empty. */
  readonly hosts: readonly string[];
}

export interface EndorseOptions extends SubjectOptions {
  readonly publicKey: PublicKey;
}

const OF_TIMES: Known<CertificateTimes> = { notBefore: ANY, notAfter: ANY };
const OF_SERVICE: Known<ServiceOptions> = { name: ANY, curve: ANY, pathLength: ANY, ...OF_TIMES };
const OF_SUBJECT: Known<SubjectOptions> = { name: ANY, hosts: ANY, ...OF_TIMES };

/**
 * Generates a key pair and its self-signed service certificate.
 * @throws {RangeError} if the name or the times break the rules of {@link ServiceOptions}.
 */
export function createServiceIdentity(suite: CryptoSuite, options: ServiceOptions): ServiceIdentity {
  checkOptions("createServiceIdentity", options, OF_SERVICE);
  const keyPair = suite.generateKeyPair(options.curve ?? "P-384");
  const name = commonName(options.name);
  const certificate = signCertificate(suite, keyPair, {
    subject: name,
    issuer: name,
    publicKey: keyPair.publicKey,
    times: options,
    extensions: [
      ...authorityExtensions(options.pathLength ?? 0),
      ...keyIdentifiers(keyId(suite, keyPair.publicKey), keyId(suite, keyPair.publicKey)),
    ],
  });
  return { keyPair, certificate };
}

/**
 * Lets a service endorse the identity that it had before. Then anyone who trusts the new identity
 * also believes what the former one has signed.
 * @param former - The certificate of the former identity, DER. The result has its name and key.
 * @param options.pathLength - The path length of the former identity.
 * @param options.notForTls - TLS servers cannot use the certificate to prove who they are. Set it
 * if somebody else may have the key.
 * @returns DER.
 * @throws {CertificateError} if a certificate cannot be read, or "anchor-not-ca" if one does not
 * belong to a service.
 * @throws {RangeError} if the times break the rules of {@link CertificateTimes}.
 */
export function endorseService(
  suite: CryptoSuite,
  service: ServiceIdentity,
  former: Uint8Array,
  options: CertificateTimes & { readonly pathLength: number; readonly notForTls?: boolean },
): Uint8Array {
  checkOptions("endorseService", options, { pathLength: ANY, notForTls: FLAG, ...OF_TIMES });
  const issuer = parseCertificate(suite, service.certificate);
  const { publicKey, subjectDer, isCa, subjectKeyId } = parseCertificate(suite, former);
  if (!issuer.isCa || !isCa) throw new CertificateError("anchor-not-ca");
  return signCertificate(suite, service.keyPair, {
    subject: subjectDer,
    issuer: issuer.subjectDer,
    publicKey,
    times: options,
    extensions: [
      ...authorityExtensions(options.pathLength),
      // TLS clients require serverAuth in the whole chain, so leaving it out bars the key from TLS.
      // Receipts of earlier writes still verify.
      ...(options.notForTls ? [purposes(PURPOSE.timeStamping)] : []),
      ...keyIdentifiers(subjectKeyId ?? keyId(suite, publicKey), issuer.subjectKeyId),
    ],
  });
}

/**
 * Lets a service endorse a node's key. The certificate also works for TLS servers and clients.
 * @returns DER.
 * @throws {CertificateError} if the service certificate cannot be read, or "anchor-not-ca".
 * @throws {TypeError} if the service's key pair does not belong to its certificate.
 * @throws {RangeError} if the name, hosts or times break the rules of {@link EndorseOptions}.
 * @example
 * const options = { publicKey, name: nodeId, hosts: ["127.0.0.1"], notBefore, notAfter };
 * const certificate = endorse(suite, service, options);
 */
export function endorse(suite: CryptoSuite, service: ServiceIdentity, options: EndorseOptions): Uint8Array {
  checkOptions("endorse", options, { publicKey: ANY, ...OF_SUBJECT });
  const issuer = parseCertificate(suite, service.certificate);
  if (!issuer.isCa) throw new CertificateError("anchor-not-ca");
  if (!samePublicBytes(issuer.publicKey.spki, service.keyPair.publicKey.spki)) {
    throw new TypeError("the key pair does not belong to the service certificate");
  }
  return signCertificate(suite, service.keyPair, {
    subject: commonName(options.name),
    // These bytes must be the same as in the service certificate.
    issuer: issuer.subjectDer,
    publicKey: options.publicKey,
    times: options,
    extensions: endEntityExtensions(suite, options.publicKey, issuer.subjectKeyId, options.hosts),
  });
}

/**
 * Makes the certificate that a node has before the service knows it. The node signs it with its own
 * key.
 * @returns DER.
 * @throws {RangeError} if the name, hosts or times break the rules of {@link SubjectOptions}.
 */
export function createSelfSigned(suite: CryptoSuite, keyPair: KeyPair, options: SubjectOptions): Uint8Array {
  checkOptions("createSelfSigned", options, OF_SUBJECT);
  const name = commonName(options.name);
  const { publicKey } = keyPair;
  return signCertificate(suite, keyPair, {
    subject: name,
    issuer: name,
    publicKey,
    times: options,
    extensions: endEntityExtensions(suite, publicKey, keyId(suite, publicKey), options.hosts),
  });
}

/** Names and extensions are DER. */
interface Content {
  readonly subject: Uint8Array;
  readonly issuer: Uint8Array;
  readonly publicKey: PublicKey;
  readonly times: CertificateTimes;
  readonly extensions: readonly Uint8Array[];
}

/** RFC 5280 §4.1. */
function signCertificate(suite: CryptoSuite, issuer: KeyPair, content: Content): Uint8Array {
  const algorithm = sequence(objectId(ECDSA_WITH[curveFacts(issuer.publicKey.curve).defaultHash]));
  const tbs = sequence(
    element(TAG.version, integer(2)), // 2 means version 3
    serialNumber(suite),
    algorithm,
    content.issuer,
    validity(content.times),
    content.subject,
    // Importing the point again checks that it is on its curve.
    suite.importPoint(content.publicKey.curve, content.publicKey.point).spki,
    element(TAG.extensions, sequence(...content.extensions)),
  );
  return sequence(tbs, algorithm, bits(signatureToDer(suite.sign(issuer.privateKey, tbs))));
}

function authorityExtensions(pathLength: number): Uint8Array[] {
  if (!Number.isSafeInteger(pathLength) || pathLength < 0)
    throw new RangeError("pathLength must be a whole number, and not negative");
  return [
    extension(EXTENSION.basicConstraints, true, sequence(isTrue(), integer(pathLength))),
    // The service key also signs the ledger, hence digitalSignature.
    extension(EXTENSION.keyUsage, true, element(BIT_STRING, Uint8Array.from(SIGNS_ALSO_CERTIFICATES))),
  ];
}

function endEntityExtensions(
  suite: CryptoSuite,
  publicKey: PublicKey,
  authorityKeyId: Uint8Array | undefined,
  hosts: readonly string[],
): Uint8Array[] {
  if (hosts.length > HOSTS_MAX) throw new RangeError(`a certificate can name at most ${HOSTS_MAX} hosts`);
  const names = hosts.map((host) => {
    const { type, text } = parseHost(host);
    return type === "ip" ? element(TAG.ipAddress, addressBytes(text)) : element(TAG.dnsName, utf8(text));
  });
  return [
    extension(EXTENSION.basicConstraints, true, sequence()),
    extension(EXTENSION.keyUsage, true, element(BIT_STRING, Uint8Array.from(SIGNS))),
    purposes(PURPOSE.serverAuth, PURPOSE.clientAuth),
    ...(names.length === 0 ? [] : [extension(EXTENSION.subjectAltName, false, sequence(...names))]),
    ...keyIdentifiers(keyId(suite, publicKey), authorityKeyId),
  ];
}

function purposes(...oids: readonly string[]): Uint8Array {
  return extension(EXTENSION.extendedKeyUsage, false, sequence(...oids.map(objectId)));
}

function keyIdentifiers(own: Uint8Array, authority: Uint8Array | undefined): Uint8Array[] {
  const subject = extension(EXTENSION.subjectKeyId, false, element(OCTET_STRING, own));
  if (authority === undefined) return [subject];
  return [subject, extension(EXTENSION.authorityKeyId, false, sequence(element(TAG.keyId, authority)))];
}

function keyId(suite: CryptoSuite, publicKey: PublicKey): Uint8Array {
  return suite.sha256(publicKey.point).slice(0, KEY_ID_BYTES);
}

function extension(oid: string, isCritical: boolean, value: Uint8Array): Uint8Array {
  return sequence(objectId(oid), ...(isCritical ? [isTrue()] : []), element(OCTET_STRING, value));
}

function isTrue(): Uint8Array {
  return element(BOOLEAN, Uint8Array.of(0xff));
}

function commonName(text: string): Uint8Array {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what must be refused
  if (text.length < 1 || text.length > NAME_CHARACTERS_MAX || /[\u0000-\u001f\u007f]/.test(text)) {
    throw new RangeError(`a name must have 1 to ${NAME_CHARACTERS_MAX} characters and no control characters`);
  }
  if (/\p{Surrogate}/u.test(text)) throw new RangeError("a name must be well-formed Unicode");
  return sequence(element(SET, sequence(objectId(COMMON_NAME), element(TAG.utf8String, utf8(text)))));
}

function validity({ notBefore, notAfter }: CertificateTimes): Uint8Array {
  const times = [notBefore, notAfter].map((time) => {
    const year = time.getUTCFullYear();
    if (!(year >= 1950 && year <= 9999)) throw new RangeError("notBefore and notAfter must be from 1950 to 9999");
    const text = time.toISOString().replace(/[-T:]|\.\d+/g, "");
    // RFC 5280 §4.1.2.5: a year before 2050 has two digits.
    return year < 2050 ? element(TAG.utcTime, utf8(text.slice(2))) : element(TAG.generalizedTime, utf8(text));
  });
  if (notBefore > notAfter) throw new RangeError("notAfter must not be earlier than notBefore");
  return sequence(...times);
}

/** Returns a positive number of exactly 16 bytes: its top bit is 0 and the next one is 1. */
function serialNumber(suite: CryptoSuite): Uint8Array {
  const bytes = suite.randomBytes(SERIAL_BYTES);
  bytes[0] = ((bytes[0] ?? 0) & 0x7f) | 0x40;
  return element(INTEGER, bytes);
}

function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}
