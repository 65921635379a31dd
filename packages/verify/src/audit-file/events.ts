/**
 * Checks the lines of an auditor's file (docs/spec/proofs.md §7 and §8). They are the pages of an
 * export, or the events of an audit log. The ledger has only the digests of those:
 *
 *     {"format":"sealane/events/1","log":…}
 *     {…}                  the pages of the export of erasures
 *     {…}                  a page of the export of batches, one or more times, each followed by
 *     {"salt","event"}     one line for each event of the log on it, or {} without its content
 */

import { base64, concatBytes, equalBytes, fieldsOf, fromHex, fromUtf8, utf8 } from "@sealane/wire";
import { membersIn } from "../proof/document.js";
import { ExportCheck } from "../proof/export-check.js";
import type { ExportFacts, ProvenChange, SidePart, UserRecord } from "../proof/facts.js";
import type { ProofOptions } from "../proof/page-check.js";
import { blamePage, sideOptions, sidePart } from "../proof/side-part.js";
import { ReceiptError } from "../receipt/errors.js";

export const EVENTS_FORMAT = "sealane/events/1";
const BATCHES = "audit";
const ERASURES = "audit.erased";
const LOG_NAME = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/;

/**
 * For an event, `key` is its number, `value` its text, and `caller` whom that text names. The time
 * and the transaction are those of its batch.
 */
export interface AuditRow extends ProvenChange {
  /** Why an event has no text. */
  readonly absent?: "erased" | "missing";
  /** Only in a file with callers. It is null if the file shows no record of this caller. */
  readonly user?: UserRecord | null;
}

export interface AuditFacts extends ExportFacts {
  /** Only for an audit log. `missing` events are gone without a record of their erasure. */
  readonly events?: { readonly log: string; readonly count: number; readonly erased: number; readonly missing: number };
  /** The records of the erasures, if an event is erased. */
  readonly erasures?: SidePart;
  /** The period has events of other logs only. So **nothing signs the name of this log.** */
  readonly hasOtherLogsOnly?: true;
}

/** Like `ExportCheck`, also for an audit log. It keeps the numbers of erased events. */
export class AuditFileCheck {
  readonly #options: ProofOptions;
  readonly #pages: ExportCheck;
  #events: { log: string; count: number; erased: number; missing: number } | undefined;
  #erasures: ExportCheck | undefined;
  #erasedBy: ExportFacts | undefined;
  readonly #erased = new Set<number>();
  /** The events whose lines must follow, the last one first. */
  #awaited: { readonly number: number; readonly digest: string; readonly batch: ProvenChange }[] = [];
  #nextNumber: number | undefined;

  constructor(options: ProofOptions) {
    this.#options = options;
    this.#pages = new ExportCheck(options);
  }

  get time(): number | undefined {
    return this.#pages.time;
  }

  /** Whether the next line must be an event, whose digest an earlier line has. */
  get awaitsEvent(): boolean {
    return this.#awaited.length > 0;
  }

