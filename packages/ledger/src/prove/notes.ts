/** Makes the notes on the last page of an export or a state (docs/spec/proofs.md §5.10). */
import type { ExportPage } from "@sealane/verify/parts";
import { readStamp } from "../entry/stamp.js";
import type { WasEvent } from "./event-marks.js";
import { type Making, notHeld, type PageMaker } from "./page-maker.js";
import { firstFrom, type Period } from "./period.js";

/** What the maker of a page knows besides the entries that it shows. */
export interface Knowledge {
  readonly wasEvent: WasEvent;
  /** Whether the prefix is not empty, and no key has it. */
  readonly hasNoKeys: boolean;
}

interface NotesQuestion extends Pick<Period, "until" | "firstStamp"> {
  readonly knowledge?: Knowledge | undefined;
}

/**
 * Call it after the last transaction of the page, and before its statement.
 * @param last - The last seqno that `after` may have. Without it, the page gets no `after`.
 */
export function* notesOf(
  page: PageMaker,
  { until, firstStamp, knowledge }: NotesQuestion,
  last?: number,
): Making<Pick<ExportPage, "began" | "after" | "hasNoKeys">> {
  if (knowledge === undefined || firstStamp === undefined) return {};
  const began = firstStamp.seqno === 1 ? firstStamp.time : undefined;
  const notes = { began, hasNoKeys: knowledge.hasNoKeys || undefined };
  if (last === undefined) return notes;
  // All transactions so far are before `until`.
  const start = { ...firstStamp, seqno: Math.max(firstStamp.seqno, page.covered) };
  const { at: first, isBeforeKnown } = yield* firstFrom(until, start, last);
  if (!isBeforeKnown) notHeld(first - 1);
  for (let at = first; at <= last; at++) {
    const entry = (yield { type: "entry", at }) ?? notHeld(at);
    const stamped = readStamp(entry);
    if (stamped !== undefined) return { ...notes, after: yield* page.timed(entry, stamped) };
  }
  return notes;
}
