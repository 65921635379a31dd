/**
 * Walks the trail of a key, from newer entries to older ones (docs/spec/proofs.md §1). The trail
 * visits every change of the key. Below the first stamp there are no links, so it visits every
 * entry there.
 */
import type { DecodedEntry } from "@sealane/ledger";
import {
  firstStamp,
  isProvable,
  type Making,
  type StampedState,
  timeOf,
  trailBefore,
  trailHead,
} from "@sealane/ledger/append";
import { equalBytes } from "@sealane/wire";
import type { KnownTrails, Landmark, Landmarks } from "./landmarks.js";
import { Effort, needed } from "./searches.js";

/** A walk leaves a landmark after this many entries, or after this many bytes. */
export const LANDMARK_EVERY = 32;
const LANDMARK_EVERY_BYTES = 512 * 1024;
/** If the last step was at most this long, one read fetches the next stops too. */
const NEAR_MAX = 16;
/** Signatures write these maps, and have no stamps. */
const INTERNAL = "public:ccf.internal.";

export interface Key {
  readonly map: string;
  readonly key: Uint8Array;
}

/** The committed state of a node. */
export interface Committed {
  readonly seqno: number;
  readonly state: StampedState;
  readonly trails: KnownTrails;
}

/** @returns undefined if the entry does not change the key. A removal has no value. */
export function changeIn({ writeSet }: DecodedEntry, { map, key }: Key): { readonly value?: Uint8Array } | undefined {
  const changes = writeSet.find(({ name }) => name === map);
  const write = changes?.writes.find(([written]) => equalBytes(written, key));
  if (write !== undefined) return { value: write[1] };
  return changes?.removes.some((removed) => equalBytes(removed, key)) === true ? {} : undefined;
}

export function hasLinks(map: string): boolean {
  return isProvable(map) && !map.startsWith(INTERNAL);
}

/** The trail of a key as it was at one commit, and a place on it. */
export class Trail {
  readonly key: Key;
  /** The last committed entry. */
  readonly committed: number;
  /** The entries up to this one have no links for the key. */
  readonly unlinked: number;
  readonly #head: number;
  readonly #trails: KnownTrails;
  #landmarks: Landmarks | undefined;
  #at = 0;
  #isNear = false;
  #sinceLandmark = new Effort(LANDMARK_EVERY, LANDMARK_EVERY_BYTES);
  /** The place since which the walk has met no change. */
  #quietFrom = 0;
  #sinceChange = new Effort(LANDMARK_EVERY, LANDMARK_EVERY_BYTES);

  constructor(key: Key, { seqno, state, trails }: Committed) {
    const first = hasLinks(key.map) ? firstStamp(state) : undefined;
    this.key = key;
    this.committed = seqno;
    this.unlinked = first === undefined ? seqno : first.seqno - 1;
    this.#head = (hasLinks(key.map) && trailHead(state, key.map, key.key)) || this.unlinked;
    this.#trails = trails;
    this.#landmarks = trails.find(key.map, key.key);
  }

  /** The entry that the next step reads; 0 at the end. */
  get at(): number {
    return this.#at;
  }

  /**
   * Goes to the oldest known change that is late, or to the head of the trail.
   * @returns the last entry up to which the key has no change after that place.
   */
  startAtFirst(isLate: (mark: Landmark) => boolean): number {
    const mark = this.#landmarks?.first(isLate);
    // A question that began later may have left a landmark after this one's commit.
    const isKnown = mark !== undefined && mark.seqno < this.#head;
    this.startAt(isKnown ? mark.seqno : this.#head);
    return isKnown ? mark.seqno : this.committed;
  }

  /** @param at - A change of the key, or an entry without links. */
  startAt(at: number): void {
    this.#isNear = false;
    this.#sinceLandmark = new Effort(LANDMARK_EVERY, LANDMARK_EVERY_BYTES);
    this.#beginQuiet(at);
    this.#at = this.#landmarks?.shortcut(at) ?? at;
  }

  /**
   * Reads the entry at this place, and moves on.
   * @param lowest - No step will go below this entry.
   * @throws LedgerError when the entry cannot be read.
   */
  *step(lowest = 1): Making<{ readonly entry: DecodedEntry; readonly isChange: boolean }> {
    const at = this.#at;
    const entry = yield* needed(at, this.#isNear ? lowest : at);
    const isChange = changeIn(entry, this.key) !== undefined;
    const link = at <= this.unlinked ? undefined : trailBefore(entry, this.key.map, this.key.key);
    const next = link === undefined ? at - 1 : link || this.unlinked;
    this.#isNear = at - next <= NEAR_MAX;
    this.#sinceLandmark.count(entry);
    this.#sinceChange.count(entry);
    if (isChange) this.#passChange(entry, next);
    this.#at = this.#landmarks?.shortcut(next) ?? next;
    if (this.#sinceChange.isSpent) this.#remembered().addShortcut(this.#quietFrom, this.#at);
    return { entry, isChange };
  }

  #passChange({ seqno, writeSet }: DecodedEntry, next: number): void {
    this.#beginQuiet(next);
    if (!this.#sinceLandmark.isSpent) return;
    this.#remembered().add({ seqno, time: timeOf(writeSet) });
    this.#sinceLandmark = new Effort(LANDMARK_EVERY, LANDMARK_EVERY_BYTES);
  }

  #beginQuiet(at: number): void {
    this.#quietFrom = at;
    this.#sinceChange = new Effort(LANDMARK_EVERY, LANDMARK_EVERY_BYTES);
  }

  #remembered(): Landmarks {
    this.#landmarks ??= this.#trails.findOrAdd(this.key.map, this.key.key);
    return this.#landmarks;
  }
}
