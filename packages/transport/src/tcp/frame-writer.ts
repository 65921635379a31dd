/**
 * Collects the frames of one turn of the event loop, and writes them to the socket at once. Headers
 * and small parts are copied into a slab, one after another. Large parts are not copied: they are
 * written between the pieces of the slab.
 *
 * A small part may be reused as soon as `add` returns. A large part is borrowed until the operating
 * system has taken it.
 */
import type { Writable } from "node:stream";
import type { NodeId } from "@sealane/wire";
import { setU32 } from "@sealane/wire/codec";
import { encodeFrameHeader, FRAME_HEADER_BYTES, type FrameType } from "@sealane/wire/messages";
import { COPY_BYTES_MAX } from "../limits.js";
import { allocate } from "./buffers.js";

/**
 * Has room for several hundred small frames. A connection uses one slab, and more only while the
 * network is slow.
 */
const SLAB_BYTES = 256 * 1024;
/** The first slab of a connection. It is enough for a key exchange. */
const FIRST_SLAB_BYTES = 2 * COPY_BYTES_MAX;
/**
 * With more bytes than this, the writer does not wait for the end of the turn. The kernel can then
 * start to send.
 */
const EAGER_FLUSH_BYTES = 1024 * 1024;
/** How many unused slabs to keep. */
const SPARE_SLABS_MAX = 2;

interface Slab {
  readonly bytes: Uint8Array;
  used: number;
  /** How many writes still refer to it. */
  inFlight: number;
}

export class FrameWriter {
  readonly #socket: Writable;
  readonly #self: NodeId;
  readonly #requestFlush: () => void;
  readonly #headers: (Uint8Array | undefined)[] = [];
  readonly #spare: Slab[] = [];
  #slab: Slab | undefined;
  /** The start of the part of `#slab` that is not in `#chunks` yet. */
  #pieceStart = 0;
  #chunks: Uint8Array[] = [];
  #chunkSlabs: Slab[] = [];
  #queuedBytes = 0;

  /**
   * @param requestFlush - Called when there is something to write at the end of this turn. It may
   * be called several times.
   */
  constructor(socket: Writable, self: NodeId, requestFlush: () => void) {
    this.#socket = socket;
    this.#self = self;
    this.#requestFlush = requestFlush;
  }

  /** Bytes that the operating system has not taken yet. */
  get bufferedBytes(): number {
    return this.#queuedBytes + this.#socket.writableLength;
  }

  add(type: FrameType, parts: readonly Uint8Array[], payloadBytes: number): void {
    this.#copy(this.#header(type, payloadBytes));
    for (const part of parts) {
      if (part.length < COPY_BYTES_MAX) {
        this.#copy(part);
      } else {
        this.#endPiece();
        this.#chunks.push(part);
      }
    }
    this.#queuedBytes += FRAME_HEADER_BYTES + payloadBytes;
    if (this.#queuedBytes >= EAGER_FLUSH_BYTES) this.flush();
    else this.#requestFlush();
  }

  /** Writes what is collected. If the socket is full, its 'drain' event does this later. */
  flush(): void {
    if (!this.#socket.writableNeedDrain) this.flushAll();
  }

  /** Writes what is collected, even if the socket is full. */
  flushAll(): void {
    this.#endPiece();
    if (this.#chunks.length === 0 || !this.#socket.writable) return;
    const chunks = this.#chunks;
    const slabs = this.#chunkSlabs;
    this.#chunks = [];
    this.#chunkSlabs = [];
    this.#queuedBytes = 0;
    // Writes finish in order, so only the last one needs a callback.
    const done = (error?: Error | null): void => this.#release(slabs, error);
    const last = chunks.length - 1;
    if (last > 0) this.#socket.cork();
    for (const [index, chunk] of chunks.entries()) {
      if (index === last) this.#socket.write(chunk, done);
      else this.#socket.write(chunk);
    }
    if (last > 0) this.#socket.uncork();
  }

  /**
   * Returns the header of a frame. It is valid until the next call, because only the size changes.
   */
  #header(type: FrameType, payloadBytes: number): Uint8Array {
    let header = this.#headers[type];
    if (header === undefined) {
      header = encodeFrameHeader(type, this.#self, 0);
      this.#headers[type] = header;
    }
    setU32(header, 0, FRAME_HEADER_BYTES - 4 + payloadBytes);
    return header;
  }

  #copy(bytes: Uint8Array): void {
    let slab = this.#slab;
    if (slab === undefined || slab.used + bytes.length > slab.bytes.length) {
      slab = this.#nextSlab(slab);
      this.#slab = slab;
    }
    slab.bytes.set(bytes, slab.used);
    slab.used += bytes.length;
  }

  /**
   * Replaces a full slab. What is in the small first slab moves to the next one, if nothing refers
   * to it.
   */
  #nextSlab(full: Slab | undefined): Slab {
    if (full === undefined) return { bytes: allocate(FIRST_SLAB_BYTES), used: 0, inFlight: 0 };
    const next = this.#spare.pop() ?? { bytes: allocate(SLAB_BYTES), used: 0, inFlight: 0 };
    if (full.bytes.length === FIRST_SLAB_BYTES && full.inFlight === 0) {
      next.bytes.set(full.bytes.subarray(0, full.used));
      next.used = full.used;
    } else {
      this.#endPiece();
      this.#pieceStart = 0;
    }
    return next;
  }

  #endPiece(): void {
    const slab = this.#slab;
    if (slab === undefined || slab.used === this.#pieceStart) return;
    this.#chunks.push(slab.bytes.subarray(this.#pieceStart, slab.used));
    this.#pieceStart = slab.used;
    if (this.#chunkSlabs.at(-1) !== slab) {
      slab.inFlight++;
      this.#chunkSlabs.push(slab);
    }
  }

  #release(slabs: readonly Slab[], error: Error | null | undefined): void {
    if (error) return; // the connection has ended
    for (const slab of slabs) {
      slab.inFlight--;
      if (slab.inFlight > 0) continue;
      if (slab !== this.#slab) {
        slab.used = 0;
        const isWhole = slab.bytes.length === SLAB_BYTES;
        if (isWhole && this.#spare.length < SPARE_SLABS_MAX) this.#spare.push(slab);
      } else if (slab.used === this.#pieceStart) {
        slab.used = 0; // everything in it has left, so start again
        this.#pieceStart = 0;
      }
    }
  }
}
