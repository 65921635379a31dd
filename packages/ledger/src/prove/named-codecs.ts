/**
 * Decides whether a last page must name the codecs of its keys (docs/spec/proofs.md §5.9). A page
 * that needs none keeps the version that earlier releases read.
 */
import type { KeyCodec } from "@sealane/verify";
import {
  codecsText,
  doubtOf,
  hasCodec,
  type KeyPart,
  RECORDS_MAP,
  readingOf,
  type ShownChange,
  typedBytes,
} from "@sealane/verify/internal";
import { codecRecordIn, equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { readStamp } from "../entry/stamp.js";

type Codecs = readonly KeyCodec[];

export interface CodecNeed {
  /** Undefined if a reader knows them anyway. */
  readonly keyCodecs: Codecs | undefined;
  /** Whether a page without them would pass as the answer to another question. */
  readonly wouldMislead: boolean;
}

/** @param entry - The key's last change. */
export function needOfKey(map: string, key: Uint8Array, entry: DecodedEntry | undefined, codecs: Codecs): CodecNeed {
  const subject = { map, key, change: entry && changeIn(entry, map, key) };
  const [without, within] = [readingOf(subject), readingOf({ ...subject, keyCodecs: codecs })];
  const [assumed = null] = without.codecs;
  if (within.codecs.length === 1 && hasCodec(within.codecs, assumed) && within.doubt === without.doubt)
    return { keyCodecs: undefined, wouldMislead: false };
  return { keyCodecs: codecs, wouldMislead: isMixed(key, [assumed, ...codecs], "key") };
}

export function needOfPrefix(map: string, prefix: Uint8Array, codecs: Codecs): CodecNeed {
  const isPlain = map === RECORDS_MAP && codecs.every((codec) => codec === "plain");
  if (codecs.length > 0 && (prefix.length === 0 || isPlain)) return { keyCodecs: undefined, wouldMislead: false };
  const assumed = readingOf({ map, prefix, changes: 0 }).codecs.filter((codec) => codec !== null);
  return { keyCodecs: codecs, wouldMislead: isMixed(prefix, [...assumed, ...codecs], "prefix") };
}

/**
 * Encodes what somebody has typed, with the newest codec that has such a key.
 * @returns A sentence for that person if none has.
 */
export function encodeTyped(text: string, codecs: Codecs, part: KeyPart): Uint8Array | string {
  const all = (codecs.length > 0 ? codecs : [null]).map((codec) => typedBytes(text, codec, part));
  const advice =
    part === "prefix" && codecs.includes("json")
      ? 'A prefix is the start of a string or of an array, such as "ad" or ["ada".'
      : `Write the ${part} as \`sealane list\` shows such keys.`;
  return all.findLast(Boolean) ?? `The keys of this map had the codec ${codecsText(codecs)} at that time. ${advice}`;
}

/**
 * Somebody who copies `"abc"` from today's list, and asks for a time when the key was the text abc,
 * must not hear that it was absent. So today's codec counts for a text that looks like its keys.
 */
export function withLaterCodec(bytes: Uint8Array, codecs: Codecs, today: KeyCodec, part: KeyPart): Codecs {
  const text = new TextDecoder().decode(bytes);
  const wasText = codecs.length > 0 && codecs.every(isText) && today !== null && !isText(today);
  return wasText && /^["[{]/.test(text) && typedBytes(text, today, part) ? [...codecs, today] : codecs;
}

/** Version 1 shows any key as text. The bytes of the text 07 would so pass for the byte 07. */
export function misleadsAsText(bytes: Uint8Array, codecs: Codecs, part: KeyPart): boolean {
  const text = new TextDecoder().decode(bytes);
  return codecs.some((codec) => codec === "bytes" && !equalBytes(typedBytes(text, codec, part) ?? bytes, bytes));
}

function isText(codec: KeyCodec): boolean {
  return codec === "plain" || codec === "text";
}

function isMixed(bytes: Uint8Array, codecs: Codecs, part: KeyPart): boolean {
  return !codecs.includes(null) && doubtOf(bytes, codecs, part) === "mixed";
}

function changeIn(entry: DecodedEntry, map: string, key: Uint8Array): ShownChange | undefined {
  const { maps, caller } = readStamp(entry) ?? {};
  const change = maps?.find(({ name }) => name === map)?.changes.find((each) => equalBytes(each.key, key));
  if (change === undefined) return undefined;
  const record = codecRecordIn(entry.writeSet, map);
  const codecs = record && { codecs: change.value === undefined ? { key: record.removed } : record };
  return { key, value: change.value, caller: caller && new TextDecoder().decode(caller), ...codecs };
}
