/** Keys, numbers, users and conditions as other programs send them. */
import { pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { json, map, utf8Text } from "@sealane/kv";
import { fromUtf8, hex, utf8 } from "@sealane/wire";
import type { User } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import * as yup from "yup";
import { z } from "zod";
import type { CoreConfig } from "../src/core/config.js";
import { type Member, readMember } from "../src/core/index.js";
import { apiKey, authenticated, defineApp, everyone, jwt, putUser, read, write } from "../src/index.js";
import { LoneCore } from "./lone-core.js";
import { selfSigned, signedBy } from "./support.js";

/** A service in which nodes of 0.2.0 may take part. */
const BEFORE = { release: { name: "0.2.0", formats: 2 } };

function service(config: Partial<CoreConfig> = {}, members: readonly Member[] = []) {
  const lone = new LoneCore({}, { type: "new", members }, undefined, config);
  lone.settle();
  function ask(target: string, body = "", headers: Record<string, string> = {}) {
    const [method = "", path = ""] = target.split(" ");
    lone.core.handle({ type: "request", request: { id: 0, method, path, headers, body: utf8(body) } }, 0);
    const answer = lone.settle().find((output) => output.type === "respond");
    const text = fromUtf8(answer?.body ?? new Uint8Array());
    return { status: answer?.status, headers: answer?.headers, text, json: JSON.parse(text) };
  }
  return Object.assign(ask, { lone });
}

const pathOf = (key: string) => `/records/${encodeURIComponent(key)}`;

describe("records", () => {
  const ask = service();

  it("have keys of any text, which a list returns in the order of their bytes", () => {
    const keys = [
      "+49 30 1234",
      "2024-05-01T10:00:00+02:00",
      "Zoë",
      "a+/b==",
      "ada@example.org",
      "orders/2024/17",
      "😀".repeat(256),
    ];
    for (const key of keys) expect(ask(`PUT ${pathOf(key)}`, '{"value":1}').status).toBe(200);
    const listed: string[] = [];
    for (let after: string | null = ""; after !== null;) {
      const { records, next } = ask(`GET /records?${new URLSearchParams({ limit: "1", after })}`).json;
      listed.push(records[0].key);
      after = next;
    }
    expect(listed).toEqual(keys);
    expect(ask("GET /records?prefix=orders/").json.records).toMatchObject([{ key: "orders/2024/17" }]);
    expect(ask(`GET ${pathOf("Zoe\u0308")}`)).toMatchObject({ status: 404, text: expect.stringContaining("form NFC") });
  });

  it("keep all digits in a batch and a list", () => {
    const value = "[1234567890123456789,99999999999999.99]";
    ask("POST /records", `{"records":[["n-1",${value}]]}`);
    expect(ask("GET /records?prefix=n-").text).toContain(value);
    const other = ask("POST /records?if=absent", '{"records":[["n-1",[1234567890123456788,99999999999999.99]]]}');
    expect(other.json.results).toEqual([{ result: "conflict" }]);
  });

  it("take a track of 11,000 points, and a batch of 1,000 records with 15 fields", () => {
    const track = Array.from({ length: 11_000 }, (_, at) => ({ lat: 52.52, lon: 13.405, ele: 34, time: at, hr: 120 }));
    expect(ask("PUT /records/track", JSON.stringify({ value: track })).status).toBe(200);
    const row = Object.fromEntries(Array.from({ length: 15 }, (_, field) => [`field${field}`, "text"]));
    const records = Array.from({ length: 1_000 }, (_, index) => [`row-${index}`, row]);
    expect(ask("POST /records", JSON.stringify({ records })).json.results).toHaveLength(1_000);
  });

  it.each([
    "GET /records?prefx=a",
    "GET /records/k?prefx",
    "GET /changes?prefx=a",
    "GET /records/k/history?prefx=a",
    "DELETE /records/k?prefx=a",
  ])("refuse an unknown parameter by its name: %s", (target) =>
    expect(ask(target).json.error).toMatchObject({ code: "malformed", message: expect.stringContaining('"prefx"') }),
  );

  it("are replaced and removed only while If-Match and If-None-Match hold", () => {
    const put = (value: number, headers: Record<string, string>) =>
      ask("PUT /records/c", `{"value":${value}}`, headers);
    expect(put(1, { "if-match": "*" }).status).toBe(412);
    const tag = `"${put(1, { "if-none-match": "*" }).json.txId}"`;
    for (const headers of [
      { "if-none-match": "*" },
      { "if-none-match": `W/${tag}` },
      { "if-match": '"2.999"' },
      { "if-match": `W/${tag}` },
    ]) {
      expect(put(2, headers)).toMatchObject({ status: 412, json: { error: { code: "conflict" } } });
      expect(ask("DELETE /records/c", "", headers).status).toBe(412);
    }
    expect(put(2, { "if-match": tag.slice(1, -1) }).status).toBe(400);
    expect(ask("PUT /records/c?If=absent", '{"value":2}').status).toBe(400);
    expect(ask("GET /records/c").json.value).toBe(1);
    const next = `"${put(3, { "if-match": `"a,b", ${tag}` }).json.txId}"`;
    expect(ask("DELETE /records/c", "", { "if-match": next }).json.removed).toBe(true);
  });

  it("have an ETag, with which a read answers 304 or 412", () => {
    const etag = `"${ask("PUT /records/e", '{"value":1}').json.txId}"`;
    const get = (headers: Record<string, string>) => ask("GET /records/e", "", headers);
    expect(get({ "if-none-match": '"2.1"' })).toMatchObject({ status: 200, headers: { etag } });
    expect(get({ "if-none-match": `"2.1", W/${etag}` })).toMatchObject({ status: 304, headers: { etag } });
    expect(get({ "if-match": '"2.1"', "if-none-match": etag }).status).toBe(412);
    expect(ask("GET /records/none", "", { "if-match": "*" }).status).toBe(404);
  });

  it("hold nothing that 0.2.0 would refuse or round, until the service uses formats 3", () => {
    const old = service(BEFORE);
    const refused = { status: 400, text: expect.stringContaining("shows formats 3") };
    expect(old(`PUT ${pathOf("Zoë")}`, '{"value":1}')).toMatchObject(refused);
    expect(old("POST /records", '{"records":[["a",1],["a/b",1]]}')).toMatchObject(refused);
    expect(old("PUT /records/k", '{"value":99999999999999.99}')).toMatchObject(refused);
    old("PUT /records/k", '{"value":[1700000000000000000,0.10000000000000001]}');
    expect(old("GET /records").text).toContain('[{"key":"k","value":[1700000000000000000,0.1],');
  });
});

const ISSUER = "https://example.org";
const sums = map("sums", { key: utf8Text, value: json((value) => value, { numbers: "exact" }) });
const Sum = z.object({ sum: z.unknown() });
const app = defineApp({
  name: "data",
  authenticate: [apiKey(), jwt({ issuer: ISSUER, audience: "data" })],
  endpoints: {
    "GET /me": read({ allow: authenticated, handler: (_, { caller }) => caller }),
    "PUT /users/:id": write({
      allow: everyone,
      body: z.custom<User>(),
      handler: (tx, { params, body }) => putUser(tx, params.id, body),
    }),
    "POST /plain": write({ allow: everyone, body: Sum, handler: (_, { body }) => body }),
    "POST /exact": write({ allow: everyone, body: Sum, numbers: "exact", handler: (_, { body }) => body }),
    "POST /set": write({
      allow: everyone,
      handler(tx) {
        tx.map(sums).put("a", 1);
        return { tags: new Set(["a"]) };
      },
    }),
    "GET /mean": read({ allow: everyone, handler: (state) => ({ mean: 0 / state.size(sums.name) }) }),
    "POST /yup": write({
      allow: everyone,
      body: yup.object({ items: yup.array(yup.object({ count: yup.number().min(1).default(1) })) }),
      handler: (_, { body }) => body,
    }),
  },
});

describe("an application", () => {
  const ask = service({ app });

  it("gets long numbers only if it asks for them, and its first answer keeps their digits", () => {
    const body = '{"sum":[99999999999999.99,9007199254740993]}';
    expect(ask("POST /plain", body).json.error.message).toContain("more digits than a double keeps");
    expect(ask("POST /plain", '{"sum":0.10000000000000001}').json.sum).toBe(0.1);
    for (const _ of [1, 2])
      expect(ask("POST /exact", body, { "idempotency-key": "a" }).text).toContain(body.slice(1, -1));
  });

  it("fails and writes nothing if JSON cannot keep its answer", () => {
    expect(ask("POST /set").status).toBe(500);
    expect(ask("GET /mean").status).toBe(500); // 0 / 0, because nothing was written
  });

  it("can have schemas of Yup", () => {
    expect(ask("POST /yup", '{"items":[{}]}').json.items).toEqual([{ count: 1 }]);
    expect(ask("POST /yup", '{"items":[{"count":0}]}')).toMatchObject({
      status: 400,
      json: { error: { message: expect.stringContaining('"items[0].count"') } },
    });
  });
});

describe("users", () => {
  function add(ask: ReturnType<typeof service>, id: string, key: string, ...roles: string[]) {
    const credentials = [{ type: "api-key", digest: hex(suite.sha256(utf8(key))) }];
    return ask(`PUT /users/${encodeURIComponent(id)}`, JSON.stringify({ roles, credentials })).status;
  }

  it("have no invisible character in an id or a role, unless a script needs it", () => {
    const ask = service({ app });
    for (const name of ["ada\u200b", "a\u00adda", "a\u200dda", "Zoë\u2060", "\u3164", "ada\ufe0f"]) {
      expect([add(ask, name, "x"), add(ask, "a", "x", name)]).toEqual([400, 400]);
    }
    expect(add(ask, "\u0639\u0644\u06cc\u200c\u0631\u0636\u0627", "x", "\u2764\ufe0f")).toBe(200);
  });

  it("have ids and roles of any text, but not the id of a token's caller", () => {
    const ask = service({ app });
    const me = (key: string) => ask("GET /me", "", { "x-api-key": key });
    expect([add(ask, "Zoë@example.com", "z", "admin:read"), add(ask, "ada@example.org", "a")]).toEqual([200, 200]);
    expect([add(ask, "Zoe\u0308", "x"), add(ask, "a\nb", "x"), add(ask, "a", "x", "\u202eb")]).toEqual([400, 400, 400]);
    expect(add(ask, "ada (program's word)", "x")).toBe(400);
    ask.lone.core.handle(
      { type: "issuer-keys", issuer: ISSUER, keys: { keys: [{ kty: "RSA", n: "AQAB", e: "AQAB" }] } },
      0,
    );
    ask.lone.settle();
    expect([add(ask, "grace@example.org", "g"), me("a").status]).toEqual([409, 401]);
    expect(me("z").json).toEqual({ id: "Zoë@example.com", roles: ["admin:read"] });
  });

  it("are in no ballot that 0.2.0 cannot read, until the service uses formats 3", () => {
    const key = suite.generateKeyPair("P-384");
    const old = service(BEFORE, [readMember(suite, selfSigned(key).cert)]);
    old.lone.core.handle({ type: "clock", wallMs: Date.now() }, 0);
    const node = { serviceCertificate: pemEncode("CERTIFICATE", old.lone.service.certificate) };
    const remove = (userId: string) =>
      old("POST /governance/ballots", JSON.stringify(signedBy(key, { type: "remove-user", userId }, { node })));
    expect(remove("ada@example.org").text).toContain("shows formats 3");
    expect(remove("ada").status).toBe(200);
  });

  it("get no role that 0.2.0 cannot read, until the service uses formats 3", () => {
    const old = service({ app, ...BEFORE });
    expect([add(old, "ada", "a", "admin:read"), add(old, "ada", "a", "admin")]).toEqual([400, 200]);
  });
});
