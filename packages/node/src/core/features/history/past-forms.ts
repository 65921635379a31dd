/**
 * Reads the keys and values of a map in the form that they had when they were written
 * (docs/reference/api.md#old-values). Today's codec would refuse an old value, or read it as
 * another one.
 *
 * A migration of the entries of a map brings the codecs from before it. Any other migration may
 * change a form without saying so. A codec is then trusted only if it shows the very text or JSON
 * that is stored. What no codec is trusted with is given as it is stored.
 */
import { json, type Reader, utf8Text } from "@sealane/kv";
import type { DecodedEntry } from "@sealane/ledger";
import { contentOf } from "@sealane/ledger/append";
import { equalBytes, formatTxId, type MapWrites } from "@sealane/wire";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { type MigrationRun, migrationRuns } from "../../../app/migration-runs.js";
import { lastMigratedAt, type Migration, migrationIn } from "../../../app/migrations.js";
import { RequestError } from "../../../base/errors.js";
import { answerText } from "../../../base/request.js";
import type { Moment } from "../../past/key-history.js";

const ANY_JSON = json((value) => value, { numbers: "exact" });

type Changes = Pick<MapWrites, "writes" | "removes">;
type Codecs = Pick<KeyHistory, "show" | "showKey">;

/** Where a migration stands, and what it does to the map. */
interface Step {
  readonly index: number;
  readonly name: string;
  /** Undefined if a release up to 0.3.0 has run it. */
  readonly run: MigrationRun | undefined;
  /** Later entries come after the migration. */
  readonly end: number;
  /** Whether all other entries before `end` come before the migration. */
  readonly isPlaced: boolean;
  readonly codecs: Codecs | undefined;
}

interface Form {
  /** The next migration that has changed the map. */
  readonly before: string | undefined;
  /** The codecs that may be those of that time, the oldest first. */
  readonly candidates: readonly Codecs[];
  readonly isCertain: boolean;
}

/** The application's side of a history. */
export interface Application {
  /** All of them have run. */
  readonly migrations: readonly Migration[];
  readonly state: Reader;
  /** Hears of a codec that fails on what it should have read. */
  failed(error: Error): void;
}

/** Turns the changes of one map into the fields of an item. */
export class PastForms {
  readonly #today: Codecs;
  readonly #steps: readonly Step[];
  readonly #failed: Application["failed"];
  readonly #marksAll: boolean;
  #hasFailed = false;

  /**
   * @param application - Without it, `history` shows every form.
   * @param marksAll - Otherwise the change of a key lacks `before` if today's codec accepts it. A
   * client of 0.3.0 could read such a change, and refuses fields that it does not know.
   */
  constructor(history: KeyHistory | MapHistory, application?: Application, marksAll = false) {
    this.#today = history;
    this.#steps = application === undefined ? [] : stepsOf(history.map, application);
    this.#failed = application?.failed ?? (() => {});
    this.#marksAll = marksAll;
  }

