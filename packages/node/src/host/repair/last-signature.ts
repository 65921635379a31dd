/** Finds where a repair begins while no core knows the ledger (docs/spec/node.md §4.5). */
import { decodeEntry } from "@sealane/ledger";
import { isSignatureEntry } from "@sealane/ledger/append";
import { type EntrySource, salvage } from "@sealane/ledger/internal";
import { hex } from "@sealane/wire";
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
  const noted = record?.hasPeers === false ? await notedSignature(parts, record, own) : undefined;
  if (noted === undefined) return { ...own, stoppedAt };
  // After a crash, the record does not show how much a file that is too short has lost.
  return { ...noted, stoppedAt, fits: (end, fileBytes) => record?.isClosed === true || end <= fileBytes };
}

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
