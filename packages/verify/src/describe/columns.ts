/** Splits a value into the columns of a table. */
import { rawMembers } from "../audit-file/layers.js";

/** A table has a column for at most this many members. */
export const COLUMNS_MAX = 8;

/**
 * The members of a JSON object, each as the text of its cell. It rounds no number.
 * @returns undefined unless the columns say all that the text says.
 */
export function columnsOf(text: string): ReadonlyMap<string, string> | undefined {
  if (!text.startsWith('{"') || !isJson(text)) return undefined;
  const members = [...rawMembers(text)];
  // A member may come twice, and only one of them would show.
  if (`{${members.map(([name, json]) => `${JSON.stringify(name)}:${json}`).join()}}` !== text) return undefined;
  return new Map(members.map(([name, json]) => [name, json.startsWith('"') ? cellText(JSON.parse(json)) : json]));
}

/** A text gets quotes only if it could be taken for another value without them. */
export function cellText(text: string): string {
  return text === "" || text.trim() !== text || (/^[-\d"[{tfn]/.test(text) && isJson(text))
    ? JSON.stringify(text)
    : text;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