  /** @param value - Undefined for a removal. */
  ofKey(entry: DecodedEntry, key: Uint8Array, value: Uint8Array | undefined): object {
    const form = this.#formOf(entry, value === undefined);
    const { before } = form;
    const read = this.#read(entry, form, (codecs, show) => {
      // These bytes may have stood for another key then.
      if (codecs !== this.#today && !isSameKey(key, codecs, this.#today)) return undefined;
      return value === undefined ? { removed: true } : { value: show(value, (bytes) => codecs.show(bytes)) };
    });
    if (read === undefined)
      return { ...(value === undefined ? { removed: true } : { value: storedOf(value) }), before, stored: true };
    if (before === undefined) return read;
    const isMarked = this.#marksAll || (value !== undefined && attempt(() => this.#today.show(value)) === undefined);
    return isMarked ? { ...read, before } : read;
  }

  ofMap(entry: DecodedEntry, { writes, removes }: Changes): object {
    const form = this.#formOf(entry, false);
    const keyOf = (codecs: Codecs) => (bytes: Uint8Array) => codecs.showKey?.(bytes);
    const written = this.#read(entry, form, (codecs, show) =>
      writes.map(([key, value]) => [show(key, keyOf(codecs)), show(value, (bytes) => codecs.show(bytes))]),
    );
    const removed = this.#read(entry, this.#formOf(entry, true), (codecs, show) =>
      removes.map((key) => show(key, keyOf(codecs))),
    );
    const { before } = form;
    if (written !== undefined && removed !== undefined) return { writes: written, removes: removed, before };
    const stored = writes.map(([key, value]) => [contentOf(key), storedOf(value)]);
    return { writes: stored, removes: removes.map(contentOf), before, stored: true };
  }

  /** The first migration after a moment that has begun or changed the map. */
  migrationAfter(moment: Moment): string | undefined {
    const isLater = ({ run, end }: Step): boolean =>
      "txId" in moment ? moment.txId.seqno < end : run !== undefined && moment.time < run.time;
    return this.#steps.find(isLater)?.name;
  }

  /** @param isRemoval - A migration removes keys of the form before it, and writes the next. */
  #formOf({ seqno, writeSet }: DecodedEntry, isRemoval: boolean): Form {
    const own = this.#steps.length === 0 ? undefined : migrationIn(writeSet);
    const candidates: Codecs[] = [];
    let before: string | undefined;
    let isCertain = true;
    for (const { index, name, end, isPlaced, codecs } of this.#steps) {
      if (own === undefined ? seqno >= end : index < own.index + (isRemoval ? 0 : 1)) continue;
      before ??= name;
      if (codecs !== undefined) candidates.push(codecs);
      if (codecs !== undefined && (isPlaced || own !== undefined)) return { before, candidates, isCertain };
      isCertain = false;
    }
    return { before, candidates: [...candidates, this.#today], isCertain };
  }

  /** @returns undefined if no codec can be trusted with all that `read` shows. */
  #read<T>(
    entry: DecodedEntry,
    { candidates, isCertain }: Form,
    read: (codecs: Codecs, show: Show) => T,
  ): T | undefined {
    for (const codecs of candidates) {
      try {
        const result = read(codecs, isCertain ? decoded : literally);
        if (result !== undefined) return result;
      } catch (cause) {
        if (cause instanceof RequestError) throw cause;
        if (!isCertain || this.#hasFailed) continue;
        this.#hasFailed = true;
        const what = `a codec cannot show what transaction ${formatTxId(entry)} wrote, so readers get it as stored`;
        this.#failed(new Error(what, { cause }));
      }
    }
    return undefined;
  }
}

type Show = (bytes: Uint8Array, decode: (bytes: Uint8Array) => unknown) => unknown;

/** @throws what the codec throws, and if JSON cannot keep its result. */
function decoded(...[bytes, decode]: Parameters<Show>): unknown {
  const shown = decode(bytes) ?? null;
  if (typeof shown !== "string") answerText(shown);
  return shown;
}

/** @throws unless the codec shows the stored text or JSON itself. */
function literally(...[bytes, decode]: Parameters<Show>): unknown {
  const shown = decoded(bytes, decode);
  if (typeof shown === "string" && equalBytes(utf8Text.encode(shown), bytes)) return shown;
  if (equalBytes(ANY_JSON.encode(shown), bytes)) return shown;
  throw new RangeError("the codec shows something else than is stored");
}

function isSameKey(key: Uint8Array, then: Codecs, today: Codecs): boolean {
  if (today.showKey === undefined) return true;
  const [old, current] = [then, today].map((codecs) => attempt(() => codecs.showKey?.(key)));
  return old !== undefined && JSON.stringify(old.result, withDigits) === JSON.stringify(current?.result, withDigits);
}

function withDigits(_name: string, value: unknown): unknown {
  return typeof value === "bigint" ? `${value}` : value;
}

function attempt<T>(run: () => T): { readonly result: T } | undefined {
  try {
    return { result: run() };
  } catch {
    return undefined;
  }
}

/** A reader that knows no marks still cannot take this for a value of the application. */
function storedOf(value: Uint8Array): object {
  return { stored: contentOf(value) };
}

/**
 * The migrations that concern a map, in their order. Release 0.3.0 has not recorded what a function
 * changed. It demanded that today's codec reads the old form, so such a migration does not count.
 */
function stepsOf(map: string, { migrations, state }: Application): readonly Step[] {
  const steps: Step[] = [];
  let end = migrations.length === 0 ? 0 : lastMigratedAt(state);
  let isLast = true;
  for (const [index, { name, before }] of [...migrations.entries()].reverse()) {
    const run = state.map(migrationRuns).get(index);
    const codecs = before?.name === map ? codecsOf(before) : undefined;
    const concerns = codecs !== undefined || run?.begun.includes(map) === true || run?.rewritten.includes(map) === true;
    if (concerns)
      steps.push({ index, name, run, end: run?.first ?? end, isPlaced: isLast || run !== undefined, codecs });
    end = run?.previous ?? end;
    isLast = run !== undefined;
  }
  return steps.reverse();
}

function codecsOf({ key, value }: NonNullable<Migration["before"]>): Codecs {
  return { show: (bytes) => value.decode(bytes), showKey: (bytes) => key.decode(bytes) };
}
