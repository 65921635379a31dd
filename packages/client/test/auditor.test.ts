/** The auditor with nodes that cannot prove anything. The node's tests run it with real ones. */
import { expect, test } from "vitest";
import { Auditor } from "../src/auditor.js";
import { connect } from "../src/index.js";
import { Script, type Step } from "./scripted.js";

const notFound = { status: 404, json: { error: { code: "not-found", message: "No such path.", retryable: false } } };

test.each<[string, Step, string]>([
  ["a node of an earlier release", notFound, "not-found"],
  ["an answer without a receipt", { status: 200, json: {} }, "bad-answer"],
  ["an answer with something else", { status: 200, json: { receipt: "AAAA" } }, "bad-answer"],
])("%s is no contradiction, and nothing is kept", async (_, step, code) => {
  const { fetch, clock } = new Script(step);
  const auditor = new Auditor(connect({ urls: ["https://127.0.0.1:1"], fetch, clock }), { serviceCertificate: "" });
  await expect(auditor.check()).rejects.toMatchObject({ name: "ClientError", code });
  expect(auditor.save()).toBeUndefined();
});

test("an argument in the wrong place is refused, because its answer would be to another question", async () => {
  const { fetch, clock } = new Script();
  const client = connect({ urls: ["https://127.0.0.1:1"], serviceCertificate: "unused", fetch, clock });
  const malformed = { name: "ClientError", code: "malformed" };
  await expect(client.proof("k", new Date(0))).rejects.toMatchObject(malformed);
  await expect(client.proof({ endpoint: "/c/:user/history", params: { user: "ada" } })).rejects.toMatchObject(
    malformed,
  );
  expect(() => new Auditor(client, "saved root")).toThrow(expect.objectContaining(malformed));
});
