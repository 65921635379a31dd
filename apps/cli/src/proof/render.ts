/** Formats what a proof shows: as lines for people, or as one JSON object. */

import type { AuditFacts, AuditRow, Description } from "@sealane/verify/parts";
import { type Anchor, iso, type ProofFacts, shownBytes } from "@sealane/verify/parts";
import { formatTxId, hex, safeText } from "@sealane/wire";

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
  return { txId: formatTxId(txId), time: iso(time), caller: caller ?? null, key: shownBytes(key), ...what };
}

/** Keys and callers are in quotes, so that none can look like another column. */
export function changeLine({ txId, time, caller, key, value, absent }: AuditRow): string {
  const by = caller === undefined ? [] : [`by ${JSON.stringify(caller)}`];
  const what = value === undefined ? (absent ?? "removed") : `= ${bytesText(value, (text) => text)}`;
  return safeText([formatTxId(txId), iso(time), ...by, `${bytesText(key, JSON.stringify)} ${what}`].join("  "));
}

function anchorJson({ standing, serviceId, root, rootTxId, issuedAt, last }: Anchor): object {
  const ids = { rootTxId: formatTxId(rootTxId), last: formatTxId(last) };
  return { standing, serviceId, root: hex(root), ...ids, issuedAt: iso(issuedAt) };
}

function bytesText(bytes: Uint8Array, quote: (text: string) => string): string {
  const shown = shownBytes(bytes);
  return typeof shown === "string" ? quote(shown) : `0x${shown.hex}`;
}
