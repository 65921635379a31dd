/**
 * A tail in pieces (docs/spec/ledger.md §1.5). A backup that runs every few seconds sends only the
 * new bytes of the tail. Readers get all pieces as one file.
 *
 * Runs may overlap without a lock. So a piece is removed only if one other file has all its bytes.
 */
import { concatBytes } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { chunkNamed, LEDGER_FOLDER, type PieceName, parsePieceName, tailName } from "../names.js";

export interface Piece extends PieceName {
  readonly file: LedgerFile;
}

/** A whole tail counts as a piece too. */
export function piecesIn(files: readonly LedgerFile[]): Piece[] {
  return files.flatMap((file) => {
    const name = parsePieceName(file.name);
    return name === undefined ? [] : [{ ...name, file }];
  });
}

export function endOf(piece: Piece | undefined): number {
  return piece === undefined ? 0 : piece.offset + piece.file.size;
}

/** The fewest pieces that make the longest tail which begins with this entry, in their order. */
export function chainOf(pieces: readonly Piece[], first: number): Piece[] {
  const longestFirst = pieces.filter((each) => each.first === first).sort((a, b) => b.last - a.last);
  const chain: Piece[] = [];
  for (;;) {
    const before = chain.at(-1);
    const next = longestFirst.find(({ offset, last }) => offset <= endOf(before) && last > (before?.last ?? 0));
    if (next === undefined) return chain;
    chain.push(next);
  }
}

/** Whether another piece has all bytes of this one. */
export function isContained(piece: Piece, others: readonly PieceName[]): boolean {
  const { first, last, offset } = piece;
  return others.some(
    (other) =>
      other.first === first &&
      other.offset <= offset &&
      other.last >= last &&
      (other.offset < offset || other.last > last),
  );
}

/** Shows a listing with one tail in the place of its pieces, unless their chunk is there. */
export function withJoinedPieces(files: readonly LedgerFile[]): readonly LedgerFile[] {
  const pieces = piecesIn(files);
  const firsts = new Set(pieces.filter(({ offset }) => offset > 0).map(({ first }) => first));
  if (firsts.size === 0) return files;
  for (const { name } of files) firsts.delete(chunkNamed(name.slice(LEDGER_FOLDER.length))?.first ?? 0);
  const chains = [...firsts].map((first) => chainOf(pieces, first)).filter(({ length }) => length > 1);
  const used = new Set(chains.flat().map(({ file }) => file));
  return [...files.filter((file) => !used.has(file)), ...chains.flatMap(joined)];
}

function joined(chain: readonly Piece[]): LedgerFile[] {
  const final = chain.at(-1);
  if (final === undefined) return [];
  async function read(offset: number, length: number): Promise<Uint8Array> {
    const parts = chain.map((piece, index) => {
      const from = Math.max(offset, endOf(chain[index - 1]));
      const count = Math.min(offset + length, endOf(piece)) - from;
      return count > 0 ? piece.file.read(from - piece.offset, count) : new Uint8Array();
    });
    return concatBytes(...(await Promise.all(parts)));
  }
  return [{ name: tailName(final), size: endOf(final), read }];
}
