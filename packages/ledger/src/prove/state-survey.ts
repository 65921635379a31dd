/**
 * Finds the entries that a state needs, so that its pages can skip all others (docs/spec/node.md
 * §5.9). A key that has not changed since the moment names its entry with its version. For any
 * other key, the link of its first later change does.
 *
 * A survey can take longer than the scan that it should save, for example if the moment is early in
 * a long ledger. So it runs beside the scan, and does only as much work as the scan has wasted.
 * Losing a survey costs only time.
 */
import { lastChangeOf, type StampedState } from "../entry/add-stamp.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { bucketLinks, REMOVED_TABLE, readStamp } from "../entry/stamp.js";
import { assert } from "../errors.js";
import type { Making, WantedEntry } from "./page-maker.js";
import { hasPrefix, type PageRoom } from "./page-room.js";
import { SeqnoSet } from "./seqno-set.js";

/** One unit of work reads an entry, or this many bytes of a large one. */
const UNIT_ENTRY_BYTES = 1_024;
/** One unit also lists this many bytes of a map. Each key counts with `KEY_BYTES` more. */
const UNIT_LISTED_BYTES = 16_384;
const KEY_BYTES = 512;
/** A task does this many units at a time, so that it uses the entries that a node reads ahead. */
const BATCH_UNITS = 64;
/** If the last step of a walk was at most this long, one read fetches the next stops too. */
const NEAR_MAX = 16;
/** A survey asks for no entry after listing some keys. That lets a node end its turn. */
const NO_ENTRY: WantedEntry = { type: "entry", at: 0 };
const NO_PREFIX = new Uint8Array(0);

/** Lists a part of a committed map in the order of its keys, as `entries` of `@sealane/kv` does. */
type ListMap = (
  map: string,
  range: { readonly prefix: Uint8Array; readonly gt?: Uint8Array },
) => Iterable<readonly [key: Uint8Array, value: Uint8Array]>;

export interface SurveyQuestion {
  readonly map: string;
  readonly prefix: Uint8Array;
  /** It may move on between any two steps. */
  readonly state: StampedState;
  readonly listMap: ListMap;
  /** The first entry after the moment. */
  readonly end: number;
  /** The last committed entry when the survey begins. */
  readonly committed: number;
}

export class StateSurvey {
  readonly #question: SurveyQuestion;
  /** The entries with a value of the state, and the later ones that link to those. */
  readonly #needed: SeqnoSet;
  readonly #task: Task;
  /** The units that the scan has wasted, without those that the survey has used. */
  #credit = 0;
  /** A task that has thrown an error is done too, but has not found all entries. */
  #isComplete = false;

  constructor(question: SurveyQuestion) {
    this.#question = question;
    this.#needed = new SeqnoSet(question.committed);
    this.#task = new Task(this.#survey());
  }

