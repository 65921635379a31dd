/** Reads CSV and TSV. Each row becomes an object with the names of the header. */
import { safeText, unguarded } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { LIST_HEADER } from "../list/print.js";
import { type Layout, LayoutFinder } from "./layout.js";
import type { InputRecord, Note, Reader, ReadOptions } from "./reader.js";
import { isFilled, type Row, Rows } from "./rows.js";
import { exactJson, recordValue } from "./value.js";

/** A number, a date, a time or an e-mail address is data, and hardly the name of a column. */
const DATA = /^(?:[-+]?\d[-\d.,:/ TZ+]*|[^\s@]+@[^\s@.]+\.\S+)$/;
const DATA_CHARS_MAX = 300;
const TOTAL = /^(?:(?:grand |sub-?)?totals?|sum|summe|gesamt|gesamtsumme|totaal|totale):?$/i;
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?$/;
/** Where cells are not separated by commas, 1.234 may be more than a thousand. */
const MAY_BE_THOUSANDS = /^-?[1-9]\d{0,2}\.\d{3}$/;
const NAMES_SHOWN_MAX = 3;
/** Somebody may have moved the columns in a spreadsheet. */
const LIST_COLUMNS = LIST_HEADER.split(",").sort().join();
const LIST_FOR_PEOPLE = /^KEY {2,}TXID {2,}VALUE *[\r\n]/;
const NOT_LISTED = "For the list of a map, or any other table with this header, add --header-row";

export class TableReader implements Reader {
  readonly #options: ReadOptions;
  readonly #note: Note;
  readonly #isGuess: boolean;
  readonly #finder: LayoutFinder;
  /** The text that came before the layout was known. */
  #head = "";
  #rows: Rows | undefined;
  #delimiter = ",";
  /** A column without a name has "". It must be empty. */
  #names: readonly string[] | undefined;
  /** The columns whose names have spaces around them, as in `id, name`. So do their cells. */
  #padded: readonly boolean[] = [];
  /** The first record, if it has mere words. The next one shows whether they are units. */
  #firstRow: Row | undefined;
  #count = 0;
  /** Whether `sealane list` has written the table. */
  #isList = false;

  /** @param isGuess - Nothing but the content says that the input is a table. */
  constructor(options: ReadOptions, isGuess: boolean, note: Note) {
    this.#options = options;
    this.#isGuess = isGuess;
    this.#note = note;
    this.#finder = new LayoutFinder(options);
  }

