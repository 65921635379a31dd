/** Programs for release 0.1.0 still work. */
import { expect, test } from "vitest";
import { createClient } from "../src/index.js";

const urls = ["https://127.0.0.1:8001"];

test("createClient takes a fetch whose answers have only a text", async () => {
  const asked: string[] = [];
  const fetch = async (url: string) => {
    asked.push(url);
    return { status: 200, text: async () => JSON.stringify({ txId: "2.7", status: "committed", created: true }) };
  };
  const client = createClient({ urls: [...urls, "https://127.0.0.1:8002"], fetch });
  expect(await client.put("ship", "Vega")).toEqual({ txId: "2.7", status: "committed", created: true });
  expect(asked).toEqual(["https://127.0.0.1:8001/tx/1.1", "https://127.0.0.1:8001/records/ship"]); // it does not ask for more nodes
});

test("an error for which isFatal is true ends the call, and others are retried", async () => {
  const errors = [new Error("reset"), new Error("wrong certificate")];
  const isFatal = (error: unknown) => String(error).includes("certificate");
  const client = createClient({ urls, fetch: () => Promise.reject(errors.shift()), isFatal, timeoutMs: 5_000 });
  await expect(client.get("ship")).rejects.toMatchObject({ code: "untrusted", retryable: false });
  expect(errors).toEqual([]);
});
