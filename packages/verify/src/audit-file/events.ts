/**
 * Checks the lines of a report (docs/spec/proofs.md §7 and §8). They are the pages of an
 * export, or the events of an audit log. The ledger has only the digests of those:
 *
 *     {"format":"sealane/events/2","log":…}
 *     {…}                  the pages of the export of notices
 *     {…}                  a page of the export of batches, one or more times, each followed by
 *     {"seed","layers"}    one line for each event of the log on it, or {} without its content
 */

import { fromUtf8 } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { membersIn } from "../proof/document.js";
import { ExportCheck } from "../proof/export-check.js";
import type { ExportFacts, NoticePart, ProvenChange, SidePart } from "../proof/facts.js";
import type { ProofOptions } from "../proof/page-check.js";
import { blamePage, outOfReach, sideOptions, sidePart } from "../proof/side-part.js";
import { BATCHES, changesOf, eventsIn, type ListedEvent, NOTICES, readErased } from "./batches.js";
import { TAG } from "./index-keys.js";
import { IndexedFileCheck } from "./indexed-file.js";
import { falseFile, openEvent } from "./layers.js";
import type { IndexedScope } from "./listing.js";
import { Notices } from "./notices.js";
import { type AuditRow, type EventFacts, type Scope, Selection } from "./selection.js";

export type { AuditRow };

/** Release 0.3.0 wrote this format. It has neither layers nor notices other than erasures. */
export const EVENTS_FORMAT = "sealane/events/1";
export const EVENTS_FORMAT_2 = "sealane/events/2";
/** The file of one table or row, which `indexed-file.ts` checks. */
export const EVENTS_FORMAT_3 = "sealane/events/3";
const ERASURES = "audit.erased";
const GROUP_ROWS = 1_000;
const LOG_NAME = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/;

export interface AuditFacts extends ExportFacts {
  /** Only for an audit log. */
  readonly events?: EventFacts;
  /** The records of the erasures and other notices. In format 1, only if an event is erased. */
  readonly erasures?: SidePart;
  /** The period has events of other logs only. So **nothing signs the name of this log.** */
  readonly hasOtherLogsOnly?: true;
  /** In a file with details, these account for those that are erased or expired. */
  readonly notices?: readonly NoticePart[];
}

/** Like `ExportCheck`, also for an audit log. It keeps its notices, and the rows of a state. */
export class AuditFileCheck {
  readonly #options: ProofOptions;
  readonly #pages: ExportCheck;
  #scope: (Scope & { readonly isVersion2: boolean }) | undefined;
  #indexed: IndexedFileCheck | undefined;
  #noticePages: ExportCheck | undefined;
  readonly #notices = new Notices();
  readonly #noticeTexts = new Map<string, Pick<ProvenChange, "time" | "txId">>();
  /** Set once the notices have ended. */
  #log: { readonly noticed: ExportFacts; readonly selection: Selection } | undefined;
  /** The events whose lines must follow, the last one first. */
  #awaited: ListedEvent[] = [];
  #nextNumber: number | undefined;
  #isBatchFull = false;
  readonly #keepsValues: boolean;
  #ended: Selection | undefined;
  #lastRows: readonly AuditRow[] | undefined;

  /** @param keepsValues - With false, the rows of a state have neither keys nor values. */
  constructor(options: ProofOptions, keepsValues = true) {
    const known = { crypto: ANY, serviceCertificate: ANY, consistency: ANY, identities: ANY, ledger: ANY };
    checkOptions("AuditFileCheck", options, { ...known, reference: ANY, onLeaf: ANY });
    this.#keepsValues = keepsValues;
    this.#options = options;
    this.#pages = new ExportCheck(options);
  }

