/**
 * Takes all data out of the events of a node under SEV-SNP. Logs, spans and metrics are made of
 * events, and the host reads all three. Each field of each event has a rule here. So a new event or
 * field does not compile until somebody has decided whether the host may see it.
 */
import type { NodeEvent } from "../../base/events.js";
import { thrownBy } from "../../base/thrown.js";
import { outlineOf } from "./outline.js";

/**
 * - `keep`: the image, the host or the public part of the protocol has chosen the value.
 * - `outline`: a message, which gives way to the outline of its error.
 * - `trace`: a header of a client, which stays only if it holds nothing but the ids of a trace.
 */
type Rule = "keep" | "drop" | "outline" | "trace";

type Rules = {
  readonly [Event in NodeEvent as Event["type"]]: Readonly<Record<Exclude<keyof Event, "type" | "atMs">, Rule>>;
};

const keep = "keep";
const RULES: Rules = {
  "application-failed": { what: keep, why: "outline" },
  migration: { name: keep, failure: "outline", skippedEvents: keep },
  problem: { what: keep, why: "outline" },
  issuer: { issuer: keep, state: keep, problem: "outline" },
  "snapshot-failed": { seqno: keep, problem: keep, message: "outline" },
  rebuilding: { why: "outline", map: keep, percent: keep, stage: keep },
  repaired: { what: keep, from: keep },
  "skipped-ahead": { from: keep, to: keep },
  "snapshot-skipped": { name: keep, why: "outline" },
  asked: { id: keep, route: keep, path: "drop", traceparent: "trace", tracestate: "drop" },
  answered: { id: keep, status: keep },
  exchange: { peer: keep, step: keep, direction: keep, version: keep },
  header: {
    peer: keep,
    direction: keep,
    kind: keep,
    view: keep,
    seqno: keep,
    prevSeqno: keep,
    commitSeqno: keep,
    bytes: keep,
    entries: keep,
  },
  forwarded: { peer: keep, direction: keep, what: keep, count: keep, bytes: keep },
  channel: { peer: keep, state: keep, open: keep },
  rejected: { peer: keep, code: keep },
  role: { role: keep, view: keep },
  formats: { formats: keep },
  "web-certificate": { problem: keep },
  transfer: { to: keep, outcome: keep },
  replaced: { node: keep, by: keep, silentMs: keep, heldOnly: keep },
  "removal-unconfirmed": { by: keep },
  joiner: { id: keep, apiAddress: keep },
  appended: { seqno: keep },
  clock: { aheadMs: keep, isTie: keep },
  shed: { count: keep },
  disk: { state: keep, freeBytes: keep, lacksDescriptors: keep },
  synced: { durationMs: keep },
  commit: { txId: keep },
};

/** The header `traceparent` of W3C Trace Context, version 00. */
const TRACEPARENT = /^00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$/;

/** Returns a new event. A field without a rule is left out. */
export function quietEvent(event: NodeEvent): NodeEvent {
  const quiet = { type: event.type, atMs: event.atMs };
  for (const [field, rule] of Object.entries<Rule>(RULES[event.type])) {
    const value: unknown = Reflect.get(event, field);
    if (value === undefined || rule === "drop" || (rule === "trace" && !TRACEPARENT.test(String(value)))) continue;
    Reflect.set(quiet, field, rule === "outline" ? outlineOf(thrownBy(event)) : value);
  }
  return quiet as NodeEvent; // The rules drop only optional fields, and put text in the place of text.
}
