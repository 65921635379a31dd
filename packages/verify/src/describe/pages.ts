/** Puts proofs, periods and states into words. Each headline ends with its level. */

import { formatTxId, PROGRAM_SUFFIX } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known, recoveryName } from "@sealane/wire/internal";
import type { Asked } from "../asked.js";
import type { AuditFacts } from "../audit-file/events.js";
import { isVouched, LEVEL_TEXTS, type Level, levelOfPages, type PagedFacts, unansweredOf } from "../level.js";
import type { ProofFacts, Recovery, SidePart, StateFacts } from "../proof/facts.js";
import { openRecoveries } from "../proof/open-recoveries.js";
import { quoted, visibleText } from "../visible-text.js";
import { detailWords } from "./details.js";
import { eventWords } from "./events.js";
import { keyWords } from "./keys.js";
import { logWords } from "./logs.js";
import {
  bytesField,
  callerField,
  counted,
  type Description,
  field,
  holds,
  iso,
  limit,
  type Part,
  userFields,
} from "./words.js";

/** What the reader has brought, besides the file. */
export interface Checked {
  /** A quorum of witnesses has signed all entries that the file shows. */
  readonly isWitnessed?: boolean;
  /** The reader has asked for the audit log that the file names. */
  readonly isLogAsked?: boolean;
  /** What the reader has asked for, and the file answers. */
  readonly asked?: Asked | undefined;
  /** The reader's time, in ms since 1970. */
  readonly now?: number | undefined;
  /** The transactions of the recoveries that the reader knows of. */
  readonly acceptedRecoveries?: readonly string[] | undefined;
}

const CHECKED: Known<Checked> = { isWitnessed: FLAG, isLogAsked: FLAG, asked: ANY, now: ANY, acceptedRecoveries: ANY };
/** The clock of a reader may be this far behind (docs/spec/proofs.md §9). */
const READER_BEHIND_MS_MAX = 300_000;

export const FORMER_KEY = limit("A former key of the service signed this. Anyone who has that key can make it today.");
const UNSIGNED = limit("This file was made from a ledger. A node has signed its root, and nobody has signed the rest.");
const EARLIER_STATE = limit(
  "This file has an earlier format. It does not say whether a recovery or a restore before its moment has lost writes. " +
    "A check against the service or its ledger says that.",
);
const ENDINGS: Readonly<Record<Level, string>> = {
  unconfirmed: "unconfirmed",
  asserted: "asserted by the operators",
  recorded: "recorded in the operators' ledger",
  witnessed: "witnessed",
};

/** Says what was written, by whom and when, and who vouches that no other change came between. */
export function describeProof(facts: ProofFacts, checked: Checked = {}): Description {
  checkOptions("describeProof", checked, CHECKED);
  const { change, older, next, at } = facts;
  const moment = at === undefined ? iso(facts.issuedAt) : "time" in at ? iso(at.time) : formatTxId(at.txId);
  const then = at !== undefined && "txId" in at ? `transaction ${moment}` : moment;
  const about = keyWords(facts, checked.asked);
  const fields = [...about.fields, field("Map", facts.map)];
  const parts: Part[] = [];
  let title = `The key had no change until ${then}`;
  if (change !== undefined) {
    const txId = formatTxId(change.txId);
    title = `Transaction ${txId} ${change.value === undefined ? "removed this key" : "wrote this value"}`;
    if (change.value !== undefined) fields.splice(1, 0, bytesField("Value", change.value, change.codecs?.value));
    fields.push(callerField(change.caller), field("Time", iso(change.time)), field("Transaction", txId));
    if (facts.user !== undefined) fields.push(...userFields(facts.user));
    parts.push(holds("The signed ledger proves this change, its caller and its time by the operators' clock."));
    if (change.caller?.endsWith(PROGRAM_SUFFIX))
      parts.push(limit("The program that wrote this has named the caller. Nothing has checked that name."));
  } else if (older !== undefined) {
    title = `Transaction ${formatTxId(older)} is committed, but its content cannot be shown`;
    parts.push(limit("An earlier release wrote this entry, so no proof can show its key, value, caller or time."));
  }
  if (next !== undefined)
    fields.push(
      field(isLinked(facts) ? "Next change" : "A later change", `${iso(next.time)}, in ${formatTxId(next.txId)}`),
    );
  const last = change?.txId ?? older;
  // Nothing can come between a transaction and itself.
  const isAtChange = at !== undefined && "txId" in at && at.txId.seqno === change?.txId.seqno;
  if (!isAtChange) parts.push(vouching(facts, `the key had no ${last ? "later " : ""}change until ${then}`));
  const isOpen = hasOpenRecovery(facts, checked);
  if (!last && (about.doubt || !(isOpen || isSound(facts, checked))))
    title = `Nothing shows that the key had no change until ${then}`;
  title += about.inMap + (last ? about.doubt : "");
  if (isOpen) title += `, but a recovery may have lost ${last ? "a later change" : "one"}`;
  return ended(facts, checked, { title, isWhole: !about.doubt, fields, parts: [...parts, ...about.parts] });
}

