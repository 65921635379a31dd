/** Says why a genuine file is not proven, and what its reader can do about that. */

import type { AuditFacts, StateFacts, Valid } from "@sealane/verify";
import { isBeforeLedger, isBroken, openRecoveries, timestampProblems } from "@sealane/verify/internal";
import { recoveryName } from "@sealane/wire/internal";
import { howToConfirm } from "./check.js";

const OTHER_LIMIT = "the file is genuine, but it leaves something open. The output says what";
const FORMER_KEY = "only a former key of the service vouches for this. To confirm it,";

export function whyLimited(verdict: Valid, acceptedRecoveries?: readonly string[]): string {
  if (verdict.kind === "receipt" && verdict.facts.standing === "former") return `${FORMER_KEY} ${howToConfirm()}`;
  if (verdict.kind !== "proof" && verdict.kind !== "audit-file" && verdict.kind !== "state-file") return OTHER_LIMIT;
  const { facts, level } = verdict;
  const ofRows = verdict.kind === "proof" ? undefined : lackOfRows(verdict.facts);
  if (ofRows !== undefined) return `the file is genuine, but ${ofRows}`;
  const { slowest, delayMsMax = 0, unstamped = 0 } = verdict.dated ?? {};
  if (slowest !== undefined && slowest.delayMs > delayMsMax)
    return "the time stamp came later than --timestamp-within allows, so it proves little";
  if (unstamped > 0) return "a change has no time stamp. Ask the operators for a newer file";
  const [problem] = verdict.dated ? timestampProblems(verdict.dated) : [];
  if (problem !== undefined) return `the file is genuine, but ${problem.short}`;
  if (level === "unconfirmed" && facts.standing === "former") return `${FORMER_KEY} ${howToConfirm(facts.rootTxId)}`;
  if (verdict.kind === "audit-file" && verdict.facts.events?.missing)
    return "events were changed or removed. --list shows which ones are missing";
  if (verdict.kind === "audit-file" && (verdict.facts.events?.gaps || verdict.facts.events?.lost))
    return "the events in the file are proven, but the log may lack changes. The output says of which time";
  const lost = lostInRecovery(facts, acceptedRecoveries);
  if (lost !== undefined) return `the changes in the file are proven, but ${lost}`;
  const isOpen = [facts.basis, facts.recoveriesBasis].some((basis) => basis === "former-key" || basis === "none");
  const lack = "the changes in the file are proven, but it cannot show that nothing is missing";
  const ledger = "a ledger directory and --secrets";
  if (facts.unconfirmed !== undefined && !facts.isSelfContained)
    return `${lack}. --with needs a node and a user who may read this history (--user-api-key, --endpoint), or ${ledger}`;
  if (isOpen) return `${lack}. To confirm it, use --with and a node's address, or ${ledger}`;
  if (verdict.kind === "audit-file" && verdict.facts.hasOtherLogsOnly)
    return "nothing signs the name of an audit log without events. Say which one you want with `sealane verify --log`";
  return OTHER_LIMIT;
}

/**
 * @returns undefined unless the file's events, their details, or the start of its ledger, limit it.
 */
export function lackOfRows(facts: AuditFacts | StateFacts): string | undefined {
  if (isBroken(facts)) return "an event is missing, repeated, changed or removed. The output says which";
  if ("details" in facts && facts.details.missing > 0)
    return "the details of some events are missing. --list shows which ones";
  // The start of the ledger does not limit the file of an audit log.
  return !("events" in facts) && isBeforeLedger(facts) ? "it is about a time before the ledger began" : undefined;
}

/** @returns undefined if all recoveries of the file are accepted. */
export function lostInRecovery(
  { recoveries }: Pick<StateFacts, "recoveries">,
  accepted?: readonly string[],
): string | undefined {
  const open = openRecoveries(recoveries, accepted).map(recoveryName);
  if (open.length === 0) return undefined;
  const advice = `A reader who knows of it gives \`sealane verify\` the flag --accept-recovery ${open.join(",")}`;
  return `a recovery or a restore may have lost changes of this time. Look for them in other records. ${advice}`;
}
