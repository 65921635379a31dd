/**
 * Keeps the data of one prefix apart from that of all others. A prefix often stands for a customer,
 * who gets the answer as it is. So no error here names a key or a prefix that was not asked for.
 */
import { malformed } from "./errors.js";
import { warnOnce } from "./warn-once.js";

type Prefixed = { readonly prefix?: string | undefined };

/**
 * An unset variable gives `prefix: undefined` or `prefix: ""`. A program may also mean all keys
 * with that, so this only warns.
 */
export function warnOfEmptyPrefix(call: string, options: Prefixed): void {
  const isEmpty = typeof options === "object" && "prefix" in options && !options.prefix;
  if (isEmpty) warnOnce(`${call} has got an empty "prefix", which stands for all keys. If you mean that, leave it out`);
}

/** For a prefix that nothing has. People type the name of a log as they know it. */
export function spellingAdvice(prefix = ""): string {
  const isName = prefix.endsWith("/") && !/%|\p{Cs}/u.test(prefix);
  const ofHandle = isName ? `${encodeURIComponent(prefix.slice(0, -1))}/` : prefix;
  return ofHandle === prefix ? "Check its spelling" : `\`log\` turns that name into "${ofHandle}"`;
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
