/** The cells of the column with the details of events. */
import type { AuditRow } from "@sealane/verify";
import { columnsOf, counted } from "@sealane/verify/parts";
import type { Erasure } from "@sealane/wire/internal";
import { fieldsOf } from "./fields.js";
import type { Cell } from "./rows.js";
import type { Zone } from "./time.js";

/**
 * A text has a line for each of its members. Our own words are marks, which no text can imitate.
 */
export function detailsCell(details: NonNullable<AuditRow["details"]>, zone: Zone): Cell {
  if (details.state === "missing") return { mark: "missing", text: "" };
  if (details.state !== "shown") {
    const { caller, time } = details.notice;
    const by = caller === undefined ? "" : `by ${JSON.stringify(caller)} `;
    return { mark: details.state, text: `${by}at ${zone.moment(time)}` };
  }
  const members = columnsOf(details.text);
  if (members === undefined) return details.text;
  return fieldsOf(members, undefined).map(({ name, cell }) => `${name}: ${cell}`);
}

export function noticeCell(erasure: Erasure, zone: Zone): Cell {
  const mark = "notice of erasure";
  if ("digests" in erasure) return { mark, text: `for ${counted(erasure.digests.length, "digest")}` };
  const beforeMs = Date.parse(erasure.before);
  return { mark, text: `for all before ${Number.isNaN(beforeMs) ? erasure.before : zone.moment(beforeMs)}` };
}
