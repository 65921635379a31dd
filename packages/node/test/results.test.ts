/** A handler's result arrives whole, or nothing is written. */
import { connect } from "@sealane/client";
import { map, utf8Text } from "@sealane/kv";
import { fromUtf8, utf8 } from "@sealane/wire";
import { Decimal } from "@sealane/wire/api";
import { expect, expectTypeOf, test } from "vitest";
import { z } from "zod";
import { type App, defineApp } from "../src/app/app.js";
import { everyone } from "../src/app/callers.js";
import { read, write } from "../src/app/endpoint.js";
import { openApiOf } from "../src/app/openapi.js";
import { detailed } from "../src/app/reply.js";
import { LoneCore } from "./lone-core.js";

const marks = map("marks", { key: utf8Text, value: utf8Text });

function clientOf<Served extends App>(app: Served) {
  const lone = new LoneCore({}, undefined, undefined, { app });
  lone.settle();
  const origin = "https://node.example";
  return connect<Served>({
    urls: [origin],
    async fetch(url, { method, headers, body = "" }) {
      const request = { id: 0, method, path: url.slice(origin.length), headers, body: utf8(body) };
      lone.core.handle({ type: "request", request }, lone.nowMs);
      const answer = lone.settle().find((output) => output.type === "respond");
      if (answer === undefined) throw new Error(`${url} got no answer`);
      return new Response(fromUtf8(answer.body), { status: answer.status });
    },
  });
}

/** The endpoints are generic, and the compiler must take them. */
function returning<Result>(result: Result) {
  return defineApp({
    name: "results",
    endpoints: {
      "GET /mark": read({ allow: everyone, handler: (state) => state.map(marks).get("a") ?? "none" }),
      "GET /nested": read({ allow: everyone, handler: () => ({ list: [{ result }] }) }),
      "POST /top": write({
        allow: everyone,
        handler(tx): unknown {
          tx.map(marks).put("a", "written");
          return result;
        },
      }),
      "POST /nested": write({
        allow: everyone,
        handler(tx) {
          tx.map(marks).put("a", "written");
          return { list: [{ result }], own: result };
        },
      }),
    },
  });
}

class Point {
  x = 1;
}
class Account {
  secret = "hidden";
  toJSON() {
    return { id: 7 };
  }
}
class Closed {
  readonly #id = 7;
  get id() {
    return this.#id;
  }
}
const cycle: Record<string, unknown> = {};
cycle.self = cycle;

test.each<[string, unknown, object]>([
  ["nothing", undefined, {}],
  ["null", null, {}],
  ["an object", { id: 1 }, { id: 1 }],
  ["a text", "id-1", { result: "id-1" }],
  ["zero", 0, { result: 0 }],
  ["false", false, { result: false }],
  ["an array", [1, "b"], { result: [1, "b"] }],
  ["a bigint", 2n ** 64n + 1n, { result: 2n ** 64n + 1n }],
  ["a Decimal", new Decimal("0.12345678901234567891"), { result: new Decimal("0.12345678901234567891") }],
  ["a Date", new Date(0), { result: "1970-01-01T00:00:00.000Z" }],
  ["an instance", new Point(), { x: 1 }],
  ["an instance with toJSON", new Account(), { id: 7 }],
  ["an object with toJSON", { toJSON: () => ({ id: 7 }) }, { id: 7 }],
  ["a status", { status: "pending" }, { status: "pending", txStatus: "committed" }],
  ["an undefined status", { status: undefined }, {}],
  ["a txId", { txId: "bank-9", id: 1 }, { id: 1, result: { txId: "bank-9", id: 1 } }],
  ["details", detailed("id-1", { status: 201 }), { result: "id-1" }],
])("a write that returns %s arrives whole, also as a remembered answer", async (_, result, fields) => {
  const client = clientOf(returning(result));
  const call = () => client.call("POST /top", { headers: { "idempotency-key": "once" } });
  const first = await call();
  expect(first).toEqual({ status: "committed", txId: expect.stringMatching(/^\d+\.\d+$/), ...fields });
  expect(await call()).toEqual(first);
});

test.each<[string, unknown]>([
  ["a Map", new Map([[1, 2]])],
  ["a Set", new Set([1])],
  ["bytes", new Uint8Array(2)],
  ["NaN", Number.NaN],
  ["an invalid Date", new Date(Number.NaN)],
  ["a symbol", Symbol("s")],
  ["a cycle", cycle],
  ["an instance with only getters", new Closed()],
])("a result with %s is refused, and nothing is written", async (_, result) => {
  const client = clientOf(returning(result));
  for (const endpoint of ["POST /top", "POST /nested", "GET /nested"] as const) {
    await expect(client.call(endpoint)).rejects.toMatchObject({ code: "internal" });
  }
  expect(await client.call("GET /mark")).toBe("none");
});

const typed = defineApp({
  name: "typed",
  endpoints: {
    "POST /id": write({ allow: everyone, reply: z.string(), handler: () => "id-1" }),
    "POST /list": write({ allow: everyone, handler: () => [new Date(0)] }),
    "POST /approve": write({
      allow: everyone,
      reply: z.object({ status: z.enum(["approved"]), txId: z.number() }),
      handler: () => ({ status: "approved" as const, txId: 9 }),
    }),
    "GET /count": read({
      allow: everyone,
      reply: z.object({ count: z.number().optional() }),
      handler: () => detailed({ count: 1 }, { headers: { etag: '"1"' } }),
    }),
    "PUT /records/:key": write({
      allow: everyone,
      body: z.unknown(),
      handler(tx) {
        tx.map(marks).put("a", "written");
        return { status: "committed", created: true };
      },
    }),
    // @ts-expect-error JSON cannot keep a Map.
    "POST /map": write({ allow: everyone, handler: () => new Map([[1, 2]]) }),
    // @ts-expect-error JSON cannot keep bytes.
    "GET /bytes": read({ allow: everyone, handler: () => ({ files: [{ content: new Uint8Array() }] }) }),
  },
});

test("the types say where a result arrives", async () => {
  const client = clientOf(typed);
  expectTypeOf((await client.call("POST /id")).result).toEqualTypeOf<string>();
  expectTypeOf((await client.call("POST /list")).result).toEqualTypeOf<string[]>();
  const { status, txStatus, txId, result } = await client.call("POST /approve");
  expectTypeOf(status).toEqualTypeOf<"approved">();
  expectTypeOf(txStatus).toEqualTypeOf<"committed" | "pending">();
  expectTypeOf(txId).toEqualTypeOf<string>();
  expect([status, txStatus, result.txId]).toEqual(["approved", "committed", 9]);
});

test("a read with a schema and details keeps its result", async () => {
  expect(await clientOf(typed).call("GET /count")).toEqual({ count: 1 });
});

test("put does not take a handler's status for that of the commit", async () => {
  expect(await clientOf(typed).put("a", 1, { commit: "async" })).toMatchObject({ status: "pending" });
});

test("OpenAPI says where a result arrives", () => {
  const post = (schema: object) => ({
    post: { responses: { "2XX": { content: { "application/json": { schema } } } } },
  });
  expect(openApiOf(typed).paths).toMatchObject({
    "/id": post({ properties: { result: { type: "string" } }, required: ["result", "txId", "status"] }),
    "/approve": post({
      properties: { result: { properties: { txId: { type: "number" } } } },
      required: ["status", "txId", "txStatus", "result"],
    }),
  });
});
