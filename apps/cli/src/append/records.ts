/** Reads the records of an input in any format. It holds one record and one chunk in memory. */
import { CliError } from "../cli-error.js";
import { JsonReader } from "./json.js";
import { keysFrom } from "./keys.js";
import { type InputRecord, type Note, RECORD_CHARS_MAX, type Reader, type ReadOptions } from "./reader.js";
import { TableReader } from "./table.js";
import { decoded } from "./text.js";
import { isJson } from "./value.js";

const TABLE_OPTIONS = [
  "delimiter",
  "headerRow",
  "columns",
  "numberColumns",
  "jsonColumns",
  "decimal",
  "totals",
] as const;

export interface Reading extends ReadOptions {
  /** Its ending is a hint of the format. */
  readonly path?: string;
  /** A stream, which may never end. */
  readonly isEndless?: boolean;
  readonly note: Note;
}

/**
 * Yields the records that each chunk completes. They come in groups, because it takes longer to
 * await a record than to parse it.
 * @returns Read each group to its end before you ask for the next one. A group throws `CliError` at
 * the first invalid record.
 */
export async function* readRecords(
  chunks: AsyncIterable<Uint8Array>,
  reading: Reading,
): AsyncGenerator<Iterable<InputRecord>, void, undefined> {
  const { keyColumn, valueColumn, prefix, isEndless = false } = reading;
  const withKey = keyColumn === undefined ? undefined : keysFrom(keyColumn, prefix, isEndless);
  function* keyed(records: Iterable<InputRecord>): Generator<InputRecord, void, undefined> {
    for (const record of records) {
      const whole = withKey?.(record) ?? record;
      yield valueColumn === undefined ? whole : { ...whole, value: fieldOf(whole, valueColumn) };
    }
  }
  let reader: Reader | undefined;
  let head = "";
  for await (const piece of decoded(chunks, reading.encoding)) {
    if (reader !== undefined) {
      yield keyed(reader.read(piece));
      continue;
    }
    head += piece;
    reader = readerFor(head, head.length > RECORD_CHARS_MAX, reading);
    if (reader !== undefined) yield keyed(reader.read(head));
  }
  if (reader === undefined) {
    reader = readerFor(head, true, reading);
    yield keyed(reader?.read(head) ?? []);
  }
  yield keyed(reader?.end() ?? []);
}

function fieldOf({ value, line }: InputRecord, field: string): unknown {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  if (isObject && Object.hasOwn(value, field)) return Reflect.get(value, field);
  throw new CliError(`line ${line} has no "${field}". Each record needs a value in --value-column`);
}

/** @returns undefined if it needs the rest of the first line, and `mustDecide` is false. */
function readerFor(head: string, mustDecide: boolean, reading: Reading): Reader | undefined {
  const { format, note, valueColumn, path = "" } = reading;
  const tableOption = TABLE_OPTIONS.find((name) => reading[name] !== undefined);
  if (format === "json" || format === "array") {
    if (tableOption === undefined) return new JsonReader(format, valueColumn);
    throw new CliError(
      `--${tableOption.replace(/[A-Z]/, "-$&").toLowerCase()} is for tables, not for JSON. Leave it out`,
    );
  }
  if (format !== undefined) return new TableReader(reading, false, note);

  const text = head.trimStart();
  const lineEnd = text.search(/[\r\n]/);
  if (lineEnd < 0 && !mustDecide) return undefined;
  const line = lineEnd < 0 ? text : text.slice(0, lineEnd);
  const hasBracket = /^[[{]/.test(line);
  const isNamedTable = /\.(csv|tsv|tab)(\.gz)?$/i.test(path) || tableOption !== undefined;
  if (isNamedTable && !(hasBracket && isJson(line))) return new TableReader(reading, false, note);
  const isNamedJson = /\.(json|jsonl|ndjson)(\.gz)?$/i.test(path);
  if (!isNamedJson && !hasBracket && line !== "" && line.length <= RECORD_CHARS_MAX && !isJson(line)) {
    return new TableReader(reading, true, note);
  }
  if (tableOption !== undefined) return readerFor(head, true, { ...reading, format: "json" });
  // An array has no field for a key, so its items are meant.
  return new JsonReader(reading.keyColumn !== undefined && line.startsWith("[") ? "array" : undefined, valueColumn);
}
