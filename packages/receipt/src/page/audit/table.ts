/** Shows the changes. Only one page of rows is in the document, except while it is printed. */

import { visibleText } from "@sealane/verify/parts";
import { create } from "../../create.js";
import { find } from "../find.js";
import { csvOf } from "./csv.js";
import { type Cell, type Field, type Label, type Line, type Row, search, type Table } from "./rows.js";
import { lineOf } from "./text.js";
import { plainTime } from "./time.js";

const PAGE_ROWS = 100;
/** A line shows about this much until the reader asks for more. */
const FIRST_CHARS = 300;
/** An upright A4 page has this much room, in the table's font size in print (audit.css). */
const PAPER_EMS = 67;
const NUMBER = /^-?\d+(\.\d+)?$/;

const grid = find("table", HTMLTableElement);
const section = find("#changes", HTMLElement);
const query = find("#search", HTMLInputElement);
const lastPage = () => Math.max(0, Math.ceil(found.length / PAGE_ROWS) - 1);
/** Each button, and the page that it leads to. */
const BUTTONS = new Map([
  [find("#first", HTMLButtonElement), () => 0],
  [find("#previous", HTMLButtonElement), () => Math.max(0, page - 1)],
  [find("#next", HTMLButtonElement), () => Math.min(lastPage(), page + 1)],
  [find("#last", HTMLButtonElement), lastPage],
]);

const NO_TABLE: Table = { name: "Changes", labels: [], rows: [], values: { start: 0, end: 0 } };
/** The browser has begun to save the file by then. */
const DOWNLOAD_MS = 60_000;

let table = NO_TABLE;
let found: readonly Row[] = [];
let page = 0;
/** Says for each column whether it holds only numbers. */
let numeric: readonly boolean[] = [];
let isPrinting = false;

/** @param proven - Without it, the table is hidden. */
export function showRows(proven: Table | undefined): void {
  section.hidden = proven === undefined;
  table = proven ?? NO_TABLE;
  find("#changes-title", HTMLElement).textContent = table.name;
  find("#unverified", HTMLElement).hidden = !table.hasUnverifiedCallers;
  const labels = table.fieldsOf === undefined ? table.labels : [];
  numeric = labels.map((_, column) => isValue(column) && table.rows.every((row) => isNumeric(row[column])));
  find("#labels", HTMLElement).replaceChildren(...labels.map(headingOf));
  filter();
}

function isValue(column: number): boolean {
  return column >= table.values.start && column < table.values.end;
}

function isNumeric(cell: Cell = ""): boolean {
  return [cell].flat().every((line) => NUMBER.test((typeof line === "string" ? line : line.text) || "0"));
}

function headingOf(label: Label, column: number): HTMLElement {
  const heading = create("th", typeof label === "string" ? "" : "member", labelText(label));
  heading.classList.toggle("number", numeric[column] === true);
  heading.setAttribute("scope", "col");
  return heading;
}

function labelText(label: Label | undefined = ""): string {
  return typeof label === "string" ? label : visibleText(label.text);
}

/** Shows each row as a block, unless all columns fit without a broken word. */
function chooseLayout(): void {
  let isWide = table.fieldsOf !== undefined;
  if (!isWide) {
    grid.className = "columns narrowest";
    const paper = PAPER_EMS * Number.parseFloat(getComputedStyle(grid).fontSize);
    isWide = grid.offsetWidth > (isPrinting ? paper : find("#sheet", HTMLElement).clientWidth);
  }
  grid.className = isWide ? "blocks" : "columns";
}

function filter(): void {
  found = search(table.rows, query.value, table.labels);
  find("#csv", HTMLElement).textContent =
    found.length < table.rows.length ? "Download CSV of all rows" : "Download CSV";
  turnTo(0);
}

/** A print has every row and every character, whatever the search says. */
function showAll(): void {
  isPrinting = true;
  const rows = document.createDocumentFragment();
  for (const row of table.rows) rows.append(rowOf(row, Number.MAX_SAFE_INTEGER));
  find("#rows", HTMLElement).replaceChildren(rows);
  find("#count", HTMLElement).textContent = `All rows of this file: ${count(table.rows.length)}`;
  chooseLayout();
}

function saveCsv(): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(csvOf(table), { type: "text/csv" }));
  link.download = `${table.name.toLowerCase()}.csv`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MS);
}

function turnTo(wanted: number): void {
  page = wanted;
  isPrinting = false;
  const from = page * PAGE_ROWS;
  const shown = found.slice(from, from + PAGE_ROWS);
  const range =
    shown.length === 0 ? "No rows" : `${count(from + 1)} to ${count(from + shown.length)} of ${count(found.length)}`;
  const all = table.rows;
  const hidden = found.length < all.length ? `. The search hides ${count(all.length - found.length)}` : "";
  find("#count", HTMLElement).textContent = range + hidden;
  find("#rows", HTMLElement).replaceChildren(...shown.map((row) => rowOf(row, FIRST_CHARS)));
  for (const [button, target] of BUTTONS) button.setAttribute("aria-disabled", String(target() === page));
  find("nav", HTMLElement).hidden = lastPage() === 0;
  chooseLayout();
}

function rowOf(row: Row, chars: number): HTMLElement {
  const element = create("tr", "");
  const fields = table.fieldsOf?.(row);
  for (const [column, cell] of row.entries()) {
    if (fields !== undefined && isValue(column)) continue;
    const shown = cellOf(column === 0 ? [cell].flat().map(timeLine) : cell, chars);
    shown.dataset.label = labelText(table.labels[column]);
    shown.classList.toggle("value", isValue(column));
    shown.classList.toggle("number", numeric[column] === true);
    element.append(shown);
  }
  for (const field of fields ?? []) element.append(fieldOf(field, chars));
  return element;
}

function timeLine(line: Line): Line {
  return typeof line === "string" ? plainTime(line) : { ...line, text: plainTime(line.text) };
}

function fieldOf({ name, cell }: Field, chars: number): HTMLElement {
  const label = lineOf(name ?? "whole value", chars);
  label.className = "name";
  const element = cellOf(cell, chars);
  element.className = "value";
  element.prepend(label);
  return element;
}

function cellOf(cell: Cell, chars: number): HTMLElement {
  const element = create("td", "");
  for (const line of [cell].flat()) if (line !== "") element.append(lineOf(line, chars));
  return element;
}

function count(number: number): string {
  return number.toLocaleString("en-US");
}

query.addEventListener("input", filter);
find("#csv", HTMLButtonElement).addEventListener("click", saveCsv);
find("#print", HTMLButtonElement).addEventListener("click", () => print());
let width = innerWidth;
// A phone changes its height while it scrolls, and a new layout would lose the reader's place.
addEventListener("resize", () => {
  if (innerWidth !== width) chooseLayout();
  width = innerWidth;
});
addEventListener("beforeprint", showAll);
addEventListener("afterprint", () => turnTo(page));
for (const [button, target] of BUTTONS) {
  button.addEventListener("click", () => {
    turnTo(target());
    section.scrollIntoView();
  });
}
