/**
 * Lists the changes of one key from the files of a ledger, when no service is left. It verifies the
 * whole ledger before it returns anything, so a damaged one never gives a shorter history.
 */
import { parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type DecodedEntry, LedgerError, LedgerSecrets, verifiedEntries } from "@sealane/ledger";
import { CALLER_TABLE, contentOf, FORMER_SERVICES_TABLE, timeOf } from "@sealane/ledger/append";
import { chunkNamed } from "@sealane/ledger/names/internal";
import { decoded, decodedJson } from "@sealane/verify/parts";
import {
  type CodecForm,
  codecRecordIn,
  equalBytes,
  formatTxId,
  fromUtf8,
  type TxId,
  utf8,
  WireError,
} from "@sealane/wire";
import {
  exactNumber,
  formatPosition,
  type KeyHistoryPage,
  type Position,
  parseJsonNumbers,
  parsePosition,
} from "@sealane/wire/api";
import { OperateError, requireOptions } from "../errors.js";
import { openCommitted } from "../ledger/committed-ledger.js";
import { openLedgerFiles } from "../store/ledger-files.js";

const RECORDS = "records";
/** The changes wait in memory until the ledger is verified. Each counts with 256 bytes more. */
const KEPT_BYTES_MAX = 128 * 1_048_576;
const CHANGE_BYTES = 256;

