import { createClient, ClientError } from "@sealane/client";

// Stands for a service. In Node pass undici's fetch with an Agent whose `ca` is the service certificate.
const fetch = async (url: string, init: { method: string }) => ({
  status: init.method === "PUT" && url.endsWith("/records/ship-1") ? 200 : 404,
  text: async () => JSON.stringify({ txId: "2.7", status: "committed", created: true }),
});

const client = createClient({ urls: ["https://127.0.0.1:8001", "https://127.0.0.1:8002"], fetch });
const { txId } = await client.put("ship-1", { name: "Vega" });
if (txId !== "2.7") throw new Error("the transaction that holds the record");
const failed = await client.get("ship-2").catch((error: unknown) => error);
if (!(failed instanceof ClientError)) throw new Error("every failure is a ClientError with a code");