/** Only the link to a value shows that no other change lies before the later one. */
function isLinked({ change }: ProofFacts): boolean {
  return change?.value !== undefined;
}

/** Says whether the period is complete, and who vouches for that. */
export function describeExport(facts: AuditFacts, checked: Checked = {}): Description {
  checkOptions("describeExport", checked, CHECKED);
  const { isOver, hasOlder, prefix, events } = facts;
  const log = events && eventWords(events, facts.until);
  const period = events?.isState ? [] : [field("From", iso(facts.since)), field("Before", iso(facts.until))];
  const about = keyWords(facts, checked.asked);
  const own = logWords(facts, about.name);
  const details = detailWords(facts);
  const ofMap = [field("Map", facts.map), ...about.fields, ...own.fields, ...details.fields];
  const fields = [...period, ...(log?.fields ?? ofMap)];
  const parts =
    events === undefined
      ? [
          holds("The signed ledger proves each change, its caller and its time by the operators' clock."),
          vouching(facts, `no change${prefix.length > 0 ? " of a key with this prefix" : ""} is left out`),
        ]
      : [
          holds("The signed ledger proves the text of each event, and the time when it arrived there."),
          vouching(facts, "it has no other event of this log in the period"),
          limit("An event says what the database said, also about who made the change."),
        ];
  if (facts.erasures !== undefined) parts.push(sideWords(facts.erasures, facts, checked, "each erasure and notice"));
  const notice = facts.notices?.find(({ confirmedBy }) => confirmedBy === undefined) ?? facts.notices?.[0];
  if (notice !== undefined) parts.push(sideWords(notice, facts, checked, "each notice of erasure in this file"));
  parts.push(...(log?.limits ?? [...about.parts, ...own.parts, ...details.parts]));
  if (events?.missing) parts.push(limit("Some events were changed or removed, and the ledger has no record of that."));
  if (!isOver) parts.push(limit(`The period had not ended at ${iso(facts.issuedAt)}. More changes can follow.`));
  if (hasOlder) parts.push(limit("An earlier release may have written in this period. Its changes cannot be shown."));
  let state = isOver ? "is complete" : "is complete so far";
  if (hasOlder || about.doubt || !isSound(facts, checked) || timeAhead(facts, checked)) state = "may not be complete";
  else if (hasOpenRecovery(facts, checked)) state = "may be incomplete because of a recovery or restore";
  else if (mayHideRecovery(facts)) state = "may lack changes, if a recovery has lost some";
  else if (levelOfPages(facts, checked.isWitnessed === true) === "unconfirmed") state = "may not be complete";
  const lack = (log ?? own).state ?? details.state;
  let title = `${log?.subject ?? "The period"} ${lack ?? state}: ${log?.count ?? own.count + about.inMap + about.doubt + details.count}`;
  const isNameOpen = facts.hasOtherLogsOnly === true && checked.isLogAsked !== true;
  if (isNameOpen) {
    title = `The period has events of other logs, and none of ${quoted(events?.log ?? "")}`;
    parts.push(limit("Nothing signs that name, so anyone can have changed it. Say which log you asked for."));
  }
  const isWhole = isOver && !isNameOpen && !about.doubt && lack === undefined;
  return ended(facts, checked, { title, isWhole, fields, parts });
}

