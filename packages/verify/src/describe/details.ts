/** Says what a file shows of the details of its events (docs/spec/proofs.md §5.12). */
import type { AuditFacts } from "../audit-file/events.js";
import type { NoticePart } from "../proof/facts.js";
import { quoted } from "../visible-text.js";
import { counted, type Field, holds, iso, limit, type Part } from "./words.js";

/** The rows of a file name the further ones. */
const NOTICES_LISTED_MAX = 10;

interface DetailWords {
  /** It continues a headline. */
  readonly count: string;
  /** It takes the place of "is complete". A file that has it is `limited`. */
  readonly state: string | undefined;
  readonly fields: readonly Field[];
  readonly parts: readonly Part[];
}

export function detailWords({ details, notices = [] }: AuditFacts): DetailWords {
  const { shown = 0, erased = 0, expired = 0, missing = 0, notIncluded = 0 } = details ?? {};
  const counts = Object.entries({ shown, erased, expired, missing, "not included": notIncluded })
    .filter(([, count]) => count > 0)
    .map(([state, count]) => `${count.toLocaleString("en-US")} ${state}`);
  const parts = [
    shown > 0 && holds("Each text of details in this file fits the digest that its event has in the ledger."),
    notices.length > 0 &&
      limit("A notice of erasure shows who has declared it, and when. It cannot show that every copy is gone."),
    missing > 0 &&
      limit(`The details of ${counted(missing, "event")} are missing, and the file has no notice of their erasure.`),
    notIncluded > 0 &&
      limit(`This file was made without details. It has only their digests, for ${counted(notIncluded, "event")}.`),
  ];
  const further = notices.length - NOTICES_LISTED_MAX;
  return {
    count: details === undefined ? "" : `; details of ${counts.join(", ") || "no event"}`,
    state: missing > 0 ? "lacks details" : undefined,
    fields: [
      ...notices.slice(0, NOTICES_LISTED_MAX).map(noticeField),
      ...(further > 0 ? [{ label: "Further notices", text: further.toLocaleString("en-US") }] : []),
    ],
    parts: parts.filter((part) => part !== false),
  };
}

function noticeField({ key, caller, time, events, before }: NoticePart): Field {
  const by = caller === undefined ? "without a caller" : `by ${quoted(caller)}`;
  return {
    label: "Notice of erasure",
    text: `${quoted(key)} ${by} at ${iso(time)}, for ${counted(events, "event")}${before === undefined ? "" : ` from before ${before}`}`,
  };
}
