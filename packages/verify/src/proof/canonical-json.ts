/** The one text of a JSON value that every language can reproduce (RFC 8785). */

/** `JSON.stringify` writes a lone surrogate as an escape. RFC 8785 §3.2.2.2 refuses it. */
const LONE_SURROGATE = /(?<!\\)(?:\\\\)*\\ud[89a-f]/;

/**
 * Names of members must not be numbers, because JavaScript keeps those in another order.
 * @throws {TypeError} for text that is not Unicode.
 * @example
 * canonicalJson({ b: 1, a: [true] }); // '{"a":[true],"b":1}'
 */
export function canonicalJson(value: unknown): string {
  const text = JSON.stringify(isSorted(value) ? value : sorted(value));
  if (text.includes("\\ud") && LONE_SURROGATE.test(text)) throw new TypeError("the text is not Unicode");
  return text;
}

function isSorted(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (Array.isArray(value)) return value.every(isSorted);
  let last = "";
  for (const name in value) {
    if (name < last || !isSorted(Reflect.get(value, name))) return false;
    last = name;
  }
  return true;
}

function sorted(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const members = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(members.map(([name, member]) => [name, sorted(member)]));
}

/**
 * Whether JSON names a member twice. `JSON.parse` keeps the last one, and a person reads the first.
 * @param value - What `JSON.parse` has made of the text.
 */
export function repeatsMember(text: string, value: unknown): boolean {
  return colonsIn(text) !== colonsIn(JSON.stringify(value));
}

/** Outside of strings, each member has one colon. */
function colonsIn(text: string): number {
  let count = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === "\\") at++;
    else if (text[at] === '"') isInString = !isInString;
    else if (text[at] === ":" && !isInString) count++;
  }
  return count;
}
