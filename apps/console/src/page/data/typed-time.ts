/** Turns a local time that somebody has typed into a filter into UTC. */

const SECOND_MS = 1_000;

/**
 * The page shows whole seconds. So `at` means the end of its second, and includes every change that
 * is shown with that time. A period begins and ends at the start of a second.
 */
export function timeOf(name: string, typed: string): string {
  return new Date(new Date(typed).getTime() + (name === "at" ? SECOND_MS - 1 : 0)).toISOString();
}
