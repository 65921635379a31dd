/** Shows the changes. Only one page of rows is in the document, so any number stays quick. */

import { visibleText } from "@sealane/verify/parts";
import { create } from "../../create.js";
import { find } from "../find.js";
import type { Decision } from "./decide.js";
import { type Cell, LABELS, type Line, type Row, search } from "./rows.js";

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

let all: readonly Row[] = [];
let found: readonly Row[] = [];
let page = 0;
let labels: readonly string[] = LABELS.Changes;

/** @param table - Proven rows. Without them, the table is hidden. */
export function showRows(table: Decision["table"]): void {
  section.hidden = table === undefined;
  all = table?.rows ?? [];
  find("#changes-title", HTMLElement).textContent = table?.name ?? "Changes";
  labels = LABELS[table?.name ?? "Changes"];
  for (const [column, heading] of [...section.querySelectorAll("th:not(#users)")].entries())
    heading.textContent = labels[column] ?? "";
  find("#users", HTMLElement).hidden = all[0]?.length !== LABELS.Changes.length;
  filter();
}

function filter(): void {
  found = search(all, query.value);
  turnTo(0);
}

function turnTo(wanted: number): void {
  page = wanted;
  const from = page * PAGE_ROWS;
  const shown = found.slice(from, from + PAGE_ROWS);
  const range =
    shown.length === 0 ? "No rows" : `${count(from + 1)} to ${count(from + shown.length)} of ${count(found.length)}`;
  const hidden = found.length < all.length ? `. The search hides ${count(all.length - found.length)}` : "";
  find("#count", HTMLElement).textContent = range + hidden;
  find("#rows", HTMLElement).replaceChildren(...shown.map((row) => create("tr", "", ...row.map(cellOf))));
  for (const [button, target] of BUTTONS) button.setAttribute("aria-disabled", String(target() === page));
}

function cellOf(cell: Cell, column: number): HTMLElement {
  const element = isLine(cell) ? lineOf(cell, "td") : create("td", "", ...cell.map((line) => lineOf(line, "div")));
  element.dataset.label = labels[column];
  return element;
}

function isLine(cell: Cell): cell is Line {
  return !Array.isArray(cell);
}

function lineOf(cell: Line, tag: "td" | "div"): HTMLElement {
  const element = create(tag, "", ...(typeof cell === "string" ? [] : [create("span", "mark", cell.mark)]));
  const text = typeof cell === "string" ? cell : cell.text;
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
  reveal(FIRST_CHARS);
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
for (const [button, target] of BUTTONS) button.addEventListener("click", () => turnTo(target()));
