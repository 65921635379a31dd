/**
 * Names the built-in codecs, so that an entry can say how to read its keys and values without the
 * application (docs/spec/proofs.md §1.1). A record looks like this:
 *
 *     {"key":["text","integer"],"value":"u64"}
 */
import { equalBytes, fromUtf8, utf8 } from "../base/bytes.js";
import { fieldsOf } from "../base/unknown.js";
import type { WriteSet } from "./write-set.js";

/** In each entry, this map has one record for each map whose codecs the entry names. */
export const CODECS_MAP = "sealane:codecs";

const NAMES = ["text", "json", "u64", "integer", "bytes"] as const;
/** No key has so many tuples inside each other. */
const DEPTH_MAX = 8;

/** A list is a tuple. Null stands for a part with a codec of the application's own. */
export type CodecForm = (typeof NAMES)[number] | readonly (CodecForm | null)[];

/** A missing member means that the codec is not a built-in one, or that several were used. */
export interface CodecForms {
  readonly key?: CodecForm | undefined;
  readonly value?: CodecForm | undefined;
}

export interface CodecRecord extends CodecForms {
  /** The keys that the entry removes. A migration removes keys of one form, and writes another. */
  readonly removed?: CodecForm | undefined;
}

/** @returns undefined if the entry names no codecs of this map. */
export function codecRecordIn(writeSet: WriteSet, map: string): CodecRecord | undefined {
  const records = writeSet.find(({ name }) => name === CODECS_MAP)?.writes;
  return readCodecRecord(records?.find(([name]) => equalBytes(name, utf8(map)))?.[1]);
}

/** What this release does not know counts as missing, so that a later one can add codecs. */
export function readCodecRecord(bytes: Uint8Array | undefined): CodecRecord | undefined {
  try {
    return bytes && codecRecordOf(JSON.parse(fromUtf8(bytes)));
  } catch {
    return {};
  }
}

export function codecRecordOf(json: unknown): CodecRecord {
  const { key, value, removed } = fieldsOf(json);
  return { key: formOf(key, 0), value: formOf(value, 0), removed: formOf(removed, 0) };
}

function formOf(json: unknown, depth: number): CodecForm | undefined {
  if (!Array.isArray(json)) return NAMES.find((name) => name === json);
  return depth < DEPTH_MAX ? json.map((part) => formOf(part, depth + 1) ?? null) : undefined;
}
