/**
 * For each kind of endpoint and each way to prove who calls: what a caller gets who has everything
 * right, and what a caller gets with each thing that can be wrong.
 */
import { createSelfSigned, type KeyPair, pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite, nativeTokenSignatures as tokens } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { fromUtf8, hex, utf8 } from "@sealane/wire";
import { type Credential, memberPass, memberPassBytes, parseIssuerKeys, type User } from "@sealane/wire/api";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { type ClientRequest, type Member, readMember } from "../src/core/index.js";
import {
  type Authenticator,
  apiKey,
  clientCertificate,
  defineApp,
  everyone,
  history,
  jwt,
  putUser,
  RequestError,
  read,
  removeUser,
  role,
  write,
} from "../src/index.js";
import { LoneCore } from "./lone-core.js";
import { selfSigned } from "./support.js";

const NOW_MS = Date.UTC(2026, 11, 24);
const ISSUER = "https://login.example.com/";
const notes = map("notes", { key: utf8Text, value: utf8Text });

/** A way of an application's own: the header `user`. */
const byHeader: Authenticator = {
  headers: ["user"],
  identify({ headers: { user } }) {
    if (user === undefined) return undefined;
    const [id = "", ...roles] = user.split(":");
    if (id === "nobody") throw new RequestError("unauthenticated", "Nobody may come in.");
    return { id, roles };
  },
};

type Inspect = Pick<Parameters<typeof defineApp>[0], "inspect">;

function appFor(audience: string, inspect: Inspect = {}) {
  return defineApp({
    name: "notes",
    ...inspect,
    authenticate: [clientCertificate(), apiKey(), jwt({ issuer: ISSUER, audience }), byHeader],
    endpoints: {
      "GET /notes/:id": read({ allow: role("editor"), handler: (_state, { caller }) => ({ caller: caller.id }) }),
      "PUT /notes/:id": write({
        allow: role("editor"),
        handler: (tx, { params }) => tx.map(notes).put(params.id, "new"),
      }),
      "GET /notes/:id/history": history({ allow: role("editor"), map: notes, key: ({ params }) => params.id }),
      "PUT /users/:id": write({
        allow: everyone,
        body: z.custom<User>(),
        handler: (tx, { params, body }) => putUser(tx, params.id, body),
      }),
      "DELETE /users/:id": write({ allow: everyone, handler: (tx, { params }) => removeUser(tx, params.id) }),
    },
  });
}

type Proof = Pick<ClientRequest, "headers" | "callerCertificate">;

class Service {
  readonly #node: LoneCore;
  #request = 0;

  constructor(audience: string, inspect?: Inspect, members: readonly Member[] = []) {
    const app = appFor(audience, inspect);
    this.#node = new LoneCore({}, { type: "new", members }, undefined, { app, tokens });
    this.#node.core.handle({ type: "clock", wallMs: NOW_MS }, 0);
    this.#node.settle();
  }

