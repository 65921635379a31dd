/**
 * Reads the first 8 bytes of an entry: `u8 version = 1 | u8 flags | u48 size of the rest`
 * (docs/spec/ledger.md §2).
 */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "../errors.js";
import {
  DIGEST_BYTES,
  ENTRY_BYTES_MAX,
  ENTRY_BYTES_MIN,
  ENTRY_HEADER_BYTES,
  FLAGS_KNOWN,
  FLAGS_OFFSET,
  SIZE_OFFSET,
} from "../limits.js";

const VERSION = 1;

export interface EntryHeader {
  readonly flags: number;
  /** The length of the whole entry, with this header. */
  readonly bytes: number;
}

/**
 * Reads the header of the entry at `offset`. Does not check that the rest of the entry is there.
 * @param bytesMax - A longer entry is `too-large`.
 * @throws {LedgerError} `truncated` if fewer than 8 bytes are left or the size is too small for any
 * entry; `bad-version`, `bad-flags`, `too-large`.
 */
export function parseEntryHeader(bytes: Uint8Array, offset = 0, bytesMax = ENTRY_BYTES_MAX): EntryHeader {
  if (bytes.length - offset < ENTRY_HEADER_BYTES) throw new LedgerError("truncated", "the entry header is cut short");
  // Every entry passes here. Reading single bytes is faster than creating a DataView.
  const version = byteAt(bytes, offset);
  if (version !== VERSION)
    throw new LedgerError("bad-version", `entry version ${version} is not supported, only ${VERSION}`);
  const flags = byteAt(bytes, offset + FLAGS_OFFSET);
  if ((flags & ~FLAGS_KNOWN) !== 0) throw new LedgerError("bad-flags", `unknown entry flags ${flags}`);
  let size = 0;
  for (let index = ENTRY_HEADER_BYTES - 1; index >= SIZE_OFFSET; index--)
    size = size * 256 + byteAt(bytes, offset + index);
  const total = size + ENTRY_HEADER_BYTES;
  if (total > bytesMax)
    throw new LedgerError("too-large", `the entry has ${total} bytes, but at most ${bytesMax} are allowed`);
  if (total < ENTRY_BYTES_MIN)
    throw new LedgerError("truncated", `the entry has ${total} bytes, but at least ${ENTRY_BYTES_MIN} are needed`);
  return { flags, bytes: total };
}

/** `offset` is within bounds; `?? 0` only satisfies the type checker. */
function byteAt(bytes: Uint8Array, offset: number): number {
  return bytes[offset] ?? 0;
}

/**
 * Splits consecutive entries by their headers. Does not check what is inside.
 * @returns Each entry shares the memory of `bytes`.
 * @throws {LedgerError} The errors of `parseEntryHeader`, and `truncated` if the last entry is cut
 * short.
 */
export function splitEntries(bytes: Uint8Array): Uint8Array[] {
  const entries: Uint8Array[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const header = parseEntryHeader(bytes, offset);
    if (header.bytes > bytes.length - offset) throw new LedgerError("truncated", "the last entry is cut short");
    entries.push(bytes.subarray(offset, offset + header.bytes));
    offset += header.bytes;
  }
  return entries;
}

/**
 * Binds entries to the replication message that announces them (docs/spec/channel.md §5). The
 * result is SHA-256 over the concatenated write set digests, or 32 zero bytes without entries.
 * @param digests - The write set digests in order, 32 bytes each. They may be concatenated already.
 */
export function entriesDigest(suite: CryptoSuite, digests: readonly Uint8Array[]): Uint8Array {
  return digests.every(({ length }) => length === 0) ? new Uint8Array(DIGEST_BYTES) : suite.sha256(...digests);
}
