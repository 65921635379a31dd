/** The caller of an entry whom an embedded program has named (docs/embedded.md). */

/** It follows the name. No user gets such an id, and no proof takes such a caller for a user. */
export const PROGRAM_SUFFIX = " (program's word)";

/** Splits a caller as the ledger records it. */
export function callerParts(recorded: string): { readonly caller: string; readonly isProgramsWord?: true } {
  if (!recorded.endsWith(PROGRAM_SUFFIX)) return { caller: recorded };
  return { caller: recorded.slice(0, -PROGRAM_SUFFIX.length), isProgramsWord: true };
}

/** A search for `ada` finds the user ada, and also the ada whom a program has named. */
export function isCaller(recorded: string | undefined, asked: string): boolean {
  return recorded === asked || recorded === asked + PROGRAM_SUFFIX;
}
