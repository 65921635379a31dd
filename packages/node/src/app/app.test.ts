import { map, utf8Text } from "@sealane/kv";
import { fromUtf8, utf8 } from "@sealane/wire";
import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { LoneCore } from "../../test/lone-core.js";
import { conflict, RequestError } from "../base/errors.js";
import { type App, defineApp } from "./app.js";
import { type Authenticator, any, everyone, type Rule, role } from "./callers.js";
import { history, read, write } from "./endpoint.js";
import { detailed } from "./reply.js";

const things = map("things", { key: utf8Text, value: utf8Text });
const Amount = z.strictObject({ amount: z.int() });
const owner: Rule<{ id: string }> = (_state, { caller, params }) => caller.id === params.id;

/** Believes the header `user`, such as "ada:keeper". */
const byName: Authenticator = {
  headers: ["user"],
  identify({ headers: { user } }) {
    if (user === undefined) return undefined;
    const [id = "", ...roles] = user.split(":");
    if (id === "") throw new RequestError("unauthenticated", "This user has no name.");
    return { id, roles };
  },
};

const app = defineApp({
  name: "things",
  authenticate: [byName],
  endpoints: {
    "GET /things/:id": read({ allow: everyone, handler: (state, { params }) => state.map(things).get(params.id) }),
    "PUT /things/:id": write({
      allow: any(role("keeper"), owner),
      handler: (tx, { params, caller }) => tx.map(things).put(params.id, caller.id),
    }),
    "GET /things/:id/history": history({ allow: role("keeper"), map: things, key: ({ params }) => params.id }),
    "POST /sums/:first": write({
      allow: everyone,
      params: z.strictObject({ first: z.coerce.number() }),
      query: z.strictObject({ times: z.coerce.number().default(1) }),
      body: Amount,
      reply: Amount,
      handler: (_tx, { params, query, body }) =>
        detailed({ amount: params.first + query.times * body.amount }, { status: 201 }),
    }),
    "POST /wrong": write({
      allow: everyone,
      reply: Amount,
      // A type assertion can hide a mistake from the compiler.
      handler: () => ({ amount: "much" as unknown as number }),
    }),
    "POST /broken": write({
      allow: everyone,
      handler(tx) {
        tx.map(things).put("a", "half done");
        throw new Error("a secret");
      },
    }),
    // @ts-expect-error JSON cannot keep a Set.
    "POST /unsendable": write({
      allow: everyone,
      handler(tx, { query: { status } }) {
        tx.map(things).put("a", "half done");
        return status === undefined ? { amount: new Set([1]) } : detailed({}, { status: Number(status) });
      },
    }),
    "POST /refused": write({
      allow: everyone,
      handler: () => {
        throw conflict("Not today.");
      },
    }),
    "POST /draws": write({
      allow: everyone,
      handler: (_tx, { now, random }) => ({
        now,
        id: random.uuid(),
        below: random.below(1),
        bytes: random.bytes(2).length,
      }),
    }),
    "GET /callers": read({ allow: everyone, handler: (_state, { caller }) => ({ id: caller?.id ?? "nobody" }) }),
  },
});

interface Asked {
  readonly body?: unknown;
  readonly user?: string;
  /** The idempotency key. */
  readonly key?: string;
}

function node(more: { readonly development?: boolean; readonly app?: App } = {}) {
  const lone = new LoneCore({}, undefined, undefined, { app, ...more });
  lone.settle();
  return {
    ask(name: string, { body, user, key }: Asked = {}): { readonly status: number; readonly body: unknown } {
      const [method = "", path = ""] = name.split(" ");
      const request = {
        ...{ id: 0, method, path },
        headers: { ...(user !== undefined && { user }), ...(key !== undefined && { "idempotency-key": key }) },
        body: utf8(body === undefined ? "" : JSON.stringify(body)),
      };
      lone.core.handle({ type: "request", request }, lone.nowMs);
      const answer = lone.settle().find((output) => output.type === "respond");
      if (answer === undefined) throw new Error(`${name} got no answer`);
      return { status: answer.status, body: JSON.parse(fromUtf8(answer.body)) };
    },
  };
}

const refusal = (status: number, code: string, message = "") => ({
  status,
  body: { error: { code, message: expect.stringContaining(message) } },
});

