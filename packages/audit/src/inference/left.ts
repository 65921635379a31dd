/** The events that `erase` has noticed and left, and why. The person may have others. */

import { type TableCount, Tally } from "../removing/removal.js";
import type { Kinds } from "./kinds.js";

/**
 * Some reasons concern a whole table, or a row of many persons. Beyond this many events, `erase`
 * names them without a count, because to count them would cost as much as the log is long.
 */
export const COUNTED_EVENTS_MAX = 250;
export const UNCOUNTED = `There are more than ${COUNTED_EVENTS_MAX} such events, so they were not counted`;

/** For each reason: whether the events may be the person's own, and what a user should know. */
const REASONS = {
  "other-kind": [false, "the value names a person of another kind there"],
  mention: [
    false,
    'the value is only in "who" or in a foreign key, and the setting "person" does not give the rows to this person',
  ],
  "shared-row": [false, "this person refers to these rows, but so does another"],
  "live-row": [
    false,
    "this person refers to these rows, and their table still has them unchanged. If they are the data of this person, delete them and erase their key",
  ],
  unlinked: [
    false,
    "such persons can refer to this table, but no event refers to these changed or deleted rows. If you know one as this person's, erase its key",
  ],
  kept: [false, "their kind or their person is not known, and you chose to keep such events"],
  ownerless: [
    true,
    "their rows had no person directly before or after they were this person's. Say whether to erase or keep events without a person",
  ],
  undeleted: [
    true,
    "their rows have lost this person, and are still in the table. Delete those first, because no later erasure would find them",
  ],
  "lost-link": [
    true,
    "the log has rows of this table without a person, and an expiry, a restore, a migration or an equal row may have cut their link to this one. Only an expiry after their deletion removes them",
  ],
  "unknown-kind": [
    true,
    "nothing proves that their kind is another one. If it is the same, erase the person with that kind too",
  ],
  "same-key": [true, "they refer to the same key under another kind. Erase the person with that kind too"],
  "other-key": [true, "the table names its persons by another key. If that is this person's, erase that value too"],
  "hidden-key": [
    true,
    "the table names its persons by another key, and the log cannot show whose that is. Erase this person's values there, if it has any",
  ],
  "shared-key": [
    true,
    "their key has been this person's and another's. Erasing that value would take the events of both",
  ],
  referred: [
    true,
    'this person refers to these changed or deleted rows, and no other of that kind does. If their table has no "person", set it to their key, or to null if it has no personal data. Look at the rows, and erase their key too if they are the data of this person, such as an address',
  ],
  lead: [true, "they lead to the other events that are left. Deal with those, and then repeat this erasure"],
  "other-value": [true, "the person may also have another key or spelling. If so, erase that value too"],
  "new-key": [
    true,
    "a migration or a cascade may have changed the key of the person, but the log cannot prove it. Only if the other value is the same person, erase it too",
  ],
  "no-person": [true, 'they have the value, but no setting says whose they are. Set "person" for the table'],
  indirect: [
    true,
    'the table refers to rows of such persons, and has no "person". Set it to that foreign key, or to null if the table has no personal data',
  ],
  disputed: [
    true,
    'an earlier and the current setting of "person" give them to different persons, or only another column has this one. If that column is the right one, make it the "person"',
  ],
  unreadable: [true, "they have no person, and their rows do not show one. Only expiry removes them"],
  unsettled: [
    true,
    "a migration or a gap may have changed rows of this person, and the log could not compare the table since. Deal with what a check says about it, and erase again",
  ],
  uncommitted: [true, "a transaction that has made events is still open. Erase again when it has ended"],
} as const;

/** No setting ends these doubts, so the caller can decide to keep such events. */
export const KEEPABLE = [
  "disputed",
  "unreadable",
  "other-key",
  "hidden-key",
  "shared-key",
  "other-value",
  "new-key",
  "referred",
  "undeleted",
  "lost-link",
] as const satisfies readonly Left["why"][];

/** @deprecated Select the events with a query, as in `audit.erase({ select, values })`. */
export interface Left extends TableCount {
  /** It is 0 if the events were not counted. */
  readonly events: number;
  readonly why: keyof typeof REASONS;
  /** Whether they are, or may be, events of this person. `erase` then throws `incomplete`. */
  readonly mayBeOwn: boolean;
  /** The reason in words, and what to do. */
  readonly advice: string;
}

export class Leftovers {
  readonly #kinds: Kinds;
  readonly #keep: readonly Left["why"][];
  readonly #tallies = new Map<string, { why: Left["why"]; advice: string; tally: Tally }>();

  constructor(kinds: Kinds, keep: readonly Left["why"][]) {
    this.#kinds = kinds;
    this.#keep = keep;
  }

  /** Whether the caller has decided to keep such events. They then need no lead. */
  keeps(why: Left["why"]): boolean {
    return this.#keep.includes(why);
  }

  /** @param detail - The kind or the value that the reason speaks of. */
  add(reason: Left["why"], tableId: number | null, detail?: string, events = 1, remark?: string): void {
    const why = this.keeps(reason) ? "kept" : reason;
    const text = why === reason ? REASONS[why][1] : `they may be this person's, and you chose to keep "${reason}"`;
    const advice = `${text}${remark === undefined ? "" : `. ${remark}`}${detail === undefined ? "" : ` (${JSON.stringify(detail)})`}`;
    const own = this.#tallies.get(advice) ?? { why, advice, tally: new Tally(this.#kinds) };
    this.#tallies.set(advice, own);
    own.tally.add(tableId, events);
  }

  /** Those that may be the person's own come first. */
  get all(): Left[] {
    const all = [...this.#tallies.values()].flatMap(({ why, advice, tally }) =>
      tally.counts.map((count) => ({ ...count, why, mayBeOwn: REASONS[why][0], advice })),
    );
    return all.sort((a, b) => Number(b.mayBeOwn) - Number(a.mayBeOwn));
  }
}
