/** Compares what a file is about with what its reader has asked for. */

import { equalBytes, formatTxId, shellWord, utf8 } from "@sealane/wire";
import { prefixOfLog } from "@sealane/wire/internal";
import type { AuditFacts } from "./audit-file/events.js";
import { keyText } from "./describe/events.js";
import { iso } from "./describe/words.js";
import { keyDifference } from "./keys/asked-key.js";
import { RECORDS_MAP } from "./keys/key-codec.js";
import { coveredLog } from "./keys/log-of-file.js";
import { type Reading, readingOf } from "./keys/reading.js";
import { rowValues, typedRowKey } from "./keys/row-key.js";
import { type Finding, kindName } from "./kinds.js";
import { shownBytes } from "./proof/bytes.js";
import type { ProofFacts } from "./proof/facts.js";
import { ReceiptError } from "./receipt/errors.js";
import { quoted, visibleText } from "./visible-text.js";

/**
 * A key or a prefix in text is as `sealane list` shows it, and the map's codec encodes it. Bytes
 * are as the map stores them. Times are in ms since 1970.
 */
export interface Asked {
  /** Without it, an empty answer fits a key or a prefix only if it is about `records`. */
  readonly map?: string | undefined;
  /**
   * For a row of an audit log, these are the values of its key, with commas between them. If one of
   * several values has a comma, they are a JSON array of strings without blanks between them.
   */
  readonly key?: string | Uint8Array | undefined;
  /** In place of `key`, this has one value for each column of a row's key. */
  readonly row?: readonly string[] | undefined;
  /** If you ask for anything, a missing prefix means the whole map. */
  readonly prefix?: string | Uint8Array | undefined;
  /** The name of an audit log, or of a log of appended events. It stands for the prefix then. */
  readonly log?: string | undefined;
  /** The one table of that log. If you ask for anything, a missing table means the whole log. */
  readonly table?: string | undefined;
  /** If you give `until`, a missing `since` means the beginning of the ledger, or of the table. */
  readonly since?: number | undefined;
  /** The first time that is not part of the period. */
  readonly until?: number | undefined;
  /** The moment of a proof or a state: a time, or a transaction such as "2.17". */
  readonly at?: number | string | undefined;
}

type Name = Exclude<keyof Asked, "row">;
type Value = NonNullable<Asked[Name]>;

