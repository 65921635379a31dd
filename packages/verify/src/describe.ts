/** Puts the facts of a file into words, for the command and for the pages alike. */

import { sha256 } from "@noble/hashes/sha2.js";
import { formatTxId, hex, migrationOf, safeText } from "@sealane/wire";
import type { AuditFacts } from "./audit-file/events.js";
import type { Finding } from "./kinds.js";
import { shownBytes } from "./proof/bytes.js";
import { TEXT_BYTES_MAX } from "./proof/document.js";
import type { Anchor, Basis, Confirmation, ProofFacts, Recoveries, Recovery } from "./proof/facts.js";
import type { CheckedReceipt } from "./receipt/confirm-receipt.js";
import type { WitnessedCheckpoint } from "./witness/proof.js";

/** All text is one line, and cannot steer a terminal or change the direction of other text. */
export interface Description {
  readonly title: string;
  /** False if it is valid, but leaves something open. A limit then says what. */
  readonly isWhole: boolean;
  readonly fields: readonly Field[];
  readonly parts: readonly Part[];
}

interface Field {
  readonly label: string;
  readonly text: string;
}

interface Part {
  /** Whether the sentence says what is not proven. */
  readonly isLimit: boolean;
  readonly text: string;
}

/** What proofs and exports have in common. */
type Shared = Anchor & Recoveries & Confirmation & { readonly basis: Basis };

const ONE_HISTORY = limit(
  "Operators can sign a second history. Only a witness, or a proof that you kept from earlier, rules that out.",
);
const FORMER_KEY = limit("A former key of the service signed this. Anyone who has that key can make it today.");
const UNSIGNED = limit("This file was made from a ledger. A node has signed its root, and nobody has signed the rest.");

/** `isWhole` decides whether a verdict is `proven` or `limited`. */
export function describeFinding(finding: Finding, witnessed: WitnessedCheckpoint | undefined): Description {
  const description = describeAlone(finding);
  if (witnessed === undefined) return description;
  const parts = [...description.parts, holds(`The log ${safeText(witnessed.checkpoint.origin)} has this history.`)];
  if (witnessed.quorumTime === undefined) parts.push(limit("Your policy demands no witness of that log."));
  return { ...description, parts };
}

function describeAlone(finding: Finding): Description {
  const plain = (title: string, ...parts: Part[]): Description => ({ title, isWhole: true, fields: [], parts });
  switch (finding.kind) {
    case "receipt":
      return describeReceipt(finding);
    case "proof":
      return describeProof(finding.facts);
    case "audit-file":
      return describeExport(finding.facts);
    case "consistency-receipt":
      return plain(
        `The service signed its ledger up to ${formatTxId(finding.facts.txId)}`,
        limit("No older root was compared with it."),
      );
    case "witness-proof":
      // The log has the receipt's leaf, so it does not count which key signed the receipt.
      return plain(`Transaction ${formatTxId(finding.facts.transactionId)} is in the published log`);
    case "checkpoint":
      return {
        ...plain(`The published log ends with entry ${finding.facts.checkpoint.size - 1}`),
        isWhole: false,
        parts: [limit("A checkpoint names no service. Only your policy says whose log this is.")],
      };
  }
}

function describeReceipt({ facts: { transactionId, standing }, signed }: CheckedReceipt): Description {
  const parts = [holds("Its digests lead to a signed root of the ledger.")];
  if (standing === "former") parts.push(FORMER_KEY);
  else if (standing === "confirmed") parts.push(holds("The current key has signed a ledger that contains this root."));
  else if (signed?.signature === undefined)
    parts.push(holds(`Node ${signed?.nodeId?.slice(0, 8)} signed this root, and the service endorsed the node.`));
  else {
    const issued = `It issued this receipt at ${iso(signed.signature.issuedAt * 1_000)}`;
    parts.push(holds(`The service itself signed this root. ${issued}, which is not the time of the write.`));
  }
  const what =
    transactionId === undefined ? "The ledger has it" : `Transaction ${formatTxId(transactionId)} is committed`;
  const isWhole = standing !== "former";
  return { title: isWhole ? what : `${what}, but only by a former key's word`, isWhole, fields: [], parts };
}

