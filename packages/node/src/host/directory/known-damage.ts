/** Remembers a damaged file beyond a new core, and beyond a restart (docs/spec/node.md §8). */
import type { Disk } from "@sealane/ledger/files";
import { isDamageNoted, noteDamage } from "@sealane/ledger/internal";
import type { Problems } from "../shared/problems.js";

interface Place {
  readonly disk: Disk;
  readonly path: string;
  checkLately(): Promise<void>;
}

export class KnownDamage {
  isKnown = false;
  readonly #place: Place;
  readonly #problems: Problems;
  #isNoted = false;
  #syncing: Promise<void> = Promise.resolve();

  constructor(place: Place, problems: Problems) {
    this.#place = place;
    this.#problems = problems;
  }

  /** Reads the note, which `ledger archive` may write at any time, or writes it. It never fails. */
  sync(): Promise<void> {
    this.#syncing = this.#syncing.then(() => this.#problems.watch("keep its note of damage", this.#syncOnce()));
    return this.#syncing;
  }

  async #syncOnce(): Promise<void> {
    const { disk, path } = this.#place;
    this.#isNoted ||= await isDamageNoted(disk, path);
    this.isKnown ||= this.#isNoted;
    if (this.#isNoted || !this.isKnown) return;
    await this.#place.checkLately();
    await noteDamage(disk, path);
    this.#isNoted = true;
  }
}
