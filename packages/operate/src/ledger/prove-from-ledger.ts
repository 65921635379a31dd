/** Makes proofs and exports from a ledger, an archive or a backup, when no service is left. */

import { nativeSuite } from "@sealane/crypto/native";
import { type FromLedger, LedgerSecrets, proveKey, provePeriod } from "@sealane/ledger";
import {
  ExportCheck,
  type ExportFacts,
  type Moment,
  type ProofFacts,
  type ProvenChange,
  verifyProof,
} from "@sealane/ledger/proof";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { formatTxId, parseTxId, WireError } from "@sealane/wire";
import { endsInName, isDate, logCoveredBy, NEEDS_SEPARATOR, sharedPrefixText } from "@sealane/wire/internal";
import { OperateError, requireOptions } from "../errors.js";
import { openCommitted } from "./committed-ledger.js";

const REQUIRED = ["ledger", "secrets", "serviceCertificate"] as const;
const OPTIONAL = ["map", "isCommitted", "signal"] as const;

interface LedgerOptions {
  /** A backup, the directory of a node, or a directory of chunks. It must begin with entry 1. */
  readonly ledger: string;
  readonly secrets: LedgerSecrets;
  /** The service (PEM) that must have signed last. */
  readonly serviceCertificate: string;
  /** Default: `records`. */
  readonly map?: string | undefined;
  /**
   * Says that every signed entry is committed, as a recovery from this ledger would decide. By
   * default, only entries count whose commit the files show.
   */
  readonly isCommitted?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface LedgerProofOptions extends LedgerOptions {
  /** Text is the key as `sealane list` shows it. Bytes are the key as the map stores it. */
  readonly key: string | Uint8Array;
  /** A time, or a transaction such as "2.17". Default, and at the latest: the ledger's end. */
  readonly at?: Date | string | undefined;
}

export interface LedgerExportOptions extends LedgerOptions {
  readonly since: Date;
  /** The first time that is not part of the period. Default: the ledger's end. */
  readonly until?: Date | undefined;
  readonly prefix?: string | Uint8Array | undefined;
}

/** Where the committed part of a ledger ends. */
export interface LedgerEnd {
  readonly txId: string;
  readonly time: Date;
  /** How many later transactions were left out. They are signed, but not known to be committed. */
  readonly undecided: number;
}

export interface LedgerProof {
  /** JSON, for `verify`. */
  readonly proof: string;
  readonly facts: ProofFacts;
  readonly end: LedgerEnd;
}

export interface LedgerExportPage {
  /** JSON, for a report. */
  readonly page: string;
  readonly changes: readonly ProvenChange[];
  /** How far the export has come, in ms since 1970. */
  readonly time: number | undefined;
  /** Only the last page has these. */
  readonly facts: ExportFacts | undefined;
  readonly end: LedgerEnd;
}

/**
 * Verifies the whole ledger in bounded memory, and proves what a key said. No key of the service is
 * at hand, so the proof is unsigned: it rests on a node's signature in the ledger.
 * @throws {OperateError}, a `LedgerError` that says what is wrong with the ledger, or the reason of
 * the signal.
 * @example
 * const { proof } = await proveFromLedger({ ledger: "s3://backups/deeds", secrets, serviceCertificate, key: "ship-1" });
 */
export async function proveFromLedger(options: LedgerProofOptions): Promise<LedgerProof> {
  requireOptions("proveFromLedger", options, [...REQUIRED, "key"], [...OPTIONAL, "at"]);
  const { map = "records", key, at } = options;
  const question = { map, key: textOrBytes(key, "key"), at: at === undefined ? undefined : momentOf(at) };
  const { source, checks, trust } = await open(options);
  const found = await proveKey(source, question, checks);
  return { proof: found.made, facts: await verifyProof(found.made, trust), end: endOf(found, map) };
}

/**
 * Like `proveFromLedger`, for all changes of a period. It holds only one page at a time.
 * @example
 * for await (const { page } of exportFromLedger({ ledger, secrets, serviceCertificate, since })) save(page);
 */
export async function* exportFromLedger(options: LedgerExportOptions): AsyncGenerator<LedgerExportPage, void> {
  requireOptions("exportFromLedger", options, [...REQUIRED, "since"], [...OPTIONAL, "until", "prefix"]);
  const { map = "records", prefix = "" } = options;
  const since = timeOf(options.since, "since");
  const until = options.until === undefined ? undefined : timeOf(options.until, "until");
  if (until !== undefined && since >= until) throw new OperateError("bad-option", '"since" must be before "until"');
  const question = { map, prefix: textOrBytes(prefix, "prefix"), since, until };
  if ("prefix" in options && prefix.length === 0)
    throw new OperateError("bad-option", 'the option "prefix" is empty. For all keys, leave it out');
  const isAmbiguous = typeof prefix === "string" && endsInName(prefix);
  if (isAmbiguous && map === "records") throw new OperateError("bad-option", NEEDS_SEPARATOR);
  const { source, checks, trust } = await open(options);
  const found = await provePeriod(source, question, checks);
  // The prefix `shop-` would show the events of `shop-10/`, and `acme/` those of `acme/eu/`.
  if (found.hasLongerLog && typeof prefix === "string" && prefix !== "") {
    if (logCoveredBy(prefix) === undefined)
      throw new OperateError(
        "bad-option",
        "this prefix would show every log whose name begins so. Give a log's whole name",
      );
    if (found.hasOwnLog || !prefix.endsWith("/")) throw new OperateError("bad-option", sharedPrefixText(prefix));
  }
  const end = endOf(found, map);
  if (since > found.time)
    throw new OperateError("bad-option", `the period begins after the ledger's end, ${end.time.toISOString()}`);
  const check = new ExportCheck(trust);
  for await (const page of found.made) {
    const changes = await check.add(page);
    const facts = check.cursor === null ? await check.end() : undefined;
    // Only the last page says whether the keys of another map are text.
    if (isAmbiguous && facts?.keyCodecs?.every((codec) => codec === "text" || codec === "plain"))
      throw new OperateError("bad-option", NEEDS_SEPARATOR);
    yield { page, changes, time: check.time, facts, end };
  }
}

async function open({ ledger, secrets, serviceCertificate, isCommitted, signal }: LedgerOptions) {
  if (!(secrets instanceof LedgerSecrets))
    throw new OperateError("bad-option", 'the option "secrets" must be a LedgerSecrets');
  const { source, committed } = await openCommitted(ledger, signal);
  const checks = {
    suite: nativeSuite,
    secrets,
    serviceCertificate,
    committed: isCommitted === true ? Number.MAX_SAFE_INTEGER : committed,
  };
  return { source, checks, trust: { crypto: suiteCrypto(nativeSuite), serviceCertificate } };
}

/** A typo in the name of a map would otherwise give a true file without any change. */
function endOf({ last, time, undecided, hasMap }: FromLedger<unknown>, map: string): LedgerEnd {
  if (!hasMap) {
    const message = `the committed part of this ledger has no change of the map ${JSON.stringify(map)}`;
    throw new OperateError("bad-option", message, { option: "map" });
  }
  return { txId: formatTxId(last), time: new Date(time), undecided };
}

function textOrBytes(given: string | Uint8Array, option: string): string | Uint8Array {
  if (typeof given === "string" || given instanceof Uint8Array) return given;
  throw new OperateError("bad-option", `the option "${option}" must be text or bytes`);
}

function momentOf(at: Date | string): Moment {
  try {
    return typeof at === "string" ? { txId: parseTxId(at) } : { time: timeOf(at, "at") };
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new OperateError("bad-option", 'the option "at" must be a Date, or a transaction such as "2.17"', { cause });
  }
}

function timeOf(date: Date, option: string): number {
  if (isDate(date) && date.getTime() >= 0 && date.getUTCFullYear() <= 9999) return date.getTime();
  throw new OperateError("bad-option", `the option "${option}" must be a Date in the years 1970 to 9999`);
}
