/**
 * The name of a log, and the prefix of its keys (docs/spec/node.md §5.12). People type and read the
 * name. The keys of `Müller GmbH` begin with `M%C3%BCller%20GmbH/`.
 *
 * A proof covers all keys that begin with some text, and other keys can begin with a log's prefix
 * too, such as those of `acme/eu/`. The number of each event begins with a zero. So the _narrow
 * prefix_ `acme/0` still covers the whole log, and leaves those keys out.
 */
import { eventKeyIn } from "./event-key.js";

/** Each number of a named log has a leading zero. */
export const LOG_EVENTS_MAX = 999_999_999;

/** @returns undefined if no log can have this name. */
export function prefixOfLog(name: unknown): string | undefined {
  if (typeof name !== "string" || name.trim() === "" || /\p{Cs}/u.test(name)) return undefined;
  return `${encodeURIComponent(name)}/`;
}

/** @returns undefined if no name gives this prefix, as with `acme/eu/`. */
export function nameOfLog(prefix: string): string | undefined {
  try {
    const name = decodeURIComponent(prefix.slice(0, -1));
    return prefixOfLog(name) === prefix ? name : undefined;
  } catch {
    return undefined;
  }
}

export function narrowPrefix(prefix: string): string {
  return `${prefix}0`;
}

/** @returns the prefix of the log, if this is that prefix or its narrow form. */
export function logCoveredBy(prefix: string): string | undefined {
  return /^(.*\/)0?$/s.exec(prefix)?.[1];
}

/** Whether an event of exactly this log can have the key. The log has a prefix. */
export function isKeyOfLog(key: string | Uint8Array, prefix: string): boolean {
  const parts = eventKeyIn(key);
  return parts?.log === prefix && parts.number <= LOG_EVENTS_MAX;
}

export const NEEDS_SEPARATOR =
  'the prefix of a report or an export must end with a separator, because "acme" would also show "acme-eu/1". Add it, as in "acme/"';

/** Whether this prefix of keys in text ends inside a name, and so covers longer names too. */
export function endsInName(prefix: string): boolean {
  return /[\p{L}\p{M}\p{N}]$/u.test(prefix) && logCoveredBy(prefix) === undefined;
}

/** Why a log gets no report with this prefix. It names no other key, since tenants read it. */
export function sharedPrefixText(prefix: string): string {
  const advice = prefix.endsWith("/")
    ? `For the log alone, ask for it by its name, or for the prefix ${JSON.stringify(narrowPrefix(prefix))}`
    : "Choose a period in which those keys have not changed";
  return `this report would show other keys that begin like those of its log. ${advice}`;
}
