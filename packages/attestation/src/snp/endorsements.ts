/**
 * Reads and checks AMD's three certificates. The root (ARK) signs a signing key (ASK), which signs
 * the key that one chip has at one TCB (VCEK). They use RSA-PSS and the serial number 0, which the
 * strict reader of `@sealane/crypto` refuses, so OpenSSL reads them.
 */
import { constants, createHash, type KeyObject, verify, X509Certificate } from "node:crypto";
import { AsnConvert } from "@peculiar/asn1-schema";
import { Certificate } from "@peculiar/asn1-x509";
import { pemEncode } from "@sealane/crypto";
import { readCertificates, readPem } from "@sealane/crypto/input";
import { concatBytes, equalBytes, hex } from "@sealane/wire";
import { AttestationError } from "../errors.js";
import { PRODUCTS, type Product, type TcbPart, tcbOf } from "../policy/products.js";
import { bytesOf, type Quote } from "../policy/quote.js";

/** The extensions of a VCEK (AMD's publication 57230). */
export const VCEK_EXTENSIONS: Readonly<Record<TcbPart | "chipId", string>> = {
  boot_loader: "1.3.6.1.4.1.3704.1.3.1",
  tee: "1.3.6.1.4.1.3704.1.3.2",
  snp: "1.3.6.1.4.1.3704.1.3.3",
  microcode: "1.3.6.1.4.1.3704.1.3.8",
  fmc: "1.3.6.1.4.1.3704.1.3.9",
  chipId: "1.3.6.1.4.1.3704.1.4",
};

/** AMD signs with RSA-PSS, SHA-384 and a salt as long as that digest. */
const PSS = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 48 } as const;

const ROLES = ["VCEK", "ASK", "ARK"] as const;

/** SHA-256 of the SubjectPublicKeyInfo of each product's root, in hex. */
export type Roots = Readonly<Record<Product, string>>;

/** What AMD says about the key of a chip. */
export interface Vcek {
  readonly key: KeyObject;
  readonly chipId: string;
  readonly tcb: string;
}

/**
 * Checks the chain from the root down, so no key of a stranger is ever used.
 * @param pem - VCEK, ASK and ARK, in this order.
 */
export function verifyEndorsements(pem: string, product: Product, roots: Roots, atMs: number): Vcek {
  const [vcek, ask, ark, ...others] = reading(() => readPem(pem).map(({ der }) => open(der)));
  if (vcek === undefined || ask === undefined || ark === undefined || others.length > 0) {
    throw new AttestationError(
      "bad-endorsements",
      "The endorsements must be exactly three certificates: VCEK, ASK and ARK.",
    );
  }
  if (rootIdOf(ark.key) !== roots[product]) {
    throw new AttestationError(
      "unknown-root",
      `The report names a ${product} processor, but the last certificate is not AMD's root for ${product}.`,
    );
  }
  const links = [
    ["ARK", ark, ark],
    ["ASK", ask, ark],
    ["VCEK", vcek, ask],
  ] as const;
  for (const [role, { certificate }, issuer] of links) {
    if (!isSignedBy(certificate.raw, issuer.key)) {
      throw new AttestationError("bad-chain", `The ${role} is not signed by the ${issuer === ask ? "ASK" : "ARK"}.`);
    }
    checkValidity(role, certificate, atMs);
  }
  return reading(() => readVcek(vcek, product));
}

/**
 * Puts AMD's certificates into the form of a quote. It checks no signature.
 * @param inputs - The contents of files, in PEM or DER, with the certificates in any order.
 * @returns The PEM of VCEK, ASK and ARK.
 * @throws {AttestationError} `bad-endorsements`, unless there is exactly one of each.
 */
export function readEndorsements(inputs: readonly (Uint8Array | string)[]): string {
  const all = reading(() => inputs.flatMap((input) => readCertificates(input).map(open)));
  return ROLES.map((role) => {
    const ofRole = all.filter((each) => roleOf(each) === role);
    const [pem, other] = new Set(ofRole.map(({ certificate }) => pemEncode("CERTIFICATE", certificate.raw)));
    if (pem !== undefined && other === undefined) return pem;
    const fault = pem === undefined ? `lack the ${role}` : `have more than one ${role}`;
    throw new AttestationError(
      "bad-endorsements",
      `The endorsements ${fault}. Give the chip's certificate (VCEK), AMD's signing key (ASK) and AMD's root (ARK).`,
    );
  }).join("");
}

