import { utf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "../../test/lone-core.js";
import { defineApp } from "../app/app.js";
import { authenticated } from "../app/callers.js";
import { read } from "../app/endpoint.js";
import { jwt } from "../app/jwt.js";
import type { Output } from "./output.js";

const ISSUER = "https://id.example.com";
const NEW_TYPES = ["ready", "left", "retired", "fetch-keys"];
const told = (outputs: readonly Output[]) => outputs.filter(({ type }) => NEW_TYPES.includes(type));

it("the host hears once that its node is ready, after all other outputs of that turn", () => {
  const node = new LoneCore({}, undefined, undefined, { tellsHost: true });
  expect(told(node.turn())).toEqual([]);
  node.persist();
  const outputs = node.turn();
  expect(outputs.map(({ type }) => type)).toContain("commit");
  expect(outputs.at(-1)).toEqual({ type: "ready" });
  expect(told(node.settle())).toEqual([]);
});

it("a node that stops does not become ready in its last turn", () => {
  const node = new LoneCore({}, undefined, undefined, { tellsHost: true });
  node.turn();
  node.persist();
  node.core.handle({ type: "stop" }, node.nowMs);
  expect(told(node.turn())).toEqual([]);
  expect(node.core.isReady).toBe(true);
});

it.each([
  [true, [{ type: "ready" }, { type: "fetch-keys", issuer: ISSUER }], undefined],
  [false, [], ISSUER],
])("with tellsHost %s, a host gets the outputs %j, and polls the issuer %s", (tellsHost, expected, polled) => {
  const app = defineApp({
    name: "milestones",
    authenticate: [jwt({ issuer: ISSUER, audience: "shop" })],
    endpoints: { "GET /me": read({ allow: authenticated, handler: () => ({}) }) },
  });
  const node = new LoneCore({}, undefined, undefined, { app, fetchesKeys: true, tellsHost });
  const outputs = node.settle();
  const parts = [{ alg: "ES256", kid: "new" }, { iss: ISSUER, aud: "shop", sub: "ada", exp: 2 ** 32 }, {}];
  const token = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  const request = { id: 0, method: "GET", path: "/me", headers: { authorization: `Bearer ${token}` }, body: utf8("") };
  node.core.handle({ type: "request", request }, node.nowMs);
  expect(told([...outputs, ...node.settle()])).toEqual(expected);
  expect([node.core.isReady, node.core.pollWantedIssuer()]).toEqual([true, polled]);
});
