/** Tokens in the shapes of real identity providers. Another implementation signs them. */
import { nativeTokenSignatures as tokens } from "@sealane/crypto/native";
import { fromUtf8 } from "@sealane/wire";
import { parseIssuerKeys } from "@sealane/wire/api";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { describe, expect, it } from "vitest";
import { FETCH_EVERY_MS } from "../src/core/features/application/issuer-keys.js";
import { type Authenticator, authenticated, defineApp, everyone, jwt, putUser, read, write } from "../src/index.js";
import { LoneCore } from "./lone-core.js";

const ISSUER = "https://login.example.com";
const { publicKey, privateKey } = await generateKeyPair("RS256");
const jwk = { ...(await exportJWK(publicKey)), kid: "first", use: "sig" };

function signed(claims: object, head: object = {}) {
  return new SignJWT({ exp: 3_600, ...claims })
    .setProtectedHeader({ alg: "RS256", kid: "first", ...head })
    .sign(privateKey);
}

class Service {
  readonly node: LoneCore;
  fetches = 0;

  constructor(...authenticate: Authenticator[]) {
    const app = defineApp({
      name: "who",
      authenticate,
      endpoints: {
        "GET /me": read({ allow: authenticated, handler: (_state, { caller }) => caller }),
        "GET /open": read({ allow: everyone, handler: (_state, { caller }) => ({ caller }) }),
        "PUT /users/:id": write({
          allow: everyone,
          handler: (tx, { params }) => putUser(tx, params.id, { roles: ["admin"], credentials: [] }),
        }),
      },
    });
    this.node = new LoneCore({}, undefined, undefined, { app, tokens, fetchesKeys: true, tellsHost: true });
    this.node.settle();
  }

  fetched(keys: readonly object[] | string): this {
    const { core, config, nowMs } = this.node;
    for (const issuer of config.app.issuers) {
      if (typeof keys !== "string")
        core.handle({ type: "issuer-keys", issuer, keys: parseIssuerKeys({ keys }) }, nowMs);
      core.handle({ type: "issuer-fetched", issuer, problem: typeof keys === "string" ? keys : undefined }, nowMs);
    }
    this.node.settle();
    return this;
  }

  ask(token: string, path = "/me") {
    const headers = { authorization: `Bearer ${token}` };
    const request = { id: 0, method: "GET", path, headers, body: new Uint8Array() };
    this.node.core.handle({ type: "request", request }, this.node.nowMs);
    const outputs = this.node.settle();
    this.fetches += outputs.filter(({ type }) => type === "fetch-keys").length;
    const answer = outputs.find((output) => output.type === "respond");
    const body = JSON.parse(fromUtf8(answer?.body ?? new Uint8Array()));
    return body.error === undefined ? body : `${answer?.status} ${body.error.message}`;
  }
}

it("refuses a token while an older user has its id, because a proof would show that user's roles", async () => {
  const service = new Service(jwt({ issuer: ISSUER, audience: "shop" }));
  const request = { id: 0, method: "PUT", path: "/users/ada@login.example.com", headers: {}, body: new Uint8Array() };
  service.node.core.handle({ type: "request", request }, service.node.nowMs);
  service.node.settle();
  service.fetched([jwk]);
  const ask = async (sub) => service.ask(await signed({ iss: ISSUER, aud: "shop", sub }));
  expect(await ask("ada")).toMatch(/^401 A user of the service has the id/);
  expect(await ask("bob")).toMatchObject({ id: "bob@login.example.com" });
});

const KEYCLOAK = "https://id.example.com/realms/shop";
const ENTRA = "https://login.example.com/6f1c0d52-93aa-4a0e-8c55-0b7d3e2f1a90/v2.0";
const ENTRA_1 = "https://sts.example.com/6f1c0d52-93aa-4a0e-8c55-0b7d3e2f1a90/";
const COGNITO = "https://cognito-idp.example.com/eu-west-1_Ab12Cd34E";

