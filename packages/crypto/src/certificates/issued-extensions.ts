/** Reads the extensions of a certificate for `read-issued.ts`, in every form that tools write. */
import { CertificateError } from "../errors.js";
import { BIT_STRING, BOOLEAN, DerReader, INTEGER, OBJECT_ID, OCTET_STRING, SEQUENCE } from "./der-reader.js";
import { addressText, hex, type KeyUsageName, keyUsagesOf } from "./fields.js";

const MAIL_ADDRESS = 0x81;
const DNS_NAME = 0x82;
const URI = 0x86;
const IP_ADDRESS = 0x87;
/** The ids of serverAuth, clientAuth and anyExtendedKeyUsage, as hex (RFC 5280 §4.2.1.12). */
const CONNECTION_PURPOSES = ["2b06010505070301", "2b06010505070302", "551d2500"];

export interface Extensions {
  /** DNS names and IP addresses. */
  hosts: readonly string[];
  /** URIs, such as SPIFFE ids, and mail addresses. */
  otherNames: readonly string[];
  isCa: boolean;
  /** Undefined if the certificate does not restrict the usage. */
  keyUsage: readonly KeyUsageName[] | undefined;
  /** False if its extended key usage allows neither a server nor a client. */
  isForConnections: boolean;
  /** A critical extension that this reader does not know. Such a certificate must not be used. */
  unknownCritical: string | undefined;
}

/** Changes `found`, which has the values for a certificate without extensions. */
export function readExtensions(explicit: DerReader, found: Extensions): void {
  const seen = new Set<string>();
  for (const list = explicit.enter(SEQUENCE); !list.isAtEnd;) {
    const extension = list.enter(SEQUENCE);
    const idBytes = extension.contents(OBJECT_ID);
    const isCritical = readFlag(extension);
    const value = new DerReader(extension.contents(OCTET_STRING));
    extension.end();
    const id = hex(idBytes);
    const known = KNOWN[id];
    const name = known?.name ?? dotted(idBytes);
    if (seen.has(id)) {
      throw new CertificateError("duplicate-extension", { rule: `its extension ${name} may appear only once` });
    }
    seen.add(id);
    if (known === undefined && isCritical) found.unknownCritical ??= name;
    if (known?.read === undefined) continue;
    try {
      known.read(value, found);
      value.end();
    } catch (cause) {
      throw new CertificateError("bad-extension", { cause, rule: `its extension ${name} must follow RFC 5280 §4.2.1` });
    }
  }
  explicit.end();
}

interface KnownExtension {
  /** The name that OpenSSL uses for the extension. */
  readonly name: string;
  /** An extension without this function is accepted and ignored. */
  readonly read?: (value: DerReader, found: Extensions) => void;
}

/** RFC 5280 §4.2.1. */
const KNOWN: Readonly<Record<string, KnownExtension>> = {
  "551d13": {
    name: "basicConstraints",
    read: (value, found) => {
      const constraints = value.enter(SEQUENCE);
      found.isCa = readFlag(constraints);
      // An authority issues directly, so the length of a path does not matter.
      if (constraints.has(INTEGER)) constraints.contents(INTEGER);
      constraints.end();
    },
  },
  "551d0f": {
    name: "keyUsage",
    read: (value, found) => {
      found.keyUsage = keyUsagesOf(value.contents(BIT_STRING).subarray(1));
    },
  },
  "551d25": {
    name: "extendedKeyUsage",
    read: (value, found) => {
      const purposes: string[] = [];
      for (const list = value.enter(SEQUENCE); !list.isAtEnd;) purposes.push(hex(list.contents(OBJECT_ID)));
      found.isForConnections = purposes.some((purpose) => CONNECTION_PURPOSES.includes(purpose));
    },
  },
  "551d11": { name: "subjectAltName", read: readAlternativeNames },
  // These two only help to find the issuer. The signature decides who that is.
  "551d0e": { name: "subjectKeyIdentifier" },
  "551d23": { name: "authorityKeyIdentifier" },
  // RFC 5280 §6.1.1: a reader that asks for no policy accepts each one.
  "551d20": { name: "certificatePolicies" },
};

function readAlternativeNames(value: DerReader, found: Extensions): void {
  const hosts: string[] = [];
  const otherNames: string[] = [];
  const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
  for (const list = value.enter(SEQUENCE); !list.isAtEnd;) {
    const { tag } = list;
    const name = list.contents(tag);
    if (name.length === 0) continue;
    if (tag === IP_ADDRESS) hosts.push(addressText(name));
    if (tag === DNS_NAME) hosts.push(decoder.decode(name));
    if (tag === URI || tag === MAIL_ADDRESS) otherNames.push(decoder.decode(name));
  }
  Object.assign(found, { hosts, otherNames });
}

/** DER leaves out FALSE and writes TRUE as 0xff, but not every tool does. */
function readFlag(reader: DerReader): boolean {
  return reader.has(BOOLEAN) && reader.contents(BOOLEAN).some((byte) => byte !== 0);
}

/** An object identifier for a message (X.690 §8.19). */
function dotted(id: Uint8Array): string {
  const numbers: bigint[] = [];
  let number = 0n;
  for (const byte of id.subarray(0, 40)) {
    number = number * 128n + BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    const first = number < 80n ? number / 40n : 2n;
    numbers.push(...(numbers.length === 0 ? [first, number - 40n * first] : [number]));
    number = 0n;
  }
  return numbers.join(".");
}
