/**
 * Cuts a stream of bytes into frames, if possible without copying them. There are two readers, for
 * the two ways in which Node delivers bytes:
 *
 * - `SegmentReader` owns the memory and tells the kernel where to write the next bytes. It moves a
 *   frame only if it would not fit into the rest of the segment.
 * - `ChunkReader` gets chunks that Node has allocated. It copies only frames that are spread over
 *   several chunks.
 *
 * Their memory grows with the bytes that have arrived, not with the size that a frame claims.
 */
import { FRAME_HEADER_BYTES, type FrameHead } from "@sealane/wire/messages";
import { HeadParser } from "./head-parser.js";

export interface FrameSink {
  /**
   * The largest allowed frame. The reader asks again for each frame, because the frame before may
   * have changed it.
   */
  readonly frameBytesMax: number;
  /** The payload is borrowed until this returns. @returns false to stop reading. */
  handleFrame(head: FrameHead, payload: Uint8Array): boolean;
}

/** Has room for several frames of 256 KiB, the size with the best throughput. */
export const SEGMENT_BYTES = 1024 * 1024;
/**
 * The first segment of a connection. It is enough for a key exchange, and many connections carry no
 * more.
 */
export const FIRST_SEGMENT_BYTES = 64 * 1024;
/** A frame up to this size gets its memory at once, a larger one as its bytes arrive. */
const ASSEMBLY_STEP_BYTES = 1024 * 1024;

/** Call `nextBuffer`, write bytes into it, then call `received` with the number of these bytes. */
export class SegmentReader {
  readonly #sink: FrameSink;
  readonly #heads = new HeadParser();
  readonly #allocate: (bytes: number) => Uint8Array;
  readonly #fullSegmentBytes: number;
  #segment: Uint8Array;
  /** The size of the next segment. It grows once, when a read has filled the first one. */
  #segmentBytes = FIRST_SEGMENT_BYTES;
  // Invariant: 0 <= #start <= #end <= #segment.length. The bytes between them are the beginning of
  // one frame.
  #start = 0;
  #end = 0;
  /** The length of that frame, or of its header if the frame's length is not known yet. */
  #needed = FRAME_HEADER_BYTES;
  #stopped = false;

  /** @param fullSegmentBytes - It should have room for several of the usual frames. */
  constructor(
    sink: FrameSink,
    allocate: (bytes: number) => Uint8Array = (bytes) => new Uint8Array(bytes),
    fullSegmentBytes = SEGMENT_BYTES,
  ) {
    this.#fullSegmentBytes = fullSegmentBytes;
    this.#sink = sink;
    this.#allocate = allocate;
    this.#segment = allocate(FIRST_SEGMENT_BYTES);
  }

