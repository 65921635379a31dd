/** Runs the scan for a reader that has no secrets, such as a backup (docs/spec/ledger.md §1.8). */
import { getU32 } from "@sealane/wire/codec";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { PUBLIC_LENGTH_OFFSET, PUBLIC_OFFSET } from "../limits.js";
import { orderChunks } from "./chunk-walk.js";
import type { LedgerFile } from "./ledger-source.js";
import { type ScannedTail, scanTail } from "./scan.js";

/** Neither a ciphertext nor a signature has this many zeros in a row. A public value may. */
const ZEROS_MIN = 128;

/**
 * It takes an entry for torn only if no whole entry can have such zeros. The verifier finds other
 * changes within an entry, because a signature covers it.
 * @param durable - An entry that the node is known to have had.
 * @param snapshot - A ledger without files continues after this entry.
 * @throws {LedgerError} `bad-file-name`, `corrupt`.
 */
export async function scanFiles(files: readonly LedgerFile[], durable = 0, snapshot = 0): Promise<ScannedTail> {
  const chunks = orderChunks(files);
  const older = chunks.findLastIndex(({ last }) => last !== undefined);
  return scanTail(chunks.slice(older + 1), chunks[older]?.last ?? snapshot, { durable, isIntact: lacksZeros });
}

function lacksZeros(entry: Uint8Array): boolean {
  const start = isSignatureEntry(entry) ? 0 : PUBLIC_OFFSET + getU32(entry, PUBLIC_LENGTH_OFFSET);
  let run = 0;
  for (let index = start; index < entry.length && run < ZEROS_MIN; index++) run = entry[index] === 0 ? run + 1 : 0;
  return run < ZEROS_MIN;
}
