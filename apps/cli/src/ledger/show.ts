/** Prints a range of entries. */
import {
  type DecodedEntry,
  decodeEntry,
  entriesFrom,
  LedgerError,
  type LedgerSecrets,
  type PlacedEntry,
} from "@sealane/ledger";
import { chunkNamed } from "@sealane/ledger/names/internal";
import { openLedgerFiles } from "@sealane/operate/store";
import { CliError, usageError } from "../cli-error.js";
import { nativeSuite } from "../inputs.js";
import type { Io } from "../io.js";
import { entryJson, entryLines } from "./render.js";
import { readLedgerSecrets } from "./secrets.js";

export interface ShowOptions {
  readonly from: number;
  readonly to?: number;
  readonly secrets?: string;
  readonly json?: boolean;
}

/** @throws {CliError} at the first entry that cannot be read. */
export async function show(
  io: Io,
  directory: string,
  { from, to = Number.MAX_SAFE_INTEGER, secrets, json }: ShowOptions,
): Promise<void> {
  if (from > to) throw usageError(`--from ${from} is greater than --to ${to}`);
  const { ledger: source } = await openLedgerFiles(directory);
  const keys = await readLedgerSecrets(secrets);
  const first = Math.min(...(await source.files()).flatMap(({ name }) => chunkNamed(name)?.first ?? []));
  if (from < first) io.warnLine(`this ledger starts with entry ${first}. Earlier ones are archived or not fetched yet`);
  // The last entry may be incomplete, after a crash or while a node writes it. `entriesFrom` stops
  // before it.
  for await (const stored of entriesFrom(source, from)) {
    if (stored.seqno > to) return;
    const entry = decoded(stored, keys);
    const lines = json === true ? [JSON.stringify(entryJson(stored, entry))] : entryLines(stored, entry);
    for (const line of lines) if (!(await io.printLine(line))) return;
  }
}

function decoded({ file, offset, seqno, bytes }: PlacedEntry, secrets: LedgerSecrets | undefined): DecodedEntry {
  try {
    return decodeEntry(nativeSuite, secrets, bytes);
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const hint = cause.code === "bad-tag" ? ". The entry was changed, or --secrets is from another ledger" : "";
    throw new CliError(`entry ${seqno} (${file}, offset ${offset}) cannot be read: ${cause.message}${hint}`, { cause });
  }
}
