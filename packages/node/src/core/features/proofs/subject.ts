/**
 * Works out the bytes that a proof is about, and the codecs that its last page names
 * (docs/spec/proofs.md §5.9). Both searches read the committed state when they are called,
 * because a generator works out the defaults of its parameters at once.
 */
import { type ExportQuestion, firstStamp, type KeyQuestion, lastChangeOf, lastTime } from "@sealane/ledger/append";
import {
  type CodecNeed,
  encodeTyped,
  eventsIn,
  findKeyCodecs,
  type KnownMap,
  misleadsAsText,
  needOfKey,
  needOfPrefix,
  presentKeyCodec,
  withLaterCodec,
} from "@sealane/ledger/internal";
import { endsInName, NEEDS_SEPARATOR } from "@sealane/wire/internal";
import { presentCodecs } from "../../../app/codec-records.js";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { migrationRuns } from "../../../app/migration-runs.js";
import { lastMigratedAt, migrationProgress } from "../../../app/migrations.js";
import { entriesOfLog, logIn } from "../../../app/records/event-entries.js";
import { records } from "../../../app/records/stored.js";
import { malformed } from "../../../base/errors.js";
import { formatsIn } from "../../../base/tables.js";
import { around, type Moment, skipping } from "../../past/key-history.js";
import { isTrue, type Query } from "../../past/parameters.js";
import { type Asking, trailIn } from "../../past/past.js";
import type { Search } from "../../past/searches.js";
import { FORMATS_WITH_KEY_CODECS } from "../../state/formats.js";

type Codecs = CodecNeed["keyCodecs"];

/** @param from - An earlier moment whose codec counts too. */
export function* keySubject(
  asking: Asking,
  { map, key: given, namesCodecs }: KeyHistory,
  query: Query,
  { at, from = at }: { readonly at: Moment | undefined; readonly from?: Moment | undefined },
  known = knownMap(asking, map),
): Search<KeyQuestion> {
  const { committed } = known;
  const typed = namesCodecs === true ? query.key : undefined;
  const found = yield* findKeyCodecs(known, from, at);
  const { bytes: key, codecs } = encoded(typed ?? given, "key", found, known, query);
  // The ledger may have moved on during that search, and the proof is about the commit before it.
  const end = at === undefined || ("time" in at && at.time >= known.lastTime) ? { txId: committed } : at;
  const { change, next } = yield* around(trailIn(asking.past, { map, key }), end, true);
  const keyCodecs = named(needOfKey(map, key, change, codecs), mayName(asking, query, isTrue(query, "record")));
  return { map, key, at, change, next: next && next.seqno <= committed.seqno ? next : undefined, keyCodecs };
}

/** @param time - A period, or the moment of a state. */
export function* prefixSubject(
  asking: Asking,
  { map, prefix: given, namesCodecs, isWholeKey }: MapHistory,
  query: Query,
  time: { readonly since: number; readonly until: number } | { readonly time: number },
  known = knownMap(asking, map),
): Search<Pick<ExportQuestion, "map" | "prefix" | "keyCodecs" | "lastChange" | "firstStamp" | "skip" | "knowledge">> {
  const isState = "time" in time;
  const [from, to] = isState ? [time, time] : [{ time: time.since - 1 }, { time: time.until - 1 }];
  const found = given.length === 0 && known.lastChange > 0 ? [null] : yield* findKeyCodecs(known, from, to);
  const typed = namesCodecs === true ? query.prefix : undefined;
  const { bytes: prefix, codecs } = encoded(typed ?? given, "prefix", found, known, query);
  const isText = codecs.length > 0 && codecs.every((codec) => codec === "text" || codec === "plain");
  const text = isText || map === records.name ? new TextDecoder().decode(prefix) : "";
  // An endpoint that does not pass the parameter on has chosen its keys itself.
  const isAsked = query.prefix !== undefined && (typed !== undefined || text.endsWith(query.prefix));
  if (isAsked && !isWholeKey && endsInName(text)) throw malformed(`This request is refused: ${NEEDS_SEPARATOR}.`);
  // Only the version with codecs tells a reader that a state names every earlier recovery.
  const need = { ...needOfPrefix(map, prefix, codecs), ...(isState && { keyCodecs: codecs }) };
  const keyCodecs = named(need, mayName(asking, query, isState || isTrue(query, "record")));
  const isKey = isWholeKey && prefix.length > 0;
  const skip = isKey ? skipping(trailIn(asking.past, { map, key: prefix })) : skippingOtherLogs(asking, map, prefix);
  const knowledge = query.proofVersion === "4" ? knowledgeOf(asking, map, prefix) : undefined;
  return { map, prefix, keyCodecs, skip, knowledge, lastChange: known.lastChange, firstStamp: known.firstStamp };
}

