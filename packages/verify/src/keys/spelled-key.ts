/**
 * Lists and verdicts spell some keys with quotes and escapes. A reader who copies `a\u200bb` from
 * one must not hear that those eight letters are absent (docs/spec/proofs.md §5.9).
 */
import { namedBytes } from "./typed-key.js";

/** No output writes printable ASCII as such an escape. */
const HIDDEN_CHARACTER = /\\u(?!00[2-6]|007[0-9a-e])[0-9a-f]{4}/;
/** CSV adds quotes or the guard of a formula. A line from Windows brings a BOM or a CR. */
const FROM_A_FILE = /^".*"$|^'[=+@-]|^\ufeff|\r$/s;
const JSON_STRING = /^"?(?:[^"\\]|\\["\\bfnrt])*"?$/;
/** `CORP\tom` is an ordinary name, so that backslash is no sign of JSON. */
const SIGN_OF_JSON = /^"|\\(?![bfnrt][0-9A-Za-z])/;

/** Whether this text can be the spelling of another key. */
export function looksSpelled(text: string): boolean {
  if (HIDDEN_CHARACTER.test(text) || FROM_A_FILE.test(text) || namedBytes(text) !== undefined) return true;
  return SIGN_OF_JSON.test(text) && JSON_STRING.test(text);
}

/** No list adds quotes to an ordinary word, so they can be part of the key. */
export function hasNeedlessQuotes(text: string): boolean {
  return /^"(?![-\d[{ ]|(true|false|null)")[^"\\]*[^"\\ ]"$/.test(text);
}