/** A table with or without its schema. Each of the two may be in the quotes of SQL. */
const TABLE_NAME = /^(?:([^".]+|"(?:[^"]|"")+")\.)?([^".]+|"(?:[^"]|"")+")$/;

export const ASKED_NAMES: Readonly<Record<Name, string>> = {
  map: "map",
  key: "key",
  prefix: "prefix",
  log: "log",
  table: "table",
  since: "start",
  until: "end",
  at: "moment",
};

/** @throws {ReceiptError} `other-question`. */
export function requireAsked(finding: Finding, given: Asked = {}): void {
  if (Object.values(given).every((value) => value === undefined)) return;
  const own = subjectOf(finding, given);
  const row = finding.kind === "audit-file" ? finding.facts.events?.row : undefined;
  if (given.row !== undefined) requireRow(row, given.row);
  const reading = readingIn(finding);
  const needsMap = (given.key ?? given.prefix) !== undefined || reading?.codecs.length === 0;
  if (needsMap && reading?.isEmpty && given.map === undefined && own.map !== RECORDS_MAP) {
    const why = `it shows nothing of the map ${shown(own.map ?? "")}. If that is the map which you mean, name it too`;
    throw new ReceiptError("other-question", why);
  }
  const asked = {
    ...given,
    key: given.key ?? (given.row && own.key),
    prefix: given.prefix ?? (given.log === undefined ? own.prefix && "" : undefined),
  };
  for (const name of ["table", "key"] as const) {
    const part = finding.kind === "audit-file" && asked[name] === undefined ? own[name] : undefined;
    if (part !== undefined)
      throw new ReceiptError("other-question", `it is only about the ${name} ${shown(part)}, and you asked for more`);
  }
  for (const name of Object.keys(ASKED_NAMES) as Name[]) {
    const [wanted, found] = [asked[name], own[name]];
    if (name === reading?.part && wanted !== undefined && typeof wanted !== "number") {
      const difference = keyDifference(reading, wanted);
      if (difference === undefined) continue;
      const isForgotten = name === "prefix" && given.prefix === undefined;
      const isOfLog = name === "prefix" && own.log !== undefined && (isForgotten || wanted === prefixOfLog(own.log));
      const how = isOfLog ? `ask for the log ${shown(own.log ?? "")} in place of a prefix` : "also ask for that prefix";
      const advice = isForgotten || isOfLog ? `. If you mean only that log or those keys, ${how}` : "";
      throw new ReceiptError("other-question", difference + advice);
    }
    if (wanted === undefined || (found !== undefined && isSame(wanted, found))) continue;
    if (name === "key" && row !== undefined) throw new ReceiptError("other-question", otherRow(row, wanted));
    const what = ASKED_NAMES[name];
    const has =
      found === undefined ? `this is ${kindName(finding.kind)} without any ${what}` : `its ${what} is ${shown(found)}`;
    const how =
      name === "table" && found !== undefined
        ? `. If you mean that table, give it as ${visibleText(shellWord(`${found}`))}`
        : "";
    throw new ReceiptError("other-question", `${has}, but you asked for ${shown(wanted)}${how}`);
  }
  if (finding.kind === "audit-file" && given.until !== undefined && given.since === undefined)
    requireBeginning(finding.facts);
}

function requireBeginning({ since, began = 0, events }: AuditFacts): void {
  if (since <= (events === undefined ? began : (events.watchedSince ?? 0))) return;
  const what = `its start is ${iso(since)}, but an end alone asks for everything from the beginning`;
  throw new ReceiptError("other-question", `${what}. If you mean that start, give it with --from, or "since"`);
}

function requireRow(row: string | null | undefined, values: readonly string[]): void {
  if (row === undefined) throw new ReceiptError("other-question", "it is not about one row of a table");
  const wanted = JSON.stringify(values);
  if (row === null || JSON.stringify(rowValues(row)) !== wanted)
    throw new ReceiptError("other-question", otherRow(row, wanted));
}

/** Capitals count also without quotes, so that no name fits two tables. */
function fullName(table = ""): string {
  const [, schema = "public", name] = TABLE_NAME.exec(table) ?? [];
  return name === undefined ? table : [schema, name].map((part) => (part[0] === '"' ? part : `"${part}"`)).join(".");
}

function otherRow(row: string | null, wanted: Value): string {
  if (row === null) return "no event in it shows a key, so nothing says which row it is about";
  const difference = `its key is ${visibleText(keyText(row) ?? "")}, but you asked for ${shown(wanted)}`;
  return `${difference}. If you mean that row, give the key as ${visibleText(shellWord(typedRowKey(row)))}`;
}

function subjectOf({ kind, facts }: Finding, asked: Asked): Asked {
  if (kind === "proof") return { map: facts.map, at: momentOf(facts, asked.at) };
  if (kind === "state-file") return { map: facts.map, prefix: facts.prefix, log: coveredLog(facts), at: facts.at };
  if (kind !== "audit-file") return {};
  const { map, prefix, since, until, events } = facts;
  // The keys of that map name the logs, and the file has the events of only one.
  if (events === undefined) return { map, prefix, log: coveredLog(facts), since, until };
  const { log, row, isState } = events;
  const table = events.table && fullName(events.table) === fullName(asked.table) ? asked.table : events.table;
  const key = row === undefined ? undefined : typedRowKey(row ?? "");
  return isState ? { log, table, at: until - 1 } : { log, table, key, since, until };
}

function readingIn({ kind, facts }: Finding): Reading | undefined {
  const isOfMap = kind === "proof" || kind === "state-file" || (kind === "audit-file" && facts.events === undefined);
  return isOfMap ? readingOf(facts) : undefined;
}

/**
 * The proof of a present value answers for each time since that value was written. An absent key
 * may have existed earlier under another codec.
 */
function momentOf({ at, change, issuedAt, keyCodecs }: ProofFacts, asked: Asked["at"]): number | string {
  if (at !== undefined) return "time" in at ? at.time : formatTxId(at.txId);
  const since = change?.time ?? (keyCodecs?.length ? issuedAt : 0);
  return typeof asked === "number" && since <= asked && asked < issuedAt ? asked : issuedAt - 1;
}

function isSame(a: Value, b: Value): boolean {
  if (typeof a === "number" || typeof b === "number") return a === b;
  return equalBytes(typeof a === "string" ? utf8(a) : a, typeof b === "string" ? utf8(b) : b);
}

function shown(value: Value): string {
  if (typeof value === "number") return iso(value);
  const text = typeof value === "string" ? value : shownBytes(value);
  return typeof text === "string" ? quoted(text) : `0x${text.hex}`;
}