function skippingOtherLogs(
  { parts: { log, config } }: Asking,
  map: string,
  prefix: Uint8Array,
): ExportQuestion["skip"] {
  const text = map === records.name ? logIn(prefix) : undefined;
  if (text === undefined) return undefined;
  const nextFrom = entriesOfLog(() => log.store.read("committed"), config.suite, text);
  // biome-ignore lint/correctness/useYield: the index answers without an entry
  return function* (at) {
    return nextFrom(at);
  };
}

function knowledgeOf({ parts }: Asking, map: string, prefix: Uint8Array): ExportQuestion["knowledge"] {
  const state = parts.log.store.read("committed");
  const [first] = state.entries(map, { prefix, limit: 1 });
  return { wasEvent: eventsIn(state), hasNoKeys: prefix.length > 0 && first === undefined };
}

function mayName({ parts }: Asking, query: Query, isRecorded: boolean): boolean {
  const formats = formatsIn(parts.log.store.read("committed"));
  return Number(query.proofVersion) >= 3 && (!isRecorded || formats >= FORMATS_WITH_KEY_CODECS);
}

function named({ keyCodecs, wouldMislead }: CodecNeed, isAllowed: boolean): Codecs {
  if (isAllowed) return keyCodecs;
  if (wouldMislead) throw needsCodecs();
  return undefined;
}

function needsCodecs(): Error {
  return malformed(
    "The keys of this map had another codec at that time than a reader of this proof would assume. " +
      'Upgrade all nodes, and leave out the parameter "proofVersion".',
  );
}

function encoded(
  given: Uint8Array | string,
  part: "key" | "prefix",
  codecs: NonNullable<Codecs>,
  known: KnownMap,
  { proofVersion }: Query,
): { readonly bytes: Uint8Array; readonly codecs: NonNullable<Codecs> } {
  const bytes = typeof given === "string" ? encodeTyped(given, codecs, part) : given;
  if (typeof bytes === "string") throw malformed(bytes);
  if (proofVersion === "1" && misleadsAsText(bytes, codecs, part)) throw needsCodecs();
  return { bytes, codecs: withLaterCodec(bytes, codecs, presentKeyCodec(known), part) };
}

function knownMap({ parts: { log } }: Asking, map: string): KnownMap {
  const state = log.store.read("committed");
  const present = presentCodecs(state, map);
  const runs = present === undefined ? [] : [...state.map(migrationRuns).entries()].map(([, run]) => run);
  const isRunning = runs.length > 0 && migrationProgress(state).current !== undefined;
  const end = isRunning ? Number.POSITIVE_INFINITY : lastMigratedAt(state);
  const ends = [false, true].flatMap((reverse) => [...state.entries(map, { reverse, limit: 1 })]);
  return {
    map,
    present,
    committed: log.committedTxId,
    firstStamp: firstStamp(state),
    lastTime: lastTime(state) ?? 0,
    lastChange: lastChangeOf(state, map),
    someKeys: ends.map(([key]) => key),
    migrations: runs.map(({ first }, index) => ({ first, last: runs[index + 1]?.previous ?? end })),
  };
}
