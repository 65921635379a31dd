/** Reads the table in docs/spec/life.md that says what each operation does to each promise. */
import { readFileSync } from "node:fs";

const SPECIFICATION = new URL("../../../docs/spec/life.md", import.meta.url);
export const SECTION = "## 1. Operations and promises";

/** The words that a cell may have in place of "holds". The page explains each of them. */
export const EFFECTS = ["cut", "named", "marked", "refused", "confirmed", "from 0.3.0"] as const;
export type Effect = (typeof EFFECTS)[number];

export interface Row {
  /** Where the manual describes the operation, such as `../operations.md#back-up`. */
  readonly link: string;
  /** The effects on each promise. */
  readonly cells: ReadonlyMap<string, readonly Effect[]>;
}

/** The rows by the names of their operations. */
export type Table = ReadonlyMap<string, Row>;

export function specification(): string {
  return readFileSync(SPECIFICATION, "utf8");
}

/** @throws {Error} when the page has no such table, or a cell has an unknown word. */
export function readTable(page: string = specification()): Table {
  const lines = page.slice(page.indexOf(SECTION)).split("\n");
  const rest = lines.slice(lines.findIndex((line) => /^\| operation +\|/.test(line)));
  const [head, , ...rows] = rest.slice(0, rest.indexOf("")).map(cellsOf);
  if (head === undefined) throw new Error(`docs/spec/life.md has no table of operations below "${SECTION}"`);
  return new Map(
    rows.map(([first = "", ...cells]) => {
      const [, name, link] = /^\[(.+)\]\((.+)\)$/.exec(first) ?? [];
      if (name === undefined || link === undefined) throw new Error(`the row "${first}" must link to the manual`);
      return [name, { link, cells: new Map(head.slice(1).map((promise, at) => [promise, effectsIn(cells[at])])) }];
    }),
  );
}

function cellsOf(line: string): string[] {
  return line
    .split("|")
    .slice(1, -1)
    .map((cell) => cell.trim());
}

function effectsIn(cell = ""): Effect[] {
  if (cell === "holds") return [];
  return cell.split(", ").map((word) => {
    const effect = EFFECTS.find((each) => each === word);
    if (effect === undefined)
      throw new Error(`a cell says "${word}". Write "holds", or some of: ${EFFECTS.join(", ")}`);
    return effect;
  });
}