describe("an endpoint", () => {
  const { ask } = node();

  it("returns what its handler returns", () => {
    expect(ask("PUT /things/a", { user: "a" })).toMatchObject({ status: 200, body: { status: "committed" } });
    expect(ask("GET /things/a")).toEqual({ status: 200, body: "a" });
    expect(ask("GET /things/b")).toMatchObject(refusal(404, "not-found"));
  });

  it.each([
    ["GET", { "Cache-Control": "max-age=5" }, 200],
    ["GET", { "x-name": "Zoë" }, 500],
    ["GET", { "x-name": "a\r\nx-other: b" }, 500],
    ["GET", { "x name": "a" }, 500],
    ["GET", { "x-name": "a", "X-Name": "b" }, 500],
    ["GET", { "x-name": "a".repeat(20_000) }, 500],
    ["GET", { "Content-Length": "2" }, 500],
    ["GET", { "content-type": "text/csv" }, 500],
    ["PUT", { "x-name": "a" }, 500],
  ])("answers only with headers that can be sent: case %#", (method, headers, status) => {
    const definition = { allow: everyone, handler: () => detailed({}, { headers }) } as const;
    const app = defineApp({ name: "headers", endpoints: { "GET /a": read(definition), "PUT /a": write(definition) } });
    expect(node({ app }).ask(`${method} /a`).status).toBe(status);
  });

  it("writes the names of its headers in lower case", () => {
    expect(detailed({}, { headers: { ETag: '"1"' } }).details.headers).toEqual({ etag: '"1"' });
  });

  it("gets what its schemas return", () => {
    expect(ask("POST /sums/1?times=3&commit=async", { body: { amount: 5 } })).toMatchObject({
      status: 201,
      body: { amount: 16 },
    });
  });

  it.each([
    ["POST /sums/one", { amount: 5 }, '"first" of the path'],
    ["POST /sums/1?times=x", { amount: 5 }, '"times" of the query'],
    ["POST /sums/1", { amount: 5.5 }, '"amount" of the body'],
    ["POST /sums/1", [], "the body is wrong"],
    ["POST /sums/1", undefined, "not JSON"],
    ["POST /draws", {}, "takes no body"],
  ])("refuses a wrong request by the name of its field: %s %j", (name, body, message) => {
    expect(ask(name, { body })).toMatchObject(refusal(400, "malformed", message));
  });

  it("gets the time and random values", () => {
    expect(ask("POST /draws").body).toMatchObject({
      ...{ now: 0, below: 0, bytes: 2 },
      id: expect.stringMatching(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/),
    });
  });
});

describe("a caller", () => {
  const { ask } = node();

  it.each([
    ["PUT /things/a", undefined, 401],
    ["PUT /things/a", "b", 403],
    ["PUT /things/a", "a", 200],
    ["PUT /things/a", "b:keeper", 200],
    ["PUT /things/a", ":keeper", 401],
    ["GET /things/a/history", undefined, 401],
    ["GET /things/a/history", "a", 403],
    ["GET /things/a/history", "b:keeper", 200],
    ["GET /callers", ":", 401],
  ])("gets what the endpoint allows: %s as %s", (name, user, status) => {
    expect(ask(name, user === undefined ? {} : { user })).toMatchObject({ status });
  });

  it("is unknown to an open endpoint only if the request does not name one", () => {
    expect(ask("GET /callers").body).toEqual({ id: "nobody" });
    expect(ask("GET /callers", { user: "ada" }).body).toEqual({ id: "ada" });
  });
});

describe("a repeated request", () => {
  it("gets the first answer if it has an idempotency key", () => {
    const { ask } = node();
    const first = ask("POST /draws", { key: "a" });
    expect(first).toMatchObject({ status: 200, body: { status: "committed", id: expect.any(String) } });
    expect(ask("POST /draws", { key: "a" })).toEqual(first);
    expect(ask("POST /draws", { key: "a", user: "ada" })).not.toEqual(first);
    expect(ask("POST /draws", { key: "b" })).not.toEqual(first);
    expect(ask("POST /sums/1", { key: "a", body: { amount: 1 } })).toMatchObject(refusal(422, "conflict"));
    const created = ask("POST /sums/1", { key: "c", body: { amount: 1 } });
    expect([created.status, ask("POST /sums/1", { key: "c", body: { amount: 1 } })]).toEqual([201, created]);
  });

  it("gets its first answer, although its caller has lost the right since", () => {
    const { ask } = node();
    expect(ask("PUT /things/a", { key: "a", user: "b:keeper" })).toMatchObject({ status: 200 });
    expect(ask("PUT /things/a", { key: "a", user: "b" })).toMatchObject({ status: 200 });
    expect(ask("PUT /things/a", { key: "b", user: "b" })).toMatchObject(refusal(403, "forbidden"));
  });
});

