/** Says what the numbers of a file's events show, and what its signer has noted. */
import { logCoveredBy, nameOfLog } from "@sealane/wire/internal";
import { RECORDS_MAP } from "../keys/key-codec.js";
import { shownLog } from "../keys/log-of-file.js";
import type { ExportFacts, Fault, Numbering, NumberRange, StateFacts } from "../proof/facts.js";
import { isBroken } from "../proof/numbering.js";
import { quoted } from "../visible-text.js";
import { counted, type Field, field, holds, iso, limit, type Part } from "./words.js";

const FAULTS: Readonly<Record<Fault["type"], string>> = {
  missing: "missing",
  repeated: "there twice",
  changed: "changed",
  removed: "removed",
};

const AFTER_RESTORE =
  "A key that ends with a hyphen and eight characters was appended after a restore. An earlier report may have its number too, for an event that the restore has lost.";

interface LogWords {
  /** What the file has. It follows the colon of a headline. */
  readonly count: string;
  /** It takes the place of "is complete". A file that has it is `limited`. */
  readonly state: string | undefined;
  readonly fields: readonly Field[];
  readonly parts: readonly Part[];
}

/** @param prefix - As a headline shows it. */
export function logWords(facts: ExportFacts | StateFacts, prefix: string): LogWords {
  const { began, numbering } = facts;
  const since = "since" in facts ? facts.since : 0;
  const isBefore = isBeforeLedger(facts);
  const parts = numbering === undefined ? [] : numberParts(numbering, facts);
  if (isUnusedPrefix(facts)) parts.push(limit("No key had this prefix when the file was made. Check its spelling."));
  // A period from 1970 on asks for all that the ledger has.
  if (began !== undefined && (isBefore || (since > 0 && since < began)))
    parts.push(limit(`The file states that the ledger began at ${iso(began)}. It says nothing about the time before.`));
  let state = isBefore ? "is from before the ledger began" : undefined;
  if (isBroken(facts)) state = numbering?.faults[0]?.type === "missing" ? "is not complete" : "has irregular events";
  const fields = began === undefined ? [] : [field("Ledger began", iso(began))];
  return { count: countOf(facts, prefix), state, fields: [...fields, ...rangeFields(numbering)], parts };
}

export function isBeforeLedger(facts: ExportFacts | StateFacts): boolean {
  return ("until" in facts ? facts.until : facts.at + 1) <= (facts.began ?? 0);
}

/** A misspelled prefix gives a true file without any change. */
function isUnusedPrefix(facts: ExportFacts | StateFacts): boolean {
  return facts.hasNoKeys === true && rowsOf(facts).rows === 0 && facts.keyCodecs?.length !== 0;
}

/** Whether the file has the prefix of a log, which no record has. */
export function isUnusedLog(facts: ExportFacts | StateFacts): boolean {
  const isOfLog = facts.map === RECORDS_MAP && logCoveredBy(new TextDecoder().decode(facts.prefix)) !== undefined;
  return isOfLog && facts.hasNoKeys === true && rowsOf(facts).rows === 0;
}

function rowsOf(facts: ExportFacts | StateFacts): { readonly rows: number; readonly noun: string } {
  return "changes" in facts ? { rows: facts.changes, noun: "change" } : { rows: facts.keys, noun: "key" };
}

