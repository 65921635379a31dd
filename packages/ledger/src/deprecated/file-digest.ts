import type { HashStream } from "@sealane/crypto";
import type { LedgerFile } from "../chunks/ledger-source.js";

const PIECE_BYTES = 1024 * 1024;

/** Hashes a file piece by piece. */
export async function hashFile(hash: HashStream, file: LedgerFile): Promise<Uint8Array> {
  for (let offset = 0; offset < file.size; offset += PIECE_BYTES) hash.update(await file.read(offset, PIECE_BYTES));
  return hash.digest();
}
