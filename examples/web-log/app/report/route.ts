import { reportOf } from "../log";

export const dynamic = "force-dynamic";

/** The report has the events of all users, so let only your auditors get it. */
export async function GET(): Promise<Response> {
  const now = new Date();
  const from = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - 1));
  const to = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth()));
  const month = from.toLocaleString("en", { month: "long", year: "numeric", timeZone: "UTC" });
  const headers = { "content-type": "text/html", "content-disposition": 'attachment; filename="report.html"' };
  return new Response(await reportOf(from, to, `Invoices of ${month}`), { headers });
}
