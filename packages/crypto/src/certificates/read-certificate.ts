/**
 * Reads X.509 v3 certificates (RFC 5280) strictly. It accepts only canonical DER, ECDSA with
 * SHA-256 or SHA-384, no extension twice, and one attribute in each relative distinguished name
 * (RDN). It has no dependencies and does not check the public key, so that a receipt verifier in a
 * web page can use it too. `read-issued.ts` reads the certificates of other authorities.
 */
import { CertificateError } from "../errors.js";
import { BIT_STRING, DerReader, INTEGER, OCTET_STRING, SEQUENCE, SET } from "./der-reader.js";
import { addressText, checkSize, field, hex, type KeyUsageName, keyUsagesOf } from "./fields.js";

/** RFC 5280 §4.1.2.2. */
const SERIAL_BYTES_MAX = 20;
/** Dates until 2049 are UTCTime, later ones GeneralizedTime (RFC 5280 §4.1.2.5). */
const UTC_TIME_YEAR_MAX = 2049;

const VERSION_3 = 2;
/** `[0]` holds the version, `[3]` the extensions. */
const VERSION = 0xa0;
const EXTENSIONS = 0xa3;
const UTC_TIME = 0x17;
const GENERALIZED_TIME = 0x18;
const COMMON_NAME = "2.5.4.3";

/** Algorithm identifiers without parameters (RFC 5758 §3.2), as hex. */
const SIGNATURE_HASHES: Readonly<Record<string, "SHA-256" | "SHA-384">> = {
  "06082a8648ce3d040302": "SHA-256",
  "06082a8648ce3d040303": "SHA-384",
};

/** How to decode a string, by its tag. */
const ENCODINGS: Readonly<Record<number, string>> = {
  12: "utf-8", // UTF8String
  19: "utf-8", // PrintableString
  20: "latin1", // TeletexString
  22: "utf-8", // IA5String
  30: "utf-16be", // BMPString
};

export interface CertificateExtension {
  /** The object identifier in dotted form. */
  readonly oid: string;
  readonly critical: boolean;
  /**
   * Whether this reader understands it. If it is critical and not known, do not use the
   * certificate.
   */
  readonly known: boolean;
}

/** What a certificate says about its issuer's key. Each part is optional (RFC 5280 §4.2.1.1). */
export interface AuthorityReference {
  readonly keyId: Uint8Array | undefined;
  /** The names (DER) of the issuer's issuer. */
  readonly issuerDers: readonly Uint8Array[] | undefined;
  readonly serialNumber: Uint8Array | undefined;
}

/** The contents of a certificate. They prove nothing: no signature has been checked. */
export interface CertificateFields {
  /** The part that the issuer signed, DER. */
  readonly tbs: Uint8Array;
  /** ECDSA-Sig-Value in DER, not checked yet. */
  readonly signature: Uint8Array;
  readonly signatureHash: "SHA-256" | "SHA-384";
  /** Positive, big-endian, at most 20 bytes. */
  readonly serialNumber: Uint8Array;
  /** SubjectPublicKeyInfo in DER. Its algorithm and its point are not checked. */
  readonly spki: Uint8Array;
  /** A label for people, and no identity: the first common name, or else the whole name as hex. */
  readonly subject: string;
  readonly issuer: string;
  /** The whole name in DER, for comparing. */
  readonly subjectDer: Uint8Array;
  readonly issuerDer: Uint8Array;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** Whether the certificate may belong to a certificate authority. */
  readonly isCa: boolean;
  /** `undefined` if the certificate does not restrict the usage. */
  readonly keyUsage: readonly KeyUsageName[] | undefined;
  /** Object identifiers. `undefined` if the certificate does not restrict the purpose. */
  readonly extendedKeyUsage: readonly string[] | undefined;
  /** The DNS names and IP addresses that the certificate is for. */
  readonly hosts: readonly string[];
  readonly subjectKeyId: Uint8Array | undefined;
  readonly authority: AuthorityReference;
  readonly extensions: readonly CertificateExtension[];
}

