/** Answers historical queries from a ledger directory, without opening it for writing. */
import { type Seqno, seqno } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { entriesFrom, orderChunks, type PlacedEntry } from "./chunk-walk.js";
import type { LedgerSource } from "./ledger-source.js";
import type { EntryReader } from "./ledger-storage.js";

const READ_BYTES_MAX_DEFAULT = 4 * 1024 * 1024;

/**
 * Reads the directory as it is now. If a node is still writing to it, create a new reader later to
 * see new entries.
 * @returns `committedSeqno` is the end of the last committed chunk.
 * @throws {LedgerError} `bad-file-name`, `gap`, `bad-positions`, and the errors of
 * `parseEntryHeader` if the last chunk cannot be read.
 * @example
 * const reader = await directoryReader(ledgerDirectory("data/ledger"));
 * for await (const change of queryKey(reader, "public:notes", key, { suite })) show(change);
 */
export async function directoryReader(source: LedgerSource): Promise<EntryReader> {
  const files = await source.files();
  const chunks = orderChunks(files);
  const lastChunk = chunks.at(-1);
  const fixed = { files: async () => files };
  let lastSeqno = seqno((lastChunk?.first ?? 1) - 1);
  if (lastChunk !== undefined)
    for await (const entry of entriesFrom(fixed, lastChunk.first)) lastSeqno = seqno(entry.seqno);
  const firstSeqno = seqno(chunks[0]?.first ?? 1);
  const committedSeqno = seqno(chunks.findLast((chunk) => chunk.committed)?.last ?? firstSeqno - 1);
  // The next read usually continues where the last one ended, so it need not skip entries again.
  let cursor: Cursor | undefined;

  async function read(from: Seqno, to: Seqno, bytesMax = READ_BYTES_MAX_DEFAULT): Promise<Uint8Array[]> {
    if (from < firstSeqno || to > lastSeqno || from > to)
      throw new LedgerError(
        "not-found",
        `the ledger has entries ${firstSeqno} to ${lastSeqno}, not all of ${from} to ${to}`,
      );
    const kept = cursor;
    cursor = undefined; // reads may overlap, and only one can use the walk
    let { walk, pending } = kept?.next === from ? kept : { walk: entriesFrom(fixed, from), pending: undefined };
    const entries: Uint8Array[] = [];
    let bytes = 0;
    for (let next: number = from; next <= to; next++) {
      const placed = pending ?? (await walk.next()).value;
      if (placed === undefined) throw new LedgerError("not-found", `entry ${next} is no longer in this ledger`);
      pending = undefined;
      bytes += placed.bytes.length;
      if (entries.length > 0 && bytes > bytesMax) {
        pending = placed;
        break;
      }
      entries.push(placed.bytes);
    }
    cursor = { next: from + entries.length, pending, walk };
    return entries;
  }

  return { firstSeqno, lastSeqno, committedSeqno, read };
}

/** A walk through the entries, the seqno of the next one, and that entry if it was already read. */
interface Cursor {
  readonly next: number;
  readonly pending: PlacedEntry | undefined;
  readonly walk: AsyncGenerator<PlacedEntry, void, undefined>;
}
