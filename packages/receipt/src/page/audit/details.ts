/** The cells of the column with the details of events. */
import type { AuditRow } from "@sealane/verify";
import { columnsOf, counted } from "@sealane/verify/parts";
import { callerParts, type Erasure } from "@sealane/wire/internal";
import { fieldsOf } from "./fields.js";
import type { Cell } from "./rows.js";
import type { Zone } from "./time.js";

/**
 * A text has a line for each of its members. Our own words are marks, which no text can imitate.
 */
export function detailsCell(details: NonNullable<AuditRow["details"]>, zone: Zone): Cell {
  if (details.state === "missing") return { mark: "missing", text: "" };
  if (details.state !== "shown") {
    const { caller, time, before } = details.notice;
    const { caller: name, isProgramsWord, via } = callerParts(caller ?? "");
    const by = caller === undefined ? "" : `by ${JSON.stringify(name)}${isProgramsWord ? " (unverified)" : ""} `;
    const through = via === undefined ? "" : `via ${JSON.stringify(via)} `;
    const scope = before === undefined ? "" : `, ${expiryText(before, zone)}`;
    return { mark: details.state, text: `${by}${through}at ${zone.moment(time)}${scope}` };
  }
  const members = columnsOf(details.text);
  if (members === undefined) return details.text;
  // In a CSV, a line break in a value would look like the start of another member.
  const oneLine = (text: string): string => (/[\n\r]/.test(text) ? JSON.stringify(text) : text);
  return fieldsOf(members, undefined).map(({ name, cell }) => `${oneLine(name)}: ${oneLine(`${cell}`)}`);
}

export function noticeCell(erasure: Erasure, zone: Zone): Cell {
  const text =
    "digests" in erasure ? `for ${counted(erasure.digests.length, "digest")}` : expiryText(erasure.before, zone);
  return { mark: "notice of erasure", text };
}

function expiryText(before: string, zone: Zone): string {
  return `for all before ${Number.isNaN(Date.parse(before)) ? before : zone.moment(Date.parse(before))}`;
}
