/** Writes times as a reader would. All are in UTC, and none is rounded. */
import { iso } from "@sealane/verify/parts";

const DAY_MS = 86_400_000;

/** Turns `2026-03-01T09:30:00.000Z` into `2026-03-01 09:30:00.000`, and keeps any other text. */
export function plainTime(text: string): string {
  return text.replace(/^([\d-]{10})T([\d:.]+)Z$/, "$1 $2");
}

export function momentText(timeMs: number): string {
  return plainTime(iso(timeMs)).replace(/\.000$/, "");
}

/** @param untilMs - The first moment after the period. */
export function periodText(sinceMs: number, untilMs: number): string {
  const dayOf = (timeMs: number) => momentText(timeMs).replace(/ 00:00:00$/, "");
  const start = sinceMs === 0 ? "From the beginning" : dayOf(sinceMs);
  if (untilMs % DAY_MS === 0 && untilMs > sinceMs) return `${start} through ${dayOf(untilMs - DAY_MS)} (UTC)`;
  return `${start} until ${momentText(untilMs)} (UTC)`;
}
