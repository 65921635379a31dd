/** Checkpoints, and the cosignatures of witnesses under them (docs/spec/witnesses.md §3). */
import { base64, concatBytes } from "@sealane/wire";
import { WitnessError } from "./errors.js";
import { readHash, readNumber } from "./fields.js";
import { isSignedBy, type NoteKey, type NoteSigner, sign } from "./keys.js";
import { parseNote, signatureLine, signaturesOf, verifyNote } from "./note.js";

const TIME_BYTES = 8;
/** The last second that a `Date` can hold. */
const SECONDS_MAX = 8_640_000_000_000;

/** The state of a log. */
export interface LogCheckpoint {
  /** The name of the log. */
  readonly origin: string;
  /** The log has the ledger's leaves 0 to `size` − 1. */
  readonly size: number;
  readonly root: Uint8Array;
}

export interface SignedCheckpoint extends LogCheckpoint {
  /** The note with only those signatures of the log that were verified. */
  readonly note: string;
}

export interface Cosignature {
  readonly key: NoteKey;
  /** When the witness signed, by its own clock, in seconds since 1970. */
  readonly time: number;
  /** The line in a note. */
  readonly line: string;
}

/** @returns a note. Its origin is the name of the key. */
export function signCheckpoint(signer: NoteSigner, { size, root }: Omit<LogCheckpoint, "origin">): string {
  const text = `${signer.key.name}\n${size}\n${base64(root)}\n`;
  return `${text}\n${signatureLine(signer.key, sign(signer, text))}`;
}

/**
 * Reads a checkpoint that one of these logs has signed.
 * @throws {WitnessError} `malformed`, `unknown-log`, `bad-signature`.
 */
export function openCheckpoint(note: string, logs: readonly NoteKey[]): SignedCheckpoint {
  const checkpoint = parseCheckpoint(note);
  const keys = logs.filter(({ name }) => name === checkpoint.origin);
  if (keys.length === 0) throw new WitnessError("unknown-log", "the checkpoint is from an unknown log");
  const parsed = parseNote(note);
  return { ...checkpoint, note: `${parsed.text}\n${verifyNote(parsed, keys)}` };
}

/** Verifies nothing. @throws {WitnessError} `malformed`. */
export function parseCheckpoint(note: string): LogCheckpoint {
  const lines = parseNote(note).text.slice(0, -1).split("\n");
  const [origin = "", size, root] = lines; // Other logs may add lines.
  if (lines.includes("")) throw new WitnessError("malformed", "the checkpoint has an empty line");
  return { origin, size: readNumber(size, "the size of the checkpoint"), root: readHash(root, "the root") };
}

/** @returns the line that a witness adds to the note. */
export function cosign(signer: NoteSigner, note: string, time: number): string {
  if (!Number.isInteger(time) || time < 1 || time > SECONDS_MAX) throw new RangeError(`${time} is not a time`);
  const stamp = new Uint8Array(TIME_BYTES);
  new DataView(stamp.buffer).setBigUint64(0, BigInt(time));
  return signatureLine(signer.key, concatBytes(stamp, sign(signer, cosignedText(parseNote(note).text, time))));
}

/**
 * Checks the cosignatures of these witnesses, and skips all others.
 * @returns the newest one of each witness that has signed.
 * @throws {WitnessError} `malformed`, `bad-signature`.
 */
export function verifyCosignatures(note: string, witnesses: readonly NoteKey[]): Cosignature[] {
  const parsed = parseNote(note);
  return witnesses.flatMap((key) => {
    const all = signaturesOf(parsed, key).map((bytes) => {
      const time = bytes.length > TIME_BYTES ? Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0)) : 0;
      if (time < 1 || time > SECONDS_MAX || !isSignedBy(key, cosignedText(parsed.text, time), bytes.slice(TIME_BYTES)))
        throw new WitnessError("bad-signature", `the cosignature of ${key.name} is wrong`);
      return { key, time, line: signatureLine(key, bytes) };
    });
    return all.sort((a, b) => b.time - a.time).slice(0, 1);
  });
}

function cosignedText(text: string, time: number): string {
  return `cosignature/v1\ntime ${time}\n${text}`;
}