  get time(): number | undefined {
    return (this.#indexed ?? this.#pages).time;
  }

  /** Whether the next line must be an event, whose digest an earlier line has. */
  get awaitsEvent(): boolean {
    return this.#indexed?.awaitsEvent ?? this.#awaited.length > 0;
  }

  /** The rows of a table at a date. Only `end` knows them. */
  get lastRows(): readonly AuditRow[] {
    this.#lastRows ??= this.#ended && [...this.#ended.lastRows()];
    return this.#lastRows ?? [];
  }

  /** Like `lastRows`, but it makes only some rows at a time. */
  *lastRowGroups(): Generator<readonly AuditRow[]> {
    const group: AuditRow[] = [];
    for (const row of this.#ended?.lastRows() ?? []) if (group.push(row) === GROUP_ROWS) yield group.splice(0);
    if (group.length > 0) yield group;
  }

  /** @returns Rows that **are not proven until `end` succeeds.** Add nothing after an error. */
  async add(line: string): Promise<readonly AuditRow[]> {
    if (this.#indexed !== undefined) return this.#indexed.add(line);
    if (this.#scope === undefined) {
      const members = this.#pages.cursor === undefined ? membersIn(line) : {};
      if (members.format === EVENTS_FORMAT_3)
        this.#indexed = new IndexedFileCheck(indexedScopeIn(members), this.#options, this.#keepsValues);
      else this.#scope = scopeIn(members);
      return (this.#indexed ?? this.#scope) === undefined ? this.#pages.add(line) : [];
    }
    const awaited = this.#awaited.pop();
    if (this.#log === undefined) await this.#addNotices(line, this.#scope);
    else if (awaited === undefined) await this.#addBatches(line);
    else {
      const opened = await openEvent(line, awaited, this.#options.crypto, this.#scope.isVersion2);
      return this.#log.selection.add({ ...awaited, ...opened });
    }
    return [];
  }

  async end(): Promise<AuditFacts> {
    if (this.#indexed !== undefined) {
      const ended = await this.#indexed.end();
      this.#ended = ended.selection;
      return ended.facts;
    }
    const facts = await this.#pages.end();
    if (this.#scope === undefined) return facts;
    if (this.#awaited.length > 0) throw falseFile("an event is left out");
    if (facts.map !== BATCHES || facts.prefix.length > 0 || this.#log === undefined)
      throw falseFile("its parts are not from one audit log");
    const { noticed, selection } = this.#log;
    const { isVersion2 } = this.#scope;
    // A file must not choose which gaps it shows.
    if (isVersion2 && (noticed.since > 0 || noticed.until < facts.until || noticed.prefix.length > 0))
      throw falseFile("some of its notices are left out");
    const erasures = await this.#confirmNotices(noticed, facts, isVersion2);
    const events = selection.end(facts, this.#isBatchFull);
    this.#ended = selection;
    return {
      ...facts,
      events,
      ...((isVersion2 || events.erased > 0) && { erasures }),
      ...(this.#nextNumber === undefined && facts.changes > 0 && { hasOtherLogsOnly: true }),
    };
  }

  /** Nothing has confirmed the root of those pages, so a thief of their key could invent them. */
  async #confirmNotices(noticed: ExportFacts, facts: ExportFacts, mustBeAll: boolean): Promise<SidePart> {
    const part = sidePart(noticed, facts, !mustBeAll || noticed.basis === "ledger");
    const { reference } = this.#options;
    const unseen = new Map(this.#noticeTexts);
    if (reference === undefined || facts.standing === "former" || (unseen.size === 0 && !mustBeAll)) return part;
    const { map, prefix, since, until } = noticed;
    let hasOthers = false;
    const answer = await reference.period({ map, prefix, since, until }, (changes) => {
      for (const change of this.#own(changes)) hasOthers = !unseen.delete(textOf(change)) || hasOthers;
    });
    if ("reason" in answer) return { ...part, unconfirmed: answer.reason };
    const [first] = unseen.values();
    const unconfirmed = outOfReach(reference, answer, first);
    if (first !== undefined && unconfirmed === undefined)
      throw falseFile(`the ${reference.type} has no record of an erasure or notice in it`);
    if (mustBeAll && hasOthers) throw falseFile(`the ${reference.type} has a notice that it lacks`);
    return unconfirmed === undefined ? { ...part, confirmedBy: reference.type } : { ...part, unconfirmed };
  }

  async #addNotices(line: string, scope: Scope & { readonly isVersion2: boolean }): Promise<void> {
    this.#noticePages ??= new ExportCheck(sideOptions(this.#options, line));
    for (const change of this.#own(await this.#noticePages.add(line).catch(blamePage))) {
      if (!scope.isVersion2) readErased(change.value);
      this.#notices.add(change.value, change.time);
      this.#noticeTexts.set(textOf(change), { time: change.time, txId: change.txId });
    }
    if (this.#noticePages.cursor !== null) return;
    const noticed = await this.#noticePages.end().catch(blamePage);
    if (noticed.map !== (scope.isVersion2 ? NOTICES : ERASURES)) throw falseFile("its erasures are left out");
    this.#log = { noticed, selection: new Selection(scope, this.#notices, this.#keepsValues) };
  }

  async #addBatches(line: string): Promise<void> {
    for (const batch of this.#own(await this.#pages.add(line))) {
      const { first, events, isFull } = eventsIn(batch);
      if (first !== (this.#nextNumber ?? first)) throw falseFile("the numbers of its events have a gap");
      this.#nextNumber = first + events.length;
      this.#isBatchFull = isFull;
      for (const event of events) this.#awaited.push(event);
    }
    this.#awaited = this.#awaited.reverse();
  }

  #own(changes: readonly ProvenChange[]): readonly ProvenChange[] {
    return changesOf(this.#scope?.log ?? "", changes);
  }
}

export function isEventsFormat(format: unknown): boolean {
  return format === EVENTS_FORMAT || format === EVENTS_FORMAT_2 || format === EVENTS_FORMAT_3;
}

function indexedScopeIn({ since, until, noticed, named, ...members }: Readonly<Record<string, unknown>>): IndexedScope {
  const scope = scopeIn({ ...members, format: EVENTS_FORMAT_2 });
  const hasTimes = typeof since === "number" && typeof until === "number" && typeof noticed === "number";
  // A file must not choose which gaps it shows.
  if (!hasTimes || noticed < until || scope?.table === undefined || (scope.tag !== undefined && !TAG.test(scope.tag)))
    throw falseFile("its first line is damaged");
  if (named !== undefined && (typeof named !== "number" || named >= since || scope.tag === undefined))
    throw falseFile("its first line is damaged");
  return { ...scope, table: scope.table, since, until, noticed, named };
}

function scopeIn(members: Readonly<Record<string, unknown>>): (Scope & { readonly isVersion2: boolean }) | undefined {
  const { format, log, table, tag, stateOf, ...others } = members;
  if (!isEventsFormat(format) || typeof log !== "string") return undefined;
  if (!LOG_NAME.test(log)) throw falseFile("no audit log can have the name that it gives");
  const scope = { log, isVersion2: format === EVENTS_FORMAT_2 };
  if (Object.keys(others).length === 0 && (scope.isVersion2 || table === undefined)) {
    if (table === undefined && tag === undefined && stateOf === undefined) return scope;
    if (typeof table === "string" && stateOf === undefined && (tag === undefined || typeof tag === "string"))
      return { ...scope, table, tag };
    if (typeof table === "string" && tag === undefined && typeof stateOf === "number")
      return { ...scope, table, stateOf };
  }
  throw falseFile("its first line is damaged");
}

/** Two notices differ in their numbers. Two erasures of release 0.3.0 may be equal. */
function textOf({ value, time }: ProvenChange): string {
  return `${time} ${value && fromUtf8(value)}`;
}
