/**
 * Lets a client have many appends under way that must keep their order (docs/spec/node.md §5.11).
 * Each request names the one before it in its last parameter, `follows`.
 */
import { conflict } from "../base/errors.js";
import type { Circumstances, RoutedRequest } from "./accept.js";

/**
 * Call this after the caller has passed the endpoint's rule.
 * @throws RequestError `conflict` if the request would overtake the write that it names.
 */
export function requirePrevious({ query: { follows } }: RoutedRequest, { isExecuted }: Circumstances): void {
  if (follows && isExecuted?.(follows) !== true)
    throw conflict('The write that "follows" names has not been executed. Send this one again when that has ended.');
}

/** A program that repeats a call asks for the same, whichever call came before it. */
export function withoutFollows(target: string): string {
  return target.startsWith("POST /events?") ? target.replace(/[?&]follows=[^&]*$/, "") : target;
}
