/**
 * Puts the time stamps of a file into words. A headline has the word "time-stamped" only if they
 * cover all that it says, in time and without a long pause.
 */
import type { Dated } from "../timestamp/dating.js";
import { lengthOf, type Pause } from "../timestamp/timeline.js";
import { counted, type Description, type Field, field, holds, iso, limit } from "./words.js";

/** The clocks of a node and of an authority may differ by this much. */
const AHEAD_MS_MAX = 300_000;
const WORTH = limit(
  "A time stamp shows only that an entry existed by its time. The owner can have had two histories stamped, or have dropped " +
    "changes between two time stamps. Nothing has checked whether the authority's certificate was revoked.",
);
export const TIMESTAMPS_UNCHECKED = limit(
  "The file has time stamps. They count only if `sealane verify` gets the authority's certificate from you.",
);
const WRITE_ALONE = limit("The time stamp does not show that the key had no later change.");
const EARLY_END = limit(
  "This file has an earlier format, which does not date the first entry after its end. So its time stamps do not show " +
    "whether a clock that was ahead has moved a change out of the file's time. A new file shows that.",
);
const OLD_COPY = "An old copy of the ledger, which lacks later changes, gives such a file too.";

/** Something that time stamps leave open, in words for the headline and in full. */
interface Lack {
  readonly short: string;
  readonly text: string;
}

export function withTimestamps(own: Description, dated: Dated): Description {
  const { slowest, delayMsMax, stamped, skipped, end } = dated;
  const [problems, pauses] = [timestampProblems(dated), pausesOver(delayMsMax, dated)];
  const fields: Field[] = [];
  const held: string[] = [];
  if (slowest !== undefined) {
    fields.push(field(stamped > 1 ? "Slowest time stamp" : "Time stamp", iso(slowest.timeMs)));
    const what = stamped > 1 ? "changes up to" : "change";
    if (slowest.delayMs <= delayMsMax) held.push(`the ${what} ${durationText(slowest.delayMs)} after the write`);
  }
  const authority = slowest?.authority ?? dated.authority;
  if (authority !== undefined) fields.push(field("Authority", authority));
  if (end?.type === "stamped") {
    const [pause, { delayMs }] = [longestPause(end), end];
    const length = lengthOf(pause);
    fields.push(field("Longest pause", length > 0 ? `${durationText(length)}, until ${iso(pause.toMs)}` : "none"));
    if (delayMs <= delayMsMax) held.push(`the end of the file's time up to ${durationText(delayMs)} later`);
  }

  const delay = durationText(Math.max(slowest?.delayMs ?? 0, end?.type === "stamped" ? end.delayMs : 0));
  let ending = `time-stamped up to ${delay} later`;
  if (problems[0] !== undefined) ending = `but ${problems[0].short}`;
  else if (end?.type === "write") ending = `time-stamped ${delay} later (only the write)`;
  else if (pauses.length > 0)
    ending = `with time stamps up to ${delay} later, but none ${pauses.map(({ short }) => short).join(" or ")}`;
  // A copy can have dropped the changes of any pause, so the headline names a short one too.
  else if (end?.type === "stamped") ending += `, with pauses of up to ${durationText(lengthOf(longestPause(end)))}`;
  return {
    ...own,
    title: `${own.title}, ${ending}`,
    isWhole: own.isWhole && problems.length === 0,
    fields: [...own.fields, ...fields],
    parts: [
      ...own.parts,
      ...[...new Set(skipped)].map((why) => limit(`Another time stamp in the file does not count: ${why}.`)),
      ...held.map((what) => holds(`An authority that you trust has stamped ${what}.`)),
      ...[...problems, ...pauses].map(({ text }) => limit(text)),
      ...(end?.type === "write" ? [WRITE_ALONE] : []),
      ...(dated.mayEndEarly ? [EARLY_END] : []),
      WORTH,
    ],
  };
}

