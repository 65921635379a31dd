/**
 * The names that people choose: keys of records, ids of users, and roles. A name is any Unicode
 * text that can be shown on one line. Two names are the same only if their code points are.
 */

/** A character is a code point here. So a key has at most 1,024 bytes in UTF-8. */
export const KEY_CHARS_MAX = 256;
/** An e-mail address has at most 254 characters. */
export const USER_ID_CHARS_MAX = 256;
export const ROLE_CHARS_MAX = 128;

/**
 * Control characters, line breaks, halves of surrogate pairs, the byte order mark, and the marks
 * that change the direction of text. With them, one name could be shown as another.
 */
const HIDDEN = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069\u061c\u200e\u200f\ufeff]/u;
/** URLs give "." and ".." a meaning. The escaped forms name the records that 0.1.0 stored so. */
const DOTS = /^(\.\.?|(%2E){1,2})$/i;

/** Says what a name looks like. It completes a sentence such as "A key has …". */
export function nameRule(charsMax: number): string {
  return `1 to ${charsMax} characters, without control characters, direction marks, or leading or trailing spaces`;
}

/** What `isRecordKey` demands. It completes the sentence "A key has …". */
export const KEY_RULE: string = `${nameRule(KEY_CHARS_MAX)}, and is not "." or ".."`;

export function isName(text: string, charsMax: number): boolean {
  if (typeof text !== "string" || text === "" || text.length > 2 * charsMax) return false;
  return (text.length <= charsMax || [...text].length <= charsMax) && !HIDDEN.test(text) && text.trim() === text;
}

/** Whether a text is a valid key for a write, such as `ada@example.org` or `orders/2024/17`. */
export function isRecordKey(text: string): boolean {
  return isName(text, KEY_CHARS_MAX) && !DOTS.test(text);
}

/** Whether a record with this key may exist. Release 0.1.0 also stored "." and "..". */
export function isStoredKey(text: string): boolean {
  return isRecordKey(text) || text === "." || text === "..";
}
