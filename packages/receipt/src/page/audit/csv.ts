/**
 * Writes the table as CSV. Our own words stand in angle brackets, and no text of a user begins so.
 */
import { CsvCells, PROGRAM_SUFFIX } from "@sealane/wire";
import { piecesOf } from "./hidden.js";
import { type Cell, type Line, type Table, UNVERIFIED } from "./rows.js";

/** Excel reads a file as UTF-8 only after this mark. */
const BYTE_ORDER_MARK = "\ufeff";

export function csvOf({ labels, rows }: Table): string[] {
  const cells = new CsvCells();
  const heads = labels.map((label) => (typeof label === "string" ? label : `value.${marked(label.text)}`));
  const lineOf = (texts: readonly string[]) => `${texts.map((text) => cells.text(text)).join()}\r\n`;
  return [BYTE_ORDER_MARK, lineOf(heads), ...rows.map((row) => lineOf(row.map(textOf)))];
}

function textOf(cell: Cell): string {
  const lines = [cell].flat().filter((line) => typeof line === "string" || !line.isPast);
  return lines.map(lineText).join("\n");
}

function lineText(line: Line): string {
  if (typeof line !== "string" && line.mark === UNVERIFIED) return lineText(line.text + PROGRAM_SUFFIX);
  if (typeof line !== "string") return `<${line.mark}> ${marked(line.text)}`.trimEnd();
  return marked(/^<|\n</.test(line) ? JSON.stringify(line) : line);
}

/** Names hidden characters as the page does. A line break shows in a cell, so it stays. */
function marked(text: string): string {
  const lineOf = (line: string): string =>
    piecesOf(line)
      .map((piece) => (typeof piece === "string" ? piece.replaceAll("<U+", "<U+003C>U+") : `<${piece.name}>`))
      .join("");
  return text.split("\n").map(lineOf).join("\n");
}
