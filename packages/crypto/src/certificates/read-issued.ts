/**
 * Reads an X.509 certificate that somebody else's authority has issued, in every form that common
 * tools write. RFC 5280 forbids some of these forms to issuers, and asks readers to cope with them.
 * The signature covers all that this reader returns, so a second form of a value does no harm here.
 *
 * Ledgers, receipts and nodes never use it. Their certificates have one valid form, which
 * `read-certificate.ts` reads.
 */
import { CertificateError } from "../errors.js";
import { DerReader, INTEGER, OBJECT_ID, SEQUENCE, SET } from "./der-reader.js";
import { checkSize, field, hex } from "./fields.js";
import { type Extensions, readExtensions } from "./issued-extensions.js";

const VERSION = 0xa0;
/** The unique identifiers of the issuer and of the subject. Nothing uses them. */
const UNIQUE_IDS = [0x81, 0x82];
const EXTENSIONS = 0xa3;
const UTC_TIME = 0x17;
const GENERALIZED_TIME = 0x18;
const UNIVERSAL_STRING = 0x1c;

/** How to decode a string, by its tag. */
const ENCODINGS: Readonly<Record<number, string>> = {
  12: "utf-8", // UTF8String
  18: "utf-8", // NumericString
  19: "utf-8", // PrintableString
  20: "latin1", // TeletexString
  22: "utf-8", // IA5String
  26: "utf-8", // VisibleString
  30: "utf-16be", // BMPString
};

// Object identifiers are compared as hex, because a part of one may have 128 bits (X.667 §6.3).
const COMMON_NAME = "550403";
const RSA_PSS = "2a864886f70d01010a";

export interface SignatureScheme {
  readonly key: "ec" | "rsa" | "rsa-pss" | "ed25519" | "ed448";
  /** Null if the algorithm has its own hash. */
  readonly hash: "sha256" | "sha384" | "sha512" | null;
}

/** RFC 5758 §3.2, RFC 4055 §5 and RFC 8410 §3. Signatures with SHA-1 or MD5 can be forged. */
const SCHEMES: Readonly<Record<string, SignatureScheme>> = {
  "2a8648ce3d040302": { key: "ec", hash: "sha256" },
  "2a8648ce3d040303": { key: "ec", hash: "sha384" },
  "2a8648ce3d040304": { key: "ec", hash: "sha512" },
  "2a864886f70d01010b": { key: "rsa", hash: "sha256" },
  "2a864886f70d01010c": { key: "rsa", hash: "sha384" },
  "2a864886f70d01010d": { key: "rsa", hash: "sha512" },
  "2b6570": { key: "ed25519", hash: null },
  "2b6571": { key: "ed448", hash: null },
};

/** RFC 4055 §2.1. */
const PSS_HASHES: Readonly<Record<string, SignatureScheme["hash"]>> = {
  "608648016503040201": "sha256",
  "608648016503040202": "sha384",
  "608648016503040203": "sha512",
};

/** The contents of a certificate. They prove nothing: no signature has been checked. */
export interface Issued extends Readonly<Extensions> {
  readonly der: Uint8Array;
  /** The part that the issuer signed. */
  readonly tbs: Uint8Array;
  readonly signature: Uint8Array;
  /** Undefined for an unknown or a weak algorithm. That does not matter in a trusted authority. */
  readonly scheme: SignatureScheme | undefined;
  /** SubjectPublicKeyInfo in DER, not checked. */
  readonly spki: Uint8Array;
  /** The whole names, in a form that is only for comparing. */
  readonly subject: string;
  readonly issuer: string;
  readonly notBeforeMs: number;
  /** The first moment at which it is no longer valid. */
  readonly endMs: number;
  /** Like the other lists of names, it keeps their order and has no empty name. */
  readonly commonNames: readonly string[];
}

/**
 * @param der - Borrowed: the result shares its memory.
 * @throws {CertificateError} with a `rule`.
 */
export function readIssued(der: Uint8Array): Issued {
  checkSize(der);
  return field("it must be one DER sequence with the fields of RFC 5280 §4.1", () => readFields(der));
}

