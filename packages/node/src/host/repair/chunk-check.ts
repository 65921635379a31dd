/**
 * Compares one chunk of a node with what it should be, and can write that (docs/spec/node.md §4.5).
 * The scrub, every repair, and the fetching of older entries all do this.
 */
import { join } from "node:path";
import { decodeEntry } from "@sealane/ledger";
import { FLAG_CHUNK_ENDS_AFTER, isSignatureEntry } from "@sealane/ledger/append";
import type { Leaf } from "@sealane/ledger/backup";
import {
  chunkParts,
  type EntrySource,
  fileCopies,
  type RebuildParts,
  rebuildChunk,
  type SeqnoRange,
  salvage,
  type WantedChunk,
} from "@sealane/ledger/internal";
import { committedChunkName, ignoredName, openChunkName } from "@sealane/ledger/names/internal";
import type { DataDir } from "../directory/data-dir.js";
import { type Content, type OwnChunk, OwnChunks } from "../past/own-chunks.js";
import { differenceOf, HEADER_BYTES, headerFor, sizeOf, writeInPlace, writeWhole } from "./write-chunk.js";

/** A primary signs far more often than once in this many entries. */
const UNSIGNED_MAX = 65_536;
const NOTHING: Content = { bytes: new Uint8Array(), isReadable: true };
const FLAGS_OFFSET = 1;

/** The last entry that a check covers. It is a signature. */
export interface Top {
  readonly seqno: number;
  /** Its leaf. Without it, the node's own copy of that entry must decrypt. */
  readonly hash?: Uint8Array | undefined;
  /** Given while no node writes the files. Only the entries up to this one are committed then. */
  readonly stoppedAt?: number | undefined;
  /** May refuse the last chunk by the offset at which this entry ends, and the size of its file. */
  readonly fits?: (end: number, fileBytes: number) => boolean;
  /** Given if only a backup has this signature. The node's own last one is the entry with it. */
  readonly ownSeqno?: number;
}

/** Where a chunk is, or belongs. */
export interface ChunkPlace extends SeqnoRange {
  readonly folder: string;
  /** Undefined if the file is missing. The chunk may then begin after `first`. */
  readonly file: OwnChunk | undefined;
  /** All chunks of the node. */
  readonly chunks: readonly OwnChunk[];
}

export interface CheckedChunk extends SeqnoRange {
  readonly name: string;
  /** The size that its file should have, as far as it was checked. */
  readonly size: number;
  /** The entries of which no source has a good copy. */
  readonly missing: readonly SeqnoRange[];
  readonly from: ReadonlySet<EntrySource>;
  /** Whether only the beginning of its file was checked. */
  readonly isPart: boolean;
  /** Given if the file is wrong, and no entry is missing. */
  readonly write: ((draft: string) => Promise<void>) | undefined;
  /** The file has other entries, whose only copy it may be. `write` keeps it under this name. */
  readonly foreign?: string | undefined;
}

export class ChunkCheck {
  readonly own: OwnChunks;
  readonly #dataDir: DataDir;
  readonly #isOwn: RebuildParts["isOwn"];
  /** The last check has proven this leaf, which ends the chunk before it. */
  #anchor: Leaf | undefined;

  /** @param isOwn - Whether these bytes decrypt, and belong to the node's log at this seqno. */
  constructor(dataDir: DataDir, isOwn: RebuildParts["isOwn"]) {
    this.own = new OwnChunks(dataDir);
    this.#dataDir = dataDir;
    this.#isOwn = isOwn;
  }

