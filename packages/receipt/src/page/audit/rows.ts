/** The rows of the auditor's table, and the search in them. */

import type { AuditRow, UserRecord } from "@sealane/verify";
import { iso, shownBytes } from "@sealane/verify/parts";
import { formatTxId, migrationOf } from "@sealane/wire";

/** Plain text of a user, or a word of ours with the text that it explains. */
export type Cell = string | { readonly mark: string; readonly text: string };
/** Only a file with callers has the last cell. */
export type Row = readonly [time: Cell, caller: Cell, key: Cell, value: Cell, txId: Cell, ...user: Cell[]];

const NO_CALLER: Cell = { mark: "none", text: "" };
const EMPTY: Cell = { mark: "empty", text: "" };

export function rowOf({ time, caller, key, value, txId, absent, user }: AuditRow): Row {
  const content = value === undefined ? { mark: absent ?? "removed", text: "" } : cellOf(value);
  const ofUser = user === undefined ? [] : [userCell(user)];
  return [iso(time), callerCell(caller), cellOf(key), content, formatTxId(txId), ...ofUser];
}

/** The rows that contain every word of the query, in upper or lower case. */
export function search(rows: readonly Row[], query: string): readonly Row[] {
  const words = (query.match(/\S+/g) ?? []).map((word) => new RegExp(word.replace(/[$(-+.?[-^{-}]/g, "\\$&"), "iu"));
  const has = (cell: Cell, word: RegExp) => word.test(typeof cell === "string" ? cell : `${cell.mark} ${cell.text}`);
  return rows.filter((row) => words.every((word) => row.some((cell) => has(cell, word))));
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
