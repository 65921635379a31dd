/**
 * Reads and writes PEM in the strict form of RFC 7468 §3. The text is one block, with nothing
 * before it and at most one line end after it. All lines of base64 have 64 characters, but the last
 * one may be shorter. Lines end with LF or CRLF.
 */

import { CryptoError } from "../errors.js";

// Both exist in Node and in every browser, but the language's own types do not know them.
declare const atob: (text: string) => string;
declare const btoa: (binary: string) => string;

const LINE_CHARACTERS = 64;
/** Much longer than any certificate or key. It bounds the work for text from outside. */
const PEM_CHARACTERS_MAX = 262_144;
/** Capital letters, digits and single spaces. RFC 7468 §3 allows more. */
const LABEL = /^[A-Z0-9]+( [A-Z0-9]+)*$/;

/**
 * Writes a PEM block.
 * @param label - Such as "CERTIFICATE", "PRIVATE KEY" or "PUBLIC KEY".
 * @returns The block. Every line ends with LF.
 * @throws {RangeError} for other labels.
 * @example
 * const text = pemEncode("CERTIFICATE", certificate);
 */
export function pemEncode(label: string, der: Uint8Array): string {
  if (!LABEL.test(label)) throw new RangeError("a PEM label is made of capitals, digits and single spaces");
  const body = base64(der);
  const lines = [`-----BEGIN ${label}-----`];
  for (let at = 0; at < body.length; at += LINE_CHARACTERS) lines.push(body.slice(at, at + LINE_CHARACTERS));
  lines.push(`-----END ${label}-----`, "");
  return lines.join("\n");
}

/**
 * Reads a PEM block.
 * @param label - The label that the block must have.
 * @throws {CryptoError} "malformed" if the text is not exactly one such block.
 */
export function pemDecode(label: string, text: string): Uint8Array {
  if (!LABEL.test(label)) throw new RangeError("a PEM label is made of capitals, digits and single spaces");
  if (text.length > PEM_CHARACTERS_MAX) throw malformed();
  const lines = text.split(text.includes("\r") ? "\r\n" : "\n");
  if (lines.at(-1) === "") lines.pop();
  const body = lines.slice(1, -1);
  if (lines[0] !== `-----BEGIN ${label}-----` || lines.length < 2 || lines.at(-1) !== `-----END ${label}-----`) {
    throw malformed();
  }
  body.forEach((line, index) => {
    const isLast = index === body.length - 1;
    const charactersMin = isLast ? 1 : LINE_CHARACTERS;
    if (line.length < charactersMin || line.length > LINE_CHARACTERS) throw malformed();
  });
  return fromBase64(body.join(""));
}

function base64(bytes: Uint8Array): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary);
}

/**
 * Decodes base64 (RFC 4648 §4). Encoding the bytes again must give the same text, so each byte
 * string has exactly one text.
 */
function fromBase64(text: string): Uint8Array {
  let binary: string;
  try {
    binary = atob(text);
  } catch {
    throw malformed();
  }
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  if (base64(bytes) !== text) throw malformed();
  return bytes;
}

function malformed(): CryptoError {
  return new CryptoError("malformed", "PEM text");
}