  *read(piece: string): Generator<InputRecord, void, undefined> {
    if (this.#rows !== undefined) return yield* this.#records(this.#rows.read(piece));
    this.#head += piece;
    const layout = this.#finder.read(piece);
    if (layout !== undefined) yield* this.#begin(layout);
  }

  *end(): Generator<InputRecord, void, undefined> {
    if (this.#rows === undefined) yield* this.#begin(this.#finder.end());
    yield* this.#records(this.#rows?.end() ?? []);
    if (this.#count === 0) this.#note("the table has no rows below its header");
  }

  #begin({ delimiter, firstLine, hasSepLine, isCertain }: Layout): Iterable<InputRecord> {
    const head = this.#head;
    if (LIST_FOR_PEOPLE.test(head))
      throw new CliError("this is the table that `sealane list` prints for people. List with --format json instead");
    if (this.#isGuess && !isCertain && head.trim() !== LIST_HEADER) {
      const line = head.slice(0, head.search(/\S/)).split("\n").length;
      throw new CliError(
        `line ${line} is not JSON. Put names and texts in double quotes. For a table, add --format csv`,
      );
    }
    const above = head.split(/\r\n?|\n/, firstLine - 1);
    const titles = above.flatMap((text, index) =>
      /[^\s,;"]/.test(text) && !(hasSepLine && index === 0) ? [index + 1] : [],
    );
    const isGiven = this.#options.headerRow !== undefined;
    if (titles.length > 0 && !isGiven) {
      this.#note(`skipped the title on line ${titles.join(", ")}. If that is wrong, add --header-row`);
    }
    this.#head = "";
    this.#delimiter = delimiter;
    this.#rows = new Rows(delimiter, firstLine);
    if (this.#options.columns !== undefined) this.#names = this.#checked(this.#options.columns, "--columns");
    return this.#records(this.#rows.read(head));
  }

  /** A first record that may be units waits for the next row, but not for more input. */
  *#records(rows: Iterable<Row>): Generator<InputRecord, void, undefined> {
    const held: InputRecord[] = [];
    for (const row of rows) {
      if (this.#names === undefined) this.#names = this.#header(row);
      else if (this.#isRecord(row, this.#names)) {
        held.push(this.#record(row, this.#names));
        this.#refuseUnits(row);
        if (this.#firstRow === undefined) yield* held.splice(0);
      }
    }
    yield* held;
  }

  #refuseUnits(row: Row): void {
    const first = this.#firstRow;
    if (first !== undefined && hasUnits(first.cells, row.cells))
      throw new CliError(
        `line ${first.line} looks like units or more names. Remove it. If it is a record, name the header's line with --header-row`,
      );
    const isHeaderGuessed = (this.#options.headerRow ?? this.#options.columns) === undefined && !this.#isList;
    this.#firstRow = this.#count === 1 && isHeaderGuessed && !row.cells.some(isData) ? row : undefined;
  }

  #header(row: Row): readonly string[] {
    const { line, cells } = row;
    const names = cells.map((cell) => cell.trim());
    if (this.#options.headerRow === undefined && names.some(isData)) {
      throw new CliError(
        `line ${line} looks like data, not like a header. Name the columns with --columns, or the header's line with --header-row`,
      );
    }
    this.#padded = names.map((name, index) => name !== "" && name !== cells[index] && !isQuoted(row, index));
    if (this.#padded.includes(true))
      this.#note(`dropped the spaces around the names on line ${line}, and around the cells of those columns`);
    const checked = this.#checked(names, `the header on line ${line}`);
    this.#isList = this.#options.headerRow === undefined && checked.toSorted().join() === LIST_COLUMNS;
    // Nothing tells a header from a first row of plain words, so the user must see the choice.
    if (this.#isList) {
      const advice = "To restore its records, add --key-column key --value-column value";
      if (this.#options.valueColumn === undefined) this.#note(`each row of this list becomes an object. ${advice}`);
    } else if (this.#options.headerRow === undefined) {
      const shown = checked.slice(0, NAMES_SHOWN_MAX).map(quoted).join(", ");
      this.#note(`line ${line} is the header, with ${shown}${checked.length > NAMES_SHOWN_MAX ? " and more" : ""}`);
    }
    return checked;
  }

  #checked(names: readonly string[], where: string): readonly string[] {
    const known = new Set<string>();
    for (const name of names) {
      if (name !== "" && known.has(name))
        throw new CliError(`${where} has the column ${quoted(name)} twice. Rename one`);
      known.add(name);
    }
    const { keyColumn, numberColumns = [], jsonColumns = [] } = this.#options;
    const missing = [...numberColumns, ...jsonColumns, keyColumn].find(
      (name) => name !== undefined && !known.has(name),
    );
    if (missing === undefined) return names.slice(0, names.findLastIndex(isFilled) + 1);
    throw new CliError(`${where} has no column ${quoted(missing)}. Check its spelling, and --header-row`);
  }

  #isRecord({ line, cells }: Row, names: readonly string[]): boolean {
    if (names.length > 1 && names.every((name, index) => cells[index]?.trim() === name)) {
      this.#note(`skipped line ${line}, which repeats the header`);
      return false;
    }
    const { totals } = this.#options;
    // In a list, "Total" is a key like any other.
    if (this.#isList && totals === undefined) return true;
    if (totals === "keep" || names.length === 1 || !TOTAL.test(cells.find(isFilled)?.trim() ?? "")) return true;
    if (totals === undefined)
      throw new CliError(`line ${line} looks like a row of totals. Add --totals skip or --totals keep`);
    this.#note(`skipped the totals on line ${line}`);
    return false;
  }

  #record(row: Row, names: readonly string[]): InputRecord {
    const { line } = row;
    const cells = row.cells.map((cell, index) => (this.#padded[index] && !isQuoted(row, index) ? cell.trim() : cell));
    const advice = "If the header is on another line, add --header-row";
    if (cells.length < names.length) {
      throw new CliError(
        `line ${line} has ${cells.length} of ${names.length} cells. Complete or remove the row. ${advice}`,
      );
    }
    const members: string[] = [];
    for (const [index, cell] of cells.entries()) {
      const name = names[index];
      if (name) members.push(`${JSON.stringify(name)}:${this.#json(cell, name, line)}`);
      else if (isFilled(cell)) {
        throw new CliError(
          `line ${line} has text in column ${index + 1}, which has no name. Name it, or quote the cell that contains the delimiter. ${advice}`,
        );
      }
    }
    const text = `{${members.join(",")}}`;
    this.#count += 1;
    const value = recordValue(text, `line ${line}`, this.#options.valueColumn);
    return { line, place: this.#count, value, bytes: Buffer.byteLength(text) };
  }

  #json(cell: string, name: string, line: number): string {
    const { numberColumns, jsonColumns, decimal } = this.#options;
    const isNumber = numberColumns?.includes(name);
    const isListed = this.#isList && name === "value";
    if (!isNumber && !isListed && !jsonColumns?.includes(name))
      return JSON.stringify(this.#isList ? unguarded(cell) : cell);
    const where = `the column ${quoted(name)} on line ${line}`;
    const text = cell.trim();
    if (text === "" && !isListed) return "null";
    if (!isNumber) {
      exactJson(text, where, isListed ? NOT_LISTED : undefined);
      return text;
    }
    if (decimal === undefined && this.#delimiter !== "," && MAY_BE_THOUSANDS.test(text)) {
      throw new CliError(`${where} has a point that may separate thousands. Remove it, or add --decimal point`);
    }
    const number = decimal === "comma" ? text.replace(",", ".") : text;
    if (NUMBER.test(number) && !(decimal === "comma" && text.includes("."))) return number;
    const example = decimal === "comma" ? "-1234,5" : "-1234.5 (for -1234,5, add --decimal comma)";
    throw new CliError(
      `${where} is not a plain number such as ${example}. Remove units, leading zeros and separators of thousands`,
    );
  }
}

function isQuoted({ cells, text }: Row, index: number): boolean {
  return text.includes(`"${cells[index]?.replaceAll('"', '""')}"`);
}

/** Whether a row has words where the next row has data. */
function hasUnits(cells: readonly string[], next: readonly string[]): boolean {
  return cells.some((cell, index) => isFilled(cell) && isData(next[index] ?? ""));
}

function isData(cell: string): boolean {
  return cell.length < DATA_CHARS_MAX && DATA.test(cell.trim());
}

function quoted(name: string): string {
  return `"${safeText(name.slice(0, 80))}"`;
}
