/** Gives records their keys: from their place in the input, or from one of their fields. */
import { hash } from "node:crypto";
import { safeText } from "@sealane/wire";
import { isRecordKey, KEY_RULE, writeJson } from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import type { InputRecord } from "./reader.js";

/** To find duplicates among so many keys takes about 100 MB. */
export const KEYS_MAX = 1_000_000;

export function keyOf({ key, place, line }: InputRecord, prefix: string): string {
  return key ?? `${prefix}-${place ?? line}`;
}

/**
 * Returns a function that takes the key of a record from a field. That function throws `CliError`
 * when the key is missing, invalid, or that of an earlier record.
 * @param isEndless - Past `KEYS_MAX`, it forgets the earlier keys instead of failing.
 */
export function keysFrom(
  field: string,
  prefix: string | undefined,
  isEndless: boolean,
): (record: InputRecord) => InputRecord {
  // A digest is short, and does not keep the text around a key in memory.
  const lines = new Map<string, number>();
  const name = `"${safeText(field)}"`;
  return (record) => {
    const { line, value } = record;
    const text = textOf(value, field);
    if (text === undefined)
      throw new CliError(`line ${line} has no text or number in ${name}. Each record needs a key`);
    const key = prefix === undefined ? text : `${prefix}-${text}`;
    if (!isRecordKey(key)) throw new CliError(`line ${line} has an invalid key in ${name}. A key has ${KEY_RULE}`);
    const digest = hash("sha256", key, "binary");
    const earlier = lines.get(digest);
    if (earlier !== undefined) {
      throw new CliError(
        `line ${line} repeats the key "${key}" of line ${earlier}. Remove one, or choose another --key-column`,
      );
    }
    if (lines.size === KEYS_MAX) {
      if (!isEndless)
        throw new CliError(`line ${line} is past the ${KEYS_MAX} keys that a file may have. Split the file`);
      lines.clear();
    }
    lines.set(digest, line);
    return { ...record, key };
  };
}

function textOf(value: unknown, field: string): string | undefined {
  if (typeof value !== "object" || value === null || Array.isArray(value) || !Object.hasOwn(value, field))
    return undefined;
  const member: unknown = Reflect.get(value, field);
  if (typeof member === "string") return member === "" ? undefined : member;
  const json = writeJson(member);
  return /^-?\d/.test(json) ? json : undefined;
}
