/**
 * The header in front of every message on a TCP connection between nodes. Both versions of the
 * protocol use it (docs/spec/channel-v1.md §2).
 *
 *     0   u32  size: how many bytes follow this field
 *     4   u64  type: 0 channel, 1 consensus, 2 forwarded
 *     12  u64  64, the length of the sender's id
 *     20       the sender's id, 64 lower-case hex digits in ASCII
 *     84       payload
 *
 * The sender only claims its id. The channel proves it when it opens the payload.
 */
import { utf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { type NodeId, parseNodeId } from "../base/ids.js";
import { Reader, Writer } from "../codec.js";

export const FRAME_CHANNEL = 0;
export const FRAME_CONSENSUS = 1;
export const FRAME_FORWARDED = 2;
export type FrameType = typeof FRAME_CHANNEL | typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED;

/** The version of the channel protocol decides the layout of the headers inside a frame. */
export interface LayoutOptions {
  /** Default 2. Frames do not contain the version, so the caller must know it. */
  readonly version?: 1 | 2;
}

/** Length of the header. */
export const FRAME_HEADER_BYTES = 84;

const SIZE_BYTES = 4;
const ID_CHARS = 64;
/** The size field of a frame with an empty payload. */
const SIZE_MIN = FRAME_HEADER_BYTES - SIZE_BYTES;

/**
 * Returns the 84 bytes that go in front of a payload.
 * @param payloadBytes - Length of the payload, including any ledger entries in it.
 * @throws {RangeError} when the size of the frame does not fit a u32.
 */
export function encodeFrameHeader(type: FrameType, sender: NodeId, payloadBytes: number): Uint8Array {
  if (payloadBytes < 0) throw new RangeError(`a frame cannot carry ${payloadBytes} bytes`);
  const writer = new Writer(FRAME_HEADER_BYTES).u32(SIZE_MIN + payloadBytes).u64(type);
  return writer.blob64(utf8(sender)).done();
}

/** Where a frame is in the buffer that it was read into. */
export interface FrameHead {
  readonly type: FrameType;
  /** Claimed, not proven. */
  readonly sender: NodeId;
  readonly payloadOffset: number;
  /** The frame is complete when the buffer is filled up to here. */
  readonly frameEnd: number;
}

/**
 * Reads the header of the frame that starts at `offset`. The payload need not be there yet. A frame
 * that is too large is refused as soon as its first four bytes have arrived, so a peer cannot make
 * the caller buffer it.
 * @param end - Where the received bytes end.
 * @param maxBytes - The greatest allowed length of a whole frame, from size field to payload.
 * @returns `undefined` until all 84 bytes have arrived.
 * @throws {WireError} `too-large`; `truncated` when the size leaves no room for a header;
 * `unknown-kind` for an unknown type; `malformed` when the sender's id is not 64 lower-case hex
 * digits. Close the connection then, because nobody knows where the next frame starts.
 */
export function parseFrameHead(
  buffer: Uint8Array,
  offset: number,
  end: number,
  maxBytes: number,
): FrameHead | undefined {
  if (end - offset < SIZE_BYTES) return undefined;
  const reader = new Reader(buffer.subarray(offset, end));
  const size = reader.u32();
  const frameBytes = SIZE_BYTES + size;
  if (frameBytes > maxBytes) {
    throw new WireError("too-large", `a frame has ${frameBytes} bytes, but at most ${maxBytes} are allowed`);
  }
  if (size < SIZE_MIN) throw new WireError("truncated", `a frame of size ${size} has no room for its header`);
  if (end - offset < FRAME_HEADER_BYTES) return undefined;
  const type = reader.u64("frame type");
  if (type !== FRAME_CHANNEL && type !== FRAME_CONSENSUS && type !== FRAME_FORWARDED) {
    throw new WireError("unknown-kind", `unknown frame type ${type}`);
  }
  if (reader.u64("length of the sender's id") !== ID_CHARS) {
    throw new WireError("malformed", `the sender's id in a frame does not have ${ID_CHARS} characters`);
  }
  const sender = parseNodeId(String.fromCharCode(...reader.bytes(ID_CHARS)));
  return { type, sender, payloadOffset: offset + FRAME_HEADER_BYTES, frameEnd: offset + frameBytes };
}
