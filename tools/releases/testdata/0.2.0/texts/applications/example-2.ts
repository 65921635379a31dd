import { ClientError, connect } from "@sealane/client";
import type { bank } from "./bank.js";

// This replaces a service. Leave the option `fetch` out to connect to a real one.
const fetch = async () => Response.json({ txId: "2.9", status: "committed", balance: 70 });

const headers = () => ({ "x-api-key": "0123" });
const api = connect<typeof bank>({ urls: ["https://127.0.0.1:8001"], headers, fetch });
const transfer = { from: "ada", to: "grace", amount: 30 };
const { balance, txId } = await api.call("POST /transfers", { body: transfer });
if (balance !== 70 || txId !== "2.9") throw new Error("the answer of the handler, and the transaction");

// @ts-expect-error The amount is missing.
const failed = await api.call("POST /transfers", { body: { from: "ada", to: "grace" } }).catch((error) => error);
if (failed instanceof ClientError) throw new Error("this replacement of a service accepts everything");
