/** Takes the content out of events, and records that in the ledger. */

import { DEPTH } from "@sealane/receipt/audit";
import { errorCode } from "@sealane/wire";
import { AuditError } from "../errors.js";
import { type Stored, seal } from "../events/event.js";
import { type Found, storedAt } from "../events/stored.js";
import { flush } from "../ledger/relay.js";
import { type Note, type OpenLog, signed, spansOf } from "../log.js";
import { NEW_HOLD } from "../sql/forgetting.js";
import type { StoredHold } from "./removal.js";

interface Decision {
  readonly what: string;
  readonly facts: object;
  readonly note: Note;
  /** The holds that the caller has respected. */
  readonly holds: readonly StoredHold[];
}

/**
 * Each group of events loses its content in one transaction with its notice.
 * @param notice - It is absent if the ledger already has that decision.
 * @throws {AuditError} `held` if a hold has begun meanwhile.
 */
export async function strip(
  log: OpenLog,
  found: readonly Found[],
  keepsRow: (event: Stored) => boolean,
  notice?: Decision,
): Promise<void> {
  const { query, signal } = log;
  const sql = `select strip($1::json, $2, $3::jsonb, $4, $5) ${notice === undefined ? "" : "from require_holds($6::jsonb)"}`;
  for await (const events of storedAt(query, found)) {
    signal.throwIfAborted();
    const { stripped, facts } = strippingOf(events, keepsRow, notice?.facts);
    await query(sql, stripped, notice?.what ?? null, facts, ...signed(notice?.note ?? {}), notice?.holds ?? null).catch(
      explainNewHold,
    );
    // Until the ledger has the notice, a check takes these events for removed ones.
    if (notice !== undefined) await flush(log, signal);
  }
}

/** What the function `strip` of the database needs for one group of events. */
export function strippingOf(events: readonly Stored[], keepsRow: (event: Stored) => boolean, facts?: object) {
  const stripped = events
    .toSorted((a, b) => a.number - b.number)
    .map((event) => {
      const depth = keepsRow(event) ? DEPTH.row : DEPTH.head;
      return { id: event.id, number: event.number, depth, seed: seal(event)?.seeds[depth] ?? null };
    });
  const numbers = (depth: number) =>
    spansOf(stripped.filter((each) => each.depth >= depth).map(({ number }) => number));
  return { stripped, facts: { ...facts, events: numbers(DEPTH.head), kept: numbers(DEPTH.row) } };
}

/** The proof of an event without a recorded person allows only the notice of an expiry. */
export function expiryFactsFor(events: readonly { readonly at?: string | null }[]): object {
  const newest = events.reduce((most, { at }) => Math.max(most, Date.parse(at ?? "") || 0), 0);
  return { before: new Date(newest + 1).toISOString(), isErasure: true };
}

/** For `catch`. */
export function explainNewHold(cause: unknown): never {
  if (errorCode(cause) !== NEW_HOLD) throw cause;
  const what = "a hold has begun meanwhile, and nothing was removed since then. Run this again for the rest";
  throw new AuditError("held", what, { cause });
}
