/** Finds out which kind of person `erase` means, and refuses if that would be a guess. */
import { safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import { listed } from "../log.js";
import type { Kind, Kinds } from "./kinds.js";

export interface Choice {
  readonly kind?: string | undefined;
  readonly withoutKind?: "erase" | "keep" | undefined;
}

/**
 * @param found - The kinds of the events that have this value as their person.
 * @returns Undefined if no table and no event has that kind.
 * @throws {AuditError} `ambiguous`.
 */
export function chooseKind(kinds: Kinds, found: readonly Kind[], choice: Choice): Kind | undefined {
  const target = choice.kind === undefined ? onlyKind(kinds, found) : namedKind(kinds, found, choice.kind, choice);
  const guesses = found.filter((kind) => kind.toSet !== undefined);
  const isAlone = found.every((kind) => kind === target) && target?.isMixed !== true;
  if (isAlone) return target;
  // No setting reaches a dropped table, so the caller decides about its events.
  const unset = target?.toSet === undefined ? guesses : [...new Set([target, ...guesses])];
  if (unset.length > 0) throw guessError(unset);
  return target;
}

export function refusal(why: string): AuditError {
  return new AuditError("ambiguous", `${why}. Nothing was erased`);
}

function onlyKind(kinds: Kinds, found: readonly Kind[]): Kind | undefined {
  if (found.length <= 1) return found[0];
  const guesses = found.filter((kind) => kind.toSet !== undefined);
  if (guesses.length > 0) throw guessError(guesses);
  throw refusal(`this value names persons of the kinds ${namesOf(kinds, found)}. Say which kind you mean`);
}

function namedKind(kinds: Kinds, found: readonly Kind[], name: string, { withoutKind }: Choice): Kind | undefined {
  const named = kinds.named(name);
  if (named.length === 1) return named[0];
  if (named.length > 1) {
    const present = named.filter((kind) => found.includes(kind));
    if (named.every(({ by }) => by === "guess") && present.length <= 1) return present[0] ?? named[0];
    const guesses = present.filter((kind) => kind.toSet !== undefined);
    if (guesses.length > 0) throw guessError(guesses);
    throw refusal(`that kind could be each of ${namesOf(kinds, named)}. Say which one you mean`);
  }
  const own = found.find(({ id }) => id === name);
  const all = [...new Set([...kinds.ofPersons, ...found])];
  if (own !== undefined || all.length === 0 || withoutKind !== undefined) return own;
  throw refusal(`no table and no event of this person has that kind. The log knows ${namesOf(kinds, all)}`);
}

function guessError(guesses: readonly Kind[]): AuditError {
  const tables = safeText(guesses.map(({ toSet }) => toSet).join(", "));
  const how =
    "Do so only if one value always means one person. Give tables with the same persons the same kind, and attach again";
  return refusal(`the catalog does not prove which persons ${tables} names. Set "kind" there. ${how}`);
}

function namesOf(kinds: Kinds, some: readonly Kind[]): string {
  return listed(some.map((kind) => kinds.nameOf(kind)));
}
