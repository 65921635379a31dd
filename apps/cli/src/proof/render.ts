/** Formats what a proof shows: as lines for people, or as one JSON object. */

import type { Valid, VerifyOptions } from "@sealane/verify";
import { describeFinding, type KeyPart, keyDifference, namedBytes, readingOf } from "@sealane/verify/internal";
import type { AuditFacts, AuditRow, Description, StateFacts } from "@sealane/verify/parts";
import { cellText, decoded, iso, type ProofFacts, type Recovery, shownBytes, visibleText } from "@sealane/verify/parts";
import { type CodecForm, equalBytes, formatTxId, hex } from "@sealane/wire";
import { callerText, migrationOf } from "@sealane/wire/api";
import { withLongEscapes } from "@sealane/wire/internal";

export function descriptionLines({ title, fields, parts }: Omit<Description, "isWhole">): string[] {
  return [title, ...fields.map(({ label, text }) => `${label}: ${text}`), ...parts.map(({ text }) => text)];
}

/** What the maker of a file has typed, and would give `sealane verify` too. */
export type MakersFlags = Pick<VerifyOptions, "acceptedRecoveries" | "asked">;

/** @param verdict - It was made without the maker's flags, and perhaps without a clock. */
export function descriptionOf(verdict: Valid, flags: MakersFlags = {}): Description {
  const { witnessed, dated, parts } = verdict;
  const own = describeFinding(verdict, { witnessed, dated, ...flags, now: Date.now(), limits: [] });
  const limits = own.isWhole || verdict.result !== "proven" ? [] : own.parts.filter(({ isLimit }) => isLimit);
  return { ...own, parts: [...limits.filter(({ text }) => !parts.some((part) => part.text === text)), ...parts] };
}

/** A maker who has typed the bytes of the file needs no codec. @returns undefined for any other. */
export function askedAsBytes(part: KeyPart, typed: string | undefined, bytes: Uint8Array): MakersFlags["asked"] {
  const named = namedBytes(typed ?? "");
  return named && equalBytes(named, bytes) ? { [part]: bytes } : undefined;
}

/**
 * @param typed - The key or the prefix on the command line.
 * @returns why `sealane verify` would refuse the file for it, or undefined.
 */
export function otherKeyOf(facts: ProofFacts | AuditFacts | StateFacts, typed: string | undefined): string | undefined {
  const reading = readingOf(facts);
  // The verdict itself names a doubt.
  const difference = typed && reading.doubt === undefined ? keyDifference(reading, typed) : undefined;
  return difference && `\`sealane verify\` will refuse it for that ${reading.part}: ${difference}`;
}

export function factsJson({ kind, facts }: Valid): object {
  switch (kind) {
    case "proof":
      return proofJson(facts);
    case "audit-file":
      return exportJson(facts);
    case "state-file":
      return stateJson(facts);
    case "receipt": {
      const { transactionId, leaf, root, standing } = facts;
      const txId = transactionId === undefined ? null : formatTxId(transactionId);
      return { txId, leaf: leaf && hex(leaf), root: hex(root), standing };
    }
    case "consistency-receipt":
      return { txId: formatTxId(facts.txId), root: hex(facts.root), issuedAt: iso(facts.issuedAt * 1_000) };
    case "witness-proof":
      return { txId: formatTxId(facts.transactionId), leaf: hex(facts.receipt.leaf) };
    case "checkpoint":
      return {};
  }
}

function proofJson(facts: ProofFacts): object {
  const { map, key, at, change, older, next, basis } = facts;
  return {
    type: "proof",
    map,
    key: shownBytes(key),
    at: at === undefined ? null : "txId" in at ? formatTxId(at.txId) : iso(at.time),
    change:
      change === undefined ? null : changeJson({ ...change, ...(facts.user !== undefined && { user: facts.user }) }),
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
    details: facts.details,
    basis,
    isOver,
    hasOlder,
    ...notesJson(facts),
    ...anchorJson(facts),
  };
}

export function stateJson(facts: StateFacts): object {
  const { map, prefix, at, keys, older, mayOmitRecoveries } = facts;
  return {
    type: "state",
    map,
    prefix: shownBytes(prefix),
    at: iso(at),
    keys,
    older,
    mayOmitRecoveries,
    ...notesJson(facts),
    ...anchorJson(facts),
  };
}

function notesJson({ began, hasNoKeys, numbering }: AuditFacts | StateFacts): object {
  return { began: began === undefined ? undefined : iso(began), hasNoKeys, numbering };
}

