/** Decides whether `erase` takes an event, or why it leaves it. */
import { safeText } from "@sealane/wire";
import { listed } from "../log.js";
import { type Choice, refusal } from "./choose.js";
import { type Claim, type Facts, ownersIn } from "./claims.js";
import { type Kind, type Kinds, personColumn } from "./kinds.js";
import type { Left } from "./left.js";

type Verdict =
  | { readonly why: "erase"; readonly claim: Claim }
  | { readonly why: Left["why"]; readonly detail?: string | undefined };
type Judge = (claim: Claim, event: Facts) => Verdict | undefined;

export function verdictOn(match: Facts & { readonly claims: readonly Claim[] }, judge: Judge): Verdict | undefined {
  const verdicts = match.claims.flatMap((claim) => judge(claim, match) ?? []);
  return verdicts.find(({ why }) => why === "erase") ?? verdicts.find(isSerious) ?? verdicts[0];
}

export function isSerious({ why }: Verdict): boolean {
  return why !== "mention" && why !== "other-kind" && why !== "kept";
}

/** @returns A function that decides one claim. It throws `ambiguous` if the caller must decide. */
export function judgeFor(kinds: Kinds, target: Kind | undefined, { kind: given, withoutKind }: Choice): Judge {
  const knowsOthers = kinds.ofPersons.some((kind) => kind !== target);
  return (claim, event) => {
    const [{ type, kind }, { label }] = [claim, event];
    const isTarget = kind !== undefined && kind === target;
    const isSame = isTarget || (kind !== undefined && target !== undefined && kinds.sharesRoot(kind, target));
    const isAlike = kind !== undefined && target !== undefined && kinds.areAlike(kind, target);
    const isOther = kind !== undefined && isOtherKind(kinds, kind, target);
    if (type === "mention") return isOther ? undefined : { why: "mention" };
    const mayBeMeant = (target ?? given) === undefined && kind !== undefined && kinds.ofPersons.includes(kind);
    if (type === "aliased")
      return isSame || mayBeMeant ? { why: "other-key", detail: personOf(kinds, event) } : undefined;
    if (type === "similar")
      return isOther && (target ?? given) ? undefined : { why: "other-value", detail: claim.otherValue ?? "" };
    if (isOther && (target !== undefined || given !== undefined)) {
      // A foreign key to another table may name no person at all.
      if (type === "unassigned" && !claim.isFormer) return undefined;
      const isOpen = type === "unassigned" && target?.by === "guess";
      return isOpen ? { why: "no-person" } : { why: "other-kind", detail: kinds.nameOf(kind) };
    }
    if (type === "unassigned") return { why: "no-person" };
    if (type === "disputed") return { why: "disputed" };
    const erased = { why: "erase", claim } as const;
    if (isTarget && !kind.isMixed) return erased;
    if (isSame && !isTarget) return { why: "same-key", detail: kinds.nameOf(kind) };
    if (kind === undefined && label !== null && label === given) return erased;
    if (withoutKind === "keep") return { why: "kept" };
    if (isAlike) return { why: "unknown-kind", detail: kinds.nameOf(kind) };
    const couldFit = isTarget || label === null || (target === undefined ? !given : kinds.wasCalled(target, label));
    if (!couldFit) return { why: "unknown-kind", detail: kind === undefined ? label : kinds.nameOf(kind) };
    const isOnlyKind = kind === undefined && (!knowsOthers || (target === undefined && given === undefined));
    if (withoutKind === "erase" || isOnlyKind) return erased;
    const table = kinds.tables.get(event.tableId ?? 0)?.table;
    const some = table === undefined ? "some events" : `some events of ${safeText(table)}`;
    const recorded = label === null ? "" : ` They were recorded as ${listed([label])}.`;
    throw refusal(`${some} name this value without a known kind.${recorded} Say whether to erase or keep those`);
  };
}

/** Whether it is certain that this kind has other persons than the target. */
export function isOtherKind(kinds: Kinds, kind: Kind, target: Kind | undefined): boolean {
  if (kind.by === "guess" || kind === target) return false;
  return target === undefined || !(kinds.sharesRoot(kind, target) || kinds.areAlike(kind, target));
}

/** Says which value and kind a call must give to erase this event. */
function personOf(kinds: Kinds, event: Facts): string | undefined {
  const column = personColumn(kinds.tables.get(event.tableId ?? 0));
  const value = ownersIn(kinds, event)?.find((owner) => owner !== null);
  return column && value != null ? `${value} of ${kinds.nameOf(column.kind)}` : undefined;
}
