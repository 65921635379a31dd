/** Puts the time stamps of a file into words. The headline always says how late they came. */
import type { Dated } from "../timestamp/dating.js";
import { counted, type Description, field, holds, iso, limit } from "./words.js";

/** The clocks of a node and of an authority may differ by this much. */
const AHEAD_MS_MAX = 300_000;
const UNITS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
] as const;
const WORTH = limit(
  "A time stamp shows only that an entry existed by its time. The owner can have had two histories stamped, or have cut off the end. " +
    "Nothing has checked whether the authority's certificate was revoked.",
);

export function withTimestamps(own: Description, dated: Dated): Description {
  const { slowest, delayMsMax, aheadMs, stamped, unstamped, skipped } = dated;
  const parts = [...new Set(skipped)].map((why) => limit(`Another time stamp in the file does not count: ${why}.`));
  if (slowest === undefined) {
    const none = limit("The time stamps in this file cover no change that it shows.");
    return {
      ...own,
      title: `${own.title}, but without a time stamp`,
      isWhole: false,
      parts: [...own.parts, none, ...parts],
    };
  }
  const delay = `${stamped > 1 ? "up to " : ""}${durationText(slowest.delayMs)}`;
  const existed = `An authority that you trust has stamped ${stamped > 1 ? "the changes" : "the change"} ${delay} after the write.`;
  let problem: string | undefined;
  if (slowest.delayMs > delayMsMax) {
    problem = `time-stamped only ${delay} later`;
    const little = "Until then the owner could have written another history, so that proves little.";
    parts.push(limit(`${existed} ${little} You allow ${durationText(delayMsMax)}.`));
  } else parts.push(holds(existed));
  if (unstamped > 0) {
    problem ??= `${counted(unstamped, "change")} without a time stamp`;
    parts.push(limit(`No time stamp covers the last ${counted(unstamped, "change")}.`));
  }
  if (aheadMs > AHEAD_MS_MAX) {
    problem = "its time stamp is older than the write";
    parts.push(
      limit(`A change existed ${durationText(aheadMs)} before the time that the ledger gives it. One clock was wrong.`),
    );
  }
  return {
    ...own,
    title: `${own.title}, ${problem === undefined ? `time-stamped ${delay} later` : `but ${problem}`}`,
    isWhole: own.isWhole && problem === undefined,
    fields: [
      ...own.fields,
      field(stamped > 1 ? "Slowest time stamp" : "Time stamp", iso(slowest.timeMs)),
      field("Authority", slowest.authority),
    ],
    parts: [...own.parts, ...parts, WORTH],
  };
}

/** It rounds up, so that it never claims too little. */
function durationText(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, each]) => ms >= 2 * each) ?? ["second", 1_000];
  return counted(Math.max(1, Math.ceil(ms / unitMs)), unit);
}
