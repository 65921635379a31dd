/**
 * What the service must say: a list of changes, and the operations that have happened. It knows
 * nothing about nodes. The table decides what an operation does to a promise.
 */
import { migrationOf } from "@sealane/wire/api";
import type { Account } from "./app.js";
import type { Effect, Table } from "./table.js";

/** A committed transaction on the accounts. */
export interface Change {
  readonly txId: string;
  /** In ms since 1970. Entries of releases before 0.3.0 have none. */
  readonly time: number | undefined;
  /** The true time of day at which its user had the answer. */
  readonly answeredMs?: number;
  readonly caller: string | undefined;
  /** By key, in their order. A removal has no value. */
  readonly values: ReadonlyMap<string, Account | undefined>;
}

/** An operation that has happened. */
export interface Event {
  readonly operation: string;
  /** How many changes there had been at its end. */
  readonly after: number;
  /** The newest change at its end. */
  readonly last: Change | undefined;
  /** The changes that it has lost. */
  readonly lost: readonly Change[];
}

/** Says when somebody has looked at the service. */
export interface Mark {
  /** The newest change then. */
  readonly change: Change | undefined;
  /** How many operations had ended. */
  readonly events: number;
}

export class Model {
  readonly #table: Table;
  /** They include the lost ones. */
  readonly #changes: Change[] = [];
  readonly #events: Event[] = [];
  /** The operation that runs now will lose the changes from this index on. */
  #doomedFrom: number | undefined;

  constructor(table: Table) {
    this.#table = table;
  }

  add(change: Change): void {
    this.#changes.push(change);
  }

  /** The operation that runs now will lose all changes that follow. */
  beginLoss(): void {
    this.#doomedFrom = this.#changes.length;
  }

  /** The operation has ended. */
  addEvent(operation: string): void {
    const lost = this.#changes.slice(this.#doomedFrom ?? this.#changes.length);
    this.#events.push({ operation, after: this.#changes.length, last: this.#changes.at(-1), lost });
    this.#doomedFrom = undefined;
  }

  get mark(): Mark {
    return { change: this.changes("reads").at(-1), events: this.#events.length };
  }

  /** All changes that were ever committed, also the lost ones. */
  get everything(): readonly Change[] {
    return this.#changes;
  }

  /** The changes that a promise must show, oldest first. */
  changes(promise: string): Change[] {
    const cut = new Set(this.events(promise, "cut").flatMap(({ lost }) => lost));
    return this.#changes.filter((change) => !cut.has(change));
  }

  /** The changes of one key that a promise must show. */
  changesOf(promise: string, key: string): Change[] {
    return this.changes(promise).filter(({ values }) => values.has(key));
  }

  /** The accounts that exist, by their keys in order. */
  get accounts(): Map<string, Account> {
    const last = new Map(this.changes("reads").flatMap(({ values }) => [...values]));
    const found = [...last].flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]));
    return new Map(found.sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  /** The operations that have had this effect on a promise, since a mark or ever. */
  events(promise: string, effect: Effect, since?: Mark): Event[] {
    return this.#events
      .slice(since?.events ?? 0)
      .filter(({ operation }) => this.#table.get(operation)?.cells.get(promise)?.includes(effect));
  }

  /** Whether what was seen at the mark is lost, and the promise says that this is refused. */
  isRefused(promise: string, mark: Mark): boolean {
    return this.events(promise, "refused").some(({ lost }) => mark.change !== undefined && lost.includes(mark.change));
  }

  /** Whether the change is from before 0.3.0, and the promise says that it shows less of those. */
  isTooOld(promise: string, change: Change): boolean {
    return change.time === undefined && this.events(promise, "from 0.3.0").length > 0;
  }

  /** The name of the first migration after a change, if the promise says that it is marked so. */
  migrationAfter(promise: string, change: Change): string | undefined {
    const next = this.events(promise, "marked").find((event) => this.#isBefore(change, event) && event.last !== change);
    return migrationOf(next?.last?.caller);
  }

  /**
   * The operations that a promise must name for the time from one change to another.
   * @param first - Undefined for the beginning of the service.
   * @param last - Undefined for now.
   */
  named(promise: string, first: Change | undefined, last: Change | undefined): Event[] {
    return this.events(promise, "named").filter(
      (event) =>
        (first === undefined || this.#isBefore(first, event)) &&
        (last === undefined || !this.#isBefore(last, event) || event.lost.includes(last)),
    );
  }

  /** Whether a change is the last one that a recovery or a restore has kept. */
  isLastKept(change: Change): boolean {
    const at = this.#changes.indexOf(change);
    return this.events("reads", "cut").some(({ after, lost }) => at === after - lost.length - 1);
  }

  #isBefore(change: Change, event: Event): boolean {
    return this.#changes.indexOf(change) < event.after;
  }
}
