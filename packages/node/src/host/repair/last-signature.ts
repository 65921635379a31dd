/** Finds where a repair begins while no core knows the ledger (docs/spec/node.md §4.5). */
import { decodeEntry } from "@sealane/ledger";
import { isSignatureEntry } from "@sealane/ledger/append";
import type { Leaf } from "@sealane/ledger/backup";
import { type EntrySource, type SeqnoRange, salvage } from "@sealane/ledger/internal";
import { chunkNamed } from "@sealane/ledger/names/internal";
import { equalBytes, hex } from "@sealane/wire";
import type { HardState } from "../../core/state/replay.js";
import type { DataDir } from "../directory/data-dir.js";
import type { OwnChunks } from "../past/own-chunks.js";
import type { Top } from "./chunk-check.js";

interface Parts {
  readonly dataDir: DataDir;
  readonly own: OwnChunks;
  readonly others: readonly EntrySource[];
  opens(bytes: Uint8Array, at: number): boolean;
}

/** The last signature of a node that is stopped. It is the entry 0 if the node has none. */
export async function lastSignature(parts: Parts, record: HardState | undefined): Promise<Top> {
  const stoppedAt = record?.commitSeqno ?? 0;
  const own = await lastInFiles(parts);
  // A node with peers gets its lost end from the primary, and must note a gap for it.
  if (record?.hasPeers !== false) return { ...own, stoppedAt };
  const noted = await notedSignature(parts, record, own);
  const later = await laterSignature(parts, noted ?? own);
  const best = later ?? noted;
  if (best === undefined) return { ...own, stoppedAt };
  // After a crash, the record does not show how much a file that is too short has lost.
  const isKnownEnd = record.isClosed === true && later === undefined;
  return { ...best, stoppedAt, ownSeqno: own.seqno, fits: (end, fileBytes) => isKnownEnd || end <= fileBytes };
}

/** Says so if a backup is ahead of the ledger, and a repair could not change that. */
export function lostEndText({ seqno, ownSeqno = seqno }: Top, missing: readonly SeqnoRange[]): string | undefined {
  if (ownSeqno === seqno || !missing.some(({ last }) => last > ownSeqno)) return undefined;
  const end = ownSeqno === 0 ? "has no signature left" : `ends with the signature in entry ${ownSeqno}`;
  const what = `the backup has entry ${seqno}, but the ledger ${end}, and nothing shows how many entries have followed`;
  return `${what}. Put the newer files of the ledger back, or restore the backup with \`sealane restore\``;
}

/**
 * The record is up to a second behind, and a backup may have continued the ledger meanwhile. This
 * looks a little further than the node's last file could reach.
 */
async function laterSignature({ dataDir, own, others, opens }: Parts, known: Top): Promise<Leaf | undefined> {
  const leafOf = (bytes: Uint8Array): Uint8Array => decodeEntry(dataDir.environment.suite, undefined, bytes).leaf;
  const entryIn = async (source: EntrySource, at: number): Promise<Uint8Array | undefined> =>
    (await source.copiesOf(at, at)).find((bytes) => opens(bytes, at));
  let later: Leaf | undefined;
  for (const source of others) {
    if (source.isNode || (await entryIn(source, known.seqno + 1)) === undefined) continue;
    // A copy of this directory that has run by itself has the same secrets, but another history.
    const ours = known.hash ? undefined : await entryIn(own.inLedger("", isChunk), known.seqno);
    const [hash, theirs] = [known.hash ?? (ours && leafOf(ours)), await entryIn(source, known.seqno)];
    if (known.seqno > 0 && !(hash && theirs && equalBytes(hash, leafOf(theirs)))) continue;
    const file = (await own.list(Number.POSITIVE_INFINITY)).at(-1);
    let room = file === undefined ? 0 : (await own.read(file.folder, file.name)).bytes.length;
    for (let at = known.seqno + 1, isPast = false; !isPast; at++) {
      const bytes = await entryIn(source, at);
      if (bytes === undefined) break;
      room -= bytes.length;
      if (!isSignatureEntry(bytes)) continue;
      if (at > (later?.seqno ?? 0)) later = { seqno: at, hash: leafOf(bytes) };
      isPast = room < 0;
    }
  }
  return later;
}

const isChunk = (name: string): boolean => chunkNamed(name) !== undefined;

/** The signature whose digest is in the record, if it is later than `own` and a source has it. */
export async function notedSignature({ dataDir, others }: Parts, { signed }: HardState, own: Top) {
  if (signed === undefined || signed.seqno < own.seqno || (signed.seqno === own.seqno && own.hash)) return undefined;
  const { suite } = dataDir.environment;
  for (const source of others) {
    const copies = await source.copiesOf(signed.seqno, signed.seqno);
    const bytes = copies.find((each) => hex(suite.sha256(each)) === signed.digest);
    if (bytes !== undefined) return { seqno: signed.seqno, hash: decodeEntry(suite, undefined, bytes).leaf };
  }
  return undefined;
}

async function lastInFiles({ dataDir, own, opens }: Parts): Promise<Top> {
  let below = Number.POSITIVE_INFINITY;
  for (const { name, folder, first, last } of (await own.list(Number.POSITIVE_INFINITY)).toReversed()) {
    if (last !== undefined) return { seqno: last };
    const { bytes } = await own.read(folder, name);
    const found = [...salvage(bytes)].flatMap(([at, copies]) => copies.map((entry) => ({ at, entry })));
    const signature = found
      .sort((a, b) => b.entry.byteOffset - a.entry.byteOffset)
      .find(({ at, entry }) => at >= first && at < below && isSignatureEntry(entry) && opens(entry, at));
    below = first;
    if (signature === undefined) continue;
    const { at, entry } = signature;
    const hash = decodeEntry(dataDir.environment.suite, undefined, entry).leaf;
    // A misplaced write may have left a signature here that was rolled back later.
    return { seqno: at, hash, fits: (end) => end === entry.byteOffset - bytes.byteOffset + entry.length };
  }
  return { seqno: 0 };
}
