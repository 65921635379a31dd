/** Adds entries to a log. It keeps only the unfinished tile of each level in memory. */

import {
  countAt,
  ENTRY_PREFIX,
  emptyLogRoot,
  Frontier,
  type LogPlace,
  logJoin,
  logLeaf,
  readTile,
  rootOf,
  TILE_WIDTH,
  type TileLevel,
  type TreeHead,
  tilePath,
  tilesDoNotFit,
} from "@sealane/verify/parts";
import { concatBytes, equalBytes } from "@sealane/wire";

export class TileWriter {
  readonly #place: LogPlace;
  #size = 0;
  #entries: Uint8Array[] = [];
  /** By level. Invariant: each row has fewer than `TILE_WIDTH` hashes between calls. */
  readonly #rows: Uint8Array[][] = [];

  constructor(place: LogPlace) {
    this.#place = place;
  }

  /** Continues a tree whose tiles are in the place. @throws {WitnessError} `bad-tile`. */
  static async resume(place: LogPlace, { size, root }: TreeHead): Promise<TileWriter> {
    const last = (level: TileLevel) => readTile(place, size, level, Math.floor(countAt(level, size) / TILE_WIDTH));
    const writer = new TileWriter(place);
    writer.#size = size;
    writer.#entries = await last("entries");
    for (let level = 0; countAt(level, size) > 0; level++) writer.#rows.push(await last(level));
    const entriesFit = equalBytes(
      concatBytes(...writer.#entries.map(logLeaf)),
      concatBytes(...(writer.#rows[0] ?? [])),
    );
    if (!entriesFit || !equalBytes(writer.#root(), root)) throw tilesDoNotFit();
    return writer;
  }

  get size(): number {
    return this.#size;
  }

  /** Writes the tiles that this entry fills. Wait for it before the next call. */
  async append(entry: Uint8Array): Promise<void> {
    this.#size++;
    this.#entries.push(entry);
    if (this.#entries.length === TILE_WIDTH) await this.#write("entries", this.#entries.splice(0));
    for (let level = 0, hash = logLeaf(entry); ; level++) {
      const row = this.#rows[level] ?? [];
      this.#rows[level] = row;
      if (row.push(hash) < TILE_WIDTH) return;
      hash = rootOf(logJoin, row);
      await this.#write(level, row.splice(0));
    }
  }

  /** Writes the unfinished tiles. Then the place has all that a checkpoint of this tree needs. */
  async finish(): Promise<TreeHead> {
    await this.#write("entries", this.#entries);
    for (const [level, row] of this.#rows.entries()) await this.#write(level, row);
    return { size: this.#size, root: this.#root() };
  }

  #root(): Uint8Array {
    const tree = new Frontier(logJoin);
    for (const [level, row] of [...this.#rows.entries()].reverse())
      for (const hash of row) tree.push(hash, TILE_WIDTH ** level);
    return tree.root() ?? emptyLogRoot();
  }

  async #write(level: TileLevel, items: readonly Uint8Array[]): Promise<void> {
    if (items.length === 0) return;
    const index = (countAt(level, this.#size) - items.length) / TILE_WIDTH;
    const parts = level === "entries" ? items.flatMap((entry) => [ENTRY_PREFIX, entry]) : items;
    await this.#place.write(tilePath(level, index, items.length), concatBytes(...parts));
  }
}

/** The folders with unfinished tiles of a smaller tree, for which a larger one has full tiles. */
export function outgrownFolders(oldSize: number, size: number): string[] {
  const levels: TileLevel[] = ["entries"];
  for (let level = 0; countAt(level, oldSize) > 0; level++) levels.push(level);
  return levels.flatMap((level) => {
    const index = Math.floor(countAt(level, oldSize) / TILE_WIDTH);
    const isFull = countAt(level, size) >= (index + 1) * TILE_WIDTH;
    return isFull && countAt(level, oldSize) % TILE_WIDTH > 0 ? [`${tilePath(level, index)}.p`] : [];
  });
}