  get id(): string {
    return spkiHash(suite, this.#node.service.keyPair.publicKey.spki);
  }

  get nodeKeys(): KeyPair {
    return this.#node.keyPair;
  }

  ask(method: string, path: string, proof: Proof = {}, body?: unknown) {
    const bytes = utf8(body === undefined ? "" : JSON.stringify(body));
    const request = { id: this.#request++, method, path, body: bytes, ...proof };
    this.#node.core.handle({ type: "request", request }, 0);
    const answer = this.#node.settle().find((output) => output.type === "respond");
    if (answer === undefined) throw new Error("there is no answer");
    return { status: answer.status, body: JSON.parse(fromUtf8(answer.body)) };
  }

  addUser(id: string, credential: Credential, ...roles: readonly string[]): void {
    expect(this.ask("PUT", `/users/${id}`, {}, { roles, credentials: [credential] })).toMatchObject({ status: 200 });
  }

  setIssuerKeys(...keys: readonly unknown[]): void {
    this.#node.core.handle({ type: "issuer-keys", issuer: ISSUER, keys: parseIssuerKeys({ keys }) }, 0);
    this.#node.settle();
  }
}

/** What the endpoints answer to this proof, as `status code`. All must agree. */
function answerTo(service: Service, proof: Proof): string {
  const answers = [
    service.ask("GET", "/notes/a", proof),
    service.ask("PUT", "/notes/a", proof),
    service.ask("GET", "/notes/a/history", proof),
  ].map(({ status, body }) => (status === 200 ? "200" : `${status} ${body.error.code}`));
  expect(new Set(answers).size, answers.join(", ")).toBe(1);
  return answers[0] ?? "";
}

const OK = "200";
const UNKNOWN = "401 unauthenticated";
const FORBIDDEN = "403 forbidden";

describe("without a proof", () => {
  it("nothing is open", () => expect(answerTo(new Service("notes"), {})).toBe(UNKNOWN));
});

describe.each(["certificate", "api-key"] as const)("a caller with a registered %s", (type) => {
  const service = new Service("notes");
  const secrets = new Map<string, Proof>();
  const register = (id: string, roles: readonly string[], until?: number): Credential => {
    const [proof, secret] = type === "certificate" ? newCertificate() : newApiKey();
    secrets.set(id, proof);
    const credential = { type, digest: hex(suite.sha256(secret)), ...(until !== undefined && { until }) };
    if (roles.length > 0) service.addUser(id, credential, ...roles);
    return credential;
  };
  const asks = (id: string) => answerTo(service, secrets.get(id) ?? {});
  register("ada", ["reader", "editor"], NOW_MS + 1);

  it("gets what the role allows", () => {
    expect(asks("ada")).toBe(OK);
    register("bob", ["reader"]);
    expect(asks("bob")).toBe(FORBIDDEN);
  });

  it("is refused after its end", () => {
    register("eve", ["editor"], NOW_MS);
    expect(asks("eve")).toBe(UNKNOWN);
  });

  it("is refused when nobody has registered it, as with a forged one", () => {
    register("mallory", []);
    expect(asks("mallory")).toBe(UNKNOWN);
  });

  it("is refused at another service", () => {
    expect(answerTo(new Service("notes"), secrets.get("ada") ?? {})).toBe(UNKNOWN);
  });

  it("is refused once the user is removed, or has another one", () => {
    const credential = register("carol", ["editor"]);
    const before = secrets.get("carol") ?? {};
    expect(asks("carol")).toBe(OK);
    register("carol", ["editor"]);
    expect([asks("carol"), answerTo(service, before)]).toEqual([OK, UNKNOWN]);
    expect(service.ask("DELETE", "/users/carol")).toMatchObject({ status: 200 });
    expect(asks("carol")).toBe(UNKNOWN);
    service.addUser("dora", credential, "editor"); // it belongs to nobody now
  });

  it("shares it with nobody", () => {
    const taken = register("frank", ["editor"]);
    const body = { roles: [], credentials: [taken] };
    expect(service.ask("PUT", "/users/grace", {}, body)).toMatchObject({ status: 409 });
  });
});

it("an API key is not a certificate", () => {
  const service = new Service("notes");
  const [proof, secret] = newApiKey();
  service.addUser("ada", { type: "certificate", digest: hex(suite.sha256(secret)) }, "editor");
  expect(answerTo(service, proof)).toBe(UNKNOWN);
});

describe("a caller with a token", async () => {
  const own = await newIssuerKey("ES256");
  const other = await newIssuerKey("ES256");
  const service = new Service("notes");
  service.setIssuerKeys(own.jwk);
  const claims = { sub: "ada", roles: ["editor"] };

  it.each([
    ["everything is right", {}, OK],
    ["it is for several services", { aud: ["a", "notes"] }, OK],
    ["it has expired", { exp: -61 }, UNKNOWN],
    ["it never expires", { exp: undefined }, UNKNOWN],
    ["it is not valid yet", { nbf: 61 }, UNKNOWN],
    ["it is for another service", { aud: "other" }, UNKNOWN],
    ["another issuer made it", { iss: "https://evil.example.com/" }, UNKNOWN],
    ["it names nobody", { sub: undefined }, UNKNOWN],
    ["the caller has another role", { roles: ["reader"] }, FORBIDDEN],
    ["the caller has no role", { roles: undefined }, FORBIDDEN],
  ])("gets the right answer when %s", async (_case, changes, expected) => {
    expect(answerTo(service, await own.token({ ...claims, ...changes }))).toBe(expected);
  });

  it("is refused when the issuer has not signed it", async () => {
    expect(answerTo(service, await other.token(claims))).toBe(UNKNOWN);
    const { headers } = await own.token(claims);
    const [head, , signature] = headers.authorization.split(".");
    const [, admin] = (await other.token({ ...claims, roles: ["editor", "admin"] })).headers.authorization.split(".");
    expect(answerTo(service, { headers: { authorization: `${head}.${admin}.${signature}` } })).toBe(UNKNOWN);
    const unsigned = `Bearer ${btoa('{"alg":"none"}').replaceAll("=", "")}.${admin}.`;
    expect(answerTo(service, { headers: { authorization: unsigned } })).toBe(UNKNOWN);
    for (const authorization of ["Bearer", "Bearer a", "Bearer a.b.c", "Bearer a.b.c.d"]) {
      expect(answerTo(service, { headers: { authorization } })).toBe(UNKNOWN);
    }
  });

  it("is refused at another service", async () => {
    const elsewhere = new Service("elsewhere");
    elsewhere.setIssuerKeys(own.jwk);
    expect(answerTo(elsewhere, await own.token(claims))).toBe(UNKNOWN);
  });

  it("is refused once the issuer has withdrawn the key", async () => {
    const changing = new Service("notes");
    changing.setIssuerKeys(own.jwk, other.jwk);
    expect(answerTo(changing, await own.token(claims))).toBe(OK);
    changing.setIssuerKeys(other.jwk);
    expect(answerTo(changing, await own.token(claims))).toBe(UNKNOWN);
  });

  it.each(["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES384", "ES512", "EdDSA", "Ed25519"])(
    "can have a signature with %s",
    async (algorithm) => {
      const issuer = await newIssuerKey(algorithm);
      const trusting = new Service("notes");
      trusting.setIssuerKeys({ kty: "RSA", n: "AQAB", e: "AQAB", use: "enc" }, issuer.jwk);
      expect(answerTo(trusting, await issuer.token(claims))).toBe(OK);
      trusting.setIssuerKeys({ ...issuer.jwk, alg: "HS256" });
      expect(answerTo(trusting, await issuer.token(claims))).toBe(UNKNOWN);
    },
  );

  it("must name its key if the issuer has several, so a forged one costs no check with each", async () => {
    const several = new Service("notes");
    several.setIssuerKeys(own.jwk, other.jwk);
    const [, content, signature] = (await own.token(claims)).headers.authorization.split(".");
    const authorization = `Bearer ${btoa('{"alg":"ES256"}').replaceAll("=", "")}.${content}.${signature}`;
    const verify = vi.spyOn(tokens, "verify");
    onTestFinished(() => verify.mockRestore());
    expect(answerTo(several, { headers: { authorization } })).toBe(UNKNOWN);
    expect(verify).not.toHaveBeenCalled();
  });

  it("has an id that no other issuer can give", async () => {
    expect(service.ask("GET", "/notes/a", await own.token(claims)).body).toEqual({ caller: "ada@login.example.com/" });
  });
});

describe("a caller whom the application recognizes by itself", () => {
  it.each([
    ["ada:editor", OK],
    ["ada:reader", FORBIDDEN],
    ["nobody:editor", UNKNOWN],
  ])("%s", (user, expected) => expect(answerTo(new Service("notes"), { headers: { user } })).toBe(expected));
});

describe("a service with callers shows nothing of itself unless its application says so", () => {
  const memberKeys = suite.generateKeyPair("P-256");
  const member = readMember(suite, selfSigned(memberKeys).cert);
  const INSPECTED = [
    "/node/state",
    "/node/network",
    "/tx",
    "/tx/2.1/entry",
    "/openapi.json",
    "/governance",
    "/governance/members",
    "/governance/users",
  ];
  const look = (service: Service, proof: Proof) =>
    new Set(INSPECTED.map((path) => service.ask("GET", path, proof).status));

  it("to strangers and users", () => {
    const service = new Service("notes");
    expect([look(service, {}), look(service, { headers: { user: "ada:editor" } })]).toEqual([
      new Set([401]),
      new Set([403]),
    ]);
    for (const path of ["/tx/2.1", "/tx/2.1/receipt"]) expect(service.ask("GET", path).status).toBe(200);
  });

  it("but to members, to its nodes, and to those whom the application allows", () => {
    const service = new Service("notes", { inspect: role("auditor") }, [member]);
    const certificateOf = (pem: string): Proof => ({ callerCertificate: pemDecode("CERTIFICATE", pem) });
    expect(look(service, certificateOf(member.certificate))).toEqual(new Set([200]));
    expect(look(service, certificateOf(selfSigned(service.nodeKeys).cert))).toEqual(new Set([200]));
    expect(look(service, { headers: { user: "eve:auditor" } })).toEqual(new Set([200]));
    expect(look(service, certificateOf(selfSigned(suite.generateKeyPair("P-256")).cert))).toEqual(new Set([401]));
    expect(look(new Service("notes", { inspect: everyone }), {})).toEqual(new Set([200]));
  });

  describe("a member's pass", () => {
    const passOf = (serviceId: string, endMs: number, { privateKey } = memberKeys, id: string = member.id): Proof => ({
      headers: { "member-pass": memberPass(id, endMs, suite.sign(privateKey, memberPassBytes(serviceId, endMs))) },
    });
    const stranger = suite.generateKeyPair("P-256");

    it("lets its holder look, and opens no endpoint", () => {
      const service = new Service("notes", {}, [member]);
      const pass = passOf(service.id, NOW_MS + 1);
      expect([look(service, pass), answerTo(service, pass)]).toEqual([new Set([200]), UNKNOWN]);
    });

    it.each<[string, (id: string) => Proof]>([
      ["has ended", (id) => passOf(id, NOW_MS)],
      ["lasts longer than 7 days", (id) => passOf(id, NOW_MS + 8 * 86_400_000)],
      ["is not signed", (id) => passOf(id, NOW_MS + 1, stranger)],
      ["is not signed", () => passOf("0a".repeat(32), NOW_MS + 1)],
      ["belongs to no member", (id) => passOf(id, NOW_MS + 1, stranger, spkiHash(suite, stranger.publicKey.spki))],
      ["is not a member's pass", () => ({ headers: { "member-pass": "a.b.c" } })],
    ])("is refused: %s", (why, pass) => {
      const service = new Service("notes", {}, [member]);
      const { status, body } = service.ask("GET", "/node/state", pass(service.id));
      expect([status, body.error.message]).toEqual([401, expect.stringContaining(why)]);
    });

    it("still counts while forged ones have used up the checks of this second", () => {
      const service = new Service("notes", {}, [member]);
      const pass = passOf(service.id, NOW_MS + 1);
      const forged = passOf(service.id, NOW_MS + 1, stranger);
      const statuses = [pass, ...Array(20).fill(forged), pass].map(
        (each) => service.ask("GET", "/node/state", each).status,
      );
      expect(statuses).toEqual([200, ...Array(19).fill(401), 503, 200]);
    });
  });
});

it("the ledger says who has called", () => {
  const service = new Service("notes");
  for (const user of ["ada:editor", "bob:editor"]) service.ask("PUT", "/notes/a", { headers: { user } });
  const { body } = service.ask("GET", "/notes/a/history", { headers: { user: "carol:editor" } });
  expect(body.changes).toMatchObject([
    { value: "new", caller: "ada" },
    { value: "new", caller: "bob" },
  ]);
});

function newCertificate(): [Proof, Uint8Array] {
  const times = { notBefore: new Date(0), notAfter: new Date(NOW_MS) };
  const der = createSelfSigned(suite, suite.generateKeyPair("P-256"), { name: "client", hosts: [], ...times });
  return [{ callerCertificate: der }, der];
}

function newApiKey(): [Proof, Uint8Array] {
  const key = hex(suite.randomBytes(32));
  return [{ headers: { "x-api-key": key } }, utf8(key)];
}

/** Another implementation signs the tokens. */
async function newIssuerKey(algorithm: string) {
  const { publicKey, privateKey } = await generateKeyPair(algorithm);
  const kid = hex(suite.randomBytes(4));
  const now = NOW_MS / 1_000;
  return {
    jwk: { ...(await exportJWK(publicKey)), kid, use: "sig" },
    /** `exp` and `nbf` count from now. */
    async token(claims: Readonly<Record<string, unknown>>) {
      const { exp, nbf, ...others } = { exp: 60, nbf: 0, ...claims };
      const times = { nbf: now + nbf, ...(exp !== undefined && { exp: now + exp }) };
      const token = await new SignJWT({ iss: ISSUER, aud: "notes", ...others, ...times })
        .setProtectedHeader({ alg: algorithm, kid })
        .sign(privateKey);
      return { headers: { authorization: `Bearer ${token}` } };
    },
  };
}
