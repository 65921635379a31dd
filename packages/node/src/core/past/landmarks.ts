/**
 * Remembers places on long trails, so that the next question need not walk them from their heads.
 * Committed entries never change, so nothing here is ever out of date. Losing it costs only time.
 */

import { base64 } from "@sealane/wire";
import { BoundedMap } from "../../base/bounded-map.js";

/** The node remembers the trails of this many keys. The one that was used least recently goes. */
export const TRAILS_MAX = 64;
export const LANDMARKS_MAX = 2_048;
const SHORTCUTS_MAX = 256;

/** A change of the key. */
export interface Landmark {
  readonly seqno: number;
  /** Undefined in an entry without a stamp. */
  readonly time: number | undefined;
}

/** What the node remembers of one trail. */
export class Landmarks {
  /** Ascending. */
  #marks: Landmark[] = [];
  /** From a place on the trail to an earlier one. The key has no change after that one. */
  readonly #shortcuts = new BoundedMap<number, number>(SHORTCUTS_MAX);

  get size(): number {
    return this.#marks.length;
  }

  /** @param isLate - False for the oldest changes, and true for all from some change on. */
  first(isLate: (mark: Landmark) => boolean): Landmark | undefined {
    return this.#marks[this.#indexOf(isLate)];
  }

  add(mark: Landmark): void {
    if (this.#marks.length >= LANDMARKS_MAX) this.#thinOut();
    const index = this.#indexOf(({ seqno }) => seqno >= mark.seqno);
    if (this.#marks[index]?.seqno !== mark.seqno) this.#marks.splice(index, 0, mark);
  }

  shortcut(from: number): number {
    return this.#shortcuts.get(from) ?? from;
  }

  addShortcut(from: number, to: number): void {
    this.#shortcuts.set(from, to);
  }

  #indexOf(isLate: (mark: Landmark) => boolean): number {
    let low = 0;
    let high = this.#marks.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const mark = this.#marks[middle];
      if (mark !== undefined && isLate(mark)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Drops landmarks where they stand closest. About half of them stay at most. */
  #thinOut(): void {
    const marks = this.#marks;
    const gapMax = (4 * ((marks.at(-1)?.seqno ?? 0) - (marks[0]?.seqno ?? 0))) / LANDMARKS_MAX;
    let kept = Number.NEGATIVE_INFINITY;
    this.#marks = marks.filter(({ seqno }, index) => {
      const stays = (marks[index + 1]?.seqno ?? Number.POSITIVE_INFINITY) - kept > gapMax;
      if (stays) kept = seqno;
      return stays;
    });
  }
}

export class KnownTrails {
  /** The one that was used last comes last. */
  readonly #trails = new BoundedMap<string, Landmarks>(TRAILS_MAX);

  find(map: string, key: Uint8Array): Landmarks | undefined {
    if (this.#trails.size === 0) return undefined;
    const name = nameOf(map, key);
    const found = this.#trails.get(name);
    if (found !== undefined) this.#trails.renew(name, found);
    return found;
  }

  findOrAdd(map: string, key: Uint8Array): Landmarks {
    const found = this.find(map, key) ?? new Landmarks();
    this.#trails.set(nameOf(map, key), found);
    return found;
  }
}

function nameOf(map: string, key: Uint8Array): string {
  return `${base64(key)} ${map}`;
}
