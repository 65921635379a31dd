/** Real exports and proofs of a small ledger, without a node. */

import { servicePem } from "../../ledger/test/fixture.js";
import { StampedLedger } from "../../ledger/test/stamped.js";
import { auditFileEnd, auditFilePage, auditFileStart } from "../src/audit.js";

export const MARCH = Date.parse("2026-03-01T00:00:00Z");
export const APRIL = Date.parse("2026-04-01T00:00:00Z");

/** Each is a key and its value. */
export const HOSTILE = [
  '</script></plaintext><img src=x onerror="alert(1)"><!--',
  "pay \u202egnp.exe\u202c \u200bnow",
  "\u0000\u0001\u001b[31m",
  "a\nend\n<div hidden><plaintext>",
  "\\u003c \\\\< &amp; é 😀 \u2028",
  "removed",
  "",
];

/** In March, three people write invoices. There is a change before the month, and one after it. */
export function invoices(more: (ledger: StampedLedger) => unknown = () => undefined): StampedLedger {
  const ledger = new StampedLedger();
  ledger.now = MARCH - 1;
  ledger.write({ records: { february: "1" } }, "ada");
  ledger.tick().write({ records: { "invoice-1": '{"eur":100}', "invoice-2": '{"eur":250}' } }, "ada");
  ledger.tick(3_600_000).write({ records: { "invoice-1": '{"eur":120}' } }, "bob");
  ledger.tick(3_600_000).write({ records: { "invoice-2": null } });
  more(ledger.sign().tick());
  ledger.now = APRIL;
  return ledger.write({ records: { april: "1" } }, "eve").tick();
}

export function writeHostile(ledger: StampedLedger): void {
  for (const text of HOSTILE) ledger.write({ records: { [text]: text } }, text || undefined);
}

export function fileOf(pages: readonly string[], certificate = servicePem): string {
  return auditFileStart(certificate) + pages.map(auditFilePage).join("") + auditFileEnd();
}
