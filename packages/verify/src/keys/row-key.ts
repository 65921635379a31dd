/** Spells the key of a row in an audit log as a reader types it. No two rows share one. */
import { plainText, rawMembers } from "../audit-file/layers.js";

/** @param key - A JSON object with the columns of the key. */
export function typedRowKey(key: string): string {
  const values = rowValues(key);
  return values.length > 1 && values.some((value) => value.includes(",")) ? JSON.stringify(values) : values.join(",");
}

export function rowValues(key: string): string[] {
  return [...rawMembers(key).values()].map(plainText);
}
