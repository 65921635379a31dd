/** What the strict and the generous reader of certificates have in common. */
import { CertificateError } from "../errors.js";

/** The largest certificate. Ours have less than 800 bytes, and public ones rarely reach 2,000. */
export const CERTIFICATE_BYTES_MAX = 8_192;

/** The bits of a key usage, in their order. */
const KEY_USAGES = [
  "digitalSignature",
  "nonRepudiation",
  "keyEncipherment",
  "dataEncipherment",
  "keyAgreement",
  "keyCertSign",
  "cRLSign",
  "encipherOnly",
  "decipherOnly",
] as const;
export type KeyUsageName = (typeof KEY_USAGES)[number];

/** @throws {CertificateError} `too-large`. */
export function checkSize(der: Uint8Array): void {
  if (der.length <= CERTIFICATE_BYTES_MAX) return;
  throw new CertificateError("too-large", { rule: `it must have at most ${CERTIFICATE_BYTES_MAX} bytes` });
}

/**
 * Reads one field. If `read` refuses it, the error gets this rule, unless it already has a more
 * specific one.
 */
export function field<T>(rule: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof CertificateError) || cause.rule !== undefined) throw cause;
    throw new CertificateError(cause.code, { cause, rule });
  }
}

/** @param bits - The contents of the bit string, after the number of unused bits. */
export function keyUsagesOf(bits: ArrayLike<number>): KeyUsageName[] {
  return KEY_USAGES.filter((_, index) => ((bits[index >> 3] ?? 0) & (0x80 >> (index & 7))) !== 0);
}

/** Formats an IP address. In IPv6, "::" replaces the longest run of zeros (RFC 5952 §4.2). */
export function addressText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.length !== 16) throw new CertificateError("bad-extension");
  const words = new DataView(bytes.buffer, bytes.byteOffset);
  const text = Array.from({ length: 8 }, (_, index) => words.getUint16(2 * index).toString(16)).join(":");
  const zeros = text.match(/\b0(?::0)+\b/g) ?? [];
  const longest = zeros.reduce((best, run) => (run.length > best.length ? run : best), "");
  return longest === "" ? text : text.replace(longest, ":").replace(/^:$|:::/, "::");
}

export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** What a key may be used for, in the extension for extended key usage (RFC 5280 §4.2.1.12). */
export const PURPOSE = {
  any: "2.5.29.37.0",
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
  timeStamping: "1.3.6.1.5.5.7.3.8",
} as const;