  /** @returns Rows that **are not proven until `end` succeeds.** Add nothing after an error. */
  async add(line: string): Promise<readonly AuditRow[]> {
    if (this.#events === undefined) {
      const { format, log } = this.#pages.cursor === undefined ? membersIn(line) : {};
      if (format !== EVENTS_FORMAT || typeof log !== "string") return this.#pages.add(line);
      if (!LOG_NAME.test(log)) throw falseFile("no audit log can have the name that it gives");
      this.#events = { log, count: 0, erased: 0, missing: 0 };
    } else if (this.#erasedBy === undefined) await this.#addErasures(line);
    else if (this.#awaited.length === 0) await this.#addBatches(line);
    else return [await this.#addEvent(line, this.#events)];
    return [];
  }

  async end(): Promise<AuditFacts> {
    const facts = await this.#pages.end();
    if (this.#events === undefined) return facts;
    if (this.#awaited.length > 0) throw falseFile("an event is left out");
    if (facts.map !== BATCHES || facts.prefix.length > 0 || this.#erasedBy === undefined)
      throw falseFile("its parts are not from one audit log");
    const erasures = await this.#confirmErasures(this.#erasedBy, facts);
    const { erased, count } = this.#events;
    return {
      ...facts,
      events: this.#events,
      ...(erased > 0 && { erasures }),
      ...(count === 0 && facts.changes > 0 && { hasOtherLogsOnly: true }),
    };
  }

  /** Nothing has confirmed the root of those pages, so a thief of their key could invent them. */
  async #confirmErasures(erasedBy: ExportFacts, facts: ExportFacts): Promise<SidePart> {
    const part = sidePart(erasedBy, facts, true);
    const { reference } = this.#options;
    if (reference === undefined || facts.standing === "former" || this.#erased.size === 0) return part;
    const { map, prefix, since, until } = erasedBy;
    const unseen = new Set(this.#erased);
    const answer = await reference.period({ map, prefix, since, until }, (changes) => {
      for (const { value } of this.#own(changes)) for (const number of readErased(value)) unseen.delete(number);
    });
    if ("reason" in answer) return { ...part, unconfirmed: answer.reason };
    if (unseen.size === 0) return { ...part, confirmedBy: reference.type };
    throw falseFile(`the ${reference.type} has no record of the erasure of event ${[...unseen][0]}`);
  }

  async #addErasures(line: string): Promise<void> {
    this.#erasures ??= new ExportCheck(sideOptions(this.#options, line));
    const changes = await this.#erasures.add(line).catch(blamePage);
    for (const { value } of this.#own(changes)) for (const number of readErased(value)) this.#erased.add(number);
    if (this.#erasures.cursor !== null) return;
    this.#erasedBy = await this.#erasures.end().catch(blamePage);
    if (this.#erasedBy.map !== ERASURES) throw falseFile("its erasures are left out");
  }

  async #addBatches(line: string): Promise<void> {
    for (const batch of this.#own(await this.#pages.add(line))) {
      const { first, digests } = readBatch(batch.value);
      if (first !== (this.#nextNumber ?? first)) throw falseFile("the numbers of its events have a gap");
      this.#nextNumber = first + digests.length;
      for (const [index, digest] of digests.entries()) this.#awaited.push({ number: first + index, digest, batch });
    }
    this.#awaited = this.#awaited.reverse();
  }

  async #addEvent(line: string, counts: { count: number; erased: number; missing: number }): Promise<AuditRow> {
    const awaited = this.#awaited.pop();
    const { salt, event, ...others } = fieldsOf(strictly(() => JSON.parse(line)));
    if (awaited === undefined || Object.keys(others).length > 0) throw falseFile("an event is left out");
    const { number, digest, batch } = awaited;
    const row = { ...batch, key: utf8(`${number}`), caller: undefined, value: undefined };
    counts.count += 1;
    if (salt === undefined && event === undefined) {
      const absent = this.#erased.has(number) ? "erased" : "missing";
      counts[absent] += 1;
      return { ...row, absent };
    }
    // With another length, the beginning of an event could pass as a part of its salt.
    if (typeof salt !== "string" || !/^[0-9a-f]{64}$/.test(salt) || typeof event !== "string")
      throw falseFile(`event ${number} is damaged`);
    const value = utf8(event);
    const found = await this.#options.crypto.sha256(concatBytes(fromHex(salt), value));
    if (base64(found) !== digest) throw falseFile(`event ${number} is not the one in the ledger`);
    const { who } = membersIn(fromUtf8(value));
    return { ...row, value, caller: typeof who === "string" ? who : undefined };
  }

  #own(changes: readonly ProvenChange[]): readonly ProvenChange[] {
    const log = utf8(this.#events?.log ?? "");
    return changes.filter(({ key }) => equalBytes(key, log));
  }
}

/** Reads a value of the map of batches. @throws {ReceiptError} `false-proof`. */
export function readBatch(value: Uint8Array | undefined): { first: number; digests: readonly string[] } {
  const { first, digests } = fieldsOf(jsonOf(value));
  const isList = Array.isArray(digests) && digests.every((one) => typeof one === "string");
  if (isList && typeof first === "number" && Number.isSafeInteger(first)) return { first, digests };
  throw falseFile("the ledger has no batch of events here");
}

/** Reads a value of the map of erasures. @throws {ReceiptError} `false-proof`. */
export function readErased(value: Uint8Array | undefined): readonly number[] {
  const numbers = jsonOf(value);
  if (Array.isArray(numbers) && numbers.every(Number.isSafeInteger)) return numbers;
  throw falseFile("the ledger has no list of erased events here");
}

function jsonOf(value: Uint8Array | undefined): unknown {
  return value && strictly(() => JSON.parse(fromUtf8(value)));
}

function strictly<T>(read: () => T): T {
  try {
    return read();
  } catch {
    throw falseFile("a line is damaged");
  }
}

function falseFile(why: string): ReceiptError {
  return new ReceiptError("false-proof", `the file is false: ${why}`);
}
