/** Shows text so that two different texts do not look the same. */

/** These show nothing, look like a plain space, or steer a terminal. */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Cs}\p{DI}\p{Zl}\p{Zp}\u2800]|(?! )\p{Zs}/gu;
const WORD = /\p{L}+/gu;
const LATIN = /\p{Script=Latin}/u;
/** Many of these letters look like Latin ones. */
const LIKE_LATIN = /[\p{Script=Cyrillic}\p{Script=Greek}]/gu;
const PLAIN = /^[ -~]*$/;

/**
 * Spells hidden characters as `\u` escapes. It does the same with Cyrillic and Greek letters in a
 * Latin word, and with letters that Unicode would compose or replace. JSON keeps its value.
 * @example
 * visibleText("invoice-1\u200b"); // "invoice-1\\u200b"
 */
export function visibleText(text: string): string {
  if (PLAIN.test(text)) return text;
  return text
    .replace(WORD, (word) => (LATIN.test(word) ? word.replace(LIKE_LATIN, escaped) : word))
    .replace(/\P{M}\p{M}*/gu, (letter) =>
      letter === letter.normalize() ? letter : letter.replace(/[^ -~]/gu, escaped),
    )
    .replace(HIDDEN, escaped);
}

/** Puts text into quotes, so that its ends show too. */
export function quoted(text: string): string {
  return visibleText(JSON.stringify(text));
}

function escaped(character: string): string {
  return character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
