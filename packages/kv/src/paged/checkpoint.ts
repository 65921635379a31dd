/**
 * A checkpoint names a committed version whose pages are all in the file (docs/spec/node.md §4.4).
 * Its record lies in slots like a long value, and one of the two heads points to it:
 *
 *     head:    u64 number of the checkpoint | page of the record | u32 its length
 *     record:  blob JSON with the seqno, the maps and the indexes | blob slots | blob of the owner
 *     page:    u32 slot | u64 version
 *
 * The heads take turns. So a power cut that tears one leaves the other, whose pages are still kept.
 */
import { errorMessage, fromUtf8, type Seqno, utf8 } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";
import { LostPageError, type PageFile, type PageRef } from "../pages/page-file.js";
import { SlotSet } from "../pages/slots.js";
import type { MapVersion } from "../reader.js";
import type { StoredIndexes } from "./stored-indexes.js";

const HEAD_BYTES = 8 + 4 + 8 + 4;

export interface Head {
  /** Counts the checkpoints of this file, from 1. */
  readonly number: number;
  readonly record: PageRef;
  readonly recordBytes: number;
}

interface Contents {
  readonly seqno: Seqno;
  readonly maps: readonly (readonly [name: string, version: MapVersion])[];
  readonly indexes: readonly StoredIndexes[];
}

export interface CheckpointRecord extends Contents {
  /** The slots of the maps. */
  readonly slots: SlotSet;
  /** What the owner of the store needs to continue at `seqno`. */
  readonly owner: Uint8Array;
}

export interface Checkpoint extends CheckpointRecord {
  readonly head: Head;
}

export function encodeRecord({ slots, owner, ...contents }: CheckpointRecord): Uint8Array {
  const parts = [utf8(JSON.stringify(contents)), slots.bits, owner];
  const record = new Writer(parts.reduce((sum, part) => sum + 4 + part.length, 0));
  for (const part of parts) record.blob32(part);
  return record.done();
}

/** @returns false if the disk refuses the head. */
export function writeHead(file: PageFile, { number, record, recordBytes }: Head): boolean {
  const head = new Writer(HEAD_BYTES).u64(number).u32(record.slot).u64(record.version).u32(recordBytes);
  return file.writeHead(number % 2, head.done());
}

/**
 * Reads the newest checkpoint.
 * @returns undefined if the file has never had one.
 * @throws {LostPageError} if it has none that this key opens.
 */
export function readCheckpoint(file: PageFile): Checkpoint | undefined {
  const head = newestHead(file);
  if (head === undefined) return undefined;
  const record = new Reader(file.read(head.record, head.recordBytes));
  const contents: Contents = JSON.parse(fromUtf8(record.blob32())); // Its tag shows that we wrote it.
  return { ...contents, slots: new SlotSet(record.blob32().slice()), owner: record.blob32(), head };
}

function newestHead(file: PageFile): Head | undefined {
  let found: ReturnType<PageFile["readHead"]>[];
  try {
    found = [0, 1].map((slot) => file.readHead(slot, HEAD_BYTES));
  } catch (cause) {
    throw new LostPageError(`it cannot be read: ${errorMessage(cause)}`, { cause });
  }
  const heads = found.flatMap((bytes) => (typeof bytes === "string" ? [] : decodeHead(new Reader(bytes))));
  if (heads.length === 0 && found.includes("old")) throw new LostPageError("release 0.5.0 has written it");
  if (heads.length > 0 || !found.includes("invalid")) return heads.sort((a, b) => b.number - a.number)[0];
  throw new LostPageError("it is damaged, or belongs to another node or release");
}

function decodeHead(head: Reader): Head {
  return { number: head.u64(), record: { slot: head.u32(), version: head.u64() }, recordBytes: head.u32() };
}
