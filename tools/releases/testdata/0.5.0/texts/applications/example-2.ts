import { readFileSync } from "node:fs";
import { type ClientError, connect, Proofs } from "sealane/client";
import type bank from "./bank.js";

const serviceCertificate = readFileSync("node0/service.pem", "utf8");
const api = connect<typeof bank>({
  urls: ["https://localhost:8001"],
  serviceCertificate,
  headers: () => ({ "x-api-key": process.env.BANK_API_KEY ?? "" }),
});
for (const id of ["ada", "grace"]) {
  await api.call("PUT /accounts/:id", { params: { id }, body: { owner: id, balance: 100 } });
}
const body = { from: "ada", to: "grace", amount: 70 };
await api.call("POST /transfers", { body }); // => { balance: 30, status: "committed", txId: "…" }
await api.call("POST /transfers", { body }).catch((error: ClientError) => error.code); // => "conflict"

const { transactions } = await api.call("GET /changes");
transactions.map(({ writes }) => writes.length); // => [1, 1, 2]
const past = new Proofs(api);
const at = transactions[1]?.txId ?? new Date(); // a transaction or a time
await past.at({ endpoint: "/accounts/ada/history" }, at); // => { txId: "…", time: "…", value: { owner: "ada", balance: 100 }, caller: "ada" }
const { verdict } = await api.proof({ endpoint: "/accounts/ada/history" }, { at });
verdict.result; // => "proven"
