/** Programs for release 0.1.0 still work. */
import { parseCertificate } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { newServiceKeys } from "../src/core/index.js";
import { defineApp, keyHistory } from "../src/index.js";
import { call, found, selfSigned } from "./support.js";

const notes = map("notes", { key: utf8Text, value: utf8Text });

const app = defineApp({
  name: "notes",
  reads: {
    "GET /notes/:id": (reader, { params }) => {
      const text = reader.map(notes).get(params.id ?? "");
      return text === undefined ? { status: 410, body: { gone: true } } : { body: { text } };
    },
  },
  histories: { "GET /notes/:id/history": ({ params }) => keyHistory(notes, params.id ?? "") },
  writes: {
    "PUT /notes/:id": {
      body: z.strictObject({ text: z.string() }),
      handler(tx, { params, body, callerCertificate }) {
        expectTypeOf(body).toEqualTypeOf<{ text: string }>();
        tx.map(notes).put(params.id ?? "", body.text);
        return { status: 201, body: { by: callerCertificate && parseCertificate(suite, callerCertificate).hosts } };
      },
    },
  },
});

it("an application with reads, writes and histories runs, and sees the certificates of its callers", async () => {
  const { node } = await found({ app });
  const caller = selfSigned(suite.generateKeyPair("P-384"), "alice.example");
  expect(await call(node, "GET", "/notes/a")).toMatchObject({ status: 410, body: { gone: true } });
  expect(await call(node, "PUT", "/notes/a", { text: 1 })).toMatchObject({ status: 400 });
  expect(await call(node, "PUT", "/notes/a", { text: "hello" }, caller)).toMatchObject({
    status: 201,
    body: { by: ["alice.example"], status: "committed" },
  });
  expect(await call(node, "GET", "/notes/a")).toMatchObject({ status: 200, body: { text: "hello" } });
  expect(await call(node, "GET", "/notes/a/history")).toMatchObject({ body: { changes: [{ value: "hello" }] } });
});

it("newServiceKeys takes its options after a time", () => {
  expect(newServiceKeys(suite, 0, { curve: "P-256" }).keyPair.publicKey.curve).toBe("P-256");
});
