/** Makes the bytes and text of users fit for a page. Two different keys never look the same. */
import { cellText, decoded } from "@sealane/verify/parts";
import { base64, type CodecForm, fromBase64, safeLines, safeText, utf8 } from "@sealane/wire";
import type * as views from "../views.js";

/** A key or a value, as a node sends it. */
export type Content = string | { readonly base64: string };

/** HTML would hide or merge these. */
const UNSEEN = /^$|^\s|\s$|[^\S ]|\p{Default_Ignorable_Code_Point}/u;

export function shownKey(content: Content, form?: CodecForm): views.Key {
  const bytes = bytesOf(content);
  const { type, text } = decoded(bytes, form);
  return {
    id: base64(bytes),
    ...(type === "text" ? shownName(form === "text" ? cellText(text) : text) : { text: spelled(text), form: type }),
  };
}

/** For one line, such as the id of a user. */
export function shownName(text: string): views.Shown {
  if (safeText(text) === text && !UNSEEN.test(text)) return { text, form: "text" };
  return { text: spelled(JSON.stringify(text)), form: "escaped" };
}

/** Writes as escapes what a reader could not see in JSON. */
function spelled(json: string): string {
  const escaped = (character: string) =>
    character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return safeText(json).replace(/[^\S ]|\p{Default_Ignorable_Code_Point}/gu, escaped);
}

/** It keeps line ends, and at most about `charsMax` characters. */
export function shownValue(content: Content, charsMax: number, wasCut = false, form?: CodecForm): views.Shown {
  // A codec cannot read the beginning of a value.
  const { type, text } = decoded(bytesOf(content), wasCut && form !== "bytes" ? undefined : form);
  if (type === "text") return shownText(form === "text" && !wasCut ? cellText(text) : text, charsMax, wasCut);
  return { text: spelled(text.slice(0, charsMax)), form: type, isCut: wasCut || text.length > charsMax };
}

export function shownText(whole: string, charsMax: number, wasCut = false): views.Shown {
  const isCut = wasCut || whole.length > charsMax;
  const text = whole.slice(0, charsMax).replace(/\p{Cs}$/u, "");
  if (text !== "" && safeLines(text) === text) return { text, form: "text", isCut };
  return { text: safeText(JSON.stringify(text)), form: "escaped", isCut };
}

export function bytesOf(content: Content): Uint8Array {
  return typeof content === "string" ? utf8(content) : fromBase64(content.base64);
}
