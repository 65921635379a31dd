/** Decodes the entries that the demo's server has read from a node's files. */
import { nobleSuite } from "@sealane/crypto";
import { type DecodedEntry, decodeEntry, LedgerError } from "@sealane/ledger";
import { fromBase64, WireError } from "@sealane/wire";
import type { LedgerPageView } from "../../server/feed.js";

export interface ListedEntry {
  readonly entry: DecodedEntry;
  readonly file: string;
  readonly offset: number;
}

/** Decodes the entries of a page up to the first invalid one, and says what is wrong with it. */
export function readEntries({ entries }: LedgerPageView): {
  readonly listed: readonly ListedEntry[];
  readonly trouble?: string;
} {
  const listed: ListedEntry[] = [];
  for (const { seqno, bytes, file, offset } of entries) {
    try {
      listed.push({ entry: decodeEntry(nobleSuite, undefined, fromBase64(bytes)), file, offset });
    } catch (error) {
      if (!(error instanceof LedgerError || error instanceof WireError)) throw error;
      return { listed, trouble: `Entry ${seqno} (${file}, offset ${offset}) cannot be read: ${error.message}.` };
    }
  }
  return { listed };
}