export interface LedgerHistoryOptions {
  /** A backup, the directory of a node, or a directory of chunks. */
  readonly ledger: string;
  readonly secrets: LedgerSecrets;
  /** The service (PEM) that must have signed last. */
  readonly serviceCertificate: string;
  /** Default: `records`. */
  readonly map?: string | undefined;
  /** Bytes are the key as the map stores it. */
  readonly key: string | Uint8Array;
  /** The first and the last seqno. The ledger must have both. Default: 1, and the ledger's end. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** In place of `from`: a position or a transaction that the ledger must have. */
  readonly after?: string | undefined;
  readonly newestFirst?: boolean | undefined;
  /** The most changes. Default: all. */
  readonly limit?: number | undefined;
  /** Says that every signed entry is committed, as a recovery from this ledger would decide. */
  readonly isCommitted?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface LedgerHistory {
  /**
   * A value is shown as JSON if its entry names a built-in codec, or if it is a record, or a JSON
   * object or list. Any other value is `{ stored: content }`, and its change has `stored`.
   */
  readonly changes: KeyHistoryPage["changes"];
  /** The last entry that is known to be committed. Nothing shows whether the service went on. */
  readonly last: string;
  /** The time of the last transaction before that, if it has one. */
  readonly time: Date | undefined;
  /** How many later changes of the key were left out, because they may not be committed. */
  readonly undecided: number;
  /** Whether any entry that was read changes the map. */
  readonly hasMap: boolean;
}

interface Change extends TxId {
  readonly form: CodecForm | undefined;
  readonly time: number | undefined;
  readonly caller: Uint8Array | undefined;
  /** Undefined for a removal. */
  readonly value: Uint8Array | undefined;
}

/**
 * @throws {OperateError}, a `LedgerError` that says what is wrong with the ledger, or the reason of
 * the signal.
 * @example
 * const { changes } = await historyFromLedger({ ledger: "backup", secrets, serviceCertificate, key: "ship-1" });
 */
export async function historyFromLedger(options: LedgerHistoryOptions): Promise<LedgerHistory> {
  const { map, key, from, to, after } = checked(options);
  const { source, checks, committed, noted } = await open(options, from);
  const kept = new KeptChanges(options);
  /** The ids that the service had, each up to a seqno. */
  const formers: { readonly id: string; readonly until: number }[] = [];
  let end: { readonly last: TxId; readonly time: number | undefined } | undefined;
  let unsigned: Change[] = [];
  let undecided = 0;
  let time: number | undefined;
  let hasMap = false;
  let afterView: number | undefined;

  const walk = verifiedEntries(source, checks);
  let step = await walk.next();
  for (; step.done !== true; step = await walk.next()) {
    const { entry } = step.value;
    const { view, seqno, writeSet } = entry;
    if (seqno === after?.txId.seqno) afterView = view;
    for (const [id] of mapIn(entry, FORMER_SERVICES_TABLE)?.writes ?? [])
      formers.push({ id: fromUtf8(id), until: seqno - 1 });
    time = timeOf(writeSet) ?? time;
    hasMap ||= mapIn(entry, map) !== undefined;
    const change = seqno >= from && seqno <= (to ?? seqno) ? changeIn(entry, map, key) : undefined;
    if (change !== undefined) unsigned.push(change);
    if (!entry.isSignature) continue;
    if (seqno > committed) undecided += unsigned.length;
    else {
      for (const each of unsigned) kept.add(each);
      end = { last: { view, seqno }, time };
    }
    unsigned = [];
  }

  const result = step.value;
  if (!result.ok) throw new LedgerError(result.code, `entry ${result.at.seqno} (${result.at.file}): ${result.message}`);
  if (end === undefined) throw new LedgerError("not-committed", "no entry of this ledger is known to be committed");
  const last = formatTxId(end.last);
  if (end.last.seqno < noted)
    throw new LedgerError("truncated", `the files end with ${last}, but their node had committed entry ${noted}`);
  const needed = Math.max(from - 1, to ?? 0);
  if (needed > end.last.seqno)
    throw new LedgerError("not-found", `the committed part of this ledger ends with ${last}, before entry ${needed}`);
  const certificate = parseCertificate(suite, pemDecode("CERTIFICATE", options.serviceCertificate));
  const current = spkiHash(suite, certificate.publicKey.spki);
  const serviceAt = (seqno: number): string => formers.find(({ until }) => until >= seqno)?.id ?? current;
  if (after !== undefined && !(afterView === after.txId.view && serviceAt(from - 1).startsWith(after.service ?? "")))
    throw new LedgerError("not-found", `this ledger does not have the cursor ${options.after}`);
  return {
    changes: kept.inOrder().map((change) => shown(change, map, formatPosition(change, serviceAt(change.seqno)))),
    last,
    time: end.time === undefined ? undefined : new Date(end.time),
    undecided,
    hasMap,
  };
}

function checked(options: LedgerHistoryOptions) {
  requireOptions(
    "historyFromLedger",
    options,
    ["ledger", "secrets", "serviceCertificate", "key"],
    ["map", "from", "to", "after", "newestFirst", "limit", "isCommitted", "signal"],
  );
  const bad = (option: string, what: string) => new OperateError("bad-option", `the option "${option}" ${what}`);
  const { map = RECORDS, key, secrets, to } = options;
  if (!(secrets instanceof LedgerSecrets)) throw bad("secrets", "must be a LedgerSecrets");
  if (typeof key !== "string" && !(key instanceof Uint8Array)) throw bad("key", "must be text or bytes");
  for (const name of ["from", "to", "limit"] as const) {
    const value = options[name] ?? 1;
    if (!Number.isSafeInteger(value) || value < 1) throw bad(name, "must be a whole number of at least 1");
  }
  let after: Position | undefined;
  try {
    after = options.after === undefined ? undefined : parsePosition(options.after);
  } catch {
    throw bad("after", 'must be a cursor, or a transaction such as "2.17"');
  }
  if (after !== undefined && options.from !== undefined) throw bad("after", 'does not go with "from"');
  const from = options.from ?? (after?.txId.seqno ?? 0) + 1;
  if (from > (to ?? from)) throw bad("to", "must not be before the first entry");
  return { map, key: typeof key === "string" ? utf8(key) : key, from, to, after };
}

/** @throws {LedgerError} `gap` if the ledger begins after `from`. */
async function open({ ledger, secrets, serviceCertificate, isCommitted, signal }: LedgerHistoryOptions, from: number) {
  const { source, committed: known } = await openCommitted(ledger, signal);
  const files = await source.files();
  let first = Number.POSITIVE_INFINITY;
  let committed = isCommitted === true ? Number.MAX_SAFE_INTEGER : known;
  for (const { name } of files) {
    const chunk = chunkNamed(name);
    first = Math.min(first, chunk?.first ?? first);
    if (chunk?.committed) committed = Math.max(committed, chunk.last ?? 0);
  }
  if (first > from && Number.isFinite(first))
    throw new LedgerError("gap", `the ledger starts with entry ${first}, so the changes before it would be missing`);
  // Only a snapshot tells who may sign a ledger that lacks its beginning.
  const { snapshots } = first === 1 ? { snapshots: undefined } : await openLedgerFiles(ledger);
  const checks = { suite, secrets, serviceCertificate, ...(snapshots && { snapshots }) };
  const noted = known === Number.MAX_SAFE_INTEGER ? 0 : known;
  // The verifier lists the chunks again after the snapshots, so that it has entries for each.
  return { source: snapshots === undefined ? { files: async () => files } : source, checks, committed, noted };
}

function mapIn({ writeSet }: DecodedEntry, map: string) {
  return writeSet.find(({ name }) => name === map);
}

/** The walk uses the memory of an entry again, so this copies. */
function changeIn(entry: DecodedEntry, map: string, key: Uint8Array): Change | undefined {
  const { view, seqno, writeSet } = entry;
  const { writes = [], removes = [] } = mapIn(entry, map) ?? {};
  const value = writes.find(([written]) => equalBytes(written, key))?.[1];
  if (value === undefined && !removes.some((removed) => equalBytes(removed, key))) return undefined;
  const caller = mapIn(entry, CALLER_TABLE)?.writes[0]?.[1];
  const copy = (bytes: Uint8Array | undefined) => bytes && new Uint8Array(bytes);
  return {
    view,
    seqno,
    time: timeOf(writeSet),
    caller: copy(caller),
    value: copy(value),
    form: codecRecordIn(writeSet, map)?.value,
  };
}

function shown(change: Change, map: string, position: string): KeyHistoryPage["changes"][number] {
  const { time, caller, value } = change;
  const head = {
    txId: formatTxId(change),
    position,
    ...(time !== undefined && { time: new Date(time).toISOString() }),
  };
  const tail = caller === undefined ? {} : { caller: fromUtf8(caller) };
  if (value === undefined) return { ...head, removed: true, ...tail };
  return { ...head, ...storedValue(value, map === RECORDS ? "json" : change.form), ...tail };
}

/**
 * Reads a value without its application.
 * @param form - The codec that its entry names.
 */
export function storedValue(value: Uint8Array, form?: CodecForm): { readonly value: unknown; readonly stored?: true } {
  const { type, text } = decoded(value, form);
  try {
    if (type !== "hex" && form !== undefined) return { value: parseJsonNumbers(decodedJson(value, form), exactNumber) };
    // Other text could be a number or a word that only looks like JSON.
    if (type === "text" && /^[[{]/.test(text)) return { value: parseJsonNumbers(text, exactNumber) };
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
  }
  return { value: { stored: contentOf(value) }, stored: true };
}

/** The first or the last changes, up to the limit. */
class KeptChanges {
  readonly #options: Pick<LedgerHistoryOptions, "newestFirst" | "limit">;
  /** By seqno, the oldest first. */
  readonly #changes = new Map<number, Change>();
  #bytes = 0;

  constructor(options: Pick<LedgerHistoryOptions, "newestFirst" | "limit">) {
    this.#options = options;
  }

  add(change: Change): void {
    if (this.#changes.size === this.#options.limit) {
      const [oldest] = this.#changes.values();
      if (this.#options.newestFirst !== true || oldest === undefined) return;
      this.#changes.delete(oldest.seqno);
      this.#bytes -= bytesOf(oldest);
    }
    this.#changes.set(change.seqno, change);
    this.#bytes += bytesOf(change);
    if (this.#bytes <= KEPT_BYTES_MAX) return;
    const what = `the changes up to ${formatTxId(change)} have more than ${KEPT_BYTES_MAX / 1_048_576} MiB`;
    throw new OperateError("bad-option", `${what}. Ask for fewer at a time`, { option: "limit" });
  }

  inOrder(): readonly Change[] {
    const changes = [...this.#changes.values()];
    return this.#options.newestFirst === true ? changes.reverse() : changes;
  }
}

function bytesOf({ value }: Change): number {
  return CHANGE_BYTES + (value?.length ?? 0);
}
