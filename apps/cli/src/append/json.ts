/**
 * Reads JSON lines, indented documents in a row, and the items of an array. It only finds where
 * each value ends. `recordValue` parses it.
 *
 * An array that begins the input and spans lines is no file of JSON lines, so its items are the
 * records. An input with only one array on one line may be either, so the user must say which.
 */
import { CliError } from "../cli-error.js";
import { type InputRecord, RECORD_CHARS_MAX, type Reader } from "./reader.js";
import { isJson, recordValue } from "./value.js";

const TAB = 0x09;
const LF = 0x0a;
const CR = 0x0d;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_ARRAY = 0x5b;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
const MARK = 0xfeff;
const ITEMS_HINT = "To write each item of the array as a record, add --format array";

export class JsonReader implements Reader {
  readonly #format: "json" | "array" | undefined;
  readonly #valueColumn: string | undefined;
  #takesItems: boolean;
  #isInArray = false;
  #hadArray = false;
  #line = 1;
  #count = 0;
  /** An array on the first line waits here until a second value shows that it is a record. */
  #held: InputRecord | undefined;
  /** The last character that is not white space. */
  #last = 0;
  /** The last CR or LF after `#last`, or 0. */
  #lineEnd = 0;
  /** The line on which the current value begins, or 0 between values. */
  #firstLine = 0;
  /** The part of the current value that came in earlier pieces. */
  #begun = "";
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  constructor(format: "json" | "array" | undefined, valueColumn?: string) {
    this.#format = format;
    this.#valueColumn = valueColumn;
    this.#takesItems = format === "array";
  }

  *read(piece: string): Generator<InputRecord, void, undefined> {
    let start = 0;
    for (let at = 0; at < piece.length; at++) {
      const code = piece.charCodeAt(at);
      if (this.#isInString && code !== LF) {
        this.#isInString = this.#isEscaped || code !== QUOTE;
        this.#isEscaped = !this.#isEscaped && code === BACKSLASH;
        continue;
      }
      if (code === SPACE || code === TAB) continue;
      if (code === CR) {
        this.#lineEnd ||= CR;
        continue;
      }
      if (code === LF) {
        if (this.#firstLine === this.#line && !this.#isInArray) {
          const text = this.#begun + piece.slice(start, at);
          if (this.#depth <= 0 || !this.#mayContinue(text)) yield* this.#take(text);
          else if (this.#count === 0 && this.#format === undefined && text.startsWith("[")) {
            this.#takesItems = true;
            [this.#firstLine, this.#begun, this.#depth] = [0, "", 0];
            yield* this.read(text);
            start = at;
          }
        }
        if (this.#isInString) throw new CliError(`line ${this.#line} is not JSON. Close the quote on that line`);
        this.#line += 1;
        this.#lineEnd = LF;
        continue;
      }
      const endsItem = this.#isInArray && this.#depth === 0 && (code === COMMA || code === CLOSE_ARRAY);
      if (endsItem) {
        if (this.#firstLine > 0) yield* this.#take(this.#begun + piece.slice(start, at));
        else if (code === COMMA || this.#last === COMMA) {
          throw new CliError(`line ${this.#line} is not JSON. Remove the extra comma`);
        }
        this.#isInArray = code === COMMA;
      } else {
        // A lone CR is white space in JSON. It ends a line only where a second value follows it.
        if (this.#lineEnd === CR && this.#firstLine > 0 && this.#depth === 0 && !this.#isInArray) {
          yield* this.#take(this.#begun + piece.slice(start, at));
          this.#line += 1;
        }
        if (this.#firstLine === 0) {
          if (code === MARK) continue; // joined files
          if (this.#held !== undefined) yield this.#held;
          this.#held = undefined;
          start = at;
          this.#begin(code);
        } else if (this.#lineEnd === LF) this.#checkComma(code);
        if (code === QUOTE) this.#isInString = true;
        else if (this.#firstLine > 0 && (code === OPEN_ARRAY || code === OPEN_OBJECT)) this.#depth += 1;
        else if (code === CLOSE_ARRAY || code === CLOSE_OBJECT) {
          this.#depth -= 1;
          const endsDocument = this.#depth === 0 && !this.#isInArray && this.#line > this.#firstLine;
          if (endsDocument) yield* this.#take(this.#begun + piece.slice(start, at + 1));
        }
      }
      this.#last = code;
      this.#lineEnd = 0;
    }
    if (this.#firstLine > 0) this.#begun = this.#bounded(this.#begun + piece.slice(start));
  }

  *end(): Generator<InputRecord, void, undefined> {
    if (this.#isInArray) throw new CliError(`the array is not closed at line ${this.#line}. The input may be cut off`);
    if (this.#firstLine > 0) yield* this.#take(this.#begun);
    if (this.#held === undefined) return;
    throw new CliError(
      `line ${this.#held.line} is one array, and no other line follows. ${ITEMS_HINT}. To write it as one record, add --format json`,
    );
  }

  /** Among JSON lines, an open bracket is a typo, unless it stands alone as `jq` prints it. */
  #mayContinue(firstLine: string): boolean {
    return !this.#isInString && (this.#count === 0 || firstLine.trim().length === 1);
  }

  #begin(code: number): void {
    if (!this.#takesItems || this.#isInArray) this.#firstLine = this.#line;
    else if (this.#format === undefined && this.#hadArray) {
      throw new CliError(
        `line ${this.#line} follows the end of the array. Add --format array to write the items of several arrays, ` +
          "or --format json to write each document as one record",
      );
    } else if (code === OPEN_ARRAY) [this.#isInArray, this.#hadArray] = [true, true];
    else throw new CliError(`line ${this.#line} does not begin an array. For other JSON, use --format json`);
  }

  /** Without this check, a line that lacks its last bracket would swallow the lines after it. */
  #checkComma(code: number): void {
    if ([OPEN_ARRAY, OPEN_OBJECT, COMMA, COLON].includes(this.#last)) return;
    if ([CLOSE_ARRAY, CLOSE_OBJECT, COMMA, COLON].includes(code)) return;
    throw new CliError(
      `line ${this.#firstLine} is not JSON. A comma or a bracket is missing before line ${this.#line}`,
    );
  }

  *#take(text: string): Generator<InputRecord, void, undefined> {
    const line = this.#firstLine;
    const spansLines = text.trimEnd().includes("\n");
    const name = spansLines || this.#isInArray ? `the value that begins on line ${line}` : `line ${line}`;
    this.#bounded(text);
    let value: unknown;
    try {
      value = recordValue(text, name, this.#valueColumn);
    } catch (cause) {
      if (!(cause instanceof CliError) || !isJson(text)) throw cause;
      throw new CliError(cause.message + this.#hint(text), { cause });
    }
    [this.#firstLine, this.#begun, this.#depth] = [0, "", 0];
    this.#count += 1;
    const record = { line, value, bytes: Buffer.byteLength(text) };
    if (this.#isInArray) yield { ...record, place: this.#count };
    else if (this.#count === 1 && this.#format === undefined && Array.isArray(value)) this.#held = record;
    else yield record;
  }

  #bounded(text: string): string {
    if (text.length <= RECORD_CHARS_MAX) return text;
    const message = `the value on line ${this.#firstLine} is longer than ${RECORD_CHARS_MAX} characters. Split it`;
    throw new CliError(message + this.#hint(text));
  }

  #hint(text: string): string {
    return this.#count === 0 && !this.#isInArray && text.startsWith("[") ? `. ${ITEMS_HINT}` : "";
  }
}
