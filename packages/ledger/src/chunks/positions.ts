/**
 * The offset of each entry in one chunk. The chunk file ends with this table: one little-endian u32
 * per entry (docs/spec/ledger.md §1.2).
 */
import { equalBytes } from "@sealane/wire";
import { assert } from "../errors.js";
import { CHUNK_HEADER_BYTES, POSITION_BYTES } from "../limits.js";
import type { LedgerFile } from "./ledger-source.js";

/** The first bytes of a chunk file. The offset is 0 in an open chunk. */
export function encodeHeader(tableOffset: number): Uint8Array {
  const bytes = new Uint8Array(CHUNK_HEADER_BYTES);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(tableOffset), true);
  return bytes;
}

export class Positions {
  readonly #offsets: number[] = [];

  get count(): number {
    return this.#offsets.length;
  }

  push(offset: number): void {
    this.#offsets.push(offset);
  }

  at(index: number): number {
    const offset = this.#offsets[index];
    assert(offset !== undefined, "the entry is in this chunk");
    return offset;
  }

  truncate(count: number): void {
    assert(count <= this.count, "a chunk is cut at one of its entries");
    this.#offsets.length = count;
  }

  /** Encodes the offsets of `count` entries from `index` on. Default: all. */
  encode(index = 0, count = this.count): Uint8Array {
    const bytes = new Uint8Array(count * POSITION_BYTES);
    const data = new DataView(bytes.buffer);
    for (let entry = 0; entry < count; entry++) data.setUint32(entry * POSITION_BYTES, this.at(index + entry), true);
    return bytes;
  }

  /** Whether the file has exactly this table from `offset` to its end. */
  async isTableOf(file: LedgerFile, offset: number): Promise<boolean> {
    const table = this.encode();
    return (
      this.count > 0 && offset + table.length === file.size && equalBytes(await file.read(offset, table.length), table)
    );
  }

  /**
   * Whether the file has only this table from `end` on, or a part of it. A crash leaves that if it
   * comes before the header that points to the table. Sectors that it has lost read as zeros.
   */
  async isRemnantIn(file: LedgerFile, end: number): Promise<boolean> {
    const table = this.encode();
    const length = file.size - end;
    if (length > table.length) return false;
    return (await file.read(end, length)).every((byte, index) => byte === 0 || byte === table[index]);
  }

  static decode(bytes: Uint8Array): Positions {
    const positions = new Positions();
    const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let offset = 0; offset < bytes.length; offset += POSITION_BYTES) positions.push(data.getUint32(offset, true));
    return positions;
  }
}
