/**
 * Reads certificates and public keys of any algorithm, as people supply them. It checks no
 * signature and no date: the caller decides what to trust.
 */
import { concat, samePublicBytes } from "../bytes.js";
import { BIT_STRING, DerReader, INTEGER, OBJECT_ID, SEQUENCE, SET } from "../certificates/der-reader.js";
import type { Block } from "./armor.js";
import { readBlocks, wrongKind } from "./blocks.js";
import { InputError } from "./errors.js";

/** The tag `[0]`. */
const FIRST = 0xa0;
/** TLS libraries follow about ten certificates. The bound keeps the search for the order short. */
const CHAIN_LENGTH_MAX = 32;
/** The AlgorithmIdentifier rsaEncryption (RFC 3279 §2.3.1). */
const RSA = [0x30, 0x0d, 0x06, 0x09, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00];

/**
 * Reads all certificates, and skips other blocks such as keys.
 * @returns At least one certificate in DER, each once, in the order of the input.
 * @throws {InputError} `too-large`, `damaged`, `wrong-kind`.
 * @example
 * const pem = readCertificates(input).map((der) => pemEncode("CERTIFICATE", der)).join("");
 */
export function readCertificates(input: Uint8Array | string): [Uint8Array, ...Uint8Array[]] {
  const blocks = readBlocks(input);
  const [first, ...others] = distinct(blocks.flatMap(certificatesOf));
  if (first === undefined) throw wrongKind(blocks, "a certificate");
  return [first, ...others];
}

/**
 * Reads a certificate and its authorities, in any order.
 * @returns The holder's certificate in DER, then each issuer, as TLS sends them.
 * @throws {InputError} also `ambiguous`, if the certificates have several holders.
 */
export function readChain(input: Uint8Array | string): [Uint8Array, ...Uint8Array[]] {
  const all = readCertificates(input).map((der) => ({ der, ...partsOf(der) }));
  if (all.length > CHAIN_LENGTH_MAX) {
    throw new InputError("ambiguous", `it holds ${all.length} certificates. Keep only one and its authorities`);
  }
  type Link = (typeof all)[number];
  const issued = (issuer: Link, other: Link) => issuer !== other && samePublicBytes(issuer.subject, other.issuer);
  const ends = all.filter((each) => !all.some((other) => issued(each, other)));
  // A file may also have an authority that the chain does not reach, such as a second root.
  const holders = ends.length > 1 ? ends.filter(({ subject, issuer }) => !samePublicBytes(subject, issuer)) : ends;
  const [holder] = holders;
  if (holder === undefined || holders.length > 1) {
    throw new InputError(
      "ambiguous",
      `its ${all.length} certificates are not one chain. Keep only one and its authorities`,
    );
  }
  const chain = new Set([holder]);
  for (const link of chain) for (const each of all) if (issued(each, link)) chain.add(each);
  return [holder.der, ...[...new Set([...chain, ...all])].slice(1).map(({ der }) => der)];
}

/**
 * Reads a public key, also one in PKCS#1, or takes it from a certificate.
 * @returns A SubjectPublicKeyInfo in DER.
 * @throws {InputError} `too-large`, `damaged`, `wrong-kind`, `ambiguous`.
 */
export function readPublicKey(input: Uint8Array | string): Uint8Array {
  const blocks = readBlocks(input);
  const keys = blocks.flatMap(({ label, der }) => {
    if (label !== "RSA PUBLIC KEY") return label === "PUBLIC KEY" ? [der] : [];
    return [element(SEQUENCE, Uint8Array.from(RSA), element(BIT_STRING, Uint8Array.of(0), der))];
  });
  if (blocks.some((block) => certificatesOf(block).length > 0)) keys.push(partsOf(readChain(input)[0]).spki);
  const [key, other] = distinct(keys);
  if (key === undefined) throw wrongKind(blocks, "a public key or a certificate");
  if (other !== undefined) throw new InputError("ambiguous", "it holds several public keys. Keep only one");
  return key;
}

function certificatesOf({ label, der }: Block): Uint8Array[] {
  const found: Uint8Array[] = [];
  try {
    // RFC 7468 §5.1 names the old labels. OpenSSL puts its settings of trust after the certificate.
    if (/^((X\.?509|TRUSTED) )?CERTIFICATE$/.test(label)) {
      const outer = new DerReader(der);
      found.push(outer.element(SEQUENCE));
      if (!label.startsWith("TRUSTED")) outer.end();
    } else if (label === "PKCS7") {
      // RFC 2315 §9.1. Windows exports chains in this form, as ".p7b".
      const info = new DerReader(der).enter(SEQUENCE);
      info.contents(OBJECT_ID);
      const signed = info.enter(FIRST).enter(SEQUENCE);
      for (const tag of [INTEGER, SET, SEQUENCE]) signed.contents(tag);
      for (const list = signed.enter(FIRST); !list.isAtEnd;) found.push(list.element(SEQUENCE));
    }
    for (const certificate of found) partsOf(certificate);
  } catch (cause) {
    throw new InputError("damaged", `its block ${label} is not a whole certificate. Copy it again`, { cause });
  }
  return found;
}

/** RFC 5280 §4.1. */
function partsOf(certificate: Uint8Array): Readonly<Record<"issuer" | "subject" | "spki", Uint8Array>> {
  const fields = new DerReader(certificate).enter(SEQUENCE).enter(SEQUENCE);
  if (fields.has(FIRST)) fields.contents(FIRST); // the version
  fields.contents(INTEGER); // the serial number
  fields.contents(SEQUENCE); // the algorithm
  const issuer = fields.element(SEQUENCE);
  fields.contents(SEQUENCE); // the validity
  return { issuer, subject: fields.element(SEQUENCE), spki: fields.element(SEQUENCE) };
}

function distinct(items: readonly Uint8Array[]): Uint8Array[] {
  return [...new Map(items.map((item) => [item.join(), item])).values()];
}

/** Writes one element of DER (X.690 §8.1). */
function element(tag: number, ...contents: readonly Uint8Array[]): Uint8Array {
  const body = concat(contents);
  const digits: number[] = [];
  for (let left = body.length; left > 0; left >>>= 8) digits.unshift(left & 0xff);
  return concat([
    Uint8Array.from([tag, ...(body.length < 0x80 ? [body.length] : [0x80 + digits.length, ...digits])]),
    body,
  ]);
}
