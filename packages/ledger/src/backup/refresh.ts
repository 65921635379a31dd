/**
 * Finds files that have been damaged in a backup since they were verified, and writes them again. A
 * call compares only a part of the backup with the ledger, and the next one continues after that.
 */
import type { LedgerSource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { LEDGER_FOLDER, PREFIX, tailName } from "../names.js";
import { committedPart, type FixedPart } from "./committed-part.js";
import { type Store, writeChecked } from "./extend.js";
import { backupPlace } from "./file-store.js";
import { piecesIn } from "./pieces.js";
import { isCopy } from "./same-entries.js";

export interface RefreshOptions {
  /** The last entry of the backup. The caller knows that this very ledger has written all of it. */
  readonly last: number;
  /** What the previous call has returned, or 0. */
  readonly cursor: number;
  /** The call begins no further chunk after it has compared so many bytes. */
  readonly bytesMax: number;
  /** Verifies the whole ledger. It runs only if a file differs. @throws unless that is valid. */
  verifyOwn(): Promise<void>;
  onRepaired(name: string): void;
}

/** @returns the cursor for the next call. @throws the errors of `verifyOwn` and of the store. */
export async function refreshBackup(ledger: LedgerSource, store: Store, options: RefreshOptions): Promise<number> {
  const { last, cursor, bytesMax } = options;
  const there = new Map((await backupPlace(store).files()).map((file) => [file.name, file]));
  const { chunks, tail } = await committedPart(ledger, last);
  const start = chunks.findIndex(({ first }) => first > cursor);
  const inTurn = start < 0 ? chunks : [...chunks.slice(start), ...chunks.slice(0, start)];
  const nameOf = (part: FixedPart): string => (part === tail ? tailName(part) : LEDGER_FOLDER + part.name);

  const damaged: FixedPart[] = [];
  let [compared, next] = [0, cursor];
  for (const part of [...(tail === undefined ? [] : [tail]), ...inTurn]) {
    const copy = there.get(nameOf(part));
    if (copy === undefined) continue; // `backUp` copies what is missing.
    const isDue = part === tail || compared < bytesMax;
    if (isDue && part !== tail) [compared, next] = [compared + copy.size, part.first];
    if (isDue ? !(await isCopy(copy, part.file)) : copy.size !== part.file.size) damaged.push(part);
  }
  if (damaged.length === 0) return next;

  await options.verifyOwn().catch((cause: unknown) => {
    if (!(cause instanceof LedgerError)) throw cause;
    const what = `${damaged.map(nameOf).join(", ")} in the backup differs from the ledger, and ${cause.message}`;
    throw new LedgerError(cause.code, what, { cause });
  });
  for (const part of damaged) {
    const name = nameOf(part);
    await writeChecked(store, name, await part.file.read(0, part.file.size));
    for (const piece of part === tail ? piecesIn(await store.list([LEDGER_FOLDER + PREFIX.tail])) : [])
      if (piece.last < part.last || (piece.last === part.last && piece.offset > 0)) await store.remove(piece.file.name);
    options.onRepaired(name);
  }
  return next;
}