describe("a handler that fails", () => {
  it("writes nothing, and tells clients nothing", () => {
    const { ask } = node();
    expect(JSON.stringify(ask("POST /broken"))).not.toContain("secret");
    expect(ask("POST /broken")).toMatchObject(refusal(500, "internal"));
    expect(ask("GET /things/a")).toMatchObject(refusal(404, "not-found"));
    expect(ask("POST /wrong")).toMatchObject(refusal(500, "internal"));
  });

  it.each(["POST /unsendable", "POST /unsendable?status=600"])(
    "writes nothing if nobody can send its reply: %s",
    (name) => {
      const { ask } = node();
      expect(ask(name)).toMatchObject(refusal(500, "internal"));
      expect(ask("GET /things/a")).toMatchObject(refusal(404, "not-found"));
    },
  );

  it("shows its stack in development", () => {
    const { ask } = node({ development: true });
    const stack = expect.stringMatching(/^POST \/broken failed. Error: a secret\n.*app.test.ts/);
    expect(ask("POST /broken").body).toMatchObject({ error: { code: "internal", message: stack } });
    expect(ask("POST /wrong")).toMatchObject(refusal(500, "internal", 'the field "amount" of the reply is wrong'));
    expect(ask("POST /refused")).toMatchObject(refusal(409, "conflict", "Not today."));
  });
});

describe("defineApp", () => {
  const endpoint = read({ allow: everyone, handler: () => ({}) });

  it.each(["PUT /things", "GET things", "GET  /things", "get /things", "GET /node/state", "GET /tx/1"])(
    "refuses a read at %s",
    (key) => expect(() => defineApp({ name: "bad", endpoints: { [key]: endpoint } })).toThrow(TypeError),
  );

  it("refuses two endpoints for the same requests", () => {
    const endpoints = { "GET /things/:id": endpoint, "GET /things/:name": endpoint };
    expect(() => defineApp({ name: "bad", endpoints })).toThrow(
      '"GET /things/:id" and "GET /things/:name" take the same requests',
    );
  });

  it("refuses a header that no request could have", () => {
    const authenticate = [{ headers: ["Authorization"], identify: () => undefined }];
    expect(() => defineApp({ name: "bad", authenticate, endpoints: {} })).toThrow("lower case");
  });

  it("tells clients the types of all endpoints", () => {
    type Types = NonNullable<(typeof app)["types"]>;
    expectTypeOf<Types["GET /things/:id"]["reply"]>().toEqualTypeOf<string>();
    expectTypeOf<Types["GET /things/:id"]["params"]>().toEqualTypeOf<{ readonly id: string }>();
    expectTypeOf<Types["POST /sums/:first"]["body"]>().toEqualTypeOf<{ amount: number }>();
    expectTypeOf<Types["POST /sums/:first"]["query"]>().toEqualTypeOf<{ times?: unknown }>();
    expectTypeOf<Types["POST /sums/:first"]["reply"]>().toEqualTypeOf<{
      amount: number;
      readonly txId: string;
      readonly status: "committed" | "pending";
    }>();
    expectTypeOf<Types["GET /things/:id/history"]["reply"]["changes"][0]>().toEqualTypeOf<
      | Readonly<{
          txId: string;
          time?: string;
          value: string;
          caller?: string;
          before?: string;
          stored?: true;
          position?: string;
        }>
      | Readonly<{
          txId: string;
          time?: string;
          removed: true;
          caller?: string;
          before?: string;
          stored?: true;
          position?: string;
        }>
    >();
    expectTypeOf<Types["GET /things/:id/history"]["at"]["change"]>().toEqualTypeOf<
      Types["GET /things/:id/history"]["reply"]["changes"][0] | null
    >();
  });

  it("gives handlers the types of their requests", () => {
    defineApp({
      name: "types",
      endpoints: {
        "PUT /a/:b/c/:d": write({
          allow: role("keeper"),
          body: Amount,
          reply: Amount,
          // @ts-expect-error the reply has a number
          handler(_tx, { params, caller, body }) {
            expectTypeOf(params).toEqualTypeOf<{ readonly b: string; readonly d: string }>();
            expectTypeOf(caller.id).toEqualTypeOf<string>();
            expectTypeOf(body).toEqualTypeOf<{ amount: number }>();
            return { amount: "much" };
          },
        }),
        // @ts-expect-error the path has no parameter `id`
        "GET /a/:b": read({ allow: owner, handler: () => ({}) }),
        "GET /open": read({
          allow: everyone,
          // @ts-expect-error the caller may be unknown
          handler: (_state, { caller }) => ({ id: caller.id }),
        }),
      },
    });
  });
});
