/** The bytes of a connection, version 1 (docs/spec/connection.md §2 and §3). */
import { concatBytes, equalBytes, utf8, WireError } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";
import { BULK_PROOF_BYTES } from "./bulk.js";

export const VERSION = 1;
/** The largest message: its data and its bulk together. */
export const MESSAGE_BYTES_MAX = 16 * 1024 * 1024;
/** A frame holds at most this much data, and as much bulk. Smaller frames cost more per byte. */
export const PIECE_BYTES = 1024 * 1024;
/**
 * A sender begins no new message while this many bytes wait for the peer's program to read them.
 */
export const WINDOW_BYTES = 8 * 1024 * 1024;
/** Each message counts this much more, so that the window bounds empty messages too. */
const MESSAGE_OVERHEAD_BYTES = 512;
export const CONNECTION_ID_BYTES = 16;

const MAGIC = utf8("sealane/connection");
const OPENINGS = ["greeting", "refusal"] as const;
const KINDS = ["hello", "welcome", "piece", "ack", "ask", "close", "abort"] as const;
const STATUSES = ["accepted", "unknown", "busy"] as const;

/** What comes before the key exchange. Nothing in it is proven. */
export interface Opening {
  readonly kind: (typeof OPENINGS)[number];
  readonly version: number;
  /** The certificate of a greeting, or the reason of a refusal. */
  readonly body: Uint8Array;
}

/** How much the receiver of one direction has received and read. */
export interface Progress {
  /** How many whole messages have arrived. A close counts as one. */
  readonly received: number;
  /** The cost of all messages that the program has taken. */
  readonly taken: number;
}

export interface Hello extends Progress {
  readonly kind: "hello";
  readonly tickMs: number;
  readonly isResumed: boolean;
  readonly id: Uint8Array;
}

export interface Welcome extends Progress {
  readonly kind: "welcome";
  readonly tickMs: number;
  readonly status: (typeof STATUSES)[number];
}

export interface Piece {
  readonly kind: "piece";
  /** The lengths of the whole message. */
  readonly dataBytes: number;
  readonly bulkBytes: number;
  /** Binds the bulk that follows this record. Empty if none follows. */
  readonly proof: Uint8Array;
  readonly data: Uint8Array;
}

/** The plaintext of a record. */
export type Frame =
  Hello | Welcome | Piece | ({ readonly kind: "ack" } & Progress) | { readonly kind: "ask" | "close" | "abort" };

export function costOf(messageBytes: number): number {
  return messageBytes + MESSAGE_OVERHEAD_BYTES;
}

export function encodeOpening(kind: Opening["kind"], body: Uint8Array): Uint8Array {
  return concatBytes(MAGIC, Uint8Array.of(VERSION, OPENINGS.indexOf(kind)), body);
}

/** @returns Undefined if the payload is something else. The body is borrowed. */
export function decodeOpening(payload: Uint8Array): Opening | undefined {
  const [version = 0, index = -1] = payload.subarray(MAGIC.length, MAGIC.length + 2);
  const kind = OPENINGS[index];
  if (kind === undefined || !equalBytes(payload.subarray(0, MAGIC.length), MAGIC)) return undefined;
  return { kind, version, body: payload.subarray(MAGIC.length + 2) };
}

export function encodeFrame(frame: Frame): Uint8Array {
  const capacity = frame.kind === "piece" ? 9 + frame.proof.length + frame.data.length : 64;
  const writer = new Writer(capacity).u8(KINDS.indexOf(frame.kind));
  if (frame.kind === "piece") writer.u32(frame.dataBytes).u32(frame.bulkBytes).bytes(frame.proof).bytes(frame.data);
  if ("received" in frame) writer.u64(frame.received).u64(frame.taken);
  if ("tickMs" in frame) writer.u8(VERSION).u32(frame.tickMs);
  if (frame.kind === "hello") writer.u8(Number(frame.isResumed)).bytes(frame.id);
  if (frame.kind === "welcome") writer.u8(STATUSES.indexOf(frame.status));
  return writer.done();
}

/**
 * @param hasBulk - Whether bytes follow the record. Only a piece may have them.
 * @throws {WireError}
 */
export function decodeFrame(plaintext: Uint8Array, hasBulk: boolean): Frame {
  const reader = new Reader(plaintext);
  const kind = oneOf(KINDS, reader.u8());
  if (hasBulk && kind !== "piece") throw new WireError("trailing", "only a piece has a bulk");
  const frame = readFields(kind, reader, hasBulk);
  reader.done();
  return frame;
}

function readFields(kind: Frame["kind"], reader: Reader, hasBulk: boolean): Frame {
  if (kind === "ask" || kind === "close" || kind === "abort") return { kind };
  if (kind === "piece") {
    const dataBytes = reader.u32();
    const bulkBytes = reader.u32();
    if (dataBytes + bulkBytes > MESSAGE_BYTES_MAX) throw new WireError("too-large", "a message is too large");
    return { kind, dataBytes, bulkBytes, proof: reader.bytes(hasBulk ? BULK_PROOF_BYTES : 0), data: reader.rest() };
  }
  const progress = { received: reader.u64(), taken: reader.u64() };
  if (kind === "ack") return { kind, ...progress };
  // The greeting has the version too, but anyone on the path can change that one.
  if (reader.u8() !== VERSION) throw new WireError("unknown-kind", "the version differs from that of the greeting");
  const tickMs = reader.u32();
  if (kind === "welcome") return { kind, ...progress, tickMs, status: oneOf(STATUSES, reader.u8()) };
  return { kind, ...progress, tickMs, isResumed: reader.flag(), id: reader.bytes(CONNECTION_ID_BYTES) };
}

function oneOf<T>(values: readonly T[], index: number): T {
  const value = values[index];
  if (value === undefined) throw new WireError("unknown-kind", `a frame has the unknown value ${index}`);
  return value;
}
