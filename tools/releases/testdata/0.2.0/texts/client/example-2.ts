import { connect } from "@sealane/client";

// This replaces a service with the endpoint "POST /transfers".
const fetch = async () => Response.json({ txId: "2.9", status: "committed", balance: 70 });

const client = connect({ urls: ["https://127.0.0.1:8001"], fetch });
const transfer = { from: "ada", to: "grace", amount: 30 };
const answer = await client.call("POST /transfers", { body: transfer });
if (JSON.stringify(answer) !== '{"txId":"2.9","status":"committed","balance":70}') throw new Error("the JSON answer");
