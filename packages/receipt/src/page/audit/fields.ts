/** Splits a value into named fields, and compares each with what the change has replaced. */
import { columnsOf, nameText } from "@sealane/verify/parts";
import type { Cell, Field, Line } from "./rows.js";

/** A member that is deeper or longer stays JSON, because each level reads its text again. */
const DEPTH_MAX = 4;
const NESTED_CHARS_MAX = 4_000;
const NO_MEMBER: Line = { mark: "none", text: "" };
const NEW_MEMBER: Line = { mark: "new", text: "", isPast: true };

type Members = ReadonlyMap<string, string>;
/** A value as one line, or as its members. */
export type Content = Line | Members;

/** A nested member gets its path as its name, such as `lines #2 › price`. */
export function fieldsOf(value: Content, earlier: Content | undefined): Field[] {
  const now = flattened(value);
  const was = earlier === undefined ? undefined : flattened(earlier);
  const names = new Set([now, was].flatMap((each) => (hasMembers(each) ? [...each.keys()] : [])));
  const whole = wholeCell(value, earlier);
  return [
    ...(whole.length > 0 ? [{ name: undefined, cell: whole }] : []),
    ...[...names].map((name) => ({ name, cell: memberCell(name, now, was) })),
  ];
}

export function memberCell(name: string, value: Content, earlier: Content | undefined): Cell {
  const now = hasMembers(value) ? value.get(name) : undefined;
  if (!hasMembers(earlier) || earlier.get(name) === now) return now ?? "";
  const was = earlier.get(name);
  return [now ?? NO_MEMBER, was === undefined ? NEW_MEMBER : pastOf(was)];
}

/** Shows the value and the one that it replaced, each unless it has members. */
export function wholeCell(value: Content, earlier: Content | undefined): Line[] {
  const lines = hasMembers(value) ? [] : [value];
  if (earlier === undefined || hasMembers(earlier)) return lines;
  return JSON.stringify(earlier) === JSON.stringify(lines[0]) ? lines : [...lines, pastOf(earlier)];
}

export function pastOf(line: Line): Line {
  if (typeof line === "string") return { mark: "was", text: line, isPast: true };
  return { mark: `was ${line.mark}`, text: line.text, isPast: true };
}

export function hasMembers(content: Content | undefined): content is Members {
  return content instanceof Map;
}

function flattened(content: Content): Content {
  if (!hasMembers(content)) return content;
  return new Map([...content].flatMap(([name, text]) => leavesOf(nameText(name), text, 1)));
}

/** `nameText` quotes a name with a space, so no two members get the same path. */
function leavesOf(path: string, text: string, depth: number): [string, string][] {
  if (depth > DEPTH_MAX || text.length > NESTED_CHARS_MAX) return [[path, text]];
  const members = columnsOf(text);
  if (members !== undefined)
    return [...members].flatMap(([name, inner]) => leavesOf(`${path} › ${nameText(name)}`, inner, depth + 1));
  return objectsIn(text)?.flatMap((inner, at) => leavesOf(`${path} #${at + 1}`, inner, depth + 1)) ?? [[path, text]];
}

/** Splits an array of objects, unless the parser would round a number or drop a member. */
function objectsIn(text: string): string[] | undefined {
  if (!text.startsWith('[{"')) return undefined;
  try {
    const items: unknown[] = JSON.parse(text);
    const texts = items.map((item) => JSON.stringify(item));
    return `[${texts.join()}]` === text && texts.every((each) => each.startsWith("{")) ? texts : undefined;
  } catch {
    return undefined; // it is a text that only begins like an array
  }
}
