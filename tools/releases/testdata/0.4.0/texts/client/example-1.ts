import { readFileSync } from "node:fs";
import { type ClientError, connect, Decimal } from "@sealane/client";

const client = connect({
  urls: ["https://localhost:8001", "https://localhost:8002"],
  serviceCertificate: readFileSync("node0/service.pem", "utf8"),
});

await client.put("vega", "in port"); // => { txId: "…", status: "committed", created: true }
await client.get("vega"); // => { key: "vega", value: "in port", txId: "…" }
await client.get("lyra").catch((error: ClientError) => error.code); // => "not-found"

// One transaction for many records is much faster than many calls of `put`.
await client.putMany(Object.entries({ lyra: "at sea", vega: "sold" }), { if: "absent" });
// => [{ result: "written", txId: "…" }, { result: "conflict" }]

// Keep the fields `receipt` and `proof`. Anyone can verify them later without the service.
const { txId } = await client.put("vega", "at sea");
await client.receipt(txId);
(await client.proof("vega", { at: txId })).verdict.result; // => "proven"

const values: unknown[] = [];
for await (const change of client.history("vega")) if ("value" in change) values.push(change.value);
values; // => ["in port", "at sea"]

await client.put("price", new Decimal("99999999999999.99"));
(await client.get("price")).value; // => new Decimal("99999999999999.99")