/** Says what was written, by whom and when, and who vouches that no other change came between. */
export function describeProof(facts: ProofFacts): Description {
  const { change, older, next, at } = facts;
  const moment = at === undefined ? iso(facts.issuedAt) : "time" in at ? iso(at.time) : formatTxId(at.txId);
  const then = at !== undefined && "txId" in at ? `transaction ${moment}` : moment;
  const fields = [bytesField("Key", facts.key), field("Map", facts.map)];
  const parts: Part[] = [];
  let title = `The key had no change until ${then}`;
  if (change !== undefined) {
    const txId = formatTxId(change.txId);
    title = `Transaction ${txId} ${change.value === undefined ? "removed this key" : "wrote this value"}`;
    if (change.value !== undefined) fields.splice(1, 0, bytesField("Value", change.value));
    fields.push(callerField(change.caller), field("Time", iso(change.time)), field("Transaction", txId));
    parts.push(holds("The signed ledger commits to this change, its caller and its time by the primary's clock."));
  } else if (older !== undefined) {
    title = `Transaction ${formatTxId(older)} is committed, but its content cannot be shown`;
    parts.push(limit("An earlier release wrote this entry, so no proof can show its key, value, caller or time."));
  }
  if (next !== undefined) fields.push(field("Next change", `${iso(next.time)}, in ${formatTxId(next.txId)}`));
  const last = change?.txId ?? older;
  // Nothing can come between a transaction and itself.
  const isAtChange = at !== undefined && "txId" in at && at.txId.seqno === change?.txId.seqno;
  if (!isAtChange) parts.push(vouching(facts, `the key had no ${last ? "later " : ""}change until ${then}`));
  if (facts.recoveries?.length) title += `, but a recovery may have lost ${last ? "a later change" : "one"}`;
  else if (facts.isUnsigned && !last && !isSound(facts))
    title = `Nothing shows that the key had no change until ${then}`;
  return ended(isAtChange ? { ...facts, basis: "ledger" } : facts, {
    title,
    isWhole: older === undefined,
    fields,
    parts,
  });
}

/** Says whether the period is complete, and who vouches for that. */
export function describeExport(facts: AuditFacts): Description {
  const { changes, isOver, hasOlder, prefix, events } = facts;
  const { erased = 0, missing = 0 } = events ?? {};
  const count = [
    events === undefined ? counted(changes, "change") : counted(events.count, "event"),
    ...(erased > 0 ? [`${erased.toLocaleString("en-US")} erased`] : []),
    ...(missing > 0 ? [`${missing.toLocaleString("en-US")} missing`] : []),
  ].join(", ");
  const source = events === undefined ? field("Map", facts.map) : field("Audit log", events.log);
  const fields = [field("From", iso(facts.since)), field("Before", iso(facts.until)), source];
  if (prefix.length > 0) fields.push(bytesField("Key prefix", prefix));
  const parts =
    events === undefined
      ? [
          holds("The signed ledger commits to each change, its caller and its time by the primary's clock."),
          vouching(facts, `no change${prefix.length > 0 ? " of a key with this prefix" : ""} is left out`),
        ]
      : [
          holds("The signed ledger commits to the text of each event, and to the time when it arrived there."),
          vouching(facts, "it has no other event of this log in the period"),
          limit("An event says what the database said, also about who made the change."),
        ];
  if (erased > 0) parts.push(holds("The ledger has a record of each erasure."));
  if (missing > 0) parts.push(limit("Some events were changed or removed, and the ledger has no record of that."));
  if (!isOver) parts.push(limit(`The period had not ended at ${iso(facts.issuedAt)}. More changes can follow.`));
  if (hasOlder) parts.push(limit("An earlier release may have written in this period. Its changes cannot be shown."));
  const isVouched = !hasOlder && isSound(facts);
  let state = isOver ? "is complete" : "is complete so far";
  if (!isVouched) state = "may not be complete";
  else if (facts.recoveries?.length) state = "may lack changes that a recovery has lost";
  else if (mayHideRecovery(facts)) state = "may lack changes, if a recovery has lost some";
  const title = `The period ${missing > 0 ? "is not complete" : state}: ${count}`;
  return ended(facts, { title, isWhole: isOver && !hasOlder && missing === 0, fields, parts });
}

function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;
}

