/**
 * Finds the erasures and expiries that have run beside a check or an export. Without them, their
 * events would look like the work of somebody who has tampered with the log. Only the ledger's
 * notices count, because the database could invent one and never send it.
 */
import { setTimeout as delay } from "node:timers/promises";
import { DEPTH, Notices } from "@sealane/receipt/audit";
import { rangeOf } from "@sealane/verify/internal";
import { removalsOf } from "../ledger/indexed.js";
import { headOf, type OpenLog } from "../log.js";
import { UNSENT } from "../restoring/undone.js";
import { type Compared, readNotices } from "./compare.js";

/** How long a notice may take from the database to the ledger. */
const SENDING_MS_MAX = 10_000;
const POLL_MS = 200;

export class RemovedMeanwhile {
  readonly #log: OpenLog;
  #removals = new Notices();
  #until: Date | undefined;
  /** An event of this range has no notice. The alarm is real, so the others need no search. */
  #unexplainedRange = -1;
  #isStuck = false;

  constructor(log: OpenLog) {
    this.#log = log;
  }

  /** Says why an event lacks content, if the ledger knows that by now. */
  async fateOf({ number, time, sealed }: Compared): Promise<"erased" | "expired" | undefined> {
    if (sealed === undefined) return undefined;
    const known = (): "erased" | "expired" | undefined => {
      const { absent } = this.#removals.fateOf(number, time, sealed.layers[DEPTH.head - 1]);
      return absent === "erased" || absent === "expired" ? absent : undefined;
    };
    if (known() !== undefined || rangeOf(number) === this.#unexplainedRange) return known();
    const isOld = sealed.layers.length === 0;
    // A new end of the period takes a second, so the last one is tried first.
    if (this.#until !== undefined) this.#removals = await this.#read(number, this.#until, isOld);
    if (known() !== undefined) return known();
    await this.#awaitSending();
    this.#until = await this.#log.proofs.endOfPeriod({ signal: this.#log.signal });
    this.#removals = await this.#read(number, this.#until, isOld);
    if (known() === undefined) this.#unexplainedRange = rangeOf(number);
    return known();
  }

  /** @param isOld - An event of release 0.3.0 also needs the notice that has ended that release. */
  async #read(number: number, until: Date, isOld: boolean): Promise<Notices> {
    const log = this.#log;
    const hasIndex = typeof (await headOf(log, log.signal)).indexedFrom === "number";
    return hasIndex && !isOld ? (await removalsOf(log, [number], until)).removals : readNotices(log, until);
  }

  /** Waits for the notices that the database has now. A killed expiry can leave one unsent. */
  async #awaitSending(): Promise<void> {
    const { query, signal } = this.#log;
    const sql = `select max(id) as top from ${UNSENT} where what in ('erase', 'expire') and notice is not null and id <= $2::bigint`;
    const deadline = performance.now() + SENDING_MS_MAX;
    for (let top = Number.MAX_SAFE_INTEGER; !this.#isStuck; this.#isStuck = performance.now() > deadline) {
      const [unsent] = await query<{ top: number | null }>(sql, (await headOf(this.#log, signal)).count, top);
      if (typeof unsent?.top !== "number") return;
      top = unsent.top;
      await delay(POLL_MS, undefined, { signal });
    }
  }
}
