/** Events as a web application logs them, with six to twelve fields. */
import { createHash } from "node:crypto";

export const PEOPLE = ["ada@example.org", "jean-luc.martin@example.org", "grace.hopper@finance.example.org"];

export function eventOf(number: number): object {
  const digest = createHash("md5").update(`${number}`).digest("hex");
  const requestId = digest.replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  const invoice = `INV-2026-${1_000 + number}`;
  const total = 112_504.5 + 1_017.25 * number;
  const due = `2026-04-${10 + (number % 20)}`;
  if (number % 3 === 1) return { action: "invoice.approved", invoice, total, currency: "EUR", due, requestId };
  if (number % 3 === 2) {
    const note = `Refund of ${-total} ${"as agreed ".repeat(number % 7)}on ${due} by e-mail, see ${requestId} and ${invoice} of 2026-02-27T09:30:00+01:00`;
    return {
      action: "payment.refunded",
      invoice,
      amount: -total,
      currency: "EUR",
      iban: "DE89370400440532013000",
      note,
    };
  }
  return {
    action: "invoice.created",
    invoice,
    total,
    currency: "EUR",
    vatRate: 0.19,
    due,
    customer: { name: "Vega Shipping GmbH", email: "accounts-payable@vega.example", address: { city: "Hamburg" } },
    lines: [
      { item: "Freight", price: total - 480 },
      { item: "Customs", price: 480 },
    ],
    tags: ["export", "net-30"],
    paid: false,
    ip: `203.0.113.${number % 250}`,
    requestId,
  };
}