function readFields(der: Uint8Array): Issued {
  const outer = new DerReader(der);
  const certificate = outer.enter(SEQUENCE);
  outer.end();
  const tbs = certificate.element(SEQUENCE);
  const outerAlgorithm = certificate.contents(SEQUENCE);
  const signature = field("its signature must be a string of whole bytes", () => certificate.bits());
  certificate.end();

  const fields = new DerReader(tbs).enter(SEQUENCE);
  const version = field("its version must be 1, 2 or 3", () => readVersion(fields));
  field("its serial number must be an integer", () => fields.contents(INTEGER));
  const scheme = field("it must name the same signature algorithm twice", () => {
    const algorithm = fields.contents(SEQUENCE);
    if (hex(algorithm) !== hex(outerAlgorithm)) throw new CertificateError("malformed");
    return readScheme(new DerReader(algorithm));
  });
  const name = (whose: string) =>
    field(`its ${whose} must be a list of attributes, with valid text as the common name`, () =>
      readName(fields.enter(SEQUENCE)),
    );
  const { whole: issuer } = name("issuer");
  const validity = field("its validity must be two times in UTC, in order", () => readValidity(fields.enter(SEQUENCE)));
  const { whole: subject, commonNames } = name("subject");
  const spki = field("its key must be a sequence", () => fields.element(SEQUENCE));
  for (const tag of UNIQUE_IDS) if (fields.has(tag)) fields.contents(tag);
  const found: Extensions = {
    hosts: [],
    otherNames: [],
    // Version 1 has no extensions, so a certificate counts as a root if it names itself as its
    // issuer.
    isCa: version === 1 && subject === issuer,
    keyUsage: undefined,
    isForConnections: true,
    unknownCritical: undefined,
  };
  if (fields.has(EXTENSIONS)) {
    field("its extensions must be a list in DER", () => readExtensions(fields.enter(EXTENSIONS), found));
  }
  fields.end();
  return { der, tbs, signature, scheme, spki, subject, issuer, commonNames, ...validity, ...found };
}

function readVersion(fields: DerReader): number {
  if (!fields.has(VERSION)) return 1;
  const [number = 3, ...more] = fields.enter(VERSION).contents(INTEGER);
  if (number > 2 || more.length > 0) throw new CertificateError("unsupported-version");
  return number + 1;
}

function readScheme(algorithm: DerReader): SignatureScheme | undefined {
  const id = hex(algorithm.contents(OBJECT_ID));
  if (id !== RSA_PSS) return SCHEMES[id];
  // RFC 4055 §3.1: the hash is the first parameter, and SHA-1 without it.
  const parameters = algorithm.enter(SEQUENCE);
  if (!parameters.has(0xa0)) return undefined;
  const hash = PSS_HASHES[hex(parameters.enter(0xa0).enter(SEQUENCE).contents(OBJECT_ID))];
  return hash ? { key: "rsa-pss", hash } : undefined;
}

/**
 * RFC 5280 §7.1: two names are equal if they differ only in the type, case or spaces of their
 * strings.
 */
function readName(rdns: DerReader): { readonly whole: string; readonly commonNames: string[] } {
  const commonNames: string[] = [];
  const parts: string[][] = [];
  while (!rdns.isAtEnd) {
    const part: string[] = [];
    for (const rdn = rdns.enter(SET); !rdn.isAtEnd;) {
      const attribute = rdn.enter(SEQUENCE);
      const type = hex(attribute.contents(OBJECT_ID));
      const { tag } = attribute;
      const value = attribute.contents(tag);
      attribute.end();
      const text = textOf(tag, value);
      if (type === COMMON_NAME && text === undefined) throw new CertificateError("malformed");
      if (type === COMMON_NAME && text) commonNames.push(text);
      part.push(
        text === undefined ? `${type}#${hex(value)}` : `${type}=${text.trim().replace(/ +/g, " ").toLowerCase()}`,
      );
    }
    parts.push(part.sort());
  }
  return { whole: JSON.stringify(parts), commonNames };
}

/** @returns Undefined if the value is not valid text. No character is ever replaced. */
function textOf(tag: number, value: Uint8Array): string | undefined {
  try {
    if (tag === UNIVERSAL_STRING) {
      const view = new DataView(value.buffer, value.byteOffset, value.length);
      return String.fromCodePoint(
        ...Array.from({ length: Math.ceil(value.length / 4) }, (_, at) => view.getUint32(4 * at)),
      );
    }
    const encoding = ENCODINGS[tag];
    return encoding && new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(value);
  } catch {
    return undefined;
  }
}

function readValidity(times: DerReader): Pick<Issued, "notBeforeMs" | "endMs"> {
  const notBeforeMs = readTime(times);
  // RFC 5280 §4.1.2.5: the last second belongs to the period.
  const endMs = readTime(times) + 1000;
  times.end();
  if (notBeforeMs >= endMs) throw new CertificateError("bad-validity");
  return { notBeforeMs, endMs };
}

/** Takes a year of four digits before 2050 too, and drops a fraction of a second. */
function readTime(times: DerReader): number {
  const isShort = times.has(UTC_TIME);
  const text = new TextDecoder().decode(times.contents(isShort ? UTC_TIME : GENERALIZED_TIME));
  const century = Number(text.slice(0, 2)) < 50 ? "20" : "19";
  const parts = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(?:\.\d+)?Z$/.exec(isShort ? century + text : text) ?? [];
  const iso = `${parts.slice(1, 4).join("-")}T${parts.slice(4).join(":")}.000Z`;
  const time = new Date(iso);
  // This also refuses days such as February 30, which `Date` would move to March.
  if (Number.isNaN(time.getTime()) || time.toISOString() !== iso) throw new CertificateError("bad-validity");
  return time.getTime();
}