/** Says whether these are all values of the moment. */
export function describeState(facts: StateFacts, checked: Checked = {}): Description {
  checkOptions("describeState", checked, CHECKED);
  const { map, at, older } = facts;
  const about = keyWords(facts, checked.asked);
  const own = logWords(facts, about.name);
  const fields = [field("At", iso(at)), field("Map", map), ...about.fields, ...own.fields];
  const parts = [
    holds("The signed ledger proves each value, its caller and its time by the operators' clock."),
    vouching(facts, "these were the values at that moment, and that no key is left out"),
    ...about.parts,
    ...own.parts,
    ...(facts.mayOmitRecoveries ? [EARLIER_STATE] : []),
  ];
  if (older > 0)
    parts.push(limit(`An earlier release wrote the values of ${counted(older, "further key")}. They cannot be shown.`));
  let state = "is complete";
  if (own.state !== undefined) state = own.state;
  else if (older > 0) state = "is not complete";
  else if (about.doubt || !isSound(facts, checked) || timeAhead(facts, checked)) state = "may not be complete";
  else if (hasOpenRecovery(facts, checked)) state = "may be incomplete because of a recovery or restore";
  const unless =
    facts.mayOmitRecoveries && state === "is complete" ? ", unless an earlier restore has lost writes" : "";
  const title = `The state at ${iso(at)} ${state}: ${own.count}${about.inMap}${about.doubt}${unless}`;
  return ended(facts, checked, { title, isWhole: !about.doubt && own.state === undefined, fields, parts });
}

/** Adds what all three share. The last part names the level. */
function ended(facts: PagedFacts, checked: Checked, { title, isWhole, fields, parts }: Description): Description {
  const { recoveries = [], standing, isUnsigned, issuedAt, callers } = facts;
  const level = levelOfPages(facts, checked.isWitnessed === true);
  // Somebody who names a service or a ledger wants more than the word of the file's signer.
  const reasons = unansweredOf(facts, level);
  let issued = level === "witnessed" ? "Proof issued (not witnessed)" : "Proof issued";
  if (isUnsigned) issued = "End of the ledger (not signed)";
  // Such a file has left no statement in any ledger.
  const isByLedger = level === "recorded" && !facts.isSelfContained;
  const ending = isByLedger ? "recorded in the ledger that you gave" : ENDINGS[level];
  const ahead = timeAhead(facts, checked);
  const isOpen = hasOpenRecovery(facts, checked);
  const accepted = isOpen ? "" : exceptLostIn(recoveries);
  return {
    title: `${title}${accepted}${ahead ? ", but the ledger's time is ahead" : ""} (${ending}${reasons.size > 0 && level !== "unconfirmed" ? ", but your check of it got no answer" : ""})`,
    isWhole: isWhole && level !== "unconfirmed" && !isOpen && reasons.size === 0 && !ahead,
    level,
    fields: [...fields, field(issued, iso(issuedAt))],
    parts: [
      ...parts,
      ...(callers === undefined
        ? []
        : [sideWords(callers, facts, checked, "the roles and credentials that each caller had")]),
      ...recoveryParts(facts),
      ...(ahead ? [ahead] : []),
      ...(isUnsigned ? [UNSIGNED] : []),
      ...[...reasons].map((reason) => limit(`It was not confirmed: ${visibleText(reason)}.`)),
      ...(standing === "former" && level !== "witnessed" ? [FORMER_KEY] : []),
      levelPart(level),
    ],
  };
}

/** While the ledger's time is ahead, each write gets that time, and so lands in a later period. */
function timeAhead({ issuedAt, timeAheadMs }: PagedFacts, { now = issuedAt }: Checked): Part | undefined {
  if (timeAheadMs === undefined && issuedAt <= now + READER_BEHIND_MS_MAX) return undefined;
  const clock =
    timeAheadMs === undefined
      ? `your clock says ${iso(now)}`
      : `the service's clock said ${iso(issuedAt - timeAheadMs)}`;
  const effect = "A change can have a later time than its true one, and then it is missing from its true period.";
  return limit(`The ledger's time was ${iso(issuedAt)}, but ${clock}. ${effect}`);
}

