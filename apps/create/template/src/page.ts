/** The page. The compiler checks its calls, because it knows the type of the application. */
import { connect } from "sealane/client";
import type { Development } from "sealane/vite";
import type app from "./app.ts";

/** Only `npm run dev` serves this. A real page gets a token from your login instead. */
const development: Development = await (await fetch("/@sealane")).json();
const { users, serviceCertificate } = development;

const user = document.querySelector("select") ?? document.createElement("select");
user.append(...Object.entries(users).map(([id, { roles }]) => new Option(`${id} (${roles})`, id)));
const api = connect<typeof app>({
  urls: [location.origin],
  headers: () => ({ "x-api-key": users[user.value]?.apiKey ?? "" }),
});

async function showInvoices(): Promise<void> {
  const items = (await api.call("GET /invoices")).map(({ id, supplier, total, state }) => {
    const [item, text] = [document.createElement("li"), document.createElement("span")];
    text.append(`${id}: ${total} to ${supplier}, ${state}`);
    item.append(text);
    if (state === "submitted") item.append(button("Approve", () => approve(id)));
    item.append(button("Prove", () => prove(id)));
    return item;
  });
  document.querySelector("#invoices")?.replaceChildren(...items);
}

async function submit(fields: FormData): Promise<string> {
  const body = { supplier: `${fields.get("supplier")}`, total: Number(fields.get("total")) };
  const { txId } = await api.call("PUT /invoices/:id", { params: { id: `${fields.get("id")}` }, body });
  return `Transaction ${txId} has submitted the invoice.`;
}

async function approve(id: string): Promise<string> {
  const { txId } = await api.call("POST /invoices/:id/approval", { params: { id } });
  return `Transaction ${txId} has approved the invoice.`;
}

/** The browser checks the proof itself. */
async function prove(id: string): Promise<string> {
  const endpoint = `/invoices/${encodeURIComponent(id)}/history`;
  const { verdict } = await api.proof({ endpoint }, { serviceCertificate });
  return [verdict.title, ...verdict.fields.map(({ label, text }) => `${label}: ${text}`)].join("\n");
}

function button(label: string, action: () => Promise<string>): HTMLButtonElement {
  const element = document.createElement("button");
  element.append(label);
  element.onclick = () => report(action());
  return element;
}

async function report(outcome: Promise<string>): Promise<void> {
  document.querySelector("#note")?.replaceChildren(await outcome.catch((error: Error) => error.message));
  await showInvoices();
}

document.querySelector("form")?.addEventListener("submit", function (event) {
  event.preventDefault();
  void report(submit(new FormData(this)));
});
Object.assign(document.querySelector("#console") ?? {}, { href: development.console, hidden: !development.console });
await showInvoices();
