/**
 * An unverified caller, whom a program has named with `as` (docs/embedded.md). A service also
 * records the user whose API key has vouched for the name:
 *
 *     ada (program's word)
 *     ada via web  (program's word)
 *
 * The second form has two spaces before the mark. No name ends with a space, so no name in `as` can
 * imitate it.
 */

/**
 * This mark follows an unverified name. No user gets such an id, and no proof mistakes such a
 * caller for a user.
 */
export const PROGRAM_SUFFIX = " (program's word)";

/** The user has no space here, so a name that contains " via " cannot change it. */
const VOUCHED = /^(.*) via ([^ ]+) $/s;

export interface CallerParts {
  readonly caller: string;
  readonly isProgramsWord?: true;
  /** The user whose API key has vouched for the name. */
  readonly via?: string;
}

/** Splits a caller as the ledger records it. */
export function callerParts(recorded: string): CallerParts {
  if (!recorded.endsWith(PROGRAM_SUFFIX)) return { caller: recorded };
  const named = recorded.slice(0, -PROGRAM_SUFFIX.length);
  const [, caller, user] = VOUCHED.exec(named) ?? [];
  if (caller === undefined || user === undefined) return { caller: named, isProgramsWord: true };
  return { caller, isProgramsWord: true, via: user.replace(/%2[05]/g, decodeURIComponent) };
}

/** Returns what the ledger records before `PROGRAM_SUFFIX` if a user vouches for a name. */
export function vouchedName(name: string, user: string): string {
  return `${name} via ${user.replace(/[ %]/g, encodeURIComponent)} `;
}

/** A search for `ada` finds the user ada, and also each ada whom a program has named. */
export function isCaller(recorded: string | undefined, asked: string): boolean {
  if (recorded === undefined) return false;
  const { caller, isProgramsWord } = callerParts(recorded);
  return recorded === asked || caller === asked || (isProgramsWord === true && caller + PROGRAM_SUFFIX === asked);
}
