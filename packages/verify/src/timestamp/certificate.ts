/** Reads the parts of a certificate that Node.js does not show (RFC 5280 §4), and judges them. */
import type { X509Certificate } from "node:crypto";
import { damaged, Item, TAG } from "./asn1.js";

const KEY_USAGE = "2.5.29.15";
const ALTERNATIVE_NAMES = "2.5.29.17";
const BASIC_CONSTRAINTS = "2.5.29.19";
const NAME_CONSTRAINTS = "2.5.29.30";
const EXTENDED_KEY_USAGE = "2.5.29.37";
const TIME_STAMPING = "1.3.6.1.5.5.7.3.8";
/** These may be critical. Like OpenSSL, we ask for no certificate policy and for no revocation. */
const KNOWN_EXTENSIONS = [
  KEY_USAGE,
  ALTERNATIVE_NAMES,
  BASIC_CONSTRAINTS,
  NAME_CONSTRAINTS,
  EXTENDED_KEY_USAGE,
  "2.5.29.31", // cRLDistributionPoints
  "2.5.29.32", // certificatePolicies
  "2.5.29.33", // policyMappings
  "2.5.29.36", // policyConstraints
  "2.5.29.54", // inhibitAnyPolicy
  "1.3.6.1.5.5.7.48.1.5", // ocsp-nocheck
  "2.16.840.1.113730.1.1", // Netscape's certificate type
];
/** OpenSSL enforces these even if they are not critical: routing (RFC 3779), proxies (RFC 3820). */
const REFUSED_EXTENSIONS = ["1.3.6.1.5.5.7.1.7", "1.3.6.1.5.5.7.1.8", "1.3.6.1.5.5.7.1.14"];
/** These are the bits `digitalSignature` and `nonRepudiation` of a key usage. */
const SIGNING_BITS = 0xc0;

export const RSA_PSS = "1.2.840.113549.1.1.10";
/** The sizes and algorithms below give 112 bits of security, which is OpenSSL's level 2. */
const MODULUS_BITS_MIN = 2_048;
const GROUP_BITS_MIN = 224;
const STRONG_SIGNATURES = [
  /^1\.2\.840\.113549\.1\.1\.1[1-6]$/, // RSA with SHA-2
  /^1\.2\.840\.10045\.4\.3\.[1-4]$/, // ECDSA with SHA-2
  /^2\.16\.840\.1\.101\.3\.4\.3\.([1-9]|1[0-6])$/, // DSA with SHA-2, and all three with SHA-3
  /^1\.3\.101\.11[23]$/, // Ed25519 and Ed448
];
const SHA_2_OR_3 = /^2\.16\.840\.1\.101\.3\.4\.2\.([1-9]|10)$/;

/** Its methods throw `bad-timestamp` for a part that is damaged. */
export class Certificate {
  readonly x509: X509Certificate;
  readonly issuer: Item;
  readonly subject: Item;
  readonly #algorithm: Item;
  readonly #keyAlgorithm: Item;
  readonly #extensions = new Map<string, { readonly isCritical: boolean; readonly value: Uint8Array }>();

  constructor(x509: X509Certificate) {
    const signed = Item.parse(x509.raw).at(0);
    const serialAt = signed.at(0).tag === TAG.field0 ? 1 : 0;
    this.x509 = x509;
    this.#algorithm = signed.at(serialAt + 1);
    this.issuer = signed.at(serialAt + 2);
    this.subject = signed.at(serialAt + 4);
    this.#keyAlgorithm = signed.at(serialAt + 5, 0);
    for (const extension of signed.find(TAG.field3)?.at(0).items ?? []) {
      const { oid } = extension.at(0);
      if (this.#extensions.has(oid)) throw damaged();
      const isCritical = Boolean(extension.find(TAG.boolean)?.content[0]);
      this.#extensions.set(oid, { isCritical, value: extension.at(-1).content });
    }
  }

  get alternativeNames(): readonly Item[] {
    return this.#extension(ALTERNATIVE_NAMES)?.items ?? [];
  }

  get nameConstraints(): Item | undefined {
    return this.#extension(NAME_CONSTRAINTS);
  }

  /** At most so many issuers may stand between this certificate and a signer. */
  get pathLengthMax(): number {
    return this.#extension(BASIC_CONSTRAINTS)?.find(TAG.integer)?.number ?? Number.POSITIVE_INFINITY;
  }

  /** Returns the OID of an extension that we may not ignore, and cannot enforce. */
  get unsupportedExtension(): string | undefined {
    for (const [oid, { isCritical }] of this.#extensions)
      if (isCritical ? !KNOWN_EXTENSIONS.includes(oid) : REFUSED_EXTENSIONS.includes(oid)) return oid;
    return undefined;
  }

  /** RFC 3161 §2.3: it has this one extended key usage, which is critical. Its key only signs. */
  get isForTimestamps(): boolean {
    // The first byte of a bit string counts the bits at its end that are not in use.
    const [unused = 0, first = 0, ...later] = this.#extension(KEY_USAGE)?.content ?? [0, SIGNING_BITS];
    const usage = later.length === 0 ? first & (0xff << unused) : first;
    if (usage === 0 || (usage & ~SIGNING_BITS) !== 0 || later.some((byte) => byte !== 0)) return false;
    const purposes = this.#extension(EXTENDED_KEY_USAGE)?.items.map(({ oid }) => oid);
    return this.#extensions.get(EXTENDED_KEY_USAGE)?.isCritical === true && purposes?.join() === TIME_STAMPING;
  }

  /** Ask only after the key has verified a signature, because Node.js cannot read every key. */
  get hasStrongKey(): boolean {
    const { asymmetricKeyType: type, asymmetricKeyDetails: details = {} } = this.x509.publicKey;
    if (type === "ed25519" || type === "ed448") return true;
    const { modulusLength = 0, divisorLength = GROUP_BITS_MIN, namedCurve = "" } = details;
    if (type !== "ec") return modulusLength >= MODULUS_BITS_MIN && divisorLength >= GROUP_BITS_MIN;
    // RFC 5480 §2.1.1: a certificate must name its curve, and may not define one.
    const [, bits] = /^(?:sec[pt]|prime|brainpoolP)(\d+)/.exec(namedCurve) ?? [];
    return this.#keyAlgorithm.at(1).tag === TAG.oid && Number(bits) >= GROUP_BITS_MIN;
  }

  get hasStrongSignature(): boolean {
    const { oid } = this.#algorithm.at(0);
    if (oid !== RSA_PSS) return STRONG_SIGNATURES.some((form) => form.test(oid));
    // RFC 4055 §3.1: parameters that name no hash mean SHA-1.
    return SHA_2_OR_3.test(this.#algorithm.at(1).find(TAG.field0)?.at(0, 0).oid ?? "");
  }

  #extension(oid: string): Item | undefined {
    const found = this.#extensions.get(oid);
    return found && Item.parse(found.value);
  }
}

export function isValidAt({ validFrom, validTo }: X509Certificate, timeMs: number): boolean {
  return Date.parse(validFrom) <= timeMs && timeMs <= Date.parse(validTo);
}

export function nameOf({ subject }: X509Certificate): string {
  return subject?.replaceAll("\n", ", ") ?? "";
}
