/**
 * Like `parseFrameHead` of `@sealane/wire`, but remembers the last header. On one connection
 * usually only the size changes from frame to frame, and comparing 80 bytes is much faster than
 * reading the sender's id again. Headers that differ, and sizes that may be refused, go to
 * `parseFrameHead`.
 */

import { getU32 } from "@sealane/wire/codec";
import { FRAME_HEADER_BYTES, type FrameHead, parseFrameHead } from "@sealane/wire/messages";

/** The length of the size field. Type and sender follow it. */
const SIZE_BYTES = 4;

export class HeadParser {
  readonly #last = new Uint8Array(FRAME_HEADER_BYTES);
  #known: Pick<FrameHead, "type" | "sender"> | undefined;

  /** Arguments, result and errors are those of `parseFrameHead`. */
  parse(buffer: Uint8Array, offset: number, end: number, maxBytes: number): FrameHead | undefined {
    const known = this.#known;
    if (known !== undefined && end - offset >= FRAME_HEADER_BYTES && this.#matches(buffer, offset)) {
      const frameBytes = SIZE_BYTES + getU32(buffer, offset);
      if (frameBytes >= FRAME_HEADER_BYTES && frameBytes <= maxBytes) {
        const { type, sender } = known;
        return { type, sender, payloadOffset: offset + FRAME_HEADER_BYTES, frameEnd: offset + frameBytes };
      }
    }
    const head = parseFrameHead(buffer, offset, end, maxBytes);
    if (head !== undefined) {
      this.#known = head;
      this.#last.set(buffer.subarray(offset, offset + FRAME_HEADER_BYTES));
    }
    return head;
  }

  #matches(buffer: Uint8Array, offset: number): boolean {
    const last = this.#last;
    for (let index = SIZE_BYTES; index < FRAME_HEADER_BYTES; index++) {
      if (buffer[offset + index] !== last[index]) return false;
    }
    return true;
  }
}
