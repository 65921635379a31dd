import { headers } from "next/headers";
import { redirect } from "next/navigation";
import type { ReactNode } from "react";
import { USERS } from "./event";
import { log } from "./log";

async function decide(form: FormData): Promise<void> {
  "use server";
  // Take the user from your session. A form lets anybody choose a name.
  const user = String(form.get("user"));
  const address = (await headers()).get("x-forwarded-for") ?? "unknown";
  await log(user, address, {
    action: form.has("approve") ? "invoice.approved" : "invoice.rejected",
    invoice: String(form.get("invoice")),
    supplier: String(form.get("supplier")),
    amount: { total: Number(form.get("total")), currency: "EUR" },
  });
  redirect(`/users/${encodeURIComponent(user)}`);
}

export default function Decide(): ReactNode {
  return (
    <form action={decide}>
      <h1>Decide on an invoice</h1>
      <label>
        User
        <select name="user">
          {USERS.map((user) => (
            <option key={user}>{user}</option>
          ))}
        </select>
      </label>
      <label>
        Invoice
        <input name="invoice" required maxLength={40} />
      </label>
      <label>
        Supplier
        <input name="supplier" required maxLength={100} />
      </label>
      <label>
        Total in EUR
        <input name="total" type="number" required min="0.01" step="0.01" />
      </label>
      <p>
        <button type="submit" name="approve" value="yes">
          Approve
        </button>
        <button type="submit">Reject</button>
      </p>
    </form>
  );
}
