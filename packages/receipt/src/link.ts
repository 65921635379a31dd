/**
 * Puts a receipt into the fragment of a link, so that it needs no server: browsers do not send
 * fragments. The fragment has two forms with the same bytes:
 *
 *     base64url                       for links that people copy
 *     decimal digits, one big number  for QR codes, which hold digits in the least space
 *
 *     u8 version | u32 key length | u32 receipt length | service key | receipt | record
 *
 * The integers are big-endian. The service key is SubjectPublicKeyInfo in DER.
 */
import { ReceiptError } from "@sealane/verify";
import { base64, concatBytes, fromBase64, fromHex, hex, utf8 } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";

const VERSION = 1;
const HEAD_BYTES = 9;

/** A receipt or a proof, with everything that a reader needs to check it. */
export interface Proof {
  /** A proof or a receipt in JSON (text, UTF-8 or UTF-16), or COSE as bytes or in base64. */
  readonly receipt: Uint8Array | string;
  /** The certificate of the service (PEM), or its public key (SubjectPublicKeyInfo in DER). */
  readonly service?: string | Uint8Array | undefined;
  /**
   * What was committed. For a receipt, these are the claims of the application or the whole ledger
   * entry. For a proof, it is the value or the proven file.
   */
  readonly record?: Uint8Array | undefined;
}

/**
 * @param proof - With the public key of the service: `serviceKey` in the facts of `verifyReceipt`.
 * @param form - Use `digits` for a QR code.
 * @returns the fragment, without `#`.
 * @example
 * const { serviceKey } = await verifyReceipt(receipt, { crypto, serviceCertificate });
 * const url = `https://example.com/receipt.html#${linkTo({ receipt, service: serviceKey })}`;
 */
export function linkTo(proof: Proof & { readonly service: Uint8Array }, form: "text" | "digits" = "text"): string {
  checkOptions("linkTo", proof, { receipt: ANY, service: ANY, record: ANY });
  const { receipt, service, record = new Uint8Array() } = proof;
  const body = typeof receipt === "string" ? utf8(receipt) : receipt;
  const head = new DataView(new ArrayBuffer(HEAD_BYTES));
  head.setUint8(0, VERSION);
  head.setUint32(1, service.length);
  head.setUint32(5, body.length);
  const bytes = concatBytes(new Uint8Array(head.buffer), service, body, record);
  if (form === "digits") return BigInt(`0x${hex(bytes)}`).toString();
  return base64(bytes).replace(/=+$/, "").replaceAll("+", "-").replaceAll("/", "_");
}

/**
 * @param link - A link, or only its fragment.
 * @throws {ReceiptError} `malformed` when the link is damaged.
 */
export function openLink(link: string): Proof {
  try {
    const bytes = bytesOf(link.slice(link.indexOf("#") + 1));
    const head = new DataView(bytes.buffer);
    const receiptAt = HEAD_BYTES + head.getUint32(1);
    const recordAt = receiptAt + head.getUint32(5);
    const record = recordAt < bytes.length ? bytes.slice(recordAt) : undefined;
    if (bytes[0] === VERSION && recordAt <= bytes.length) {
      return { service: bytes.slice(HEAD_BYTES, receiptAt), receipt: bytes.slice(receiptAt, recordAt), record };
    }
  } catch {
    // The text has another alphabet, or is too short.
  }
  throw new ReceiptError("malformed", "the link is damaged or incomplete");
}

function bytesOf(text: string): Uint8Array {
  // The first byte is 1, so the number has an odd number of hex digits.
  if (/^\d+$/.test(text)) return fromHex(`0${BigInt(text).toString(16)}`);
  const padded = text.padEnd(Math.ceil(text.length / 4) * 4, "=");
  return fromBase64(padded.replaceAll("-", "+").replaceAll("_", "/"));
}
