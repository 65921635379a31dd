/** Transactions of an application that run by themselves. */

import { type Transaction, utf8Text } from "@sealane/kv";
import { shape } from "@sealane/wire/internal";
import { jsonTable } from "../base/tables.js";
import type { Random } from "./random.js";

/**
 * A transaction that the primary runs at regular times. A run also writes when the next one is due,
 * so none happens twice. After an outage, one run replaces all that were missed.
 */
export interface Scheduled {
  /** Time between two runs, in ms. Runs are due at whole multiples of it since 1970, in UTC. */
  readonly everyMs: number;
  /** Changes maps. If it throws, nothing is written, and it runs again when it is next due. */
  run(tx: Transaction, given: { readonly now: number; readonly random: Random }): void;
}

const Run = shape.knownFields({ dueMs: shape.number, failure: shape.optional(shape.anyText) });
/**
 * When each scheduled transaction is due, by its name. `failure` says why the last run failed. The
 * map is private.
 */
export const scheduledRuns = jsonTable("sealane.schedule", utf8Text, Run);
