/**
 * Keeps the data of one prefix apart from that of all others. A prefix often stands for a customer,
 * who gets the answer as it is. So no error here names a key or a prefix that was not asked for.
 */
import { KEY_CHARS_MAX } from "@sealane/wire/api";
import { prefixOfLog } from "@sealane/wire/internal";
import { malformed } from "./errors.js";

/** A key also has a slash, ten digits, and after a restore a mark of nine characters. */
const NAME_CHARS_MAX = KEY_CHARS_MAX - 20;

/**
 * An unset variable gives `prefix: undefined` or `prefix: ""`, which must not stand for all keys.
 * @throws {ClientError} `malformed`.
 */
export function prefixIn(call: string, options: { readonly prefix?: string | undefined }): string | undefined {
  if ("log" in options && options.log === undefined)
    throw malformed(`${call} has got an empty "log". If you mean no single log, leave the option out`);
  if (!("prefix" in options)) return undefined;
  const { prefix = "" } = options;
  if (typeof prefix !== "string") throw malformed('"prefix" must be a text');
  if (prefix === "") throw malformed(`${call} has got an empty "prefix". If you mean no prefix, leave the option out`);
  return prefix;
}

/** @throws {ClientError} `malformed`. */
export function prefixOfName(name: unknown): string {
  const prefix = prefixOfLog(name);
  if (prefix === undefined)
    throw malformed("the name of a log is a text that is not empty, such as the id of a tenant");
  if (prefix.length > NAME_CHARS_MAX + 1)
    throw malformed(`the name of a log has at most ${NAME_CHARS_MAX} characters after encodeURIComponent. Use an id`);
  return prefix;
}

/**
 * An application can have an endpoint of its own at the path of the records, which ignores the
 * prefix. Call this for each page, before the caller gets any of it.
 * @throws {ClientError} `malformed`.
 */
export function requireWithin(prefix: string | undefined, keys: readonly unknown[]): void {
  if (!prefix || keys.every((key) => typeof key === "string" && key.startsWith(prefix))) return;
  throw malformed('the application\'s endpoint ignores or changes the parameter "prefix". Let it pass that on');
}

/** The keys that the transactions of a page of changes write or remove. */
export function keysIn(
  transactions: readonly { writes: readonly (readonly unknown[])[]; removes: readonly unknown[] }[],
): unknown[] {
  return transactions.flatMap(({ writes, removes }) => [...writes.map(([key]) => key), ...removes]);
}
