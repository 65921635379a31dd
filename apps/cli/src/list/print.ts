/**
 * Prints rows as they come, until nobody reads them. docs/reference/append.md describes the
 * formats.
 */
import { CsvCells, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { withLongEscapes } from "@sealane/wire/internal";
import type { Io } from "../io.js";
import type { Row } from "./rows.js";

/** The header of a list. `sealane append` knows a list by it. */
export const LIST_HEADER = "key,value,txId";
/** The first rows decide how wide the columns are. */
const MEASURED_ROWS = 100;
const MEASURED_CHARS_MAX = 1024 * 1024;
/** A longer key moves only its own row. */
const COLUMN_CHARS_MAX = 48;

type Cells = readonly [key: string, txId: string, value: string];

/** @param isJson - The values are JSON, and not the content of a map. */
export async function printRows(
  io: Io,
  rows: AsyncIterable<Row>,
  format: "table" | "json" | "csv",
  isJson: boolean,
): Promise<void> {
  const lines = { table: tableLines, json: jsonLines, csv: csvLines }[format];
  for await (const line of lines(rows, isJson, (note) => io.warnLine(`sealane: ${note}.`))) {
    if (!(await io.printLine(line))) return;
  }
}

async function* jsonLines(rows: AsyncIterable<Row>): AsyncGenerator<string> {
  for await (const { key, value, txId, decoded } of rows) {
    const more = decoded === undefined ? "" : `,"decoded":${decoded.json}`;
    yield safeText(
      `{"key":${withLongEscapes(JSON.stringify(key))},"value":${writeJson(value)},"txId":${JSON.stringify(txId)}${more}}`,
    );
  }
}

async function* csvLines(rows: AsyncIterable<Row>, isJson: boolean, note: (text: string) => void) {
  const cells = new CsvCells();
  const content = (value: unknown) => (typeof value === "string" ? cells.text(value) : cells.json(writeJson(value)));
  // The header waits for the first answer, so that a refusal prints nothing.
  let header = [LIST_HEADER];
  for await (const row of rows) {
    const { key, value, txId } = { ...row, ...row.decoded };
    yield* header;
    header = [];
    yield [content(key), isJson ? cells.json(writeJson(value)) : content(value), cells.text(txId)].join();
  }
  yield* header;
  const exact = "--format json changes nothing";
  if (cells.guarded > 0) note(`cells with an added ', so that no spreadsheet runs them: ${cells.guarded}. ${exact}`);
  if (cells.escaped > 0) note(`cells with control characters written as \\u escapes: ${cells.escaped}. ${exact}`);
}

async function* tableLines(rows: AsyncIterable<Row>, isJson: boolean, note: (text: string) => void) {
  const content = (value: unknown): string => safeText(typeof value === "string" ? value : writeJson(value));
  const first: Cells[] = [["KEY", "TXID", "VALUE"]];
  let chars = 0;
  let lineOf: ((cells: Cells) => string) | undefined;
  for await (const row of rows) {
    const { key, value, txId } = { ...row, ...row.decoded };
    const cells: Cells = [content(row.typedKey ?? key), content(txId), content(isJson ? writeJson(value) : value)];
    if (lineOf !== undefined) {
      yield lineOf(cells);
      continue;
    }
    first.push(cells);
    chars += cells[2].length;
    if (first.length <= MEASURED_ROWS && chars < MEASURED_CHARS_MAX) continue;
    lineOf = layoutOf(first);
    yield* first.map(lineOf);
  }
  if (first.length === 1) note("there is nothing to list");
  else if (lineOf === undefined) yield* first.map(layoutOf(first));
}

function layoutOf(rows: readonly Cells[]): (cells: Cells) => string {
  const width = (column: 0 | 1) => Math.min(COLUMN_CHARS_MAX, Math.max(...rows.map((row) => row[column].length)));
  const keyChars = width(0);
  const txIdChars = width(1);
  return ([key, txId, value]) => `${key.padEnd(keyChars)}  ${txId.padEnd(txIdChars)}  ${value}`;
}