/**
 * Reads one certificate without trusting it.
 * @param der - At most `CERTIFICATE_BYTES_MAX` bytes. Borrowed: the result shares their memory.
 * @throws {CertificateError} `too-large`, `malformed`, `not-canonical`, `unsupported-version`,
 * `unsupported-algorithm`, `bad-validity`, `duplicate-extension`, `bad-extension`.
 */
export function readCertificate(der: Uint8Array): CertificateFields {
  checkSize(der);
  return field("it must be one DER sequence with the fields of RFC 5280 §4.1", () => readFields(der));
}

function readFields(der: Uint8Array): CertificateFields {
  const outer = new DerReader(der);
  const certificate = outer.enter(SEQUENCE);
  const tbs = certificate.element(SEQUENCE);
  const outerAlgorithm = certificate.contents(SEQUENCE);
  const signature = field("its signature must be a string of whole bytes", () => certificate.bits());
  certificate.end();

  const fields = new DerReader(tbs).enter(SEQUENCE);
  field("its version must be 3", () => readVersion(fields));
  const serialNumber = field("its serial number must be positive, in its shortest form of at most 20 bytes", () =>
    readSerial(fields.contents(INTEGER)),
  );
  const signatureHash = field("both signature algorithms must be ECDSA with SHA-256, or both with SHA-384", () => {
    const hash = readHash(fields.contents(SEQUENCE));
    // RFC 5280 §4.1.1.2: the signed part repeats the algorithm, so that nobody can replace it.
    if (readHash(outerAlgorithm) !== hash) throw new CertificateError("malformed");
    return hash;
  });
  const name = (whose: string) =>
    field(`each part of its ${whose} must be one string`, () => readName(fields.element(SEQUENCE)));
  const [issuer, issuerDer] = name("issuer");
  const validity = field("its validity must be two times in order, as RFC 5280 §4.1.2.5 writes them", () =>
    readValidity(fields.enter(SEQUENCE)),
  );
  const [subject, subjectDer] = name("subject");
  const spki = field("its key must be an algorithm and whole bytes", () => readSpki(fields.element(SEQUENCE)));
  const extensions = field("its extensions must be a list in DER that is not empty", () =>
    readExtensions(fields.has(EXTENSIONS) ? fields.enter(EXTENSIONS) : undefined),
  );
  fields.end();
  outer.end();
  const names = { subject, issuer, subjectDer, issuerDer };
  return { tbs, signature, signatureHash, serialNumber, spki, ...names, ...validity, ...extensions };
}

function readVersion(fields: DerReader): void {
  // A version 1 certificate leaves out its version and begins with the serial number.
  if (fields.has(INTEGER)) throw new CertificateError("unsupported-version");
  const version = fields.enter(VERSION);
  const [number, ...more] = version.contents(INTEGER);
  version.end();
  if (number !== VERSION_3 || more.length > 0) throw new CertificateError("unsupported-version");
}

function readSerial(bytes: Uint8Array): Uint8Array {
  const [first = 0, second = 0] = bytes;
  if (bytes.length === 0 || bytes.length > SERIAL_BYTES_MAX || first >= 0x80) throw new CertificateError("malformed");
  if (first === 0 && bytes.length === 1) throw new CertificateError("malformed");
  if (first === 0 && second < 0x80) throw new CertificateError("not-canonical");
  return bytes;
}

function readHash(algorithm: Uint8Array): "SHA-256" | "SHA-384" {
  const hash = SIGNATURE_HASHES[hex(algorithm)];
  if (hash !== undefined) return hash;
  new DerReader(algorithm).objectId(); // throws if it is malformed
  throw new CertificateError("unsupported-algorithm");
}

