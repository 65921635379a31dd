/** Shows the changes. Only one page of rows is in the document, except while it is printed. */

import { visibleText } from "@sealane/verify/parts";
import { create } from "../../create.js";
import { find } from "../find.js";
import { csvOf } from "./csv.js";
import { type Cell, type Label, type Line, type Row, search, type Table, WAS } from "./rows.js";

const PAGE_ROWS = 100;
/** A cell shows this much at first, and each press of its button shows `MORE_CHARS` more. */
const FIRST_CHARS = 300;
const MORE_CHARS = 20_000;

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

const NO_TABLE: Table = { name: "Changes", labels: [], rows: [] };
/** The browser has begun to save the file by then. */
const DOWNLOAD_MS = 60_000;

let table = NO_TABLE;
let found: readonly Row[] = [];
let page = 0;

/** @param proven - Without it, the table is hidden. */
export function showRows(proven: Table | undefined): void {
  section.hidden = proven === undefined;
  table = proven ?? NO_TABLE;
  find("#changes-title", HTMLElement).textContent = table.name;
  find("#labels", HTMLElement).replaceChildren(...table.labels.map(headingOf));
  filter();
}

function headingOf(label: Label): HTMLElement {
  const heading = create("th", typeof label === "string" ? "" : "mono", labelText(label));
  heading.setAttribute("scope", "col");
  return heading;
}

function labelText(label: Label | undefined = ""): string {
  return typeof label === "string" ? label : visibleText(label.text.slice(0, FIRST_CHARS));
}

function filter(): void {
  found = search(table.rows, query.value);
  turnTo(0);
}

/** A print has every row and every character, whatever the search says. */
function showAll(): void {
  const rows = document.createDocumentFragment();
  for (const row of table.rows) rows.append(rowOf(row, Number.MAX_SAFE_INTEGER));
  find("#rows", HTMLElement).replaceChildren(rows);
  find("#count", HTMLElement).textContent = `All rows of this file: ${count(table.rows.length)}`;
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
  const from = page * PAGE_ROWS;
  const shown = found.slice(from, from + PAGE_ROWS);
  const range =
    shown.length === 0 ? "No rows" : `${count(from + 1)} to ${count(from + shown.length)} of ${count(found.length)}`;
  const all = table.rows;
  const hidden = found.length < all.length ? `. The search hides ${count(all.length - found.length)}` : "";
  find("#count", HTMLElement).textContent = range + hidden;
  find("#rows", HTMLElement).replaceChildren(...shown.map((row) => rowOf(row, FIRST_CHARS)));
  for (const [button, target] of BUTTONS) button.setAttribute("aria-disabled", String(target() === page));
}

function rowOf(row: Row, chars: number): HTMLElement {
  return create("tr", "", ...row.map((cell, column) => cellOf(cell, column, chars)));
}

function cellOf(cell: Cell, column: number, chars: number): HTMLElement {
  const element = isLine(cell)
    ? lineOf(cell, "td", chars)
    : create("td", "", ...cell.map((line) => lineOf(line, "div", chars)));
  element.dataset.label = labelText(table.labels[column]);
  return element;
}

function isLine(cell: Cell): cell is Line {
  return !Array.isArray(cell);
}

function lineOf(cell: Line, tag: "td" | "div", firstChars: number): HTMLElement {
  const { mark, text } = typeof cell === "string" ? { mark: undefined, text: cell } : cell;
  const element = create(tag, mark === WAS ? "was" : "", ...(mark === undefined ? [] : [create("span", "mark", mark)]));
  if (text.length <= firstChars) {
    for (const piece of visible(text)) element.append(piece);
    return element;
  }
  const more = create("button", "");
  let end = 0;
  const reveal = (chars: number) => {
    const start = end;
    end += chars + ((text.codePointAt(start + chars - 1) ?? 0) > 0xffff ? 1 : 0); // a pair stays together
    more.before(...visible(text.slice(start, end)));
    if (end >= text.length) more.remove();
    else more.textContent = `${count(text.length - end)} more`;
  };
  more.addEventListener("click", () => reveal(MORE_CHARS));
  element.append(more);
  reveal(firstChars);
  return element;
}

/** Names each character that the verifier would escape, instead of obeying it. */
function visible(text: string): readonly (string | Node)[] {
  // The pieces have no backslash, so every escape in them is the verifier's.
  const pieces = text.split("\\").map((piece) => visibleText(piece).split(/((?:\\u[\da-f]{4})+)/));
  return pieces.flatMap((parts, at) => [
    ...(at > 0 ? ["\\"] : []),
    ...parts.flatMap<string | Node>((part, index) => (index % 2 === 0 ? part : marksOf(JSON.parse(`"${part}"`)))),
  ]);
}

function marksOf(hidden: string): Node[] {
  const nameOf = (character: string) => `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;
  return [...hidden].map((character) => create("span", "mark", nameOf(character)));
}

function count(number: number): string {
  return number.toLocaleString("en-US");
}

query.addEventListener("input", filter);
find("#csv", HTMLButtonElement).addEventListener("click", saveCsv);
find("#print", HTMLButtonElement).addEventListener("click", () => print());
addEventListener("beforeprint", showAll);
addEventListener("afterprint", () => turnTo(page));
for (const [button, target] of BUTTONS) button.addEventListener("click", () => turnTo(target()));
