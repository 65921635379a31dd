/**
 * One of several independent pieces of work in a transaction. It can be undone alone, because it
 * may change no key that an earlier part has changed.
 */
import { KvError } from "./errors.js";

export class Part {
  /** Whether it has met a change of an earlier part. It then needs a transaction of its own. */
  overlaps = false;
  /** Each key that this part was the first to change. */
  readonly changed: (readonly [map: string, id: string])[] = [];
  /** Puts back what the part has done to indexes, if they run from the last to the first. */
  readonly undoIndexes: (() => void)[] = [];
  /** Most parts never ask, so this has only the first `#known` of `changed`. */
  #own: Set<string> | undefined;
  #known = 0;

  /**
   * Call this before a changed key is changed again, or is asked for its version.
   * @throws {KvError} `stale-transaction` if an earlier part has changed it.
   */
  requireOwn(map: string, id: string): void {
    this.#own ??= new Set();
    for (const [name, own] of this.changed.slice(this.#known)) this.#own.add(`${name}\n${own}`);
    this.#known = this.changed.length;
    if (this.#own.has(`${map}\n${id}`)) return;
    this.overlaps = true; // The work may catch the error.
    throw new KvError("stale-transaction", "an earlier part of the transaction has changed this key");
  }
}