function readName(der: Uint8Array): [text: string, der: Uint8Array] {
  let commonName: string | undefined;
  const rdns = new DerReader(der).enter(SEQUENCE);
  while (!rdns.isAtEnd) {
    const rdn = rdns.enter(SET);
    const attribute = rdn.enter(SEQUENCE);
    const type = attribute.objectId();
    const text = readText(attribute);
    attribute.end();
    if (!rdn.isAtEnd) throw new CertificateError("malformed"); // more than one attribute
    if (type === COMMON_NAME) commonName ??= text;
  }
  return [commonName ?? hex(der), der];
}

function readText(reader: DerReader): string {
  for (const [tag, encoding] of Object.entries(ENCODINGS)) {
    if (!reader.has(Number(tag))) continue;
    try {
      return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(reader.contents(Number(tag)));
    } catch (cause) {
      if (cause instanceof CertificateError) throw cause;
      throw new CertificateError("not-canonical", { cause });
    }
  }
  throw new CertificateError("malformed");
}

function readValidity(times: DerReader): { readonly notBefore: Date; readonly notAfter: Date } {
  const validity = { notBefore: readTime(times), notAfter: readTime(times) };
  times.end();
  if (validity.notBefore > validity.notAfter) throw new CertificateError("bad-validity");
  return validity;
}

/** RFC 5280 §4.1.2.5: UTC and whole seconds, with two digits for the year until 2049. */
function readTime(times: DerReader): Date {
  const isUtcTime = times.has(UTC_TIME);
  const text = new TextDecoder().decode(times.contents(isUtcTime ? UTC_TIME : GENERALIZED_TIME));
  const century = Number(text.slice(0, 2)) < 50 ? "20" : "19";
  const full = isUtcTime ? century + text : text;
  if (/^\d{14}\.\d+Z$/.test(full)) throw new CertificateError("bad-validity");
  const iso = full.replace(/^(....)(..)(..)(..)(..)(..)Z$/, "$1-$2-$3T$4:$5:$6.000Z");
  const time = new Date(iso);
  // Also refuses days such as February 30, which `Date` would move to March.
  if (Number.isNaN(time.getTime()) || time.toISOString() !== iso) throw new CertificateError("not-canonical");
  if (!isUtcTime && time.getUTCFullYear() <= UTC_TIME_YEAR_MAX) throw new CertificateError("bad-validity");
  return time;
}

function readSpki(der: Uint8Array): Uint8Array {
  const key = new DerReader(der).enter(SEQUENCE);
  key.contents(SEQUENCE); // the algorithm
  key.bits();
  key.end();
  return der;
}

type ExtensionFields = Pick<
  CertificateFields,
  "isCa" | "keyUsage" | "extendedKeyUsage" | "hosts" | "subjectKeyId" | "authority" | "extensions"
>;

/** Fields that an extension can set. */
type Found = { -readonly [Field in keyof ExtensionFields]: ExtensionFields[Field] };

function readExtensions(explicit: DerReader | undefined): ExtensionFields {
  const extensions: CertificateExtension[] = [];
  const found: Found = {
    isCa: false,
    keyUsage: undefined,
    extendedKeyUsage: undefined,
    hosts: [],
    subjectKeyId: undefined,
    authority: { keyId: undefined, issuerDers: undefined, serialNumber: undefined },
    extensions,
  };
  if (explicit === undefined) return found;
  const list = explicit.enter(SEQUENCE);
  explicit.end();
  if (list.isAtEnd) throw new CertificateError("malformed"); // RFC 5280 §4.1: at least one
  const values = new Map<string, Uint8Array>();
  while (!list.isAtEnd) {
    const extension = list.enter(SEQUENCE);
    const oid = extension.objectId();
    const critical = extension.flag();
    const value = extension.contents(OCTET_STRING);
    extension.end();
    if (values.has(oid))
      throw new CertificateError("duplicate-extension", { rule: `its extension ${oid} may appear only once` });
    values.set(oid, value);
    extensions.push({ oid, critical, known: Object.hasOwn(READERS, oid) });
  }
  for (const [oid, value] of values) {
    const read = Object.hasOwn(READERS, oid) ? READERS[oid] : undefined;
    if (read === undefined) continue;
    try {
      const reader = new DerReader(value);
      read(reader, found);
      reader.end();
    } catch (cause) {
      throw new CertificateError("bad-extension", { cause, rule: `its extension ${oid} must follow RFC 5280 §4.2.1` });
    }
  }
  return found;
}

