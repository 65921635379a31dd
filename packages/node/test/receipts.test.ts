import { createHash, X509Certificate } from "node:crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { fieldsOf, fromUtf8, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { defineApp, detailed, everyone, type RunningNode, write } from "../src/index.js";
import { call, callBytes, found, pair, put, sharedByTests } from "./support.js";

async function facts(node: RunningNode, path: string, claims?: Uint8Array) {
  const { status, type, body } = await callBytes(node, path);
  expect({ status, body: status === 200 ? "" : fromUtf8(body) }).toEqual({ status: 200, body: "" });
  const serviceCertificate = node.serviceCertificate ?? "";
  const verified = await verifyReceipt(body, {
    crypto: suiteCrypto(suite),
    serviceCertificate,
    ...(claims && { claims }),
  });
  return { type, ...verified };
}

const nodes = sharedByTests(pair);

describe("GET /tx/:txId/receipt", () => {
  it("proves a committed write to anyone who has the service certificate, in both forms, at every node", async () => {
    const { primary, backup } = nodes();
    const txId = await put(primary, "ship", "Vega");
    const [view, seqno] = txId.split(".").map(Number);
    for (const { node } of [primary, backup]) {
      const json = await facts(node, `/tx/${txId}/receipt`);
      expect(json).toMatchObject({ form: "json", type: "application/json", transactionId: { view, seqno } });
      const cose = await facts(node, `/tx/${txId}/receipt?form=cose`);
      expect(cose).toMatchObject({ form: "cose", type: "application/cose", transactionId: { view, seqno } });
      const spki = new X509Certificate(node.serviceCertificate ?? "").publicKey.export({ format: "der", type: "spki" });
      expect(json.serviceId).toBe(createHash("sha256").update(spki).digest("hex"));
    }
  });

  it("waits for the commit of a write that was answered early", async () => {
    const { primary, backup } = nodes();
    const { body } = await call(primary.node, "PUT", "/records/a?commit=async", { value: 1 });
    const path = `/tx/${fieldsOf(body).txId}/receipt`;
    expect(await facts(primary.node, path)).toHaveProperty("transactionId");
    expect(await facts(backup.node, path)).toHaveProperty("transactionId");
  });

  it("carries the claims of the application", async () => {
    const notes = map("notes", { key: utf8Text, value: utf8Text });
    const claim = (text: string): Uint8Array => utf8(`noted: ${text}`);
    const app = defineApp({
      name: "notes",
      endpoints: {
        "POST /notes": write({
          allow: everyone,
          body: z.strictObject({ text: z.string() }),
          handler(tx, { body }) {
            tx.map(notes).put("last", body.text);
            return detailed({}, { claimsDigest: suite.sha256(claim(body.text)) });
          },
        }),
        "POST /wrong": write({
          allow: everyone,
          handler(tx) {
            tx.map(notes).put("last", "");
            return detailed({}, { claimsDigest: new Uint8Array(31) });
          },
        }),
      },
    });
    const { node } = await found({ app });
    const { body } = await call(node, "POST", "/notes", { text: "low tide" });
    const path = `/tx/${(body as { txId: string }).txId}/receipt`;
    expect((await facts(node, path, claim("low tide"))).claimsDigest).toEqual(suite.sha256(claim("low tide")));
    await expect(facts(node, path, claim("high tide"))).rejects.toMatchObject({ code: "claims-mismatch" });
    expect(await call(node, "POST", "/wrong")).toMatchObject({ status: 500, body: { error: { code: "internal" } } });
    expect(await call(node, "POST", "/notes", { text: "again" })).toMatchObject({ status: 200 });
  });

  it.each([
    ["/tx/1.1/receipt", 404, "not-found"],
    ["/tx/x/receipt", 400, "malformed"],
    ["/tx/2.1/receipt?form=xml", 400, "malformed"],
    ["/tx/2.2/receipt?form=cose", 404, "not-found"],
  ])("refuses %s", async (path, status, code) => {
    const error = { code, retryable: false };
    expect(await call(nodes().primary.node, "GET", path)).toMatchObject({ status, body: { error } });
  });

  it("waits only for a time until a transaction commits", async () => {
    const { node } = await found({ commitTimeoutMs: 200 });
    const timeout = { status: 503, body: { error: { code: "timeout", retryable: true } } };
    expect(await call(node, "GET", "/tx/2.9999/receipt")).toMatchObject(timeout);
  });
});
