/** Runs the scan for a reader that has no secrets, such as a backup (docs/spec/ledger.md §1.8). */
import { decodeMaps } from "../entry/decode-maps.js";
import { readFrame } from "../entry/entry-frame.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { touchesSignatureTables } from "../entry/signature-record.js";
import { orderChunks } from "./chunk-walk.js";
import { unlessMalformed } from "./damage-signs.js";
import type { LedgerFile } from "./ledger-source.js";
import { type ScannedTail, scanTail } from "./scan.js";

/** A signature never has this many zeros in a row. Another public value may. */
const SIGNATURE_ZEROS_MIN = 128;
/** The chance that a ciphertext has this many zeros at one place is 2^-128. */
const CIPHERTEXT_ZEROS_MIN = 16;

/**
 * Without secrets, the scan finds lost sectors, and all damage that could hide a signature. The
 * verifier finds the rest, in each entry that a signature covers.
 * @param durable - An entry that the node is known to have had.
 * @param snapshot - A ledger without files continues after this entry.
 * @throws {LedgerError} `bad-file-name`, `corrupt`.
 */
export async function scanFiles(files: readonly LedgerFile[], durable = 0, snapshot = 0): Promise<ScannedTail> {
  const chunks = orderChunks(files);
  const older = chunks.findLastIndex(({ last }) => last !== undefined);
  return scanTail(chunks.slice(older + 1), chunks[older]?.last ?? snapshot, {
    durable,
    isIntact: (entry) => unlessMalformed(() => seemsIntact(entry)) === true,
  });
}

function seemsIntact(entry: Uint8Array): boolean {
  const { maps, publicEnd } = readFrame(entry);
  const isSignature = isSignatureEntry(entry);
  if (touchesSignatureTables(decodeMaps(maps, "public")) !== isSignature) return false;
  if (isSignature) return publicEnd === entry.length && !hasZeros(entry, SIGNATURE_ZEROS_MIN);
  return !hasZeros(entry.subarray(publicEnd), CIPHERTEXT_ZEROS_MIN);
}

function hasZeros(bytes: Uint8Array, count: number): boolean {
  let run = 0;
  for (let index = 0; index < bytes.length && run < count; index++) run = bytes[index] === 0 ? run + 1 : 0;
  return run === count;
}
