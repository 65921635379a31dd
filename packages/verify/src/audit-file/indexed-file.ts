/**
 * Checks the file of one table or row that rests on the ledger's index (docs/spec/audit-log.md
 * §4.1). After its first line it has:
 *
 *     {…}                  the exports of its notices
 *     {…}                  the erasures and expiries that the next page needs, if any
 *     {…}                  a page that lists events, followed by
 *     {"seed","layers"}    one line for each of them
 */
import { membersIn } from "../proof/document.js";
import type { ExportFacts, ProvenChange, SidePart } from "../proof/facts.js";
import type { ProofOptions } from "../proof/page-check.js";
import { BATCHES, type ListedEvent } from "./batches.js";
import { INDEX_MAP, removalsPrefix } from "./index-keys.js";
import { joinSides, leftOut, PartCheck, type Side } from "./index-part.js";
import { falseFile, openEvent } from "./layers.js";
import { addNotices, type IndexedScope, Listing, readNoticed } from "./listing.js";
import { Notices } from "./notices.js";
import { type AuditRow, type EventFacts, Selection } from "./selection.js";

type Members = Readonly<Record<string, unknown>>;

export class IndexedFileCheck {
  /** The time of the last event so far. */
  time: number | undefined;
  readonly #scope: IndexedScope;
  readonly #options: ProofOptions;
  readonly #keepsValues: boolean;
  readonly #reading: ReturnType<typeof readNoticed>;
  readonly #sides: Side[] = [];
  /** The export of notices that is due or under way, and its changes so far. */
  #noticing: { readonly check: PartCheck; changes: readonly ProvenChange[] } | undefined;
  /** Set once the notices have ended. `checks` has the exports of events that have not. */
  #log: { readonly listing: Listing; readonly selection: Selection; readonly checks: PartCheck[] } | undefined;
  /** The erasures and expiries since the last page of events. */
  #removals = new Notices();
  /** The events whose lines must follow, the last one first. */
  #awaited: (ListedEvent & { readonly removals: Notices })[] = [];

  constructor(scope: IndexedScope, options: ProofOptions, keepsValues: boolean) {
    this.#keepsValues = keepsValues;
    this.#scope = scope;
    this.#options = options;
    this.#reading = readNoticed(scope);
    this.#readOn([]);
  }

  get awaitsEvent(): boolean {
    return this.#awaited.length > 0;
  }

  async add(line: string): Promise<readonly AuditRow[]> {
    const awaited = this.#awaited.pop();
    if (awaited !== undefined) {
      this.time = awaited.batch.time;
      const opened = await openEvent(line, awaited, this.#options.crypto, true);
      return this.#log?.selection.add({ ...awaited, ...opened }) ?? [];
    }
    if (this.#log?.checks[0]?.hasEnded) throw falseFile("a line follows its last event");
    const page = membersIn(line);
    this.#noticing ??= this.#removalsOn(page);
    if (this.#noticing === undefined) return this.#addEvents(line, page);
    const { check } = this.#noticing;
    const changes = this.#noticing.changes.concat(await check.add(line, page));
    this.#noticing = check.hasEnded ? undefined : { check, changes };
    if (!check.hasEnded) return [];
    this.#sides.push(await check.end());
    if (this.#log === undefined) this.#readOn(changes);
    else addNotices(this.#removals, changes);
    return [];
  }

  async end(): Promise<{ facts: ExportFacts & { events: EventFacts; erasures: SidePart }; selection: Selection }> {
    const [last, ...others] = this.#log?.checks ?? [];
    if (this.#log === undefined || last === undefined || others.length > 0) throw leftOut();
    const { keyCodecs: _, ...own } = (await last.end()).facts;
    if (this.awaitsEvent) throw falseFile("an event is left out");
    const erasures = await joinSides(this.#sides, removalsPrefix(this.#scope.log), own, this.#options.reference);
    const { selection, listing } = this.#log;
    const events = selection.end(own, listing.isBehind);
    // A program gets the same subject from each format.
    return { facts: { ...own, map: BATCHES, prefix: new Uint8Array(), events, erasures }, selection };
  }

  #readOn(changes: readonly ProvenChange[]): void {
    const step = this.#reading.next(changes);
    if (step.done !== true) {
      this.#noticing = { check: new PartCheck(step.value, this.#options, true), changes: [] };
      return;
    }
    if (step.value === undefined) throw falseFile("the ledger has no index of its log");
    const selection = new Selection(this.#scope, step.value.notices, this.#keepsValues);
    const listing = new Listing(this.#scope, step.value);
    const checks = listing.parts.map((part) => new PartCheck(part, this.#options, part !== listing.parts.at(-1)));
    this.#log = { listing, selection, checks };
  }

  #removalsOn({ prefix }: Members) {
    const { log, noticed: until } = this.#scope;
    if (typeof prefix !== "string" || !prefix.startsWith(removalsPrefix(log))) return undefined;
    return { check: new PartCheck({ map: INDEX_MAP, prefix, since: 0, until }, this.#options, true), changes: [] };
  }

  async #addEvents(line: string, page: Members): Promise<readonly AuditRow[]> {
    const [check, next] = this.#log?.checks ?? [];
    if (this.#log === undefined || check === undefined) throw leftOut();
    const changes = await check.add(line, page);
    const events = this.#log.listing.eventsOn(check.part, changes, check.hasEnded && next === undefined);
    this.#awaited = events.map((event) => ({ ...event, removals: this.#removals })).reverse();
    this.#removals = new Notices();
    if (check.hasEnded && next !== undefined) {
      this.#sides.push(await check.end());
      this.#log.checks.shift();
    }
    return [];
  }
}