/** Reads each known extension (RFC 5280 §4.2.1). Any error becomes `bad-extension`. */
const READERS: Readonly<Record<string, (value: DerReader, found: Found) => void>> = {
  // Basic constraints
  "2.5.29.19": (value, found) => {
    const constraints = value.enter(SEQUENCE);
    found.isCa = constraints.flag();
    if (found.isCa && constraints.has(INTEGER)) checkPathLength(constraints.contents(INTEGER));
    constraints.end();
  },
  // Key usage
  "2.5.29.15": (value, found) => {
    const [unused = 8, ...bytes] = value.contents(BIT_STRING);
    const last = bytes.at(-1) ?? 0;
    // X.690 §11.2.2: the list ends with the last bit that is set.
    if (bytes.length > 2 || last === 0 || last % 2 ** (unused + 1) !== 2 ** unused)
      throw new CertificateError("bad-extension");
    found.keyUsage = keyUsagesOf(bytes);
  },
  // Extended key usage
  "2.5.29.37": (value, found) => {
    const purposes: string[] = [];
    const list = value.enter(SEQUENCE);
    do purposes.push(list.objectId());
    while (!list.isAtEnd);
    found.extendedKeyUsage = purposes;
  },
  // Subject alternative name
  "2.5.29.17": (value, found) => {
    found.hosts = readGeneralNames(value.enter(SEQUENCE)).flatMap(({ host }) => host ?? []);
  },
  // Subject key identifier
  "2.5.29.14": (value, found) => {
    found.subjectKeyId = value.contents(OCTET_STRING);
  },
  // Authority key identifier
  "2.5.29.35": (value, found) => {
    const authority = value.enter(SEQUENCE);
    found.authority = {
      keyId: authority.has(0x80) ? authority.contents(0x80) : undefined,
      issuerDers: authority.has(0xa1)
        ? readGeneralNames(authority.enter(0xa1)).map(({ directoryName }) => directoryName ?? new Uint8Array())
        : undefined,
      serialNumber: authority.has(0x82) ? authority.contents(0x82) : undefined,
    };
    authority.end();
  },
};

function checkPathLength(bytes: Uint8Array): void {
  const [first = 0x80, second = 0x80] = bytes;
  if (first >= 0x80 || (first === 0 && second < 0x80)) throw new CertificateError("bad-extension");
}

interface GeneralName {
  /** A DNS name or an IP address. */
  readonly host?: string;
  /** DER. */
  readonly directoryName?: Uint8Array;
}

const DNS_NAME = 0x82;
const IP_ADDRESS = 0x87;
const DIRECTORY_NAME = 0xa4;
/** Other names, mail addresses, X.400 addresses, EDI party names, URIs and registered ids. */
const OTHER_NAMES = [0xa0, 0x81, 0xa3, 0xa5, 0x86, 0x88];

function readGeneralNames(list: DerReader): GeneralName[] {
  const names: GeneralName[] = [];
  while (!list.isAtEnd) {
    if (list.has(DNS_NAME))
      names.push({ host: new TextDecoder("utf-8", { fatal: true }).decode(list.contents(DNS_NAME)) });
    else if (list.has(IP_ADDRESS)) names.push({ host: addressText(list.contents(IP_ADDRESS)) });
    else if (list.has(DIRECTORY_NAME)) {
      const directoryName = list.enter(DIRECTORY_NAME);
      names.push({ directoryName: directoryName.element(SEQUENCE) });
      directoryName.end();
    } else {
      const tag = OTHER_NAMES.find((other) => list.has(other));
      if (tag === undefined) throw new CertificateError("bad-extension");
      list.contents(tag);
      names.push({});
    }
  }
  return names;
}