it.each([
  {
    provider: "Keycloak",
    options: { issuer: KEYCLOAK, client: "till", rolesClaim: "realm_access.roles" },
    claims: {
      iss: KEYCLOAK,
      aud: "account",
      azp: "till",
      typ: "Bearer",
      sub: "f:1:ada",
      realm_access: { roles: ["teller", "offline_access"] },
    },
    caller: { id: "f:1:ada@id.example.com/realms/shop", roles: ["teller", "offline_access"] },
  },
  {
    provider: "Entra ID",
    options: { issuer: ENTRA, audience: "8d1f7c1e" },
    claims: { iss: ENTRA, aud: "8d1f7c1e", azp: "77aa", sub: "Ab_c-9", ver: "2.0", roles: ["Ledger.Write"] },
    caller: { id: `Ab_c-9@${ENTRA.slice(8)}`, roles: ["Ledger.Write"] },
  },
  {
    provider: "Entra ID, version 1",
    options: { issuer: ENTRA_1, audience: ["8d1f7c1e", "api://8d1f7c1e"], client: "77aa" },
    claims: { iss: ENTRA_1, aud: "api://8d1f7c1e", appid: "77aa", sub: "Ab_c-9", ver: "1.0", roles: "Ledger.Read" },
    caller: { id: `Ab_c-9@${ENTRA_1.slice(8)}`, roles: ["Ledger.Read"] },
  },
  {
    provider: "Auth0, whose final slash the application has left out",
    options: { issuer: ISSUER, audience: "https://api.example.com", rolesClaim: "https://example.com/roles" },
    claims: {
      iss: `${ISSUER}/`,
      aud: ["https://api.example.com", `${ISSUER}/userinfo`],
      sub: "auth0|65f",
      "https://example.com/roles": ["admin:read"],
    },
    caller: { id: "auth0|65f@login.example.com", roles: ["admin:read"] },
  },
  {
    provider: "Cognito",
    options: { issuer: COGNITO, client: "4hq0", rolesClaim: "cognito:groups" },
    claims: { iss: COGNITO, client_id: "4hq0", token_use: "access", sub: "c2a4", "cognito:groups": ["tellers"] },
    caller: { id: `c2a4@${COGNITO.slice(8)}`, roles: ["tellers"] },
  },
  {
    provider: "Clerk",
    options: { issuer: ISSUER, client: ["https://shop.example.com"], rolesClaim: "o.rol" },
    claims: { iss: ISSUER, azp: "https://shop.example.com", sub: "user_2x", v: 2, o: { id: "org_1", rol: "admin" } },
    caller: { id: "user_2x@login.example.com", roles: ["admin"] },
  },
])("a token of $provider names its caller and roles", async ({ options, claims, caller }) => {
  const service = new Service(jwt(options)).fetched([{ ...jwk, x5c: ["MIIC"], x5t: "abc" }]);
  expect(service.ask(await signed(claims, { typ: "JWT" }))).toEqual(caller);
  const forOthers = { ...claims, aud: "other", azp: "other", client_id: "other", appid: "other" };
  expect(service.ask(await signed(forOthers))).toMatch(/^401 This token .* another (service|client), "other"/);
});

const ada = { iss: ISSUER, aud: "shop", sub: "ada" };

it("one issuer can have several audiences, each with its own roles", async () => {
  const service = new Service(
    jwt({ issuer: ISSUER, audience: "shop" }),
    jwt({ issuer: ISSUER, audience: "office", roles: () => ["clerk"] }),
  ).fetched([jwk]);
  expect(service.ask(await signed(ada))).toMatchObject({ roles: [] });
  expect(service.ask(await signed({ ...ada, aud: "office" }))).toMatchObject({ roles: ["clerk"] });
  expect(service.ask(await signed({ ...ada, aud: "bank" }), "/open")).toMatch(/^401 .* another service/);
});

it("an application must say which tokens are for it", () => {
  expect(() => jwt({ issuer: ISSUER })).toThrow(/"audience" or "client"/);
});

it("a refusal names what is wrong with the token", async () => {
  const service = new Service(jwt({ issuer: ISSUER, audience: "shop" })).fetched([jwk]);
  const foreign = await signed({ ...ada, iss: "https://other.example.com" });
  expect(service.ask(foreign)).toMatch(/^401 This token is from "https:..other.example.com".* Log in at https:..login/);
  expect(service.ask(foreign, "/open")).toEqual({});
  expect(service.ask(await signed({ ...ada, aud: undefined }))).toMatch(/^401 This token names no audience.*"client"/);
  expect(service.ask(await signed({ ...ada, sub: undefined }))).toMatch(/^401 This token has no valid claim "sub"/);
  expect(service.ask(await signed({ ...ada, sub: "a\ud800" }))).toMatch(/^401 This token has no valid claim "sub"/);
  expect(service.ask("a..b.c.d")).toMatch(/^401 This token is encrypted/);
  const shared = await new SignJWT({ ...ada, exp: 60 }).setProtectedHeader({ alg: "HS256" }).sign(new Uint8Array(32));
  expect(service.ask(shared)).toMatch(/^401 This token has the algorithm "HS256"/);
  expect(service.fetches).toBe(0);
});

describe("a token with an unknown key", async () => {
  const next = await signed(ada, { kid: "next" });
  const start = () => new Service(jwt({ issuer: ISSUER, audience: "shop" })).fetched([jwk]);

  it("causes a fetch, and counts as soon as the key is on record", () => {
    const service = start();
    expect([service.ask(next), service.ask(next)]).toEqual(Array(2).fill(expect.stringMatching(/^503 .* again/)));
    expect(service.fetches).toBe(1);
    expect(service.fetched([{ ...jwk, kid: "next" }]).ask(next)).toMatchObject({ id: "ada@login.example.com" });
  });

  it("is invalid only when a later fetch has not brought the key", async () => {
    const service = start();
    service.ask(next);
    expect(service.fetched([jwk]).ask(next)).toMatch(/^401 .* has not signed/);
    service.node.nowMs += 1;
    expect(service.ask(await signed(ada, { kid: "third" }))).toMatch(/^503/);
  });

  it("causes one fetch in 5 s, however many come", async () => {
    const service = start();
    for (let index = 0; index < 40; index += 1) {
      service.node.nowMs = (index * FETCH_EVERY_MS) / 20;
      service.ask(await signed(ada, { kid: `${index}` }));
      service.fetched([jwk]);
    }
    expect(service.fetches).toBe(2);
  });

  it("hears why the keys cannot be fetched, while known keys still count", async () => {
    const service = start().fetched("It answered with status 404.");
    expect(service.ask(next)).toMatch(/^503 .* cannot get the keys of its issuer. It answered with status 404/);
    expect(service.ask(await signed(ada))).toMatchObject({ id: "ada@login.example.com" });
  });
});
