/** Reads newline-delimited JSON. Each line is one record. Blank lines are skipped, but counted. */
import { fromUtf8, WireError } from "@sealane/wire";
import { exactNumber, parseExactJson, writeJson } from "@sealane/wire/api";
import { CliError, EXIT_FAILURE } from "../cli-error.js";

const VALUE_BYTES_MAX = 1024 * 1024;
/** This leaves room for white space. */
export const LINE_BYTES_MAX = 2 * VALUE_BYTES_MAX;
/** Only a line with so many brackets or characters can be past a bound of the node. */
const MAY_BE_TOO_LARGE = /^(?:(?:[^[{]*[[{]){101}|.{60000})/s;

const NEWLINE = 0x0a;
const BYTE_ORDER_MARK = "\ufeff";
const BLANK = /^[ \t\r]*$/;

export interface JsonLine {
  readonly line: number;
  readonly value: unknown;
  /** The length of the line. */
  readonly bytes: number;
}

/**
 * Yields the lines that each chunk completes. The last line may lack its newline. Holds at most one
 * line and one chunk in memory. Lines come in groups, because it takes longer to await a line than
 * to parse it.
 * @returns Read each group to its end before you ask for the next one. A group throws `CliError` at
 * the first line that is longer than `LINE_BYTES_MAX`, is not JSON, that JavaScript would change,
 * or that a node would refuse for its size.
 */
export async function* readLines(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Iterable<JsonLine>, void, undefined> {
  let line = 1;
  let begun: Uint8Array[] = [];
  let bytes = 0;
  const add = (part: Uint8Array): void => {
    begun.push(part);
    bytes += part.length;
    if (bytes > LINE_BYTES_MAX) throw new CliError(`line ${line} is longer than ${LINE_BYTES_MAX} bytes`);
  };
  function* linesIn(chunk: Uint8Array): Generator<JsonLine, void, undefined> {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      add(chunk.subarray(start, end));
      const text = textOf(line, joined(begun));
      if (!BLANK.test(text)) yield { line, value: recordValue(text, `line ${line}`), bytes };
      begun = [];
      bytes = 0;
      line += 1;
      start = end + 1;
    }
    if (start < chunk.length) add(chunk.subarray(start));
  }
  for await (const chunk of chunks) yield linesIn(chunk);
  yield linesIn(Uint8Array.of(NEWLINE));
}

function recordValue(text: string, name: string): unknown {
  const value = exactJson(text, name);
  if (text.length <= 200 || !MAY_BE_TOO_LARGE.test(text)) return value;
  const sent = writeJson(value);
  exactJson(`{"value":${sent}}`, name); // the node counts what the request adds
  if (Buffer.byteLength(sent) <= VALUE_BYTES_MAX) return value;
  throw new CliError(`${name} has more than 1 MiB of JSON. Split the value`);
}

function textOf(number: number, bytes: Uint8Array): string {
  try {
    const text = fromUtf8(bytes);
    return number === 1 && text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text;
  } catch (cause) {
    throw new CliError(`line ${number} is not UTF-8 text`, { cause });
  }
}

/**
 * Reads a value as somebody has typed it.
 * @param name - What errors call the text. They do not quote it, because it may be secret.
 * @throws {CliError} when it is not JSON, or when JavaScript would change it.
 */
export function exactJson(
  text: string,
  name: string,
  hint = "Put names and texts in double quotes",
  exitCode = EXIT_FAILURE,
): unknown {
  try {
    return parseExactJson(text, exactNumber);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    if (!isJson(text)) throw new CliError(`${name} is not JSON. ${hint}`, { exitCode });
    throw new CliError(`${name} cannot be stored exactly: ${cause.message}`, { cause, exitCode });
  }
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const [only] = parts;
  if (parts.length === 1 && only !== undefined) return only;
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
