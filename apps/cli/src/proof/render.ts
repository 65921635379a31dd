/** Formats what a proof shows: as lines for people, or as one JSON object. */

import type { AuditFacts, AuditRow, Description } from "@sealane/verify/parts";
import { iso, type ProofFacts, type Recovery, shownBytes } from "@sealane/verify/parts";
import { formatTxId, hex, safeText } from "@sealane/wire";
import { callerText, migrationOf } from "@sealane/wire/api";

export function descriptionLines({ title, fields, parts }: Omit<Description, "isWhole">): string[] {
  return [title, ...fields.map(({ label, text }) => `${label}: ${text}`), ...parts.map(({ text }) => text)];
}

export function proofJson(facts: ProofFacts): object {
  const { map, key, at, change, older, next, basis } = facts;
  return {
    type: "proof",
    map,
    key: shownBytes(key),
    at: at === undefined ? null : "txId" in at ? formatTxId(at.txId) : iso(at.time),
    change: change === undefined ? null : changeJson(change),
    older: older === undefined ? null : formatTxId(older),
    next: next === undefined ? null : { txId: formatTxId(next.txId), time: iso(next.time) },
    basis,
    ...anchorJson(facts),
  };
}

export function exportJson(facts: AuditFacts): object {
  const { map, prefix, since, until, changes, basis, isOver, hasOlder, events } = facts;
  const period = { since: iso(since), until: iso(until) };
  return {
    type: "export",
    map,
    prefix: shownBytes(prefix),
    ...period,
    changes,
    events,
    basis,
    isOver,
    hasOlder,
    ...anchorJson(facts),
  };
}

/** A key or a value is the text that the ledger has, or `{ hex }` if it is no text. */
export function changeJson({ txId, time, caller, key, value, absent }: AuditRow): object {
  const what = value === undefined ? { [absent ?? "removed"]: true } : { value: shownBytes(value) };
  return {
    txId: formatTxId(txId),
    time: iso(time),
    caller: caller ?? null,
    migration: migrationOf(caller),
    key: shownBytes(key),
    ...what,
  };
}

/** Keys and callers are in quotes, so that none can look like another column. */
export function changeLine({ txId, time, caller, key, value, absent }: AuditRow): string {
  const by =
    caller === undefined
      ? []
      : [`by ${migrationOf(caller) === undefined ? JSON.stringify(caller) : callerText(caller)}`];
  const what = value === undefined ? (absent ?? "removed") : `= ${bytesText(value, (text) => text)}`;
  return safeText([formatTxId(txId), iso(time), ...by, `${bytesText(key, JSON.stringify)} ${what}`].join("  "));
}

/** Continues a sentence that begins with "…, but". */
export function whyNotComplete({ recoveries = [] }: AuditFacts, otherwise: string): string {
  if (recoveries.length === 0) return otherwise;
  return "a recovery or a restore may have lost changes of this period. Look for them in other records";
}

function anchorJson(facts: ProofFacts | AuditFacts): object {
  const { standing, serviceId, root, rootTxId, issuedAt, last, isUnsigned, confirmedBy, unconfirmed } = facts;
  const ids = { rootTxId: formatTxId(rootTxId), last: formatTxId(last) };
  const recoveries = {
    recoveries: facts.recoveries?.map(recoveryJson) ?? null,
    recoveriesBasis: facts.recoveriesBasis ?? null,
    laterRecoveries: facts.laterRecoveries?.map(recoveryJson),
  };
  const doubts = { isUnsigned, confirmedBy, unconfirmed };
  return { ...recoveries, standing, serviceId, root: hex(root), ...ids, issuedAt: iso(issuedAt), ...doubts };
}

function recoveryJson({ txId, from, to, basis }: Recovery): object {
  return {
    txId: formatTxId(txId),
    from: from === undefined ? null : iso(from),
    to: to === undefined ? null : iso(to),
    basis,
  };
}

function bytesText(bytes: Uint8Array, quote: (text: string) => string): string {
  const shown = shownBytes(bytes);
  return typeof shown === "string" ? quote(shown) : `0x${shown.hex}`;
}
