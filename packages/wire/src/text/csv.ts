/**
 * Writes cells of CSV (RFC 4180) that no spreadsheet runs as a formula.
 *
 * Quotes do not prevent that. And a spreadsheet that expects semicolons or tabs ignores our quotes,
 * so a cell may also begin after each of these, and after a line end. `CELL_START` has all places.
 */
import { safeLines, safeText } from "./safe-text.js";

const CELL_START = String.raw`(?<=^|[;\t\n])`;
/** Spreadsheets skip blanks and quotes, and some take the wide forms of the four signs. */
const FORMULA = String.raw`[\p{Zs}\p{Cf}"]*[=+\-@＝＋－＠]`;
/**
 * A cell that already has the guarding apostrophe gets a second one, so a reader can undo the
 * guard.
 */
const NEEDS_GUARD = new RegExp(String.raw`${CELL_START}(?=${FORMULA}|')|^(?=[\t\r\n])`, "gu");
const SEMICOLON_BEFORE_FORMULA = new RegExp(`;(?=${FORMULA}|')`, "gu");
const NUMBER = /^-?\d+(\.\d+)?([eE][+-]?\d+)?$/;
const GUARD = new RegExp(`${CELL_START}'`, "g");

/** Removes the apostrophes that `CsvCells.text` has added. */
export function unguarded(cell: string): string {
  return cell.replace(GUARD, "");
}

export class CsvCells {
  /** How many cells got an apostrophe. */
  guarded = 0;
  /** How many cells had characters that could steer a terminal. */
  escaped = 0;

  text(text: string): string {
    const safe = safeLines(text);
    const guarded = NUMBER.test(safe) ? safe : safe.replace(NEEDS_GUARD, "'");
    if (safe !== text) this.escaped += 1;
    if (guarded !== safe) this.guarded += 1;
    return quoted(guarded);
  }

  /** JSON never begins as a formula does, and its escapes keep its value. */
  json(json: string): string {
    return quoted(safeText(json).replace(SEMICOLON_BEFORE_FORMULA, "\\u003b"));
  }
}

function quoted(cell: string): string {
  return /[",;\s]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