/** Shows a date, or the number itself if it is too large for one. */
export function iso(timeMs: number): string {
  const time = new Date(timeMs);
  return Number.isNaN(time.getTime()) ? `${timeMs / 1_000} s after 1970` : time.toISOString();
}

/** Adds what proofs and exports share. */
function ended(facts: Shared, { title, isWhole, fields, parts }: Description): Description {
  const { recoveries = [], unconfirmed, standing, isUnsigned, issuedAt } = facts;
  const isSettled = isSound(facts) && (facts.recoveriesBasis === "ledger" || facts.recoveriesBasis === "service");
  return {
    title,
    isWhole: isWhole && isSound(facts) && recoveries.length === 0 && !mayHideRecovery(facts),
    fields: [...fields, field(isUnsigned ? "End of the ledger (not signed)" : "Proof issued", iso(issuedAt))],
    parts: [
      ...parts,
      ...recoveryParts(facts),
      ...(isUnsigned ? [UNSIGNED] : []),
      ...(unconfirmed === undefined || isSettled ? [] : [limit(`It was not confirmed: ${safeText(unconfirmed)}.`)]),
      standing === "former" ? FORMER_KEY : ONE_HISTORY,
    ],
  };
}

function isSound({ basis, standing }: Shared): boolean {
  return (basis === "ledger" || basis === "service") && standing !== "former";
}

/** Anyone can remove a recovery from a file that nobody has signed. */
function mayHideRecovery({ isUnsigned, recoveriesBasis = "none" }: Shared): boolean {
  return isUnsigned === true && recoveriesBasis === "none";
}

function recoveryParts(facts: Shared): Part[] {
  const { recoveries, recoveriesBasis: basis = "none", laterRecoveries = [] } = facts;
  if (recoveries === undefined)
    return [limit("This file has an earlier format. It does not say whether a recovery or a restore has lost writes.")];
  const named = recoveries.map((each) => {
    const what = `the service was recovered or restored in transaction ${formatTxId(each.txId)}`;
    const who = each.basis === "ledger" ? "The ledger shows" : "The file states, without a proof,";
    return limit(`${who} that ${what}. ${lostTime(each)} may be missing.`);
  });
  const later = laterRecoveries.map((each) => {
    const what = `After this file was made, the service was recovered or restored in transaction ${formatTxId(each.txId)}`;
    return limit(`${what}. ${lostTime(each)} may be missing from its ledger. Only the file says that it lacks none.`);
  });
  const claim = `no ${named.length > 0 ? "other " : ""}recovery or restore lies in this time`;
  const isDoubtful = basis === "former-key" || basis === "none";
  return [...named, ...later, ...(isDoubtful ? [vouching({ basis }, claim)] : [])];
}

function lostTime({ from, to }: Recovery): string {
  if (to === undefined) return "Writes before it, at an unknown time,";
  return from === undefined ? `Writes until ${iso(to)}` : `Writes from ${iso(from)} to ${iso(to)}`;
}

function vouching({ basis, confirmedBy }: Pick<Shared, "basis" | "confirmedBy">, claim: string): Part {
  switch (basis) {
    case "ledger":
      if (confirmedBy === "ledger") return holds(`The ledger that you have given confirms that ${claim}.`);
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

/** What is no plain text shows in the label, because any text could be the user's own. */
function bytesField(label: string, bytes: Uint8Array): Field {
  if (bytes.length > TEXT_BYTES_MAX)
    return field(`${label} (SHA-256 of its ${counted(bytes.length, "byte")})`, hex(sha256(bytes)));
  const shown = shownBytes(bytes);
  return typeof shown === "string" ? field(label, shown) : field(`${label} (hex)`, shown.hex);
}

function callerField(caller: string | undefined): Field {
  const migration = migrationOf(caller);
  if (migration !== undefined) return field("Changed by the migration", migration);
  return caller === undefined ? field("No caller", "the service recorded none") : field("Caller", caller);
}

function field(label: string, text: string): Field {
  const safe = safeText(text);
  if (safe !== text) return { label: `${label} (JSON string)`, text: safeText(JSON.stringify(text)) };
  return { label: text === "" ? `${label} (empty)` : label, text };
}

export function holds(text: string): Part {
  return { isLimit: false, text };
}

export function limit(text: string): Part {
  return { isLimit: true, text };
}