function countOf(facts: ExportFacts | StateFacts, prefix: string): string {
  const { numbering, isUnsigned } = facts;
  const { rows, noun } = rowsOf(facts);
  const name = shownLog(facts);
  const inLog = name === undefined ? undefined : ` in the log ${quoted(name)}`;
  const withPrefix = `${noun === "key" ? "" : " of keys"} with the prefix ${prefix}`;
  const scope = facts.prefix.length === 0 ? "" : (inLog ?? withPrefix);
  const plain = counted(rows, noun) + scope + (isUnusedPrefix(facts) ? ", which no key has" : "");
  if (numbering === undefined) return plain;
  const { isMarked, events, logs, ranges, faults, faultCount, lookalikes, unfollowed } = numbering;
  if (!isMarked) return plain + (faults[0]?.type === "missing" ? ", whose numbers have a gap" : "");

  const more = faultCount > 1 ? `, with ${counted(faultCount - 1, "more fault")}` : "";
  const fault = faults[0] === undefined ? "" : `, but ${faultText(faults[0], "event")}${more}`;
  const alike = lookalikes === 1 ? "that only looks like an event" : "that only look like events";
  const ending = (lookalikes === 0 ? "" : `, including ${lookalikes.toLocaleString("en-US")} ${alike}`) + fault;
  // Anyone can mark the keys of an unsigned file, so it does not get to call them events.
  if (events === 0 || isUnsigned) return plain + ending;
  let own = counted(events, "event") + (logs > 1 && unfollowed === 0 ? ` in ${counted(logs, "log")}` : "");
  if (unfollowed > 0) own += ", whose numbers were not all followed";
  else if (faultCount === 0) own = `${logs === 1 && ranges[0] ? rangeText(ranges[0], "event") : own}, without a gap`;
  const others = rows > events ? `, and ${counted(rows - events, `other ${noun}`)}` : "";
  return own + others + (facts.prefix.length === 0 ? "" : `,${inLog ?? ` under the prefix ${prefix}`}`) + ending;
}

function rangeFields(numbering: Numbering | undefined): Field[] {
  if (numbering?.isMarked !== true) return [];
  const { ranges, logs } = numbering;
  const fields = ranges.map((range) => ({ label: "Log", text: `${logName(range)}, ${rangeText(range, "event")}` }));
  return logs > ranges.length
    ? [...fields, field("Further logs", (logs - ranges.length).toLocaleString("en-US"))]
    : fields;
}

function numberParts(numbering: Numbering, { isUnsigned, standing }: ExportFacts | StateFacts): Part[] {
  const { isMarked, events, faults, faultCount, lookalikes, unfollowed } = numbering;
  const sentence = (text: string): Part => limit(`${text.charAt(0).toUpperCase()}${text.slice(1)}.`);
  const parts = faults.map((each) => sentence(faultText(each, isMarked ? "event" : "number")));
  if (faultCount > faults.length) parts.push(limit(`It has ${counted(faultCount - faults.length, "more fault")}.`));
  if (unfollowed > 0)
    parts.push(
      limit(`The numbers of ${counted(unfollowed, "event")} were not followed. Ask for fewer logs in a file.`),
    );
  if (!isMarked)
    return [
      limit("Some keys look like events. This file has an earlier format, and does not say if they are."),
      ...parts,
    ];
  if (events > 0 && faultCount + unfollowed === 0)
    parts.push(holds("In each log, the numbers in this file follow each other without a gap or a repeat."));
  if (numbering.afterRestore > 0) parts.push(limit(AFTER_RESTORE));
  if (lookalikes > 0)
    parts.push(limit("Some keys look like events, but are ordinary records. They can change, and can skip numbers."));
  const signer = standing === "current" ? "the key that signed this file" : "a former key of the service";
  const who = isUnsigned ? "Nobody has signed" : `Only ${signer} states`;
  return [...parts, limit(`${who} which keys are events, and which of them were changed.`)];
}

function faultText(fault: Fault, noun: string): string {
  const isPast = fault.type === "changed" || fault.type === "removed";
  const verb = isPast ? "was" : fault.first === fault.last ? "is" : "are";
  return `${rangeText(fault, noun)} of ${logName(fault)} ${verb} ${FAULTS[fault.type]}`;
}

function rangeText({ first, last }: NumberRange, noun: string): string {
  const [from, to] = [first, last].map((number) => number.toLocaleString("en-US"));
  return first === last ? `${noun} ${from}` : `${noun}s ${from} to ${to}`;
}

function logName({ log }: NumberRange): string {
  return log === "" ? "the log without a prefix" : quoted(nameOfLog(log) ?? log);
}
