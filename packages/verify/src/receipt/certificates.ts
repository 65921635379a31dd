/**
 * The checks of certificates that a receipt needs.
 *
 * The validity times are not checked. A receipt proves what was true when it was signed, even years
 * after the certificates have expired. Host names do not matter either.
 */
import { CertificateError, type CertificateFields, DerReader, readCertificate } from "@sealane/crypto";
import { equalBytes, fromHex } from "@sealane/wire";
import type { ReceiptCrypto, VerifyingKey } from "./receipt-crypto.js";

/** The start of a public key on each curve. An uncompressed point follows (RFC 5480 §2). */
const CURVES = [
  {
    curve: "P-384",
    fieldBytes: 48,
    hash: "SHA-384",
    prefix: fromHex("3076301006072a8648ce3d020106052b8104002203620004"),
  },
  {
    curve: "P-256",
    fieldBytes: 32,
    hash: "SHA-256",
    prefix: fromHex("3059301306072a8648ce3d020106082a8648ce3d03010703420004"),
  },
] as const;

export interface ReceiptCertificate {
  readonly fields: CertificateFields;
  readonly key: VerifyingKey;
  /** Whether the key may sign certificates. */
  readonly isAuthority: boolean;
  /** Whether the key may sign data but not certificates. */
  readonly isEndEntity: boolean;
}

/** Who may have signed a certificate. A bare public key has no name to compare. */
export type Issuer = Pick<ReceiptCertificate, "key"> & Partial<Pick<ReceiptCertificate, "fields">>;

/**
 * @returns `undefined` if the certificate is invalid, has another kind of key, or has an unknown
 * critical extension.
 */
export function parseReceiptCertificate(der: Uint8Array): ReceiptCertificate | undefined {
  const fields = orUndefined(() => readCertificate(der));
  if (fields === undefined || fields.extensions.some(({ critical, known }) => critical && !known)) return undefined;
  const key = readKey(fields.spki);
  if (key === undefined) return undefined;
  const { isCa, keyUsage = ["digitalSignature", ...(isCa ? ["keyCertSign"] : [])] } = fields;
  const signsCertificates = keyUsage.includes("keyCertSign");
  return {
    fields,
    key,
    isAuthority: isCa && signsCertificates,
    isEndEntity: !isCa && !signsCertificates && keyUsage.includes("digitalSignature"),
  };
}

/** Whether the key of `issuer` signed `certificate`, and the names match. */
export async function isSignedBy(
  crypto: ReceiptCrypto,
  { fields }: ReceiptCertificate,
  issuer: Issuer,
): Promise<boolean> {
  if (issuer.fields !== undefined && !equalBytes(fields.issuerDer, issuer.fields.subjectDer)) return false;
  const signature = rawSignature(fields.signature, issuer.key);
  return signature !== undefined && crypto.verify(issuer.key, fields.signatureHash, fields.tbs, signature);
}

/** Converts a DER ECDSA signature (RFC 3279 §2.2.3) to raw r ‖ s. `undefined` if it is invalid. */
export function rawSignature(der: Uint8Array, { fieldBytes }: VerifyingKey): Uint8Array | undefined {
  return orUndefined(() => {
    const outer = new DerReader(der);
    const numbers = outer.enter(0x30);
    outer.end();
    const raw = new Uint8Array(2 * fieldBytes);
    for (const end of [fieldBytes, 2 * fieldBytes]) {
      const bytes = numbers.contents(0x02);
      const [first = 0x80, second = 0x80] = bytes;
      // A positive integer has a leading zero only if the next bit is 1 (X.690 §8.3.2).
      if (first >= 0x80 || (first === 0 && second < 0x80)) return undefined;
      const number = first === 0 ? bytes.subarray(1) : bytes;
      if (number.length > fieldBytes) return undefined;
      raw.set(number, end - number.length);
    }
    numbers.end();
    return raw;
  });
}

/** @returns `undefined` for another kind of key. */
export function readKey(spki: Uint8Array): VerifyingKey | undefined {
  for (const { curve, fieldBytes, hash, prefix } of CURVES) {
    if (spki.length === prefix.length + 2 * fieldBytes && equalBytes(spki.subarray(0, prefix.length), prefix))
      return { curve, fieldBytes, hash, spki };
  }
  return undefined;
}

function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof CertificateError) return undefined;
    throw error;
  }
}
