/** Keeps an archive that hangs from holding up anything else. */
import type { Clock } from "../shared/clock.js";

/** Nobody waits for an archive for longer than this, in ms. */
const ANSWER_MS_MAX = 30_000;
/** More than the reads that the core of a node, and those of all other nodes, have open. */
const WAITING_MAX = 8_192;

export class Patience {
  readonly #clock: Clock;
  readonly #isSerial: boolean;
  #last: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  /**
   * @param isSerial - For a folder. A call to a mount that hangs keeps one of the four threads that
   * also write the ledger, so only one call may be under way.
   */
  constructor(clock: Clock, isSerial: boolean) {
    this.#clock = clock;
    this.#isSerial = isSerial;
  }

  /** @throws what `work` throws, or an error when it takes too long. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const late = new Error("it does not answer");
    if (this.#waiting >= WAITING_MAX) throw late;
    let cancel = (): void => {};
    let isLate = false;
    const ending = new Promise<never>((_, reject) => {
      cancel = this.#clock.after(ANSWER_MS_MAX, () => {
        isLate = true;
        reject(late);
      });
    });
    this.#waiting += 1;
    const result = this.#last.then(() => (isLate ? ending : work())).finally(() => this.#waiting--);
    if (this.#isSerial) this.#last = result.catch(() => {}); // The caller gets the error.
    return Promise.race([result, ending]).finally(cancel);
  }
}
