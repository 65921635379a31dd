/**
 * Finds the codecs that the keys of a map had in the time of a question (docs/spec/proofs.md §5.9).
 * The state knows the present one. Only a time before its last change needs entries of the map.
 */
import type { KeyCodec } from "@sealane/verify";
import { keyCodecOf, RECORDS_MAP, withCodec } from "@sealane/verify/internal";
import type { Moment } from "@sealane/verify/parts";
import type { CodecForms, TxId } from "@sealane/wire";
import { writtenCodec } from "../entry/key-codecs.js";
import { readStamp } from "../entry/stamp.js";
import type { Making } from "./page-maker.js";
import { firstFrom, type Period } from "./period.js";

/** To follow a link takes about as long as a scan of this many entries. */
const SCANNED_PER_LINK = 32;
/** After this many links, the codec counts as unknown. The scan has then read 65,536 entries. */
const LINKS_MAX = 2_048;

/** What the committed state knows about a map. */
export interface KnownMap extends Pick<Period, "firstStamp"> {
  readonly map: string;
  readonly committed: TxId;
  readonly lastTime: number;
  readonly lastChange: number;
  /** The first and the last key. */
  readonly someKeys: readonly Uint8Array[];
  readonly present: { readonly codecs: CodecForms; readonly since: TxId } | undefined;
  /** The first and the last entry of each migration. */
  readonly migrations: readonly { readonly first: number; readonly last: number }[];
}

/** @param from - Undefined means now, and so it does for `to`. */
export function* findKeyCodecs(known: KnownMap, from?: Moment, to?: Moment): Making<readonly KeyCodec[]> {
  const { map, lastChange, present, someKeys } = known;
  // Before stamps, a node forgot a map with its last key.
  if (lastChange === 0) return known.firstStamp?.seqno === 1 ? [] : [map === RECORDS_MAP ? "plain" : null];
  if (present === undefined) {
    const emptying = someKeys.length > 0 ? undefined : yield { type: "entry", at: lastChange };
    return [keyCodecOf(undefined, emptying?.writeSet.find(({ name }) => name === map)?.removes ?? someKeys)];
  }
  const start = yield* seqnoAt(known, from);
  const end = to === from ? start : yield* seqnoAt(known, to);
  if (start === undefined || end === undefined) return [null];
  const migrations = known.migrations.filter(({ first, last }) => first <= end && last > start);
  let codecs: readonly KeyCodec[] = [];
  for (const at of new Set([start, ...migrations.map(({ first }) => first - 1), end].sort((a, b) => a - b))) {
    const codec = at >= present.since.seqno ? presentKeyCodec(known) : yield* codecAt(map, at, present.since.seqno);
    if (codec !== undefined) codecs = withCodec(codecs, codec);
  }
  // Before its first write, a map lacks every key under any codec.
  return codecs.length > 0 ? codecs : [presentKeyCodec(known)];
}

export function presentKeyCodec({ present }: KnownMap): KeyCodec {
  return keyCodecOf(present?.codecs);
}

/** @returns The last entry up to a moment. Undefined if that cannot be read. */
function* seqnoAt({ committed, lastTime, firstStamp }: KnownMap, moment?: Moment): Making<number | undefined> {
  if (moment !== undefined && "txId" in moment) return moment.txId.seqno;
  if (moment === undefined || moment.time >= lastTime || firstStamp === undefined) return committed.seqno;
  const { at, isBeforeKnown } = yield* firstFrom(moment.time + 1, firstStamp, committed.seqno);
  return isBeforeKnown ? at - 1 : undefined;
}

/**
 * Looks for the last write up to `at` from both sides. The links of a quiet map lead there soon,
 * and a scan soon meets a busy one.
 * @param later - A later entry that changes the map.
 * @returns undefined if there is no such write.
 */
function* codecAt(map: string, at: number, later: number): Making<KeyCodec | undefined> {
  let scanned = at;
  for (let linked = later, links = 0; linked > 0; links++) {
    const entry = links < LINKS_MAX ? yield { type: "entry", at: linked } : undefined;
    const codec = entry && linked <= at ? writtenCodec(entry.writeSet, map) : undefined;
    if (codec !== undefined) return codec;
    const previous = entry && readStamp(entry)?.maps.find(({ name }) => name === map)?.previous;
    if (previous === undefined) return null;
    linked = previous;
    for (const last = scanned + SCANNED_PER_LINK; scanned < Math.min(last, linked);) {
      const next = yield { type: "entry", at: ++scanned, ahead: true };
      if (next?.writeSet.some(({ name }) => name === map)) linked = scanned;
    }
  }
  return undefined;
}
