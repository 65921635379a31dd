/** Puts the right bytes of a chunk on the disk. A crash at any step leaves no byte worse. */
import { join } from "node:path";
import { type Disk, ledgerFile, writeAtomically } from "@sealane/ledger/files";
import { equalBytes, errorCode } from "@sealane/wire";
import { getU32 } from "@sealane/wire/codec";
import type { Content } from "../past/own-chunks.js";

export const HEADER_BYTES = 8;
/** The system must read a page before it can change a part of it, which a bad sector prevents. */
const PAGE_BYTES = 4_096;

/** The offsets in a file between which it differs from what it should have. */
export interface Difference {
  readonly start: number;
  readonly end: number;
}

/** @returns undefined if the file begins with these parts. */
export function differenceOf(parts: readonly Uint8Array[], { bytes, isReadable }: Content): Difference | undefined {
  let [start, end, offset] = [Number.POSITIVE_INFINITY, 0, 0];
  for (const part of parts) {
    const isInPlace = part.buffer === bytes.buffer && part.byteOffset === bytes.byteOffset + offset;
    if (!isInPlace && !equalBytes(part, bytes.subarray(offset, offset + part.length)))
      [start, end] = [Math.min(start, offset), offset + part.length];
    offset += part.length;
  }
  // A bad sector may lie where the file has zeros anyway.
  if (end === 0) return isReadable || offset < bytes.length ? undefined : { start: 0, end: offset };
  return { start, end };
}

/**
 * The header for a chunk of which only the first `bytes` are known. A node may finish that chunk at
 * any moment, so a header stays if it points to a table.
 */
export async function headerFor(disk: Disk, path: string, { bytes }: Content, known: number): Promise<Uint8Array> {
  const header = bytes.subarray(0, HEADER_BYTES);
  const offset = header.length < HEADER_BYTES || getU32(header, 4) > 0 ? 0 : getU32(header, 0);
  if (offset < known) return new Uint8Array(HEADER_BYTES);
  const position = await (await ledgerFile(disk, path, "")).read(offset, 4).catch((error: unknown) => {
    if (errorCode(error) !== "EIO") throw error;
    return new Uint8Array(); // A table in a bad sector is of no use.
  });
  return position.length === 4 && getU32(position, 0) === HEADER_BYTES ? header : new Uint8Array(HEADER_BYTES);
}

/** Replaces or makes a whole file. */
export function writeWhole(disk: Disk, folder: string, name: string, draft: string, parts: readonly Uint8Array[]) {
  return writeAtomically(join(folder, name), imageOf(parts), { disk, draft: join(folder, draft) });
}

/**
 * Writes into a file that a node may append to or rename. A committed entry never changes, so this
 * cannot undo a write of that node.
 */
export async function writeInPlace(disk: Disk, path: string, parts: readonly Uint8Array[], { start, end }: Difference) {
  const from = start - (start % PAGE_BYTES);
  const file = await disk.open(path, "write");
  try {
    await file.write([imageOf(parts).subarray(from, Math.ceil(end / PAGE_BYTES) * PAGE_BYTES)], from);
    await file.sync();
  } finally {
    await file.close();
  }
}

export function sizeOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((size, { length }) => size + length, 0);
}

/** A chunk has too many entries for the arguments of one call. */
function imageOf(parts: readonly Uint8Array[]): Uint8Array {
  const image = new Uint8Array(sizeOf(parts));
  let offset = 0;
  for (const part of parts) {
    image.set(part, offset);
    offset += part.length;
  }
  return image;
}