/**
 * Returns the first time at which all certificates of a quote are valid. If you cannot know when a
 * quote was shown, verify it at that time, and say that its dates were not checked.
 * @throws {AttestationError} `malformed`, `bad-endorsements`.
 */
export function validFromMs(quote: Quote): number {
  const certificates = reading(() => readPem(bytesOf(quote, "endorsements")).map(({ der }) => open(der).certificate));
  return Math.max(0, ...certificates.map(({ validFrom }) => Date.parse(validFrom)));
}

export function rootIdOf(key: KeyObject): string {
  return createHash("sha256")
    .update(key.export({ type: "spki", format: "der" }))
    .digest("hex");
}

interface Opened {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

function open(der: Uint8Array): Opened {
  const certificate = new X509Certificate(der);
  if (certificate.raw.length !== der.length) throw new RangeError("other bytes follow the certificate");
  return { certificate, key: certificate.publicKey };
}

/**
 * `X509Certificate.verify` of Deno refuses every signature with RSA-PSS, so this takes the
 * certificate apart itself. All of AMD's have this form, with lengths of two bytes:
 *
 *     30 82 length | signed part | algorithm | 03 82 length 00 | signature
 *     signed part = 30 82 length | version (5 bytes) | 02 length serial | algorithm | …
 */
function isSignedBy(der: Uint8Array, key: KeyObject): boolean {
  const byte = (at: number) => der[at] ?? 0;
  const head = (tag: number, length: number) => Uint8Array.of(tag, 0x82, length >> 8, length & 0xff);
  const signed = der.subarray(4, 8 + 256 * byte(6) + byte(7));
  const algorithmAt = 15 + byte(14);
  const algorithm = der.subarray(algorithmAt, algorithmAt + 2 + byte(algorithmAt + 1));
  const signature = der.subarray(4 + signed.length + algorithm.length + 5);
  // Nobody signs the bytes around the signature, so they must have exactly one form.
  const frame = [head(0x30, der.length - 4), signed, algorithm, head(0x03, signature.length + 1), Uint8Array.of(0)];
  return equalBytes(der, concatBytes(...frame, signature)) && verify("sha384", signed, { key, ...PSS }, signature);
}

function roleOf({ certificate, key }: Opened): (typeof ROLES)[number] {
  if (key.asymmetricKeyType === "ec") return "VCEK";
  return certificate.subject === certificate.issuer ? "ARK" : "ASK";
}

function checkValidity(role: string, { validFrom, validTo }: X509Certificate, atMs: number): void {
  const fromMs = Date.parse(validFrom);
  const toMs = Date.parse(validTo);
  const iso = (ms: number) => new Date(ms).toISOString().replace(".000", "");
  // Both comparisons are written so that a time that is not a number fails.
  if (!(atMs >= fromMs)) throw new AttestationError("not-yet-valid", `The ${role} is not valid before ${iso(fromMs)}.`);
  if (!(atMs <= toMs)) throw new AttestationError("expired", `The ${role} expired at ${iso(toMs)}.`);
}

function readVcek({ certificate, key }: Opened, product: Product): Vcek {
  if (key.asymmetricKeyDetails?.namedCurve !== "secp384r1") throw new RangeError("the VCEK has no key on P-384");
  const { extensions = [] } = AsnConvert.parse(certificate.raw, Certificate).tbsCertificate;
  function extension(name: keyof typeof VCEK_EXTENSIONS): string {
    const found = extensions.find(({ extnID }) => extnID === VCEK_EXTENSIONS[name]);
    if (found !== undefined) return hex(new Uint8Array(found.extnValue.buffer));
    throw new AttestationError(
      "bad-endorsements",
      `The first certificate is not the VCEK of a ${product} chip: it lacks the extension ${VCEK_EXTENSIONS[name]}.`,
    );
  }
  const levels = PRODUCTS[product].tcb.map(([part]) => {
    // A level is a DER INTEGER. From 128 on, a zero in front keeps it positive.
    const level = /^02(?:01(?=[0-7])|0200)(..)$/.exec(extension(part))?.[1];
    if (level === undefined) throw new RangeError(`the level of ${part} is not from 0 to 255`);
    return [part, Number.parseInt(level, 16)] as const;
  });
  return { key, chipId: extension("chipId"), tcb: tcbOf(product, new Map(levels)) };
}

/** Turns the errors of the libraries into ours. */
function reading<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (cause) {
    if (cause instanceof AttestationError) throw cause;
    throw new AttestationError("bad-endorsements", "The endorsements are damaged, or are not AMD's certificates.", {
      cause,
    });
  }
}
