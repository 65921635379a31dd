/** The rows of the auditor's table, and the search in them. */

import type { AuditRow, UserRecord } from "@sealane/verify";
import {
  actorText,
  columnLines,
  iso,
  keyText,
  nameText,
  rawMembers,
  showEvent,
  shownBytes,
} from "@sealane/verify/parts";
import { formatTxId, fromUtf8, migrationOf } from "@sealane/wire";

/** Plain text of a user, or a word of ours with the text that it explains. */
export type Line = string | { readonly mark: string; readonly text: string };
export type Cell = Line | readonly Line[];
export type Row = readonly Cell[];

/** The columns of each kind of table. Only a file with callers has the sixth. */
export const LABELS = {
  Changes: ["Time (UTC)", "Caller", "Key", "Value", "Transaction", "Caller had"],
  Values: ["Time (UTC)", "Caller", "Key", "Value", "Transaction", "Caller had"],
  Events: ["Time (UTC)", "Who", "Table and row", "What changed", "Event"],
  Rows: ["In the ledger since", "Copies", "Key", "Columns", "Transaction"],
} as const;

const NO_CALLER: Line = { mark: "none", text: "" };
const EMPTY: Cell = { mark: "empty", text: "" };

export function rowOf(row: AuditRow): Row {
  const { type, time, caller, key, value, txId, absent, user, copies = 1 } = row;
  if (type === "event") return eventRow(row);
  if (type === "row") {
    const columns = value === undefined ? absence(row) : columnLines(rawMembers(fromUtf8(value)));
    return [iso(time), `${copies}`, keyText(fromUtf8(key)) ?? NO_CALLER, columns, formatTxId(txId)];
  }
  const content = value === undefined ? { mark: absent ?? "removed", text: "" } : cellOf(value);
  const ofUser = user === undefined ? [] : [userCell(user)];
  return [iso(time), callerCell(caller), cellOf(key), content, formatTxId(txId), ...ofUser];
}

/** The rows that contain every word of the query, in upper or lower case. */
export function search(rows: readonly Row[], query: string): readonly Row[] {
  const words = (query.match(/\S+/g) ?? []).map((word) => new RegExp(word.replace(/[$(-+.?[-^{-}]/g, "\\$&"), "iu"));
  const has = (cell: Cell, word: RegExp) =>
    [cell].flat().some((line) => word.test(typeof line === "string" ? line : `${line.mark} ${line.text}`));
  return rows.filter((row) => words.every((word) => row.some((cell) => has(cell, word))));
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

function callerCell(caller: string | undefined): Cell {
  const migration = migrationOf(caller);
  return migration === undefined ? (caller ?? NO_CALLER) : { mark: "migration", text: migration };
}

/** Roles are in quotes, so that none can pass for two, or for a credential. */
function userCell(user: UserRecord | null): Cell {
  if (user === null) return { mark: "no record", text: "" };
  const roles = user.roles.map((role) => JSON.stringify(role)).join(", ");
  const credentials = user.credentials.map(
    ({ type, digest, until }) => `${type} ${digest}${until === undefined ? "" : ` until ${iso(until)}`}`,
  );
  return [roles === "" ? "no roles" : `roles ${roles}`, ...credentials].join("; ");
}

function cellOf(bytes: Uint8Array): Cell {
  if (bytes.length === 0) return EMPTY;
  const shown = shownBytes(bytes);
  return typeof shown === "string" ? shown : { mark: "hex", text: shown.hex };
}
