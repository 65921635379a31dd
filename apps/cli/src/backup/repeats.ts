/** Keeps work that runs again and again from filling the log with one failure. */

/** A failure that stays the same is reported again after this time. */
const REMIND_MS = 3_600_000;

export class Repeats {
  #said: { readonly sentence: string; readonly atMs: number } | undefined;

  /** @returns whether the failure should be reported. */
  isNews(sentence: string, atMs: number): boolean {
    if (this.#said?.sentence === sentence && atMs - this.#said.atMs < REMIND_MS) return false;
    this.#said = { sentence, atMs };
    return true;
  }

  handleSuccess(): void {
    this.#said = undefined;
  }
}
