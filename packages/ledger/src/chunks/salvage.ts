/**
 * Takes what it can from a copy of a chunk, in which any byte may be damaged or unreadable
 * (docs/spec/ledger.md §1.9). It trusts no header and no table, and checks nothing.
 */
import { errorCode } from "@sealane/wire";
import { parseEntryHeader } from "../entry/entry-header.js";
import { CHUNK_HEADER_BYTES, ENTRY_BYTES_MIN, IV_OFFSET, PUBLIC_OFFSET } from "../limits.js";
import { copyNamed } from "../names.js";
import { SECTOR_BYTES, seqnoIn, unlessMalformed } from "./damage-signs.js";
import type { LedgerFile } from "./ledger-source.js";

/**
 * A public value may be full of false frames. Together they get this many times the file's size.
 */
const OVERLAP_MAX = 4;
/** These failures pass, and say nothing about the file. */
const PASSING = ["ENOENT", "EMFILE", "ENFILE", "ENOMEM"];

/** A place that may have copies of entries. */
export interface EntrySource {
  /** For messages, such as "the node at 10.0.0.2:8001". */
  readonly name: string;
  /** Another node knows the ledger secrets, so it can make wrong entries that decrypt. */
  readonly isNode?: boolean;
  /** @param floor - The caller wants no entry before this one. */
  copiesOf(at: number, floor: number): Promise<readonly Uint8Array[]>;
}

/** A chunk, the tail of a backup, or a copy of either that was set aside. */
export interface CopyFile {
  readonly name: string;
  bytes(): Promise<Uint8Array>;
}

/** @returns all that looks like an entry, by seqno. It shares the memory of the file. */
export function salvage(bytes: Uint8Array): Map<number, Uint8Array[]> {
  const found = new Map<number, Uint8Array[]>();
  let room = OVERLAP_MAX * bytes.length;
  for (let offset = CHUNK_HEADER_BYTES; offset + ENTRY_BYTES_MIN <= bytes.length && room > 0; offset++) {
    // An entry has its seqno twice, so other bytes hardly ever match.
    const at = seqnoIn(bytes, offset + IV_OFFSET);
    if (at === 0 || at !== seqnoIn(bytes, offset + PUBLIC_OFFSET + 1)) continue;
    const length = unlessMalformed(() => parseEntryHeader(bytes, offset).bytes);
    if (length === undefined || length > bytes.length - offset) continue;
    const end = offset + length;
    found.set(at, [...(found.get(at) ?? []).slice(0, OVERLAP_MAX), bytes.subarray(offset, end)]);
    room -= length;
    // The length may be damaged too. It counts only if it leads to the next entry.
    if (end + IV_OFFSET + 8 <= bytes.length && seqnoIn(bytes, end + IV_OFFSET) === at + 1) offset = end - 1;
  }
  return found;
}

/** Lists the files when it is first asked, and reads each of them at most once. */
export function fileCopies(name: string, list: () => Promise<readonly CopyFile[]>): EntrySource {
  let files: { readonly first: number; readonly last: number; readonly file: CopyFile }[] | undefined;
  const salvaged = new Map<CopyFile, Map<number, Uint8Array[]>>();
  /** The same files count for all entries in this range. A long ledger has thousands of others. */
  let near = { first: 0, last: -1, entries: [] as Map<number, Uint8Array[]>[] };

  async function moveTo(at: number): Promise<void> {
    files ??= (await list()).flatMap((file) => {
      const range = copyNamed(file.name);
      return range === undefined ? [] : { first: range.first, last: range.last ?? Number.POSITIVE_INFINITY, file };
    });
    const next: typeof near = { first: 1, last: Number.POSITIVE_INFINITY, entries: [] };
    for (const { first, last, file } of files) {
      if (first <= at) next.first = Math.max(next.first, last < at ? last + 1 : first);
      if (last >= at) next.last = Math.min(next.last, first > at ? first - 1 : last);
      if (first > at || last < at) continue;
      const entries = salvaged.get(file) ?? salvage(await file.bytes());
      salvaged.set(file, entries);
      next.entries.push(entries);
    }
    near = next;
  }

  return {
    name,
    async copiesOf(at) {
      if (at < near.first || at > near.last) await moveTo(at);
      return near.entries.flatMap((entries) => entries.get(at) ?? []);
    },
  };
}

/**
 * The same file, in which a sector that the disk refuses reads as zeros.
 * @param onRefused - Called for each such sector. It must throw if the whole disk fails just now.
 */
export function aroundBadSectors(file: LedgerFile, onRefused: () => Promise<void>): LedgerFile {
  const attempt = (offset: number, length: number): Promise<Uint8Array | undefined> =>
    file.read(offset, length).catch((error: unknown) => (isRefusal(error) ? undefined : Promise.reject(error)));

  async function read(offset: number, wanted: number): Promise<Uint8Array> {
    const whole = await attempt(offset, wanted);
    if (whole !== undefined) return whole;
    const bytes = new Uint8Array(Math.max(0, Math.min(wanted, file.size - offset)));
    const [first, last] = [Math.floor(offset / SECTOR_BYTES), Math.floor((offset + bytes.length - 1) / SECTOR_BYTES)];
    if (first >= last) {
      await onRefused();
      return (await attempt(offset, bytes.length)) ?? bytes;
    }
    const half = Math.ceil((first + last) / 2) * SECTOR_BYTES - offset;
    bytes.set(await read(offset, half));
    bytes.set(await read(offset + half, bytes.length - half), half);
    return bytes;
  }
  return { ...file, read };
}

/** Whether the system has refused a file for a reason that may last, such as a bad sector. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const code = errorCode(error) ?? "";
  return /^(E[A-Z]+$|Unknown system error)/.test(code) ? !PASSING.includes(code) : isRefusal(error.cause);
}
