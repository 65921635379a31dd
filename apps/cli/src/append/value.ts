/** Turns JSON text into the value of a record, or says why a node would not store it. */
import { fieldsOf, WireError } from "@sealane/wire";
import { exactNumber, parseExactJson, writeJson } from "@sealane/wire/api";
import { CliError, EXIT_FAILURE } from "../cli-error.js";

const VALUE_BYTES_MAX = 1024 * 1024;
/** Only a text with so many brackets or characters can be past a bound of the node. */
const MAY_BE_TOO_LARGE = /^(?:(?:[^[{]*[[{]){101}|.{60000})/s;

/**
 * @param field - The member that will be stored, if not the whole value. Only its size counts.
 * @throws {CliError} what `exactJson` throws, and when the value is too large for a node.
 */
export function recordValue(text: string, name: string, field?: string): unknown {
  const value = exactJson(text, name);
  if (text.length <= 200 || !MAY_BE_TOO_LARGE.test(text)) return value;
  const sent = writeJson(field === undefined ? value : (fieldsOf(value)[field] ?? null));
  exactJson(`{"value":${sent}}`, name); // the node counts what the request adds
  if (Buffer.byteLength(sent) <= VALUE_BYTES_MAX) return value;
  throw new CliError(`${name} has more than 1 MiB of JSON. Split the value`);
}

/**
 * Reads a value as somebody has typed it.
 * @param name - What errors call the text. They do not quote it, because it may be secret.
 * @throws {CliError} when it is not JSON, or when JavaScript would change it.
 */
export function exactJson(text: string, name: string, hint?: string, exitCode = EXIT_FAILURE): unknown {
  try {
    return parseExactJson(text, exactNumber);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    if (!isJson(text)) throw new CliError(`${name} is not JSON. ${hint ?? hintFor(text)}`, { exitCode });
    throw new CliError(`${name} cannot be stored exactly: ${cause.message}`, { cause, exitCode });
  }
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function hintFor(text: string): string {
  const bare = text.slice(0, 65_536).replace(/"(?:[^"\\]|\\.)*"?/gs, '""');
  if (bare.includes("```")) return "Remove the fence of Markdown";
  if (/\b(NaN|Infinity)\b/.test(bare)) return "JSON has no NaN or Infinity: write null or a text";
  if (/,\s*([\]}]|$)/.test(bare)) return "Remove the comma after the last value";
  if (/\/[/*]|#/.test(bare)) return "Remove the comment";
  if (/[\]}"]\s*[[{]/.test(bare))
    return "Put each record on a line of its own, and commas between the items of an array";
  return "Put names and texts in double quotes, and close each quote and bracket";
}
