/** The Ed25519 keys of logs and witnesses, and their texts (docs/spec/witnesses.md §2). */
import { ed25519 } from "@noble/curves/ed25519.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { base64, concatBytes, fromBase64, hex, utf8 } from "@sealane/wire";
import { WitnessError } from "./errors.js";

export type KeyRole = "log" | "witness";

export const KEY_ID_BYTES = 4;
const KEY_BYTES = 32;
const SIGNATURE_BYTES = 64;
const NAME_BYTES_MAX = 255;
const TYPES = { log: 0x01, witness: 0x04 } as const;
const PRIVATE = "PRIVATE+KEY+";

/** A public key. */
export interface NoteKey {
  readonly role: KeyRole;
  /** The name of a log's key is the origin of the log. */
  readonly name: string;
  /** 4 bytes. It only helps to find the key, and proves nothing. */
  readonly id: Uint8Array;
  readonly publicKey: Uint8Array;
}

export interface NoteSigner {
  readonly key: NoteKey;
  /** 32 secret bytes. */
  readonly seed: Uint8Array;
}

/**
 * @param seed - 32 random bytes.
 * @throws {WitnessError} `bad-key` for an invalid name.
 */
export function createSigner(role: KeyRole, name: string, seed: Uint8Array): NoteSigner {
  return { key: keyOf(role, name, ed25519.getPublicKey(seed)), seed };
}

/** The text that others need to check the key's signatures: `name+id+key`. */
export function formatKey(key: NoteKey): string {
  return keyText(key, key.publicKey);
}

/** @throws {WitnessError} `bad-key`. The message never quotes the text. */
export function parseKey(role: KeyRole, text: string): NoteKey {
  if (text.startsWith(PRIVATE)) throw new WitnessError("bad-key", "this is a private key. Give the public one");
  const { name, id, bytes } = readKeyText(role, text);
  return withId(keyOf(role, name, bytes), id);
}

/** Whether this is a public key of another algorithm, such as ML-DSA with the type `0x06`. */
export function isUnsupportedKey(text: string): boolean {
  const [, name = "", digits = ""] = /^([^+]+)\+[0-9a-f]{8}\+([A-Za-z0-9+/]{4,}={0,2})$/.exec(text) ?? [];
  if (!isKeyName(name) || digits.length % 4 !== 0) return false;
  const [type] = fromBase64(digits.slice(0, 4));
  return type !== TYPES.log && type !== TYPES.witness;
}

/** The secret text of a signer, in the form of Go's package `sumdb/note`. */
export function formatSigner({ key, seed }: NoteSigner): string {
  return `${PRIVATE}${keyText(key, seed)}`;
}

/** @throws {WitnessError} `bad-key`. The message never quotes the text. */
export function parseSigner(role: KeyRole, text: string): NoteSigner {
  if (!text.startsWith(PRIVATE)) throw new WitnessError("bad-key", "this is not a private key");
  const { name, id, bytes } = readKeyText(role, text.slice(PRIVATE.length));
  const signer = createSigner(role, name, bytes);
  withId(signer.key, id);
  return signer;
}

export function sign({ seed }: NoteSigner, message: string): Uint8Array {
  return ed25519.sign(utf8(message), seed);
}

export function isSignedBy({ publicKey }: NoteKey, message: string, signature: Uint8Array): boolean {
  // The rules of RFC 8032 refuse second encodings of a point, which the library's default allows.
  return signature.length === SIGNATURE_BYTES && ed25519.verify(signature, utf8(message), publicKey, { zip215: false });
}

export function isKeyName(name: string): boolean {
  return /^[^\s+\p{Cc}\p{Cs}]+$/u.test(name);
}

function keyOf(role: KeyRole, name: string, publicKey: Uint8Array): NoteKey {
  if (!isKeyName(name) || utf8(name).length > NAME_BYTES_MAX)
    throw new WitnessError("bad-key", `a name has 1 to ${NAME_BYTES_MAX} bytes, and neither spaces nor "+"`);
  const id = sha256(concatBytes(utf8(`${name}\n`), Uint8Array.of(TYPES[role]), publicKey)).slice(0, KEY_ID_BYTES);
  return { role, name, id, publicKey };
}

function withId(key: NoteKey, id: string): NoteKey {
  if (hex(key.id) !== id) throw new WitnessError("bad-key", "the key does not fit its name and id. Copy it again");
  return key;
}

function keyText({ role, name, id }: NoteKey, bytes: Uint8Array): string {
  return `${name}+${hex(id)}+${base64(concatBytes(Uint8Array.of(TYPES[role]), bytes))}`;
}

function readKeyText(role: KeyRole, text: string): { name: string; id: string; bytes: Uint8Array } {
  const [, name, id, digits] = /^([^+]+)\+([0-9a-f]{8})\+((?:[A-Za-z0-9+/]{4})+)/.exec(text) ?? [];
  if (name === undefined || id === undefined || digits === undefined)
    throw new WitnessError("bad-key", "a key has the form NAME+ID+BASE64");
  const bytes = fromBase64(digits);
  if (bytes[0] !== TYPES[role] || bytes.length !== 1 + KEY_BYTES || text !== `${name}+${id}+${digits}`)
    throw new WitnessError("bad-key", `this is not the Ed25519 key of a ${role}`);
  return { name, id, bytes: bytes.slice(1) };
}
