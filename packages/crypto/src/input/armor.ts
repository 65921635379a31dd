/**
 * Takes binary data out of the text that people wrap it in: base64, and PEM as RFC 7468 §2 asks
 * parsers to take it. `pemDecode` is the strict counterpart. Every web page that verifies receipts
 * loads this file, so it is small.
 */
import { InputError } from "./errors.js";

/** A bundle of all public authorities has about 220 kB, and twice that in UTF-16. */
export const BLOCKS_BYTES_MAX = 1_048_576;

export interface Block {
  /** Such as "CERTIFICATE". For DER, it is the label that PEM would have, or "PKCS12". */
  readonly label: string;
  readonly der: Uint8Array;
  /** The cipher and its salt, if OpenSSL encrypted the block in its old way (RFC 1421 §4.6.1.3). */
  readonly dekInfo?: string | undefined;
}

/**
 * Finds the blocks of PEM in any text. Line ends may be escaped, as in JSON and in `.env` files.
 * @throws {InputError} `too-large`, `damaged`.
 */
export function readPem(input: Uint8Array | string): Block[] {
  if (input.length > BLOCKS_BYTES_MAX) throw new InputError("too-large", "it has more than 1 MiB");
  const parts = decodeAscii(input)
    .replace(/\\[nr]/g, "\n")
    .split("-----BEGIN ");
  return parts.slice(1).map((part) => {
    const [, label = "", dekInfo, body] =
      /^([A-Z0-9 .#]{1,40})-----(?:\s*Proc-Type: *4,ENCRYPTED\s+DEK-Info: *([\w-]+,\w+)\s)?([^-]*)-----END \1-----/.exec(
        part,
      ) ?? [];
    const der = body === undefined ? undefined : readBase64(body);
    if (der === undefined) throw new InputError("damaged", "a block of PEM is cut or changed. Copy it again");
    return { label, der, dekInfo };
  });
}

/**
 * Decodes a text of which only the ASCII matters, and trims it. Dropping the zeros decodes UTF-16
 * of either order, and the rest may have any encoding.
 */
export function decodeAscii(input: Uint8Array | string): string {
  const text = typeof input === "string" ? input : new TextDecoder().decode(input);
  // Read as UTF-8, the byte order mark of UTF-16 is two invalid characters.
  return text.replace(/\0|^\uFFFD+/g, "").trim();
}

/** Decodes base64 or base64url, with any white space. Returns `undefined` for other text. */
export function readBase64(text: string): Uint8Array | undefined {
  try {
    const binary = atob(text.replace(/\s/g, "").replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(binary, (character) => character.charCodeAt(0));
  } catch {
    return undefined;
  }
}
