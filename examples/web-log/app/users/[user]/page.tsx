import { redirect } from "next/navigation";
import type { ReactNode } from "react";
import { eventsOf, noteErasure } from "../../log";
import { digestsOf, remove } from "../../people";

export const dynamic = "force-dynamic";

/** Let only your data-protection officer do this, and take their id from your session. */
async function forget(form: FormData): Promise<void> {
  "use server";
  const user = String(form.get("user"));
  const digests = digestsOf(user);
  await noteErasure(digests, "privacy-office"); // This comes first, so that a crash leaves no gap.
  remove(digests);
  redirect(`/users/${encodeURIComponent(user)}`);
}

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
      <form action={forget}>
        <button type="submit" name="user" value={user}>
          Forget this user
        </button>
      </form>
    </>
  );
}
