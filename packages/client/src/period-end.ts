/** Finds the end of a period that is over by the clock of the service. */
import { Auditor } from "./auditor.js";
import { type CallOptions, callOptionsOf } from "./call-options.js";
import type { Clock } from "./clock.js";
import { malformed } from "./errors.js";
import type { Client } from "./interface.js";
import type { Trust } from "./past.js";
import { Waits } from "./waits.js";

/** A receipt has the time of the service in whole seconds. */
const SECOND_MS = 1_000;
/** This is the 10 s by which clocks may differ, and the second that a signed time leaves out. */
const CLOCK_AHEAD_MS_MAX = 11_000;

/** See `endOfPeriod` of `Proofs`. */
export async function endOfPeriod(
  client: Client,
  trust: Trust,
  { until, ...options }: CallOptions & { readonly until?: Date | undefined },
  clock: Clock,
): Promise<Date> {
  const untilMs = until === undefined ? Number.POSITIVE_INFINITY : until.getTime();
  if (Number.isNaN(untilMs)) throw malformed('"until" is an invalid Date');
  const { issuedAt } = await new Auditor(client, trust).check(callOptionsOf(options));
  const aheadMs = untilMs - issuedAt * SECOND_MS;
  const waitMs = aheadMs <= CLOCK_AHEAD_MS_MAX ? aheadMs : SECOND_MS;
  if (waitMs > 0) await new Waits(clock).pause(Math.max(waitMs, SECOND_MS), options.signal);
  return new Date(issuedAt * SECOND_MS + waitMs);
}
