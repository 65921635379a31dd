import type { ReactNode } from "react";
import { eventsOf } from "../../log";

export const dynamic = "force-dynamic";

export default async function Events({ params }: { params: Promise<{ user: string }> }): Promise<ReactNode> {
  const user = decodeURIComponent((await params).user);
  const items: ReactNode[] = [];
  for await (const { key, time, value } of eventsOf(user)) {
    const { total, currency } = value.amount;
    items.push(
      <li key={key}>
        <time dateTime={time}>{new Date(time).toUTCString()}</time>
        <span>
          {value.action === "invoice.approved" ? "Approved" : "Rejected"} {value.invoice} of {value.supplier}
        </span>
        <b>{total.toLocaleString("en", { style: "currency", currency })}</b>
      </li>,
    );
  }
  return (
    <>
      <h1>The newest events of {user}</h1>
      {items.length === 0 ? <p>There are none yet.</p> : <ul>{items}</ul>}
    </>
  );
}
