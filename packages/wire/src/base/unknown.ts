/** Reads values whose type is unknown, such as parsed JSON or what a `catch` has got. */

/**
 * Returns the fields of a value, each as `unknown`. A value that is not an object has none. Use it
 * to look at one or two fields, and a schema for more.
 * @example
 * typeof fieldsOf(JSON.parse("null")).version; // "undefined"
 */
export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  const hasFields = (typeof value === "object" && value !== null) || typeof value === "function";
  return hasFields ? (value as Record<string, unknown>) : {}; // any field of an object can be read
}

/** Node.js has no name for a quota that is used up. Its number is 122 on Linux, and 69 on macOS. */
const QUOTA_CODE = /^Unknown system error -(122|69)$/;
const QUOTA_MESSAGE = /^Unknown system error -(122|69): Unknown system error -\1\b/;
export const NO_ROOM_CODES: readonly string[] = ["ENOSPC", "EDQUOT"];

/** Whether a write has failed because the disk is full, or a quota is used up. */
export function isNoRoom(error: unknown): boolean {
  return NO_ROOM_CODES.includes(errorCode(error) ?? "");
}

/** The `code` that Node.js and Sealane put on their errors, such as `ENOENT` or `EDQUOT`. */
export function errorCode(error: unknown): string | undefined {
  const { code } = fieldsOf(error);
  return typeof code === "string" ? code.replace(QUOTA_CODE, "EDQUOT") : undefined;
}

/** The message of an error. Whatever else was thrown is turned into text. */
export function errorMessage(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return errorCode(error) === "EDQUOT" ? message.replace(QUOTA_MESSAGE, "EDQUOT: disk quota exceeded") : message;
}

/** Also recognises a Date of another realm. Under Jest, `structuredClone` returns such Dates. */
export function isDate(value: unknown): value is Date {
  return typeof value === "object" && Object.prototype.toString.call(value) === "[object Date]";
}