  /** Where the next bytes go. Never empty. */
  nextBuffer(): Uint8Array {
    if (this.#start === this.#end || this.#stopped) {
      this.#start = 0;
      this.#end = 0;
      const { length } = this.#segment;
      // Replaces the first segment if it was too small, and one that was enlarged for a huge frame.
      if (length < this.#segmentBytes || length > this.#fullSegmentBytes)
        this.#segment = this.#allocate(this.#segmentBytes);
    } else if (this.#start + this.#needed > this.#segment.length) {
      this.#makeRoom();
    }
    return this.#segment.subarray(this.#end);
  }

  /**
   * Delivers the frames that are complete after `bytes` more bytes.
   * @throws {WireError} for a refused header. Nothing more can be read then.
   */
  received(bytes: number): void {
    this.#end += bytes;
    if (this.#end === this.#segment.length) this.#segmentBytes = this.#fullSegmentBytes;
    while (this.#end > this.#start && !this.#stopped) {
      const head = this.#heads.parse(this.#segment, this.#start, this.#end, this.#sink.frameBytesMax);
      if (head === undefined || head.frameEnd > this.#end) {
        this.#needed = head === undefined ? FRAME_HEADER_BYTES : head.frameEnd - this.#start;
        return;
      }
      this.#start = head.frameEnd;
      this.#stopped = !this.#sink.handleFrame(head, this.#segment.subarray(head.payloadOffset, head.frameEnd));
    }
  }

  /**
   * Moves the incomplete frame to the front. If the frame does not fit into this segment and
   * already fills more than half of it, a larger segment replaces this one.
   */
  #makeRoom(): void {
    const have = this.#end - this.#start;
    if (this.#needed <= this.#segment.length || have <= this.#segment.length / 2) {
      this.#segment.copyWithin(0, this.#start, this.#end);
    } else {
      const larger = this.#allocate(Math.min(this.#needed, 2 * this.#segment.length));
      larger.set(this.#segment.subarray(this.#start, this.#end));
      this.#segment = larger;
    }
    this.#start = 0;
    this.#end = have;
  }
}

/** Borrows each chunk only during `push`. */
export class ChunkReader {
  readonly #sink: FrameSink;
  readonly #heads = new HeadParser();
  readonly #allocate: (bytes: number) => Uint8Array;
  /** Its first `#have` bytes are the beginning of a frame that continues in the next chunk. */
  #assembly: Uint8Array = new Uint8Array(0);
  #have = 0;
  /** The length of the frame in `#assembly`, or of its header if the length is not known yet. */
  #needed = FRAME_HEADER_BYTES;
  #stopped = false;

  constructor(sink: FrameSink, allocate: (bytes: number) => Uint8Array = (bytes) => new Uint8Array(bytes)) {
    this.#sink = sink;
    this.#allocate = allocate;
  }

  /**
   * Delivers the frames that are complete after this chunk.
   * @throws {WireError} for a refused header. Nothing more can be read then.
   */
  push(chunk: Uint8Array): void {
    if (this.#stopped) return;
    let at = this.#have > 0 ? this.#complete(chunk) : 0;
    while (at < chunk.length && !this.#stopped) {
      const head = this.#heads.parse(chunk, at, chunk.length, this.#sink.frameBytesMax);
      if (head === undefined || head.frameEnd > chunk.length) {
        this.#needed = head === undefined ? FRAME_HEADER_BYTES : head.frameEnd - at;
        this.#append(chunk.subarray(at));
        return;
      }
      at = head.frameEnd;
      this.#stopped = !this.#sink.handleFrame(head, chunk.subarray(head.payloadOffset, head.frameEnd));
    }
  }

  /** Continues the frame in `#assembly`. @returns how many bytes of the chunk were used. */
  #complete(chunk: Uint8Array): number {
    let at = 0;
    while (at < chunk.length) {
      const taken = chunk.subarray(at, at + this.#needed - this.#have);
      this.#append(taken);
      at += taken.length;
      const head = this.#heads.parse(this.#assembly, 0, this.#have, this.#sink.frameBytesMax);
      if (head === undefined) continue;
      this.#needed = head.frameEnd;
      if (this.#have < head.frameEnd) continue;
      this.#have = 0;
      this.#needed = FRAME_HEADER_BYTES;
      this.#stopped = !this.#sink.handleFrame(head, this.#assembly.subarray(head.payloadOffset, head.frameEnd));
      // Frees the memory of a huge frame.
      if (this.#assembly.length > ASSEMBLY_STEP_BYTES) this.#assembly = new Uint8Array(0);
      break;
    }
    return at;
  }

  #append(bytes: Uint8Array): void {
    const have = this.#have + bytes.length;
    if (have > this.#assembly.length) {
      const atOnce = Math.min(this.#needed, ASSEMBLY_STEP_BYTES);
      const larger = this.#allocate(Math.max(have, atOnce, Math.min(this.#needed, 2 * this.#assembly.length)));
      larger.set(this.#assembly.subarray(0, this.#have));
      this.#assembly = larger;
    }
    this.#assembly.set(bytes, this.#have);
    this.#have = have;
  }
}
