/**
 * Decides whom the reader of a file still has to trust (docs/spec/proofs.md §9). No other code
 * decides that. A file has the level of its weakest part.
 */
import { equalBytes } from "@sealane/wire";
import type { AuditFacts } from "./audit-file/events.js";
import type { Finding } from "./kinds.js";
import type { Basis, ProofFacts, SidePart, StateFacts } from "./proof/facts.js";

/** The weakest comes first. */
export const LEVELS = ["unconfirmed", "asserted", "recorded", "witnessed"] as const;
export type Level = (typeof LEVELS)[number];

export const LEVEL_TEXTS: Readonly<Record<Level, string>> = {
  unconfirmed: "Level: unconfirmed. For a part of this file, nobody whom you trust vouches.",
  asserted: "Level: asserted. You rely on the operators' word. An old copy of their disk could have signed it too.",
  recorded:
    "Level: recorded. All of it stands in the operators' ledger. You rely on them to keep only one, because they can sign a second history.",
  witnessed:
    "Level: witnessed. All of it stands in the one ledger that your witnesses have signed. You rely on them, and on the operators having recorded the truth.",
};

export type PagedFacts = ProofFacts | AuditFacts | StateFacts;

export function reaches(level: Level, demanded: Level): boolean {
  return LEVELS.indexOf(level) >= LEVELS.indexOf(demanded);
}

/** @param isWitnessed - Whether a quorum has signed a log with every entry that the file shows. */
export function levelOf(finding: Finding, isWitnessed: boolean): Level {
  if (finding.kind === "proof" || finding.kind === "audit-file" || finding.kind === "state-file")
    return levelOfPages(finding.facts, isWitnessed);
  if (isWitnessed) return "witnessed";
  if (finding.kind !== "receipt") return "recorded";
  const { standing, root, leaf = root } = finding.facts;
  // Anyone can make an ECDSA signature that fits some digest, if no preimage has to be shown.
  const isBareDigest = standing === "current" && finding.signed?.form === "json" && equalBytes(leaf, root);
  return standing === "former" || isBareDigest ? "unconfirmed" : "recorded";
}

export function levelOfPages(facts: PagedFacts, isWitnessed: boolean): Level {
  const sides = sidePartsOf(facts).map((side) => levelOfSide(side, facts, isWitnessed));
  return sides.reduce((low, each) => (reaches(each, low) ? low : each), levelOfOwnPages(facts, isWitnessed));
}

export function sidePartsOf(facts: PagedFacts): SidePart[] {
  const { erasures, notices = [] } = "until" in facts ? facts : {};
  return [facts.callers, erasures, ...notices].filter((side) => side !== undefined);
}

/** Why a service or a ledger that the reader has named could not confirm what the file needs. */
export function unansweredOf(facts: PagedFacts, level: Level): ReadonlySet<string> {
  const isEnough = facts.isSelfContained && !("mayOmitRecoveries" in facts);
  const doubts = [...(isEnough ? [] : [facts]), ...(level === "witnessed" ? [] : sidePartsOf(facts))];
  return new Set(doubts.flatMap(({ unconfirmed }) => unconfirmed ?? []));
}

function levelOfOwnPages(facts: PagedFacts, isWitnessed: boolean): Level {
  const { isSelfContained, standing, confirmedBy } = facts;
  if (lacksContent(facts)) return "unconfirmed";
  // The log has the leaves themselves, so it does not count which key has signed their root.
  if (isSelfContained && isWitnessed) return "witnessed";
  if (standing === "former") return "unconfirmed";
  if (isSelfContained || confirmedBy === "ledger") return "recorded";
  // A file that says nothing about recoveries leaves that to its signer.
  const silent = confirmedBy !== undefined || (standing === "current" && !facts.isUnsigned) ? "service" : "none";
  return isVouched(facts.basis) && isVouched(facts.recoveriesBasis ?? silent) ? "asserted" : "unconfirmed";
}

/** Nothing that confirms the file's root says anything about the root of such a part. */
function levelOfSide({ isInLedger, confirmedBy }: SidePart, { standing }: PagedFacts, isWitnessed: boolean): Level {
  if (isInLedger && isWitnessed) return "witnessed";
  if (standing !== "current" && confirmedBy === undefined) return "unconfirmed";
  return isInLedger || confirmedBy === "ledger" ? "recorded" : "asserted";
}

function lacksContent(facts: PagedFacts): boolean {
  return "older" in facts ? Boolean(facts.older) : facts.hasOlder || Boolean(facts.events?.missing);
}

export function isVouched(basis: Basis): boolean {
  return basis === "ledger" || basis === "service";
}
