/** The published files of a log, and the proofs from them (docs/spec/witnesses.md §4). */

import { logJoin, logLeaf } from "../merkle/hash-rules.js";
import {
  type Climb,
  consistencyClimb,
  DIGEST_BYTES,
  inclusionClimb,
  type LeafRange,
  rootOf,
  subtreesOf,
} from "../merkle/tree.js";
import { WitnessError } from "./errors.js";
import { leadsTo, type TreeHead } from "./log-proofs.js";
import { NOTE_BYTES_MAX } from "./note.js";

/** How many hashes or entries a full tile has. */
export const TILE_WIDTH = 256;
/** In a tile, each entry follows its length as u16. Ours are leaves of the ledger. */
export const ENTRY_PREFIX = Uint8Array.of(0, DIGEST_BYTES);

export type TileLevel = number | "entries";

/** Where the files of a log can be read: a directory, a bucket or a web server. */
export interface LogSource {
  /**
   * @param path - Such as `checkpoint` or `tile/0/017.p/5`.
   * @param bytesMax - No valid file has this many bytes, so the rest need not be read.
   * @returns undefined if there is no such file.
   */
  read(path: string, bytesMax?: number): Promise<Uint8Array | undefined>;
}

export interface LogPlace extends LogSource {
  /** Writes or replaces a file. It appears under its name when it is complete and durable. */
  write(path: string, bytes: Uint8Array): Promise<void>;
}

export function tilePath(level: TileLevel, index: number, width = TILE_WIDTH): string {
  const digits = String(index);
  const groups = digits.padStart(Math.ceil(digits.length / 3) * 3, "0").replace(/\d{3}(?=\d)/g, "x$&/");
  return `tile/${level}/${groups}${width === TILE_WIDTH ? "" : `.p/${width}`}`;
}

/** How many hashes or entries all tiles of a level have together. */
export function countAt(level: TileLevel, size: number): number {
  return level === "entries" ? size : Math.floor(size / TILE_WIDTH ** level);
}

/**
 * Makes proofs from the tiles of one checkpoint. It does not trust the files, so it checks each
 * result against the root. It keeps the tiles that it has read: make one for each task.
 */
export class TileReader {
  readonly #source: LogSource;
  readonly #tree: TreeHead;
  readonly #tiles = new Map<string, Promise<Uint8Array[]>>();
  /** The proofs of thousands of time stamps share most of their nodes. */
  readonly #hashes = new Map<string, Uint8Array>();

  constructor(source: LogSource, checkpoint: TreeHead) {
    this.#source = source;
    this.#tree = checkpoint;
  }

  /** @throws {WitnessError} `bad-tile`. */
  async inclusionProof(index: number): Promise<Uint8Array[]> {
    return (await this.#climb(inclusionClimb(index, this.#tree.size))).path;
  }

  /** @throws {WitnessError} `bad-tile`. */
  async consistencyProof(oldSize: number): Promise<Uint8Array[]> {
    if (oldSize === 0 || oldSize === this.#tree.size) return [];
    const climb = consistencyClimb(oldSize, this.#tree.size);
    const { first, path } = await this.#climb(climb);
    return climb.from.start === 0 ? path : [first, ...path];
  }

  /** The root that the log had at an earlier size. It checks nothing against the newer root. */
  rootAt(size: number): Promise<Uint8Array> {
    return this.#hash({ start: 0, end: size });
  }

  /** The ledger's leaf with this seqno. @throws {WitnessError} `bad-tile`. */
  async entry(index: number): Promise<Uint8Array> {
    const climb = inclusionClimb(index, this.#tree.size);
    const tile = await this.#tile("entries", Math.floor(index / TILE_WIDTH));
    const entry = tile[index % TILE_WIDTH];
    const { path } = await this.#climb(climb);
    if (entry === undefined || !leadsTo(this.#tree.root, climb, logLeaf(entry), path)) throw tilesDoNotFit();
    return entry;
  }

  /**
   * Covers all entries but these with complete subtrees. It checks nothing against the root.
   * @param indexes - Ascending, and below the size. @throws {WitnessError} `bad-tile`.
   */
  async hashesAround(indexes: readonly number[]): Promise<Uint8Array[]> {
    const hashes: Uint8Array[] = [];
    let start = 0;
    for (const end of [...indexes, this.#tree.size]) {
      for (const range of subtreesOf(start, end)) hashes.push(await this.#hash(range));
      start = end + 1;
    }
    return hashes;
  }

  async #climb(climb: Climb): Promise<{ first: Uint8Array; path: Uint8Array[] }> {
    const first = await this.#hash(climb.from);
    const path: Uint8Array[] = [];
    for (const sibling of climb.siblings) path.push(await this.#hash(sibling));
    if (!leadsTo(this.#tree.root, climb, first, path)) throw tilesDoNotFit();
    return { first, path };
  }

  /** @param range - A node of the tree. One tile has all hashes for each of its complete parts. */
  async #hash(range: LeafRange): Promise<Uint8Array> {
    const name = `${range.start}-${range.end}`;
    const known = this.#hashes.get(name);
    if (known !== undefined) return known;
    const parts: Uint8Array[] = [];
    for (const { start, end } of subtreesOf(range.start, range.end)) {
      let level = 0;
      while (countAt(level, end - start) >= TILE_WIDTH) level++;
      const first = countAt(level, start);
      const tile = await this.#tile(level, Math.floor(first / TILE_WIDTH));
      parts.push(rootOf(logJoin, tile, first % TILE_WIDTH, (first % TILE_WIDTH) + countAt(level, end - start)));
    }
    const hash = parts.reduceRight((right, left) => logJoin(left, right));
    this.#hashes.set(name, hash);
    return hash;
  }

  #tile(level: TileLevel, index: number): Promise<Uint8Array[]> {
    const path = tilePath(level, index);
    const tile = this.#tiles.get(path) ?? readTile(this.#source, this.#tree.size, level, index);
    this.#tiles.set(path, tile);
    return tile;
  }
}

/**
 * Reads a tile as it is in a tree of this size, and checks only its form.
 * @throws {WitnessError} `bad-tile`.
 */
export async function readTile(
  source: LogSource,
  size: number,
  level: TileLevel,
  index: number,
): Promise<Uint8Array[]> {
  const width = Math.min(TILE_WIDTH, countAt(level, size) - index * TILE_WIDTH);
  if (width === 0) return [];
  const path = tilePath(level, index, width);
  const own = await source.read(path, NOTE_BYTES_MAX + 1);
  // An unfinished tile is removed when the full one exists.
  const bytes = own ?? (width < TILE_WIDTH ? await source.read(tilePath(level, index), NOTE_BYTES_MAX + 1) : undefined);
  if (bytes === undefined) throw new WitnessError("bad-tile", `the published file ${path} is missing`);
  const itemBytes = DIGEST_BYTES + (level === "entries" ? ENTRY_PREFIX.length : 0);
  if (bytes.length !== itemBytes * (own === undefined ? TILE_WIDTH : width))
    throw new WitnessError("bad-tile", `the published file ${path} has the wrong length`);
  return Array.from({ length: width }, (_, at) =>
    bytes.subarray((at + 1) * itemBytes - DIGEST_BYTES, (at + 1) * itemBytes),
  );
}

export function tilesDoNotFit(): WitnessError {
  return new WitnessError("bad-tile", "the published tiles do not fit the checkpoint");
}
