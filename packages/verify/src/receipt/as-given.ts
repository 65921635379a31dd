/**
 * Takes a receipt and a service certificate as people save and paste them. Only the wrapping may
 * vary. What is inside a receipt has one valid form.
 */
import { decodeAscii, InputError, readBase64, readPem } from "@sealane/crypto/input";
import { type Issuer, parseReceiptCertificate, readKey } from "./certificates.js";
import { ReceiptError } from "./errors.js";
import { COSE_FIRST_BYTE, RECEIPT_BYTES_MAX } from "./read-receipt.js";

/** Each one may cost a verification. */
const SERVICES_MAX = 32;

/**
 * @param given - JSON in UTF-8 or UTF-16, or COSE as bytes or in base64.
 * @returns JSON as text, or COSE as bytes. `readReceipt` refuses anything else.
 */
export function unwrapReceipt(given: Uint8Array | string): Uint8Array | string {
  if (given.length > RECEIPT_BYTES_MAX || given[0] === COSE_FIRST_BYTE) return given;
  const text = decodeAscii(given);
  const bytes = readBase64(text);
  return bytes?.[0] === COSE_FIRST_BYTE ? bytes : text;
}

/**
 * @returns At least one service. A caller may trust several, such as the old and the new identity
 * of one service.
 * @throws {ReceiptError} `bad-service-certificate`.
 */
export function readServices(given: Uint8Array | string): readonly Issuer[] {
  const key = typeof given === "string" ? undefined : readKey(given);
  if (key !== undefined) return [{ key }];
  let reason = "use the file service.pem of a node";
  try {
    const ders = readPem(given).map(({ der }) => der);
    const services = (typeof given === "string" ? ders : [given, ...ders]).slice(0, SERVICES_MAX).flatMap((der) => {
      const certificate = parseReceiptCertificate(der);
      return certificate?.isAuthority === true ? [certificate] : [];
    });
    if (ders.length >= SERVICES_MAX) reason = "it has too many parts";
    else if (services.length > 0) return services;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    reason = error.message;
  }
  throw new ReceiptError("bad-service-certificate", `the given service certificate is invalid: ${reason}`);
}