export function levelPart(level: Level): Part {
  return level === "witnessed" ? holds(LEVEL_TEXTS[level]) : limit(LEVEL_TEXTS[level]);
}

function sideWords(side: SidePart | undefined, { standing }: PagedFacts, { isWitnessed }: Checked, what: string): Part {
  const isInLedger = side?.isInLedger !== false;
  if (standing !== "current" && side?.confirmedBy === undefined && !(isWitnessed && isInLedger))
    return limit(`Only the key that signed this file vouches for ${what}. That part has a root of its own.`);
  if (isInLedger || side?.confirmedBy === "ledger") return holds(`The ledger has a record of ${what}.`);
  return holds(`The service states ${what}. For this, you rely on its operators.`);
}

function isSound({ basis, standing, isSelfContained }: PagedFacts, { isWitnessed }: Checked): boolean {
  return isVouched(basis) && (standing !== "former" || (isWitnessed === true && isSelfContained === true));
}

function hasOpenRecovery({ recoveries }: PagedFacts, { acceptedRecoveries }: Checked): boolean {
  return openRecoveries(recoveries, acceptedRecoveries).length > 0;
}

function exceptLostIn(accepted: readonly Recovery[]): string {
  if (accepted.length === 0) return "";
  const names = accepted.map(recoveryName).join(", ");
  return `, apart from what the accepted ${accepted.length > 1 ? "recoveries" : "recovery"} ${names} may have lost`;
}

/** Anyone can remove a recovery from a file that the current key has not signed. */
function mayHideRecovery({ standing, isUnsigned, confirmedBy, recoveriesBasis }: PagedFacts): boolean {
  if (recoveriesBasis !== undefined) return !isVouched(recoveriesBasis);
  return confirmedBy === undefined && (standing !== "current" || isUnsigned === true);
}

function recoveryParts(facts: PagedFacts): Part[] {
  const { recoveries, recoveriesBasis: basis = "none", laterRecoveries = [] } = facts;
  if (recoveries === undefined)
    return [limit("This file has an earlier format. It does not say whether a recovery or a restore has lost writes.")];
  const lost = recoveries.map((each) => {
    const what = `the service was recovered or restored in transaction ${formatTxId(each.txId)}`;
    const who = each.basis === "ledger" ? "The ledger shows" : "The file states, without a proof,";
    return limit(`${who} that ${what}. ${lostTime(each)} may be missing.`);
  });
  const later = laterRecoveries.map((each) => {
    const what = `After this file was made, the service was recovered or restored in transaction ${formatTxId(each.txId)}`;
    return limit(`${what}. ${lostTime(each)} may be missing from its ledger. Only the file says that it lacks none.`);
  });
  const claim = `no ${lost.length > 0 ? "other " : ""}recovery or restore lies in this time`;
  const isDoubtful = basis === "former-key" || basis === "none";
  return [...lost, ...later, ...(isDoubtful ? [vouching({ basis }, claim)] : [])];
}

function lostTime({ from, to }: Recovery): string {
  if (to === undefined) return "Writes before it, at an unknown time,";
  return from === undefined ? `Writes until ${iso(to)}` : `Writes from ${iso(from)} to ${iso(to)}`;
}

function vouching(
  { basis, confirmedBy, statement }: Pick<PagedFacts, "basis" | "confirmedBy" | "statement">,
  claim: string,
): Part {
  switch (basis) {
    case "ledger":
      if (confirmedBy === "ledger") return holds(`The ledger that you have given confirms that ${claim}.`);
      if (statement !== undefined) return holds(`The ledger has recorded at ${iso(statement.time)} that ${claim}.`);
      return holds(`The links between the ledger's entries prove that ${claim}.`);
    case "service": {
      const states = confirmedBy === undefined ? "states with its signature" : "has confirmed with its current key";
      return holds(`The service ${states} that ${claim}. For this, you rely on its operators.`);
    }
    case "former-key":
      return limit(`Only a former key of the service states that ${claim}.`);
    case "none":
      return limit(`Nothing shows that ${claim}.`);
  }
}