  /**
   * Finds the chunk with this entry, or the hole between two files that has it.
   * @param front - The first entry of a hole before the first file. Without it, that is no hole.
   * @param archive - A hole belongs into this folder.
   */
  async locate(at: number, top: Top, front?: number, archive?: string): Promise<ChunkPlace | undefined> {
    const chunks = await this.own.list(front === undefined || archive !== undefined ? at : Number.POSITIVE_INFINITY);
    const index = chunks.findLastIndex(({ first }) => first <= at);
    const [file, next] = [chunks[index], chunks[index + 1]];
    const end = Math.min(top.seqno, (next?.first ?? Number.POSITIVE_INFINITY) - 1);
    if (file !== undefined && at <= (file.last ?? at))
      return { first: file.first, last: Math.min(top.seqno, file.last ?? end), folder: file.folder, file, chunks };
    const first = file?.last === undefined ? front : file.last + 1;
    if (first === undefined || first > at) return undefined;
    return { first, last: end, folder: archive ?? file?.folder ?? this.#dataDir.ledgerPath, file: undefined, chunks };
  }

  /** @throws if a file has just been renamed, or if a failure of the disk may pass. */
  async check(
    place: ChunkPlace,
    top: Top,
    parts: Pick<RebuildParts, "others" | "pause" | "onWrong">,
  ): Promise<CheckedChunk> {
    const { last, folder, file, chunks } = place;
    const { disk, environment } = this.#dataDir;
    const content = file === undefined ? NOTHING : await this.own.read(folder, file.name);
    const bytesOf = async (chunk: OwnChunk): Promise<Uint8Array> =>
      (chunk === file ? content : await this.own.read(chunk.folder, chunk.name)).bytes;
    // An open name does not say where its file ends, so an earlier one would always be read too.
    const later = chunks.filter(({ first }) => first >= place.first);
    const own = fileCopies("its own disk", async () => later.map((each) => ({ ...each, bytes: () => bytesOf(each) })));
    const anchor = await this.#anchorFor(last, top, [own, ...(top.stoppedAt === undefined ? parts.others : [])]);
    const kind = file === undefined ? "none" : file.last === undefined ? "open" : "whole";
    const wanted: WantedChunk = { first: place.first, last, file: kind, anchor };
    const built = await rebuildChunk(wanted, { ...parts, suite: environment.suite, own, isOwn: this.#isOwn });
    this.#anchor = built.before;

    const { first, entries, from } = built;
    const [old, had] = first === file?.first ? [file, content] : [undefined, NOTHING];
    const next = chunks.find((chunk) => chunk.first > last);
    const hasEnded = ((entries.at(-1)?.[FLAGS_OFFSET] ?? 0) & FLAG_CHUNK_ENDS_AFTER) !== 0;
    const isFinished = hasEnded || last < top.seqno || old?.last === last || next?.first === last + 1;
    const isRunning = top.stoppedAt === undefined;
    // A node that runs writes the table of its open chunk by itself, and renames the file.
    const isPart = !isFinished || (isRunning && old !== undefined && old.last === undefined);
    const isCommitted = !isPart && (last <= (top.stoppedAt ?? last) || next?.committed === true);
    const name = old?.name ?? (isCommitted ? committedChunkName(first, last) : openChunkName(first));
    const end = HEADER_BYTES + sizeOf(entries);
    // The beginning of a chunk can be a file of its own only at the end of a stopped ledger.
    const isStray = isPart && old === undefined && (isRunning || next !== undefined);
    const isUseless = isStray || (last === top.seqno && top.fits?.(end, had.bytes.length) === false);
    const missing = isUseless && built.missing.length === 0 ? [{ first, last }] : built.missing;
    const result = { first, last, name, missing, from, isPart, size: content.bytes.length, write: undefined };
    if (missing.length > 0) return result;

    const path = join(folder, name);
    const right = chunkParts(entries, isPart ? await headerFor(disk, path, had, end) : undefined);
    const size = sizeOf(right);
    const difference = differenceOf(right, had);
    if (difference === undefined && (isPart || size === had.bytes.length)) return { ...result, size };
    // A file with one damaged entry looks like a file with one foreign entry.
    const isForeign = entries.every(({ buffer }) => buffer !== had.bytes.buffer) && salvage(had.bytes).size > 1;
    const foreign = isForeign ? ignoredName(name, environment.clock.timeOfDayMs()) : undefined;
    const write = async (draft: string): Promise<void> => {
      await this.#dataDir.checkLately();
      if (foreign !== undefined) await writeWhole(disk, folder, foreign, draft, [had.bytes]);
      if (isPart && old !== undefined && difference !== undefined) return writeInPlace(disk, path, right, difference);
      // `ledger archive` may have moved the file meanwhile.
      if (old !== undefined) await disk.status(path);
      await writeWhole(disk, folder, name, draft, right);
    };
    return { ...result, size, write, foreign };
  }

  /** Finds the first signature after this entry in files, because a node could forge one. */
  async #anchorFor(last: number, top: Top, sources: readonly EntrySource[]): Promise<Leaf | undefined> {
    if (this.#anchor?.seqno === last) return this.#anchor;
    for (let at = Math.min(last + 1, top.seqno); at <= Math.min(last + UNSIGNED_MAX, top.seqno); at++) {
      if (at === top.seqno && top.hash !== undefined) return { seqno: at, hash: top.hash };
      let copies: readonly Uint8Array[] = [];
      for (const source of sources) if (copies.length === 0 && !source.isNode) copies = await source.copiesOf(at, at);
      const bytes = copies.find((each) => isSignatureEntry(each) && this.#isOwn(each, at));
      if (bytes !== undefined)
        return { seqno: at, hash: decodeEntry(this.#dataDir.environment.suite, undefined, bytes).leaf };
    }
    return undefined;
  }
}
