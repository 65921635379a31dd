/** Finds the keys and certificates in what a person supplies: PEM, DER, or either in base64. */
import { BIT_STRING, DerReader, INTEGER, OBJECT_ID, OCTET_STRING, SEQUENCE } from "../certificates/der-reader.js";
import { BLOCKS_BYTES_MAX, type Block, decodeAscii, readBase64, readPem } from "./armor.js";
import { InputError } from "./errors.js";

/**
 * @returns The blocks in their order, or none if the input has no known form.
 * @throws {InputError} `too-large`, `damaged`.
 */
export function readBlocks(input: Uint8Array | string): Block[] {
  const blocks = findBlocks(input);
  // Kubernetes and many stores of secrets show a file in base64.
  return blocks.length > 0 ? blocks : findBlocks(readBase64(decodeAscii(input)) ?? "");
}

/** Whether a text that should be a name or a path holds a key or a token. Never print it. */
export function looksLikeKey(text: string): boolean {
  if (/-----BEGIN |PRIVATE KEY-----|"(d|key)"\s*:\s*"[\w-]{40}/.test(text)) return true;
  // These are a JSON Web Token, also as the value of its header, and a member's pass.
  if (/^\s*(Bearer +)?eyJ[\w-]+\.eyJ|^\s*[0-9a-f]{64}\.\d+\.[0-9a-f]{128}/.test(text)) return true;
  // In base64, "LS0tLS1CRUdJT" is "-----BEGIN". A key in DER begins with a sequence and a version.
  if (text.includes("LS0tLS1CRUdJT") || /\bM([A-H].CAQ[AE]|IG.AgE[AB]|II...IBA)[\w+/\s]{40}/.test(text)) return true;
  try {
    return readBlocks(text).length > 0;
  } catch {
    return true; // it is base64 of a damaged key, or too long for a name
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
  const block = typeof input === "string" || input.length > BLOCKS_BYTES_MAX ? undefined : derBlock(input);
  return block === undefined ? readPem(input) : [block];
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
