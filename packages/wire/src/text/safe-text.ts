/** Shows text from users so that it stays text in a terminal, a log or a shell. */
import { utf8 } from "../base/bytes.js";

/**
 * Control characters (C0, DEL and C1), the characters that change the direction of text, and the
 * line and paragraph separators. Each is one UTF-16 code unit.
 */
const UNSAFE = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * Makes one line that cannot forge another line or steer a terminal. Unsafe characters become `\u`
 * escapes. The result of `JSON.stringify` without indentation stays JSON with the same value.
 * @example
 * safeText("a\nb\u009b"); // "a\\u000ab\\u009b"
 */
export function safeText(text: string): string {
  return text.replace(UNSAFE, escaped);
}

/** Like {@link safeText}, but keeps line ends and tabs. So indented JSON keeps its value too. */
export function safeLines(text: string): string {
  return text.replace(UNSAFE, (character: string, at: number) =>
    character === "\n" || character === "\t" || text.startsWith("\r\n", at) ? character : escaped(character),
  );
}

/**
 * Quotes text as one word of a POSIX shell, for a command that people will copy. Unsafe characters
 * are spelled for `printf`. Only line breaks at the very end stay, because `$(…)` would drop them.
 * @example
 * shellWord("Ada's $HOME"); // 'Ada'\''s $HOME'
 */
export function shellWord(text: string): string {
  if (/^[\w./:@,+-][\w./:@,+=-]*$/.test(text)) return text;
  let end = text.length;
  while (text[end - 1] === "\n") end--;
  const body = text.slice(0, end);
  if (safeText(body) === body) return quoted(text);
  const spelled = body.replaceAll("\\", "\\\\").replace(UNSAFE, octal);
  return `"$(printf %b ${quoted(spelled)})"${end < text.length ? quoted(text.slice(end)) : ""}`;
}

function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

function octal(character: string): string {
  return Array.from(utf8(character), (byte) => `\\0${byte.toString(8).padStart(3, "0")}`).join("");
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Writes the `\t` in a JSON string as `\u0009`, so that it does not look like `CORP\tom`. */
export function withLongEscapes(json: string): string {
  return json.replace(/\\[\\bfnrt]/g, (short) => (short === "\\\\" ? short : safeText(JSON.parse(`"${short}"`))));
}
