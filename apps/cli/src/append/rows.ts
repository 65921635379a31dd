/**
 * Cuts CSV (RFC 4180) into rows, and lets `csv-parse` read their cells. The parser's own stream
 * holds a row back until more bytes come, which would delay a live input. It also bounds the text
 * of a row, but not the number of its empty cells.
 */
import { parse } from "csv-parse/sync";
import { CliError } from "../cli-error.js";
import { BYTE_ORDER_MARK, RECORD_CHARS_MAX } from "./reader.js";

export interface Row {
  /** The line on which the row begins, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** The row as the input has it, with its quotes. */
  readonly text: string;
}

/** `closed` follows a quote within a quoted cell. `blank` is a cell with only spaces so far. */
type State = "start" | "blank" | "plain" | "quoted" | "closed";

export class Rows {
  readonly #delimiter: string;
  readonly #skipBefore: number;
  #state: State = "start";
  #line = 1;
  #firstLine = 1;
  #begun = "";
  #previous = "";

  /** @param skipBefore - Earlier lines are not read, so they need not be CSV. */
  constructor(delimiter: string, skipBefore = 1) {
    this.#delimiter = delimiter;
    this.#skipBefore = skipBefore;
  }

  get isInQuotes(): boolean {
    return this.#state === "quoted";
  }

  /** Yields the rows that the piece completes, except those without any text. */
  *read(piece: string): Generator<Row, void, undefined> {
    let start = 0;
    for (let at = 0; at < piece.length; at++) {
      const character = piece.charAt(at);
      const isSecondHalf = character === "\n" && this.#previous === "\r";
      this.#previous = character;
      if (character === "\n" || character === "\r") {
        if (!isSecondHalf) this.#line += 1;
        if (this.#state === "quoted") continue;
        const row = this.#take(this.#begun + piece.slice(start, at));
        start = at + 1;
        if (row !== undefined) yield row;
      } else if (character === BYTE_ORDER_MARK && at === start && this.#begun === "")
        start += 1; // joined files
      else if (this.#line >= this.#skipBefore) this.#state = this.#after(character);
    }
    this.#begun = this.#bounded(this.#begun + piece.slice(start));
  }

  *end(): Generator<Row, void, undefined> {
    if (this.#state === "quoted")
      throw new CliError(`line ${this.#firstLine} has a quote that is never closed. Close it`);
    yield* this.read("\n");
  }

  #after(character: string): State {
    const state = this.#state;
    if (character === "\0")
      throw new CliError(`line ${this.#line} has a zero byte, so it is not text. Save it as UTF-8`);
    if (state === "quoted") return character === '"' ? "closed" : state;
    if (character === this.#delimiter) return "start";
    if (state === "plain") return state;
    if (character === '"' && state !== "blank") return "quoted";
    if (character !== '"' && state !== "closed") return character === " " ? "blank" : "plain";
    throw new CliError(
      `line ${this.#line} has text or a space outside the quotes of a cell. Quote the whole cell, and double each quote in it`,
    );
  }

  #take(text: string): Row | undefined {
    this.#bounded(text);
    const line = this.#firstLine;
    this.#firstLine = this.#line;
    this.#begun = "";
    this.#state = "start";
    if (text === "" || line < this.#skipBefore) return undefined;
    const delimiter = this.#delimiter;
    // The relaxed rule keeps a quote within a plain cell, as in 5" disk.
    const cells = text.includes('"')
      ? (parse(text, { delimiter, relax_quotes: true })[0] ?? [])
      : text.split(delimiter);
    return cells.some(isFilled) ? { line, cells, text } : undefined;
  }

  #bounded(text: string): string {
    if (text.length <= RECORD_CHARS_MAX) return text;
    const advice = this.#state === "quoted" ? "Close its quote, or shorten the cell" : "Shorten it";
    throw new CliError(`the row on line ${this.#firstLine} is longer than ${RECORD_CHARS_MAX} characters. ${advice}`);
  }
}

export function isFilled(cell: string): boolean {
  return cell.trim() !== "";
}
