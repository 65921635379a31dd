/**
 * Makes proofs and exports from the files of a ledger, when no service is left
 * (docs/spec/proofs.md §5.4). It verifies the whole ledger first, and keeps only a few numbers,
 * also for each log of an export.
 */

import type { CryptoSuite } from "@sealane/crypto";
import type { KeyCodec } from "@sealane/verify";
import { RECORDS_MAP, withCodec } from "@sealane/verify/internal";
import { isOtherSigner, type Moment, membersIn, suiteCrypto, verifyReceipt } from "@sealane/verify/parts";
import { equalBytes, formatTxId, type TxId, utf8 } from "@sealane/wire";
import { EVENTS_TABLE } from "@sealane/wire/internal";
import { entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { type DecodedEntry, decodeEntry } from "../entry/decode-entry.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { CodecTrail } from "../entry/key-codecs.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { writesOf } from "../entry/order.js";
import { FORMER_SERVICES_TABLE } from "../entry/service-tables.js";
import { timeOf } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";
import { verifiedEntries } from "../verify/verify-ledger.js";
import { receiptOf } from "./build-receipt.js";
import { EventTrail } from "./event-marks.js";
import { type ExportQuestion, makeExportPage } from "./make-export.js";
import { makeKeyProof } from "./make-proof.js";
import { encodeTyped, needOfKey, needOfPrefix, withLaterCodec } from "./named-codecs.js";
import type { KeylessProver, Making } from "./page-maker.js";
import { hasPrefix } from "./page-room.js";

/** A page reads in order, and looks at one signature for each level of the tree. */
const WINDOWS_MAX = 8;
const WINDOW_BYTES = 1_048_576;

export interface LedgerProverOptions {
  readonly suite: CryptoSuite;
  readonly secrets: LedgerSecrets;
  /** The service (PEM) that must have signed last. */
  readonly serviceCertificate: string;
  /** Entries up to this seqno are committed, besides those in committed chunks. */
  readonly committed: number;
}

/** A proof or an export, with the part of the ledger that it is about. */
export interface FromLedger<T> {
  readonly made: T;
  /** The last signature that is known to be committed, and the time of the last entry before it. */
  readonly last: TxId;
  readonly time: number;
  /** How many later transactions are signed, but not known to be committed. */
  readonly undecided: number;
  readonly hasMap: boolean;
  /** Set if a period has events of a log with a name, and that name begins with the prefix. */
  readonly hasLongerLog?: true;
  /** Set if a log has exactly this prefix. */
  readonly hasOwnLog?: true;
}

/** What a walk knows after some entry. */
interface Survey {
  firstStamp?: { readonly seqno: number; readonly time: number };
  time: number;
  recoveries: readonly TxId[];
  /** The seqnos of the last transaction, the map's last change, and two changes of the key. */
  transaction: number;
  lastChange: number;
  change: number;
  next: number;
  /** The first transaction whose receipt the given certificate endorses, or 0. */
  endorsed: number;
  /** The codecs of the map's keys in the time of the question, and at the end of the ledger. */
  codecs: readonly KeyCodec[];
  lastCodecs: readonly KeyCodec[];
  hasLongerLog?: true;
  hasOwnLog?: true;
  /** Set once a key with the prefix was written. */
  hasKeys?: true;
}

interface Question {
  readonly map: string;
  /** It gets the changes of the prefix. */
  readonly events?: EventTrail;
  readonly key?: Uint8Array;
  readonly prefix?: Uint8Array;
  readonly since?: number;
  readonly at?: Moment | undefined;
}

/**
 * A moment after the ledger's end gives the proof for its end, which has no `at`. A key in text
 * is as `sealane list` shows it. If the map's keys are no text, that takes a second walk.
 * @throws {LedgerError} `not-found`, `not-committed`, or the code of what is wrong with the ledger.
 */
export async function proveKey(
  source: LedgerSource,
  { map, key: given, at }: { readonly map: string; readonly key: Uint8Array | string; readonly at: Moment | undefined },
  options: LedgerProverOptions,
): Promise<FromLedger<string>> {
  const key = typeof given === "string" ? utf8(given) : given;
  const { survey, prover, reader, ...found } = await surveyOf(source, { map, key, at }, options);
  const encoded = bytesOf(given, survey, "key");
  if (!equalBytes(encoded, key)) return proveKey(source, { map, key: encoded, at }, options);
  const { firstStamp, recoveries } = survey;
  if (at !== undefined && "txId" in at) {
    const entry = at.txId.seqno > found.last.seqno ? undefined : await reader.entry(at.txId.seqno);
    if (entry?.view !== at.txId.view)
      throw new LedgerError("not-found", `the ledger has no committed transaction ${formatTxId(at.txId)}`);
  } else if (at !== undefined && (firstStamp === undefined || (firstStamp.seqno > 1 && at.time < firstStamp.time)))
    throw new LedgerError("not-found", "the entries of that time are from a release that kept no times");
  const isLate = at !== undefined && "time" in at && at.time > found.time;
  const [change, next] = [await reader.entry(survey.change), await reader.entry(survey.next)];
  const { keyCodecs } = needOfKey(map, key, change, codecsFor(key, survey, "key"));
  const question = { map, key, at: isLate ? undefined : at, change, next, recoveries, keyCodecs };
  return { ...found, made: await reader.run(makeKeyProof(prover, question)) };
}

/**
 * @param period - Without `until`, it ends with the ledger.
 * @throws As `proveKey` does.
 */
export async function provePeriod(
  source: LedgerSource,
  period: Pick<ExportQuestion, "map" | "since"> & {
    readonly prefix: Uint8Array | string;
    readonly until: number | undefined;
  },
  options: LedgerProverOptions,
): Promise<FromLedger<AsyncGenerator<string, void>>> {
  const { map, since, until } = period;
  const at = until === undefined ? undefined : { time: until - 1 };
  const given = typeof period.prefix === "string" ? utf8(period.prefix) : period.prefix;
  const events = new EventTrail();
  const { survey, prover, reader, ...found } = await surveyOf(
    source,
    { map, prefix: given, since, at, events },
    options,
  );
  const { lastChange, firstStamp, recoveries, hasLongerLog, hasOwnLog, hasKeys } = survey;
  const prefix = bytesOf(period.prefix, survey, "prefix");
  const { keyCodecs } = needOfPrefix(map, prefix, codecsFor(prefix, survey, "prefix"));
  const question = {
    map,
    prefix,
    keyCodecs,
    since,
    until: until ?? found.time + 1,
    lastChange,
    firstStamp,
    recoveries,
    // The walk has looked for the prefix as it was given.
    knowledge: { wasEvent: events.wasEvent, hasNoKeys: given.length > 0 && !hasKeys && equalBytes(prefix, given) },
  };
  async function* pages(): AsyncGenerator<string, void> {
    for (let cursor: unknown; ;) {
      const page = await reader.run(makeExportPage(prover, { ...question, cursor: cursor?.toString() }));
      yield page;
      cursor = membersIn(page).next;
      if (cursor === undefined) return;
    }
  }
  return { ...found, ...(hasLongerLog && { hasLongerLog }), ...(hasOwnLog && { hasOwnLog }), made: pages() };
}

/** Before its first write, a map lacks every key under any codec. */
function codecsIn({ codecs, lastCodecs }: Survey): readonly KeyCodec[] {
  return codecs.length > 0 ? codecs : lastCodecs;
}

function codecsFor(bytes: Uint8Array, survey: Survey, part: "key" | "prefix"): readonly KeyCodec[] {
  return withLaterCodec(bytes, codecsIn(survey), survey.lastCodecs.at(-1) ?? null, part);
}

function bytesOf(given: Uint8Array | string, survey: Survey, part: "key" | "prefix"): Uint8Array {
  const encoded = typeof given === "string" ? encodeTyped(given, codecsIn(survey), part) : given;
  if (typeof encoded === "string") throw new LedgerError("not-found", encoded);
  return encoded;
}

async function surveyOf(source: LedgerSource, question: Question, options: LedgerProverOptions) {
  const { suite, secrets, serviceCertificate } = options;
  const files = await source.files();
  const fixed = { files: async () => files };
  const chunks = orderChunks(files);
  const first = chunks[0]?.first ?? 1;
  if (first > 1) throw new LedgerError("gap", `the ledger starts with entry ${first}, and a proof needs its beginning`);
  const committed = Math.max(options.committed, chunks.findLast((chunk) => chunk.committed)?.last ?? 0);

  const seqnos = { transaction: 0, lastChange: 0, change: 0, next: 0, endorsed: 0 };
  const now: Survey = { ...seqnos, time: 0, recoveries: [], codecs: [], lastCodecs: [] };
  const trail = new CodecTrail(question.map);
  let known: { readonly survey: Survey; readonly last: TxId } | undefined;
  let unsigned: DecodedEntry | undefined;
  let strange: string | undefined;
  const counts = { later: 0, undecided: 0 };
  const walk = verifiedEntries(fixed, { suite, secrets, serviceCertificate });
  let step = await walk.next();
  for (; step.done !== true; step = await walk.next()) {
    const { entry } = step.value;
    if (!entry.isSignature) {
      trail.add(entry.writeSet);
      now.lastCodecs = trail.codecs.map(([written]) => written);
      note(now, entry, question);
      counts.later += 1;
      // The walk uses the memory of an entry again.
      if (now.endorsed === 0) unsigned ??= decodeEntry(suite, secrets, entry.bytes.slice());
      continue;
    }
    const certificate = entry.signature?.cert;
    if (unsigned !== undefined && certificate !== strange) {
      if (await isEndorsed(unsigned, entry, options)) now.endorsed = unsigned.seqno;
      else strange = certificate;
    }
    unsigned = undefined;
    if (entry.seqno <= committed) {
      known = { survey: { ...now }, last: { view: entry.view, seqno: entry.seqno } };
      counts.later = 0;
    }
    counts.undecided = counts.later;
  }
  const result = step.value;
  if (!result.ok) throw new LedgerError(result.code, `entry ${result.at.seqno} (${result.at.file}): ${result.message}`);
  if (known === undefined || known.survey.endorsed === 0)
    throw new LedgerError("not-committed", "no transaction under the last key of the service is known to be committed");
  const { survey, last } = known;
  const endorsed = { first: survey.endorsed, last: survey.transaction };
  const prover: KeylessProver = { suite, secrets, committed: last, now: survey.time, endorsed };
  const reader = new Reader(fixed, options);
  return {
    survey,
    prover,
    reader,
    last,
    time: survey.time,
    undecided: counts.undecided,
    hasMap: survey.lastChange > 0,
  };
}

function note(survey: Survey, entry: DecodedEntry, { map, key, prefix, since, at, events }: Question): void {
  const { view, seqno, writeSet } = entry;
  const time = timeOf(writeSet);
  if (time !== undefined) {
    survey.firstStamp ??= { seqno, time };
    survey.time = time;
  }
  survey.transaction = seqno;
  if (writesOf(writeSet, FORMER_SERVICES_TABLE)?.some(([, record]) => membersIn(record).cert !== undefined))
    survey.recoveries = [...survey.recoveries, { view, seqno }];
  const isLater = at !== undefined && ("txId" in at ? seqno > at.txId.seqno : (time ?? 0) > at.time);
  const isInPeriod = since !== undefined && (time ?? -1) >= since;
  if (!isLater) survey.codecs = survey.lastCodecs.reduce(withCodec, isInPeriod ? survey.codecs : []);
  const changes = writeSet.find(({ name }) => name === map);
  if (changes === undefined) return;
  survey.lastChange = seqno;
  if (prefix !== undefined) {
    const keys = [...changes.writes.map(([each]) => each), ...changes.removes].filter((each) =>
      hasPrefix(each, prefix),
    );
    if (keys.length > 0) survey.hasKeys = true;
    if (keys.length > 0 && map === RECORDS_MAP) {
      events?.add(entry, keys);
      const logs = writesOf(writeSet, EVENTS_TABLE)?.filter(([id]) => id[0] !== 0 && hasPrefix(id, prefix)) ?? [];
      if (isInPeriod && !isLater && logs.some(([id]) => id[prefix.length] !== 0)) survey.hasLongerLog = true;
      if (logs.some(([id]) => id[prefix.length] === 0)) survey.hasOwnLog = true;
    }
  }
  if (key === undefined || survey.next > 0) return;
  const isKey = (other: Uint8Array): boolean => equalBytes(other, key);
  if (!changes.writes.some(([written]) => isKey(written)) && !changes.removes.some(isKey)) return;
  survey[isLater ? "next" : "change"] = seqno;
}

async function isEndorsed(
  entry: DecodedEntry,
  signature: DecodedEntry,
  options: LedgerProverOptions,
): Promise<boolean> {
  const { suite, secrets, serviceCertificate } = options;
  const { json } = receiptOf(entry, signature, { suite, secrets });
  try {
    await verifyReceipt(JSON.stringify(json), { crypto: suiteCrypto(suite), serviceCertificate });
    return true;
  } catch (error) {
    if (isOtherSigner(error)) return false;
    throw error;
  }
}

/** Gives a maker the entries that it asks for. */
class Reader {
  readonly #source: LedgerSource;
  readonly #options: LedgerProverOptions;
  /** Runs of entries. The one that was used last comes first. */
  #windows: { readonly first: number; readonly entries: readonly Uint8Array[] }[] = [];

  constructor(source: LedgerSource, options: LedgerProverOptions) {
    this.#source = source;
    this.#options = options;
  }

  async run<T>(making: Making<T>): Promise<T> {
    let step = making.next();
    while (step.done !== true) step = making.next(await this.entry(step.value.at, step.value.type === "signature"));
    return step.value;
  }

  async entry(from: number, isSignature = false): Promise<DecodedEntry | undefined> {
    if (from === 0) return undefined;
    for (let at = from; ; at++) {
      const bytes = await this.#bytesAt(at);
      if (bytes === undefined) return undefined;
      if (!isSignature || isSignatureEntry(bytes))
        return decodeEntry(this.#options.suite, this.#options.secrets, bytes);
    }
  }

  async #bytesAt(at: number): Promise<Uint8Array | undefined> {
    const kept = this.#windows.find(({ first, entries }) => first <= at && at < first + entries.length);
    const window = kept ?? { first: at, entries: await this.#read(at) };
    if (window !== this.#windows[0])
      this.#windows = [window, ...this.#windows.filter((other) => other !== window)].slice(0, WINDOWS_MAX);
    return window.entries[at - window.first];
  }

  async #read(from: number): Promise<Uint8Array[]> {
    const entries: Uint8Array[] = [];
    let room = WINDOW_BYTES;
    for await (const { bytes } of entriesFrom(this.#source, from)) {
      entries.push(bytes);
      room -= bytes.length;
      if (room <= 0) break;
    }
    return entries;
  }
}
