/** Signed notes: a text, an empty line, and lines with signatures (docs/spec/witnesses.md §2). */
import { base64, concatBytes, equalBytes } from "@sealane/wire";
import { WitnessError } from "./errors.js";
import { readBytes } from "./fields.js";
import { isKeyName, isSignedBy, KEY_ID_BYTES, type NoteKey } from "./keys.js";

/** This leaves room for 16 post-quantum signatures of witnesses that we do not know. */
export const NOTE_BYTES_MAX = 128 * 1024;
const SIGNATURES_MAX = 100;

export interface Note {
  /** With its last newline. */
  readonly text: string;
  /** Nobody has verified them yet. */
  readonly signatures: readonly { readonly name: string; readonly id: Uint8Array; readonly bytes: Uint8Array }[];
}

/** @throws {WitnessError} `malformed`. */
export function parseNote(note: string): Note {
  const end = note.lastIndexOf("\n\n");
  // The format forbids the control characters of ASCII, except for the newline.
  if (note.length > NOTE_BYTES_MAX || end < 0 || !note.endsWith("\n") || /[^\n -\u{10ffff}]|\p{Cs}/u.test(note))
    throw new WitnessError("malformed", "the checkpoint is not a signed note");
  // Anybody can repeat a line, and each would cost a verification.
  const lines = new Set(note.slice(end + 2, -1).split("\n"));
  if (lines.size > SIGNATURES_MAX)
    throw new WitnessError("malformed", `a note has at most ${SIGNATURES_MAX} signatures`);
  const signatures = [...lines].map((line) => {
    const [, name = "", digits = ""] = /^\u2014 ([^ ]+) ([^ ]+)$/.exec(line) ?? [];
    const bytes = readBytes(digits, "a signature");
    if (!isKeyName(name) || bytes.length <= KEY_ID_BYTES)
      throw new WitnessError("malformed", "a line at the end of the note is not a signature");
    return { name, id: bytes.subarray(0, KEY_ID_BYTES), bytes: bytes.subarray(KEY_ID_BYTES) };
  });
  return { text: note.slice(0, end + 1), signatures };
}

export function signatureLine({ name, id }: NoteKey, signature: Uint8Array): string {
  return `— ${name} ${base64(concatBytes(id, signature))}\n`;
}

/** The signatures that claim to be from this key. */
export function signaturesOf({ signatures }: Note, key: NoteKey): Uint8Array[] {
  return signatures.filter(({ name, id }) => name === key.name && equalBytes(id, key.id)).map(({ bytes }) => bytes);
}

/**
 * Checks the signatures of logs, and skips those of unknown keys.
 * @returns the lines that it has verified, at least one.
 * @throws {WitnessError} `bad-signature`.
 */
export function verifyNote(note: Note, keys: readonly NoteKey[]): string {
  let lines = "";
  for (const key of keys) {
    for (const signature of signaturesOf(note, key)) {
      if (!isSignedBy(key, note.text, signature))
        throw new WitnessError("bad-signature", `the signature of ${key.name} is wrong`);
      lines += signatureLine(key, signature);
    }
  }
  if (lines === "") throw new WitnessError("bad-signature", "the key of the log has not signed the checkpoint");
  return lines;
}