/** A key or a value is the text that the ledger has, or `{ hex }` if it is no text. */
export function changeJson(row: AuditRow): object {
  const { txId, time, caller, key, value, absent, user, head, removal, copies, codecs } = row;
  const what = value === undefined ? { [absent ?? "removed"]: true } : { value: shownBytes(value) };
  return {
    txId: formatTxId(txId),
    time: iso(time),
    caller: caller ?? null,
    migration: migrationOf(caller),
    user: user && { ...user, txId: formatTxId(user.txId) },
    key: shownBytes(key),
    event: row.event,
    details: row.details && detailsJson(row.details),
    ...what,
    decoded: codecs && { key: decoded(key, codecs.key), value: value && decoded(value, codecs.value) },
    ...{ head, removal: removal && { ...removal, time: iso(removal.time) }, copies },
  };
}

/** Keys and callers are in quotes, so that none can look like another column. */
export function changeLine(row: AuditRow): string {
  const { txId, time, caller, key, value, absent, user, head, removal, copies, codecs } = row;
  const by =
    caller === undefined
      ? []
      : [`by ${migrationOf(caller) === undefined ? JSON.stringify(caller) : callerText(caller)}`];
  const what =
    value === undefined
      ? (absent ?? "removed")
      : `= ${bytesText(value, codecs?.value, codecs?.value === "text" ? cellText : (text) => text)}`;
  const as = user === undefined || caller === undefined ? [] : [userText(user)];
  const more = [
    removal && `by ${JSON.stringify(removal.who)} at ${iso(removal.time)}`,
    head,
    copies && `${copies} times`,
    row.event && (row.event === "changed" ? "(changes an event)" : "(event)"),
    row.details && detailsText(row.details),
  ];
  // Further quotes would make the JSON key 7 look like the key "7".
  const name = bytesText(key, codecs?.key, (text) =>
    codecs?.key === "json" ? text : withLongEscapes(JSON.stringify(text)),
  );
  const content = [name, what, ...more.filter(Boolean)].join(" ");
  return visibleText([formatTxId(txId), iso(time), ...by, ...as, content].join("  "));
}

function detailsJson(details: NonNullable<AuditRow["details"]>): object {
  if (!("notice" in details)) return details;
  const { key, txId, time, caller = null, before } = details.notice;
  return { state: details.state, notice: { key, txId: formatTxId(txId), time: iso(time), caller, before } };
}

/** The state comes first, so that no text of a user can pass for another one. */
function detailsText(details: NonNullable<AuditRow["details"]>): string {
  if (details.state === "shown") return `details shown: ${details.text}`;
  if (details.state === "missing") return "details missing";
  const { key, time, caller, before } = details.notice;
  const by = caller === undefined ? "" : ` by ${JSON.stringify(caller)}`;
  return `details ${details.state}${by} at ${iso(time)} in ${JSON.stringify(key)}${before === undefined ? "" : `, for all before ${before}`}`;
}

function userText(user: NonNullable<AuditRow["user"]> | null): string {
  if (user === null) return "(no record as a user)";
  const credentials = user.credentials.map(({ type, digest }) => `${type} ${digest}`);
  return `(roles ${JSON.stringify(user.roles)}, credentials ${JSON.stringify(credentials)})`;
}

function anchorJson(facts: ProofFacts | AuditFacts | StateFacts): object {
  const { standing, serviceId, root, rootTxId, issuedAt, last, isUnsigned, confirmedBy, unconfirmed } = facts;
  const ids = { rootTxId: formatTxId(rootTxId), last: formatTxId(last) };
  const recoveries = {
    recoveries: facts.recoveries?.map(recoveryJson) ?? null,
    recoveriesBasis: facts.recoveriesBasis ?? null,
    laterRecoveries: facts.laterRecoveries?.map(recoveryJson),
  };
  const statement = facts.statement && { txId: formatTxId(facts.statement.txId), time: iso(facts.statement.time) };
  const doubts = { isUnsigned, confirmedBy, unconfirmed, keyCodecs: facts.keyCodecs };
  return { ...recoveries, standing, serviceId, root: hex(root), ...ids, issuedAt: iso(issuedAt), statement, ...doubts };
}

function recoveryJson({ txId, from, to, basis }: Recovery): object {
  return {
    txId: formatTxId(txId),
    from: from === undefined ? null : iso(from),
    to: to === undefined ? null : iso(to),
    basis,
  };
}

function bytesText(bytes: Uint8Array, form: CodecForm | undefined, quote: (text: string) => string): string {
  const { type, text } = decoded(bytes, form);
  if (type === "hex") return `0x${text}`;
  return type === "text" ? quote(text) : text;
}
