/**
 * Remembers the bytes of a file that this process has written or verified. Whoever changes or
 * replaces the file later cannot make other bytes pass for them.
 */
import { createHash } from "node:crypto";
import type { LedgerFile } from "@sealane/ledger";

/** Each piece of this size has a digest. A reader gets nothing of a piece before all of it fits. */
export const PIECE_BYTES = 256 * 1024;

export class PieceDigests {
  readonly #whole: string[] = [];
  /** The bytes after the last whole piece. */
  #rest = createHash("sha256");
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Takes the next bytes of the file. */
  add(bytes: Uint8Array): void {
    for (let left = bytes; left.length > 0;) {
      const part = left.subarray(0, PIECE_BYTES - (this.#size % PIECE_BYTES));
      this.#rest.update(part);
      this.#size += part.length;
      left = left.subarray(part.length);
      if (this.#size % PIECE_BYTES !== 0) break;
      this.#whole.push(this.#rest.digest("base64"));
      this.#rest = createHash("sha256");
    }
  }

  /** Takes all that is read from the result. The reader must go from the start to the end, once. */
  recording(file: Pick<LedgerFile, "size" | "read">): Pick<LedgerFile, "size" | "read"> {
    return {
      size: file.size,
      read: async (position, length) => {
        if (position !== this.#size) throw new RangeError("a recorded file is read in order");
        const bytes = await file.read(position, length);
        this.add(bytes);
        return bytes;
      },
    };
  }

  /** Whether these are the bytes of the piece with this number. */
  fits(index: number, piece: Uint8Array): boolean {
    const known = this.#whole[index] ?? this.#rest.copy().digest("base64");
    return createHash("sha256").update(piece).digest("base64") === known;
  }
}
