/**
 * Decides how far V8's heap may grow between two full collections. V8 counts buffers towards that
 * growth, but chooses its limit without them. Under long values it would therefore collect the
 * whole heap several times a second.
 */
import { NODE_V8_FLAG } from "./defaults.js";

/** A node's heap has about 25 MB, so this allows about 60 MB of garbage. */
export const ROOMY_FLAG = "--heap-growing-percent=240";
/** The heap gets more room after this many full collections in a row that came quickly. */
const QUICK_COLLECTIONS = 3;
const QUICK_MS = 1_000;
/** Collections that are so far apart would not be quick with a quarter of the room either. */
const CALM_MS = 6 * QUICK_MS;

export class HeapGrowth {
  #flag: string = NODE_V8_FLAG;
  #lastMs = Number.NEGATIVE_INFINITY;
  #quick = 0;

  /** @returns the flag to set, if it changes. */
  handleCollection(nowMs: number): string | undefined {
    const before = this.#flag;
    const sinceMs = nowMs - this.#lastMs;
    this.#lastMs = nowMs;
    this.#quick = sinceMs < QUICK_MS ? this.#quick + 1 : 0;
    if (this.#quick >= QUICK_COLLECTIONS) this.#flag = ROOMY_FLAG;
    else if (sinceMs > CALM_MS) this.#flag = NODE_V8_FLAG;
    return this.#flag === before ? undefined : this.#flag;
  }
}
