/**
 * Finds the keys and certificates in what a person supplies. That is PEM as RFC 7468 §2 asks
 * parsers to take it, or DER, or either of them in base64. `pemDecode` is the strict counterpart.
 */
import { BIT_STRING, DerReader, INTEGER, OBJECT_ID, OCTET_STRING, SEQUENCE } from "../certificates/der-reader.js";
import { InputError } from "./errors.js";

/** A bundle of all public authorities has about 220 kB, and twice that in UTF-16. */
export const BLOCKS_BYTES_MAX = 1024 * 1024;

export interface Block {
  /** Such as "CERTIFICATE". For DER, it is the label that PEM would have, or "PKCS12". */
  readonly label: string;
  readonly der: Uint8Array;
  /** The cipher and its salt, if OpenSSL encrypted the block in its old way (RFC 1421 §4.6.1.3). */
  readonly dekInfo?: string;
}

/**
 * @returns The blocks in their order, or none if the input has no known form.
 * @throws {InputError} `too-large`, `damaged`.
 */
export function readBlocks(input: Uint8Array | string): Block[] {
  if (input.length > BLOCKS_BYTES_MAX) throw new InputError("too-large", "it has more than 1 MiB");
  const blocks = findBlocks(input);
  // Kubernetes and many stores of secrets show a file in base64.
  return blocks.length > 0 ? blocks : findBlocks(readBase64(asciiOf(input)) ?? "");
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

/** Whether a text that should be a name or a path holds a key. Nothing may print such a text. */
export function looksLikeKey(text: string): boolean {
  if (/-----BEGIN |PRIVATE KEY-----|"(d|key)"\s*:\s*"[\w-]{40}/.test(text)) return true;
  // In base64, "LS0tLS1CRUdJT" is "-----BEGIN". A key in DER begins with a sequence and a version.
  if (text.includes("LS0tLS1CRUdJT") || /\bM([A-H].CAQ[AE]|IG.AgE[AB]|II...IBA)[\w+/\s]{40}/.test(text)) return true;
  try {
    return readBlocks(text).length > 0;
  } catch {
    return true;
  }
}

/** The error for an input that has no block of the wanted kind. It says what is there. */
export function wrongKind(blocks: readonly Block[], wanted: string): InputError {
  const label = (blocks.find((block) => !block.label.endsWith("PARAMETERS")) ?? blocks[0])?.label;
  if (label === undefined) return new InputError("wrong-kind", `it does not hold ${wanted} in PEM or DER`);
  const advice = label === "PKCS12" ? '. Convert it with "openssl pkcs12 -in FILE -out FILE.pem"' : "";
  return new InputError("wrong-kind", `it holds ${label}, not ${wanted}${advice}`);
}

function findBlocks(input: Uint8Array | string): Block[] {
  const block = typeof input === "string" ? undefined : derBlock(input);
  if (block !== undefined) return [block];
  const [, ...parts] = asciiOf(input).split(/-----BEGIN ([A-Z0-9 .#]{1,40})-----/);
  const blocks: Block[] = [];
  for (let at = 0; at < parts.length; at += 2) blocks.push(pemBlock(parts[at] ?? "", parts[at + 1] ?? ""));
  return blocks;
}

/**
 * PEM is ASCII. So dropping all zeros decodes UTF-16 of either order, and the text around the
 * blocks may have any encoding. Line ends may be escaped, as in JSON and in `.env` files.
 */
function asciiOf(input: Uint8Array | string): string {
  const text = typeof input === "string" ? input : new TextDecoder().decode(input);
  return text.replace(/\0|^[\uFEFF\uFFFD]+/g, "").replace(/\\[nr]/g, "\n");
}

function pemBlock(label: string, text: string): Block {
  const end = text.indexOf(`-----END ${label}-----`);
  const headers = /^\s*Proc-Type: *4,ENCRYPTED\s+DEK-Info: *([\w-]+,\w+)/.exec(text);
  const der = end < 0 ? undefined : readBase64(text.slice(headers?.[0].length, end));
  if (der === undefined) {
    throw new InputError(
      "damaged",
      `its block ${label} ${end < 0 ? "has no END line" : "is not base64"}. Copy it again`,
    );
  }
  return { label, der, ...(headers?.[1] !== undefined && { dekInfo: headers[1] }) };
}

/** DER has no label, but the first fields of each structure tell them apart. */
function derBlock(bytes: Uint8Array): Block | undefined {
  try {
    const der = new DerReader(bytes).element(SEQUENCE);
    // Text may begin with "0" too. Only a line end that an editor added may follow DER.
    if (bytes.subarray(der.length).some((byte) => byte > 0x20)) return undefined;
    const label = labelOf(new DerReader(der).enter(SEQUENCE));
    return label === undefined ? undefined : { label, der };
  } catch {
    return undefined;
  }
}

function labelOf(fields: DerReader): string | undefined {
  if (fields.has(OBJECT_ID)) return "PKCS7";
  if (fields.has(SEQUENCE)) {
    fields.contents(SEQUENCE);
    if (fields.has(BIT_STRING)) return "PUBLIC KEY";
    return fields.has(OCTET_STRING) ? "ENCRYPTED PRIVATE KEY" : "CERTIFICATE";
  }
  const version = fields.contents(INTEGER);
  if (version.length > 1) return "RSA PUBLIC KEY"; // it has no version, and begins with the modulus
  if (fields.has(SEQUENCE)) return version[0] === 3 ? "PKCS12" : "PRIVATE KEY";
  if (fields.has(OCTET_STRING)) return "EC PRIVATE KEY";
  return fields.has(INTEGER) ? "RSA PRIVATE KEY" : undefined;
}
