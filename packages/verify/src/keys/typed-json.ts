/** Reads the JSON in a key that somebody has typed. It rounds no number. */
import { fieldsOf } from "@sealane/wire";

const TOKEN = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
/** These are the two ways in which the codec `json` writes a number. */
const DECIMAL = /^(?!-0$|-?0\.0{6})-?\d+(\.\d*[1-9])?$/;
const SCIENTIFIC = /^-?[1-9](\.\d*[1-9])?e(-([7-9]|[1-9]\d+)|\+(2[1-9]|[3-9]\d|[1-9]\d\d))$/;

/** Each string gets an `s` in front, and each number becomes a string with an `n`. */
type Marked = unknown;

/** Returns the one text that the codec `json` writes for this value. @throws {SyntaxError} */
export function normalJson(text: string): string {
  return write(marked(text));
}

/** Returns `normalJson` of each item of an array. @throws {SyntaxError} */
export function normalItems(text: string): string[] {
  const items = marked(text);
  if (!Array.isArray(items)) throw new SyntaxError("expected an array");
  return items.map(write);
}

function marked(text: string): Marked {
  JSON.parse(text);
  return JSON.parse(text.replace(TOKEN, (token) => (token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`)));
}

function write(value: Marked): string {
  if (typeof value === "string") return value.startsWith("s") ? JSON.stringify(value.slice(1)) : number(value.slice(1));
  if (Array.isArray(value)) return `[${value.map(write).join()}]`;
  if (typeof value !== "object" || value === null) return String(value);
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${write(name)}:${write(fieldsOf(value)[name])}`).join()}}`;
}

function number(given: string): string {
  const text = given.replace(/(\.\d*[1-9])0+$|\.0+$/, "$1");
  if (DECIMAL.test(text) || SCIENTIFIC.test(text)) return text;
  throw new SyntaxError("a number has another spelling");
}