/** Each of these makes a file `limited`. The worst comes first. */
export function timestampProblems(dated: Dated): Lack[] {
  const { slowest, delayMsMax, pauseMsMax, aheadMs, stamped, unstamped, end } = dated;
  const problems: Lack[] = [];
  const add = (short: string, text: string): void => void problems.push({ short, text });
  const allowed = `You allow ${durationText(delayMsMax)}.`;
  if (aheadMs > AHEAD_MS_MAX) {
    const text = `An entry existed ${durationText(aheadMs)} before the time that the ledger gives it.`;
    add("its time stamp is older than the write", `${text} One clock was wrong.`);
  }
  if (slowest !== undefined && slowest.delayMs > delayMsMax) {
    const came = `time stamp came only ${durationText(slowest.delayMs)}`;
    const little = "Until then the owner could have written another history, so that proves little.";
    add(`a ${came} later`, `A ${came} after its write. ${little} ${allowed}`);
  }
  if (unstamped > 0) {
    const changes = counted(unstamped, "change");
    add(`${changes} without a time stamp`, `No time stamp covers the last ${changes}. Ask for a newer file.`);
  }

  const only = stamped > 0 ? "only what it shows has time stamps, and its end" : "its end";
  const none = `${only} has ${stamped > 0 ? "none" : "no time stamp"}`;
  const open = `No time stamp shows that nothing is missing. ${OLD_COPY}`;
  if (end?.type === "unrecorded") add(none, `${open} Ask for a file with a recorded and stamped statement.`);
  if (end?.type === "unstamped") add(none, `${open} Ask for a file that has waited for the next time stamp.`);
  if (end?.type === "write" && pauseMsMax !== undefined) add(none, `${open} Ask for a recorded proof.`);
  if (end?.type !== "stamped") return problems;
  if (end.delayMs > delayMsMax) {
    const late = `got a time stamp only ${durationText(end.delayMs)} later`;
    add(`its end ${late}`, `The end of the file's time, or its statement, ${late}. ${OLD_COPY} ${allowed}`);
  }
  const pauseMs = lengthOf(longestPause(end));
  if (pauseMsMax !== undefined && pauseMs > pauseMsMax) {
    const pause = `time stamps pause for ${durationText(pauseMs)}`;
    add(`its ${pause}`, `The file's ${pause}. You allow ${durationText(pauseMsMax)}.`);
  }
  return problems;
}

/** No file proves when its ledger began. So the time before that cannot count as a pause. */
function longestPause({ pause, before }: { readonly pause: Pause; readonly before: Pause | undefined }): Pause {
  return before !== undefined && before.fromMs > 0 && lengthOf(before) > lengthOf(pause) ? before : pause;
}

function pausesOver(lengthMs: number, { end }: Dated): Lack[] {
  if (end?.type !== "stamped") return [];
  const { before, pause } = end;
  const pauses: Lack[] = [];
  const add = (short: string, honest: string): void =>
    void pauses.push({ short, text: `The file has no time stamp ${short}. ${honest}. ${OLD_COPY}` });
  if (before && lengthOf(before) > lengthMs) add(`before ${iso(before.toMs)}`, "The ledger may have begun then");
  if (lengthOf(pause) > lengthMs)
    add(`in the ${durationText(lengthOf(pause))} before ${iso(pause.toMs)}`, "The program may have been off");
  return pauses;
}

/** It rounds up to a second or a minute, so that it never claims too little. */
export function durationText(ms: number): string {
  if (ms < 120_000) return counted(Math.max(1, Math.ceil(ms / 1_000)), "second");
  const minutes = Math.ceil(ms / 60_000);
  const units = { day: Math.floor(minutes / 1_440), hour: Math.floor(minutes / 60) % 24, minute: minutes % 60 };
  return Object.entries(units)
    .flatMap(([unit, count]) => (count > 0 ? counted(count, unit) : []))
    .join(" ");
}