  /** @returns The first entry from `at` on that the state may need. */
  nextFrom(at: number): number {
    if (!this.#isComplete) return at;
    // A key may have changed for the first time after the survey had listed it.
    return Math.max(at, Math.min(this.#needed.firstFrom(at), this.#question.committed + 1));
  }

  /** The scan has read this entry in vain, so the survey continues. */
  *handleWaste(entry: DecodedEntry, room: PageRoom): Making<void> {
    if (this.#task.isDone || entry.isSignature) return;
    this.#credit += unitsOf(entry);
    if (this.#credit < BATCH_UNITS) return;
    const used = yield* this.#task.run(Math.min(this.#credit, room.entriesLeft));
    this.#credit -= used;
    room.countWork(used);
  }

  *#survey(): Making<void> {
    const { map, prefix, state, end, committed } = this.#question;
    const later = new SeqnoSet(committed);
    yield* this.#list(map, prefix, (version) => (version < end ? this.#needed : later).add(version));
    // The walks begin only now, so they also meet each removal that has hidden a key from the list.
    if (prefix.length === 0) yield* this.#walkMap();
    else if (state.changedAt(REMOVED_TABLE) < end) yield* this.#walkKeys(later);
    // Either walk finds the removed keys, and nothing tells which one is shorter.
    else yield* untilOneEnds([new Task(this.#walkMap()), new Task(this.#walkKeys(later))]);
    this.#isComplete = true;
  }

  /** Visits all later changes of the map. */
  *#walkMap(): Making<void> {
    const { map, state } = this.#question;
    yield* this.#walk(lastChangeOf(state, map), (entry) => this.#follow(entry)?.previous ?? 0);
  }

  /**
   * Visits the later changes of the keys, and all later removals of any key.
   * @param later - It has the last change of each key that exists.
   */
  *#walkKeys(later: SeqnoSet): Making<void> {
    const { state, end } = this.#question;
    const add = (seqno: number): void => {
      if (seqno >= end) later.add(seqno);
    };
    if (state.changedAt(REMOVED_TABLE) >= end) yield* this.#list(REMOVED_TABLE, NO_PREFIX, add);
    yield* this.#walk(later.lastBefore(Number.POSITIVE_INFINITY), (entry) => {
      for (const link of [...(this.#follow(entry)?.links ?? []), ...bucketLinks(entry)]) add(link);
      return later.lastBefore(entry.seqno);
    });
  }

  /** Goes backwards to the moment. @param visit - Returns the next stop. */
  *#walk(from: number, visit: (entry: DecodedEntry) => number): Making<void> {
    const { end } = this.#question;
    for (let at = from, isNear = false; at >= end;) {
      const entry: DecodedEntry | undefined = yield { type: "entry", at, towards: isNear ? end : at };
      assert(entry !== undefined, "a task waits for an entry that cannot be read");
      at = visit(entry);
      isNear = entry.seqno - at <= NEAR_MAX;
    }
  }

  /** Notes what a later entry has replaced. @returns Its links of the map and the keys. */
  #follow(entry: DecodedEntry): { readonly previous: number; readonly links: readonly number[] } | undefined {
    const { map, prefix, end } = this.#question;
    const own = readStamp(entry)?.maps.find(({ name }) => name === map);
    if (own === undefined) return undefined;
    const links = own.changes.filter(({ key }) => hasPrefix(key, prefix)).map(({ previous }) => previous);
    for (const link of links) {
      if (link === 0 || link >= end) continue;
      this.#needed.add(link);
      this.#needed.add(entry.seqno);
    }
    return { previous: own.previous, links };
  }

  /** Gives `take` the seqno that has written each key. */
  *#list(map: string, prefix: Uint8Array, take: (version: number) => void): Making<void> {
    const { state, listMap } = this.#question;
    for (let last: Uint8Array | undefined; ;) {
      let bytes = 0;
      for (const [key, value] of listMap(map, { prefix, ...(last && { gt: last }) })) {
        take(state.versionOf(map, key)?.seqno ?? 0);
        last = key;
        bytes += KEY_BYTES + key.length + value.length;
        if (bytes >= UNIT_LISTED_BYTES) break;
      }
      if (bytes < UNIT_LISTED_BYTES) return;
      for (; bytes >= UNIT_LISTED_BYTES; bytes -= UNIT_LISTED_BYTES) yield NO_ENTRY;
    }
  }
}

/** Work that can stop at any entry, and continue on a later page. */
class Task {
  readonly #steps: Making<void>;
  #step: IteratorResult<WantedEntry, void> = { value: NO_ENTRY };

  constructor(steps: Making<void>) {
    this.#steps = steps;
  }

  get isDone(): boolean {
    return this.#step.done === true;
  }

  /** @returns The units that it has used. An entry that cannot be read uses all of them. */
  *run(units: number): Making<number> {
    let used = 0;
    while (this.#step.done !== true && used < units) {
      const entry = yield this.#step.value;
      if (entry === undefined && this.#step.value !== NO_ENTRY) return units;
      used += unitsOf(entry);
      this.#step = this.#steps.next(entry);
    }
    return used;
  }
}

function* untilOneEnds(tasks: readonly Task[]): Making<void> {
  for (;;) {
    for (const task of tasks) {
      yield* task.run(BATCH_UNITS);
      if (task.isDone) return;
    }
  }
}

function unitsOf(entry: DecodedEntry | undefined): number {
  return Math.ceil((entry?.bytes.length ?? 1) / UNIT_ENTRY_BYTES);
}
