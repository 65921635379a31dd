/**
 * Runs the scheduled transactions of an application, and removes entries that have ended. Only the
 * primary does so.
 *
 * The transaction that carries out a run also writes when the next one is due. So each run happens
 * once, whichever node leads. If it is rolled back, the next primary runs it again.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { json, map, type Store, type Transaction, utf8Text } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import { z } from "zod";
import { failureText } from "../base/errors.js";
import { atOnce } from "./at-once.js";
import { beginWithEnds, nextEndMs, removeEnded } from "./expiry.js";
import { ApplicationFit, type Migration } from "./migrations.js";
import { Random } from "./random.js";

/** A scheduled transaction failed, and changed nothing. */
export interface FailureOutput {
  readonly type: "application-failed";
  /** Names it. */
  readonly what: string;
  /** From `failureText`. */
  readonly why: string;
}

/** A transaction that runs by itself. */
export interface Scheduled {
  /** Time between two runs, in ms. Runs are due at whole multiples of it since 1970, in UTC. */
  readonly everyMs: number;
  /** Changes maps. If it throws, nothing is written, and it runs again when it is next due. */
  run(tx: Transaction, given: { readonly now: number; readonly random: Random }): void;
}

/**
 * A run that is due too late is planned anew, because the clock or `everyMs` was larger when it was
 * planned. But after a small step back of the clock, that would repeat the last run. So a run may
 * be late by one more period, and by this many ms at least.
 */
const STEP_BACK_MS = 60_000;

const Run = z.object({ dueMs: z.number(), failure: z.string().optional() });
/**
 * When each scheduled transaction is due, by its name. `failure` says why the last run failed. The
 * map is private.
 */
export const scheduledRuns = map("sealane.schedule", { key: utf8Text, value: json((value) => Run.parse(value)) });

export class Schedule {
  readonly #scheduled: readonly (readonly [name: string, scheduled: Scheduled])[];
  readonly #fit: ApplicationFit;
  readonly #random: Random;
  readonly #emit: (output: FailureOutput) => void;
  /** When `take` is needed next, in ms since 1970. */
  dueMs = 0;

  constructor(
    app: { readonly scheduled: Readonly<Record<string, Scheduled>>; readonly migrations: readonly Migration[] },
    suite: Pick<CryptoSuite, "randomBytes">,
    emit: (output: FailureOutput) => void,
  ) {
    this.#scheduled = Object.entries(app.scheduled);
    this.#fit = new ApplicationFit(app);
    this.#random = new Random(suite);
    this.#emit = emit;
  }

  /** @returns what is due now. Call it again until nothing is. */
  take(store: Store, now: number): WriteSet {
    this.dueMs = nextEndMs(store);
    if (this.dueMs <= now) return removeEnded(store, now);
    if (this.#fit.in(store.read("latest")) !== "fits") return [];
    for (const [name, scheduled] of this.#scheduled) {
      const dueMs = store.read("latest").map(scheduledRuns).get(name)?.dueMs;
      const latestMs = now + scheduled.everyMs + Math.max(scheduled.everyMs, STEP_BACK_MS);
      if (dueMs === undefined || dueMs <= now || dueMs > latestMs) {
        this.dueMs = now;
        return this.#run(name, scheduled, store, now, dueMs !== undefined && dueMs <= now);
      }
      this.dueMs = Math.min(this.dueMs, dueMs);
    }
    return [];
  }

  /** @param isDue - False when only the next run is to be planned. */
  #run(name: string, { everyMs, run }: Scheduled, store: Store, now: number, isDue: boolean): WriteSet {
    const next = { dueMs: (Math.floor(now / everyMs) + 1) * everyMs };
    const tx = beginWithEnds(store);
    try {
      if (isDue) atOnce(run(tx, { now, random: this.#random }));
      tx.map(scheduledRuns).put(name, next);
      return tx.writeSet();
    } catch (error) {
      const failure = failureText(error);
      this.#emit({ type: "application-failed", what: `scheduled "${name}"`, why: failure });
      const failed = store.begin();
      failed.map(scheduledRuns).put(name, { ...next, failure });
      return failed.writeSet();
    }
  }
}
