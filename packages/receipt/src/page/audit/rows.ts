/** The rows of the auditor's table, and the search in them. */

import type { AuditRow } from "@sealane/verify";
import { actorText, columnLines, iso, keyText, nameText, rawMembers, showEvent } from "@sealane/verify/parts";
import { formatTxId, fromUtf8 } from "@sealane/wire";

/** Plain text of a user, or a word of ours with the text that it explains. */
export type Line =
  | string
  | {
      readonly mark: string;
      readonly text: string;
      /** Whether it is a remark, such as what a change has replaced. The CSV leaves those out. */
      readonly isPast?: true;
    };
export type Cell = Line | readonly Line[];
export type Row = readonly Cell[];
/** A heading of ours, or the name of a member of the values. */
export type Label = string | { readonly text: string };

/** One part of a value. A value that is not an object has no name. */
export interface Field {
  readonly name: string | undefined;
  readonly cell: Cell;
}

export interface Table {
  readonly name: "Changes" | "Values" | keyof typeof LOG_LABELS;
  readonly labels: readonly Label[];
  readonly rows: readonly Row[];
  /** The columns from `start` and before `end` hold the value. */
  readonly values: { readonly start: number; readonly end: number };
  /** If columns do not suit the values, the page shows these fields in their place. */
  readonly fieldsOf?: (row: Row) => readonly Field[];
  readonly hasUnverifiedCallers?: boolean;
}

/** The columns for an audit log. */
export const LOG_LABELS = {
  Events: ["Time (UTC)", "Who", "Table and row", "What changed", "Event"],
  Rows: ["In the ledger since", "Copies", "Key", "Columns", "Transaction"],
} as const;
export const LOG_VALUES = { start: 3, end: 4 };

/** Marks a caller whom an embedded program has named. */
export const UNVERIFIED = "unverified";
export const NO_CALLER: Line = { mark: "none", text: "" };

export function logRowOf(row: AuditRow): Row {
  const { type, time, key, value, txId, copies = 1 } = row;
  if (type === "event") return eventRow(row);
  const columns = value === undefined ? absence(row) : columnLines(rawMembers(fromUtf8(value)));
  return [iso(time), `${copies}`, keyText(fromUtf8(key)) ?? NO_CALLER, columns, formatTxId(txId)];
}

/** The rows that contain every word of the query, in upper or lower case. */
export function search(rows: readonly Row[], query: string, labels: readonly Label[] = []): readonly Row[] {
  const names = labels.map((label) => (typeof label === "string" ? "" : label.text));
  // The page shows the name of a nested member as `lines #2 › price`, but its cell has JSON.
  const typed = withoutAccents(query.replace(/( #\d+)? › /g, " "));
  const words = (typed.match(/\S+/g) ?? []).map((word) => new RegExp(word.replace(/[$(-+.?[-^{-}]/g, "\\$&"), "iu"));
  const has = (cell: Cell, word: RegExp) =>
    [cell]
      .flat()
      .some((line) => word.test(withoutAccents(typeof line === "string" ? line : `${line.mark} ${line.text}`)));
  return rows.filter((row) =>
    words.every((word) =>
      row.some((cell, column) => has(cell, word) || (cell !== "" && has(names[column] ?? "", word))),
    ),
  );
}

/** Unicode has two forms of `é`, and a reader cannot see which one a value has. */
function withoutAccents(text: string): string {
  return text.normalize("NFD").replace(/[\u0300-\u036f]/g, "");
}

/** The time is the database's word. The last cell has the ledger's. */
function eventRow(row: AuditRow): Row {
  const { time, key, value, head } = row;
  const event = showEvent(value === undefined ? (head ?? "") : fromUtf8(value));
  const { at, what, source, table, lines } = event;
  // The application chooses its own words, so they must not look like ours.
  const action = source === "table" || source === "log" ? { mark: what, text: "" } : { mark: "event", text: what };
  return [
    [at, { mark: "in the ledger", text: iso(time) }].filter((line) => line !== ""),
    value === undefined ? NO_CALLER : actorText(event, nameText),
    [table, event.key].filter((line) => line !== undefined),
    [...(what === "" ? [] : [action]), ...(value === undefined ? [absence(row)] : lines)],
    fromUtf8(key),
  ];
}

function absence({ absent = "missing", removal }: AuditRow): Line {
  const text = removal === undefined ? "" : `by ${JSON.stringify(removal.who)} at ${iso(removal.time)}`;
  return { mark: absent, text };
}
