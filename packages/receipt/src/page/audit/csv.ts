/**
 * Writes the table as CSV. Our own words stand in angle brackets, and no text of a user begins so.
 */
import { CsvCells, PROGRAM_SUFFIX } from "@sealane/wire";
import { type Cell, type Line, type Table, UNVERIFIED } from "./rows.js";

/** Excel reads a file as UTF-8 only after this mark. */
const BYTE_ORDER_MARK = "\ufeff";

export function csvOf({ labels, rows }: Table): string[] {
  const cells = new CsvCells();
  const heads = labels.map((label) => (typeof label === "string" ? label : `value.${label.text}`));
  const lineOf = (texts: readonly string[]) => `${texts.map((text) => cells.text(text)).join()}\r\n`;
  return [BYTE_ORDER_MARK, lineOf(heads), ...rows.map((row) => lineOf(row.map(textOf)))];
}

function textOf(cell: Cell): string {
  const lines = [cell].flat().filter((line) => typeof line === "string" || !line.isPast);
  return lines.map(lineText).join("\n");
}

function lineText(line: Line): string {
  if (typeof line !== "string" && line.mark === UNVERIFIED) return lineText(line.text + PROGRAM_SUFFIX);
  if (typeof line !== "string") return `<${line.mark}> ${line.text}`.trimEnd();
  return /^<|\n</.test(line) ? JSON.stringify(line) : line;
}
