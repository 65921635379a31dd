import { connect, ClientError } from "@sealane/client";

// This replaces a service. Leave the option `fetch` out to connect to a real one.
const fetch = async (url: string, init: { method: string }) =>
  init.method === "PUT" && url.endsWith("/records/ship-1")
    ? Response.json({ txId: "2.7", status: "committed", created: true })
    : new Response(null, { status: 404 });

const client = connect({
  urls: ["https://127.0.0.1:8001", "https://127.0.0.1:8002"],
  // The file service.pem that the first node wrote. The client trusts only servers of this service.
  serviceCertificate: "-----BEGIN CERTIFICATE-----…",
  fetch,
});
const { txId } = await client.put("ship-1", { name: "Vega" });
if (txId !== "2.7") throw new Error("put returns the id of the transaction");
const failed = await client.get("ship-2").catch((error: unknown) => error);
if (!(failed instanceof ClientError)) throw new Error("every failure is a ClientError");
