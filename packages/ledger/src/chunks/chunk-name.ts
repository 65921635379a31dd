/**
 * Names of chunk files (docs/spec/ledger.md §1.1): `ledger_<first>`, `ledger_<first>-<last>` and
 * `ledger_<first>-<last>.committed`.
 */
import { LedgerError, type LedgerErrorCode } from "../errors.js";

export interface ChunkName {
  readonly name: string;
  readonly first: number;
  /** `undefined` for an open chunk, and for a finished one that is not committed yet. */
  readonly last: number | undefined;
  readonly committed: boolean;
}

const CHUNK_NAME = /^ledger_([1-9][0-9]{0,15})(?:-([1-9][0-9]{0,15})(\.committed)?)?$/;
/** Files that were set aside, or that an unfinished recovery left. Readers skip them. */
const SET_ASIDE = /^ledger_.*\.(?:ignored|recovery)$/;

/**
 * Parses a file name. Returns `"other"` for a file that does not belong to the ledger, and
 * `undefined` for an invalid name that starts with `ledger_`.
 */
export function parseChunkName(name: string): ChunkName | "other" | undefined {
  if (!name.startsWith("ledger_") || SET_ASIDE.test(name)) return "other";
  const [, firstText, lastText, suffix] = CHUNK_NAME.exec(name) ?? [];
  if (firstText === undefined) return undefined;
  const first = Number(firstText);
  const last = lastText === undefined ? undefined : Number(lastText);
  if (!Number.isSafeInteger(first) || (last !== undefined && (!Number.isSafeInteger(last) || last < first)))
    return undefined;
  return { name, first, last, committed: suffix !== undefined };
}

/**
 * Parses the names in a ledger directory. Skips other files and sorts the chunks by their entries.
 * @throws {LedgerError} with this code for an invalid name.
 */
export function parseChunkNames(names: readonly string[], code: LedgerErrorCode = "corrupt"): ChunkName[] {
  const chunks: ChunkName[] = [];
  for (const name of names) {
    const parsed = parseChunkName(name);
    if (parsed === undefined) throw new LedgerError(code, `${name} is not a valid name of a chunk file`);
    if (parsed !== "other") chunks.push(parsed);
  }
  return chunks.sort((a, b) => a.first - b.first);
}

export function openChunkName(first: number): string {
  return `ledger_${first}`;
}

/** The name of the `number`th file that keeps what a repair has removed from this chunk. */
export function keptChunkName(name: string, number: number | "draft"): string {
  return `${name}.${number}.ignored`;
}

export function committedChunkName(first: number, last: number): string {
  return `ledger_${first}-${last}.committed`;
}
