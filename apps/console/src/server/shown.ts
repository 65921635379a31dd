/** Makes the bytes and text of users fit for a page. Two different keys never look the same. */
import { base64, fromBase64, fromUtf8, hex, safeLines, safeText, utf8 } from "@sealane/wire";
import type * as views from "../views.js";

/** A key or a value, as a node sends it. */
export type Content = string | { readonly base64: string };

/** Bytes with such characters are rarely text, even if they are valid UTF-8. */
const BINARY = /[^\P{Cc}\t\n\r]/u;
/** HTML would hide or merge these. */
const UNSEEN = /^$|^\s|\s$|[^\S ]|\p{Default_Ignorable_Code_Point}/u;

export function shownKey(content: Content): views.Key {
  const bytes = bytesOf(content);
  const text = textOf(bytes);
  return { id: base64(bytes), ...(text === undefined ? { text: hex(bytes), form: "hex" } : shownName(text)) };
}

/** For one line, such as the id of a user. */
export function shownName(text: string): views.Shown {
  if (safeText(text) === text && !UNSEEN.test(text)) return { text, form: "text" };
  const spelled = (character: string) =>
    character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
  const escaped = safeText(JSON.stringify(text)).replace(/[^\S ]|\p{Default_Ignorable_Code_Point}/gu, spelled);
  return { text: escaped, form: "escaped" };
}

/** It keeps line ends, and at most about `charsMax` characters. */
export function shownValue(content: Content, charsMax: number, wasCut = false): views.Shown {
  const whole = typeof content === "string" ? content : textOf(bytesOf(content));
  if (whole === undefined) {
    const bytes = bytesOf(content);
    return { text: hex(bytes.subarray(0, charsMax / 2)), form: "hex", isCut: wasCut || 2 * bytes.length > charsMax };
  }
  const isCut = wasCut || whole.length > charsMax;
  const text = whole.slice(0, charsMax).replace(/\p{Cs}$/u, "");
  if (text !== "" && safeLines(text) === text) return { text, form: "text", isCut };
  return { text: safeText(JSON.stringify(text)), form: "escaped", isCut };
}

function bytesOf(content: Content): Uint8Array {
  return typeof content === "string" ? utf8(content) : fromBase64(content.base64);
}

function textOf(bytes: Uint8Array): string | undefined {
  try {
    const text = fromUtf8(bytes);
    return BINARY.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}
