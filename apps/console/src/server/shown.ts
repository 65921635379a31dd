/** Makes the bytes and text of users fit for a page. Two different keys never look the same. */
import { cellText, columnsOf, decoded } from "@sealane/verify/parts";
import { base64, type CodecForm, fromBase64, safeLines, safeText, utf8 } from "@sealane/wire";
import { callerText } from "@sealane/wire/api";
import type * as views from "../views.js";

/** A key or a value, as a node sends it. */
export type Content = string | { readonly base64: string };

/** A list shows this much of a value. The history of its key shows more. */
const CELL_CHARS_MAX = 200;
const MEMBERS_MAX = 24;
/** A deeper object stays JSON, because each level reads its text again. */
const DEPTH_MAX = 4;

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

export function shownCaller(who: {
  readonly caller: string;
  readonly isProgramsWord?: true | undefined;
}): views.Caller {
  return { ...shownName(callerText(who.caller)), ...(who.isProgramsWord && { isUnverified: true }) };
}

export function summaryOf(content: Content, wasCut = false, form?: CodecForm): views.Summary {
  const value = shownValue(content, CELL_CHARS_MAX, wasCut, form);
  const all = typeof content === "string" && !wasCut && (form ?? "json") === "json" ? membersOf(content) : undefined;
  if (all === undefined) return { value };
  const members = all.slice(0, MEMBERS_MAX).map(([name, text]) => ({
    name: { ...shownName(name.slice(0, CELL_CHARS_MAX)), ...(name.length > CELL_CHARS_MAX && { isCut: true }) },
    value: shownText(text, CELL_CHARS_MAX),
  }));
  return { value, members, moreMembers: all.length - members.length };
}

/** A text that looks like an object has quotes in its cell, so it stays one member. */
function membersOf(json: string, path = "", depth = 0): readonly (readonly [name: string, text: string])[] | undefined {
  const columns = depth < DEPTH_MAX ? columnsOf(json) : undefined;
  if (columns === undefined) return undefined;
  return [...columns].flatMap(([own, text]) => {
    // The quotes keep the member "a.b" apart from the member "b" of "a".
    const name = path + (/^$|[."]/.test(own) ? JSON.stringify(own) : own);
    return membersOf(text, `${name}.`, depth + 1) ?? [[name, text] as const];
  });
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

function shownText(whole: string, charsMax: number, wasCut = false): views.Shown {
  const isCut = wasCut || whole.length > charsMax;
  const text = whole.slice(0, charsMax).replace(/\p{Cs}$/u, "");
  if (text !== "" && safeLines(text) === text) return { text, form: "text", isCut };
  return { text: safeText(JSON.stringify(text)), form: "escaped", isCut };
}

export function bytesOf(content: Content): Uint8Array {
  return typeof content === "string" ? utf8(content) : fromBase64(content.base64);
}
