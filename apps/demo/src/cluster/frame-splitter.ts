import { concatBytes } from "@sealane/wire";

const FRAME_SIZE_BYTES = 4;

/**
 * Cuts a byte stream into frames: a u32 with the size, then so many bytes (docs/spec/channel-v1.md
 * §2). Holds at most one incomplete frame. After a size above `frameBytesMax` it no longer knows
 * where a frame ends, and returns all bytes as they are.
 */
export class FrameSplitter {
  readonly #frameBytesMax: number;
  #held: Uint8Array = new Uint8Array(0);
  #lost = false;

  constructor(frameBytesMax: number) {
    this.#frameBytesMax = frameBytesMax;
  }

  /** @returns complete frames with their size field. Copy them before you write into them. */
  push(chunk: Uint8Array): Uint8Array[] {
    if (this.#lost) return [chunk];
    const bytes = this.#held.length === 0 ? chunk : concatBytes(this.#held, chunk);
    const frames: Uint8Array[] = [];
    let offset = 0;
    while (bytes.length - offset >= FRAME_SIZE_BYTES) {
      const size = new DataView(bytes.buffer, bytes.byteOffset + offset, FRAME_SIZE_BYTES).getUint32(0, true);
      if (size > this.#frameBytesMax) {
        this.#lost = true;
        this.#held = new Uint8Array(0);
        frames.push(bytes.subarray(offset));
        return frames;
      }
      const end = offset + FRAME_SIZE_BYTES + size;
      if (end > bytes.length) break;
      frames.push(bytes.subarray(offset, end));
      offset = end;
    }
    this.#held = bytes.slice(offset);
    return frames;
  }
}
