/** How far the ledger's time differs from the clocks (docs/guarantees.md#clocks). */
import { documentParser, type Parser } from "./document.js";
import { integer, openObject, type TypeOf } from "./shape.js";

/** Comparing clocks has an error of some seconds, so a smaller difference causes no warning. */
const DIFFER_MS_MAX = 10_000;
const MANUAL = 'See "When the ledger\'s time is wrong" in the manual, under disasters';
const UNITS = [
  ["days", 86_400_000],
  ["hours", 3_600_000],
  ["minutes", 60_000],
] as const;

const LedgerTime = openObject({
  /** How far the next stamp would be ahead of the clocks. It is negative while it is held back. */
  aheadMs: integer(Number.MIN_SAFE_INTEGER),
});
export type LedgerTime = TypeOf<typeof LedgerTime>;

export const parseLedgerTime: Parser<LedgerTime> = documentParser("time of the ledger", LedgerTime);

/** @returns a warning without its last full stop. Undefined if the ledger's time is right. */
export function ledgerTimeText(aheadMs: number): string | undefined {
  const ms = Math.abs(aheadMs);
  if (ms <= DIFFER_MS_MAX) return undefined;
  const [unit, unitMs] = UNITS.find(([, each]) => ms >= 2 * each) ?? ["s", 1_000];
  const span = `${Math.round(ms / unitMs)} ${unit}`;
  return aheadMs > 0
    ? `The ledger's time is ${span} ahead of the clocks, so new writes get a time in the future. ${MANUAL}`
    : `The ledger's time is held ${span} behind the node's clock, because nothing confirms that clock. ${MANUAL}`;
}
