/**
 * Puts one chunk together from copies that may all be damaged (docs/spec/ledger.md §1.9).
 *
 * It walks backwards from an entry whose leaf is known. Each signature lists the leaves back to the
 * one before it. So the walk knows the hash of each entry before it looks for a copy, and takes
 * each entry from whichever source has it right.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes } from "@sealane/wire";
import { checkEntry, type FollowedEntry } from "../entry/decode-entry.js";
import { readFrame } from "../entry/entry-frame.js";
import { CHUNK_HEADER_BYTES, FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE } from "../limits.js";
import { serialisedLeaf } from "../tree/merkle-tree.js";
import { unlessMalformed } from "./damage-signs.js";
import type { Leaf } from "./earlier-chunk.js";
import { BURST_BYTES, BURST_ENTRIES } from "./finished-chunk.js";
import { encodeHeader, Positions } from "./positions.js";
import type { EntrySource } from "./salvage.js";

/** After this many entries without a good copy, the walk asks no further node. */
const MISSES_MAX = 32;

/** Both entries belong to it. */
export interface SeqnoRange {
  readonly first: number;
  readonly last: number;
}

/** The chunk ends with `last`, and begins with `first` at the earliest. */
export interface WantedChunk extends SeqnoRange {
  /**
   * - `whole`: the name of its file says that it has all these entries.
   * - `open`: its file begins with `first`, but further chunks may have followed that one.
   * - `none`: it has no file.
   */
  readonly file: "whole" | "open" | "none";
  /** The leaf of `last`, or of a later signature. */
  readonly anchor: Leaf | undefined;
}

export interface RebuildParts {
  readonly suite: CryptoSuite;
  readonly own: EntrySource;
  readonly others: readonly EntrySource[];
  /** Judges an own entry whose signature is lost. Nothing else is taken without a known hash. */
  isOwn(bytes: Uint8Array, at: number): boolean;
  /** Awaited after each burst of work. */
  pause(): Promise<unknown>;
  /** Hears of a node that has sent other bytes for a signed entry. */
  onWrong(source: EntrySource, at: number): void;
}

export interface RebuiltChunk {
  readonly first: number;
  /** In order. They are of no use if any is missing. */
  readonly entries: readonly Uint8Array[];
  /** The entries of which no source has a good copy, in order. */
  readonly missing: readonly SeqnoRange[];
  /** The other sources that had to give an entry. */
  readonly from: ReadonlySet<EntrySource>;
  /** The anchor for the chunk before this one. */
  readonly before: Leaf | undefined;
}

export async function rebuildChunk(wanted: WantedChunk, parts: RebuildParts): Promise<RebuiltChunk> {
  const { first: floor, last, file, anchor } = wanted;
  const { suite, own } = parts;
  const others = [...parts.others];
  const entries: Uint8Array[] = [];
  const missing: SeqnoRange[] = [];
  const from = new Set<EntrySource>();
  let signature: FollowedEntry | undefined;
  let misses = 0;

  const decode = (bytes: Uint8Array): FollowedEntry | undefined => unlessMalformed(() => checkEntry(suite, bytes));
  function leafOf(at: number): Uint8Array | undefined {
    const tree = (signature?.signature ?? signature?.coseOnly)?.tree;
    return at === anchor?.seqno ? anchor.hash : tree && serialisedLeaf(tree, at);
  }

  async function find(at: number, leaf: Uint8Array): Promise<FollowedEntry | undefined> {
    const refused: [EntrySource, Uint8Array][] = [];
    let entry: FollowedEntry | undefined;
    for (const source of [own, ...others]) {
      if (source.isNode && misses >= MISSES_MAX) continue;
      const copies = await source.copiesOf(at, floor);
      entry = copies.map(decode).find((each) => each !== undefined && equalBytes(each.leaf, leaf));
      if (entry === undefined && source.isNode && copies[0] !== undefined) refused.push([source, copies[0]]);
      if (entry === undefined) continue;
      if (source !== own && at <= last) from.add(source);
      // The node that has this entry probably has the one before it too. Files cost nothing to ask.
      if (source.isNode) others.sort((a, b) => rankOf(a, source) - rankOf(b, source));
      break;
    }
    for (const [source, bytes] of refused) {
      // An entry of another view was rolled back here or there, which is no fault.
      const { view } = unlessMalformed(() => readFrame(bytes)) ?? {};
      if (view === undefined || view === (entry ?? signature)?.view) parts.onWrong(source, at);
    }
    if (entry === undefined) misses += 1;
    return entry;
  }

  let at = anchor?.seqno ?? last;
  let before: Uint8Array | undefined;
  for (let work = 0; at >= floor; at--) {
    const leaf = leafOf(at);
    const unsigned = leaf ? undefined : (await own.copiesOf(at, floor)).find((bytes) => parts.isOwn(bytes, at));
    const entry = leaf ? await find(at, leaf) : unsigned && decode(unsigned);
    const flags = file === "whole" || at > last ? 0 : (entry?.flags ?? 0);
    before = entry?.leaf;
    if (at < last && (flags & FLAG_CHUNK_ENDS_AFTER) !== 0) break;
    if (entry?.isSignature) signature = entry;
    before = leafOf(at - 1);
    work += 1 / BURST_ENTRIES + (entry?.bytes.length ?? 0) / BURST_BYTES;
    if (work >= 1) work = await parts.pause().then(() => 0);
    if (at > last) continue;
    if (entry !== undefined) entries.push(entry.bytes);
    else if (file === "none")
      return { first: floor, entries, missing: [{ first: floor, last }], from, before: undefined };
    else missing.unshift({ first: at, last: missing[0]?.first === at + 1 ? (missing.shift()?.last ?? at) : at });
    if ((flags & FLAG_CHUNK_ENDS_BEFORE) === 0) continue;
    at -= 1;
    break;
  }
  return {
    first: at + 1,
    entries: entries.reverse(),
    missing,
    from,
    before: before && { seqno: at, hash: before.slice() },
  };
}

/**
 * The header, the entries and the table of a chunk file, in their order.
 * @param header - Give it for the beginning of a chunk. The result then has no table.
 */
export function chunkParts(entries: readonly Uint8Array[], header?: Uint8Array): Uint8Array[] {
  if (header !== undefined) return [header, ...entries];
  const positions = new Positions();
  let end = CHUNK_HEADER_BYTES;
  for (const { length } of entries) {
    positions.push(end);
    end += length;
  }
  return [encodeHeader(end), ...entries, positions.encode()];
}

function rankOf(source: EntrySource, best: EntrySource): number {
  return source.isNode ? 1 + Number(source !== best) : 0;
}
