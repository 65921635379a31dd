/** Mistakes of an application. None may end the node or write half of something. */
import { map, u64, utf8Text } from "@sealane/kv";
import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { any, defineApp, everyone, read, type Scheduled, write } from "../src/index.js";
import { LoneCore } from "./lone-core.js";

const hits = map("hits", { key: utf8Text, value: u64 });

/** A node whose `PUT /hits` counts, and then does something that it must not do. */
function nodeWith(mistake: () => unknown, scheduled: Readonly<Record<string, Scheduled>> = {}) {
  const app = defineApp({
    name: "hits",
    scheduled,
    authenticate: [{ identify: () => ({ id: "ada", roles: [] }) }],
    endpoints: {
      "GET /hits": read({ allow: everyone, handler: (state) => state.map(hits).get("home") ?? 0 }),
      "GET /wrong": read({ allow: everyone, handler: mistake }),
      "PUT /hits": write({
        allow: everyone,
        handler(tx) {
          tx.map(hits).put("home", 1);
          return mistake();
        },
      }),
      // Without types, a rule can also return a promise.
      "PUT /closed": write({ allow: (async () => false) as never, handler: (tx) => tx.map(hits).put("home", 1) }),
    },
  });
  return new LoneCore({}, undefined, undefined, { app, observe: true });
}

function ask(node: LoneCore, method: string, path: string) {
  node.core.handle({ type: "request", request: { id: 0, method, path, body: new Uint8Array(0) } }, node.nowMs);
  const outputs = node.settle();
  const answer = outputs.find((output) => output.type === "respond");
  const failures = outputs.flatMap((output) =>
    output.type === "event" && output.event.type === "application-failed" ? [output.event] : [],
  );
  return { answer: answer && JSON.parse(fromUtf8(answer.body)), failures };
}

test.each([
  ["throws", () => JSON.parse("{}").missing.field, /^TypeError: Cannot read/],
  ["returns what JSON cannot represent", () => ({ count: new Set([1]) }), /^TypeError: .*Set in the field "count"/],
  ["is async", async () => ({ count: 1 }), /^TypeError: this function returned a promise/],
  ["is async and throws", async () => Promise.reject(new Error("too late")), /^TypeError: this function returned a/],
])("a handler that %s changes nothing, and the operator learns why", (_what, mistake, why) => {
  const node = nodeWith(mistake);
  node.settle();
  for (const [method, path] of [
    ["PUT", "/hits"],
    ["GET", "/wrong"],
  ] as const) {
    const { answer, failures } = ask(node, method, path);
    expect(answer).toMatchObject({ error: { code: "internal" } });
    expect(failures).toMatchObject([{ what: `${method} ${path}`, why: expect.stringMatching(why) }]);
  }
  expect(ask(node, "GET", "/hits")).toEqual({ answer: 0, failures: [] });
});

test("a rule that returns a promise lets nobody in", () => {
  const node = nodeWith(() => ({}));
  node.settle();
  expect(ask(node, "PUT", "/closed").answer).toMatchObject({ error: { code: "internal" } });
  expect(ask(node, "GET", "/hits").answer).toBe(0);
});

test("the compiler refuses an async handler", () => {
  write({
    allow: everyone,
    // @ts-expect-error It returns a promise.
    handler: async () => ({ count: 1 }),
  });
  write({ allow: everyone, handler: () => ({ count: 1 }) });
});

test("a scheduled transaction that is async changes nothing, and the operator learns why", () => {
  const run = (async (tx) => tx.map(hits).put("home", 1)) as Scheduled["run"];
  const node = nodeWith(() => ({}), { count: { everyMs: 1_000, run } });
  node.settle();
  node.nowMs = 1_000;
  const failed = { type: "application-failed", what: 'scheduled "count"', why: expect.stringMatching(/a promise/) };
  expect(node.settle()).toContainEqual({ type: "event", event: { ...failed, atMs: 1_000 } });
  expect(ask(node, "GET", "/hits").answer).toBe(0);
});

test("a rule inside `any` that returns a promise lets nobody in", () => {
  const rule = any((async () => false) as never);
  expect(() => rule(undefined as never, { caller: { id: "ada", roles: [] }, params: {} })).toThrow(TypeError);
});

test.each([
  ["rule", { inspect: () => JSON.parse("{"), authenticate: [{ identify: () => ({ id: "ada", roles: [] }) }] }],
  ["authenticator", { authenticate: [{ identify: () => JSON.parse("{") }] }],
])("the operator learns why the %s for inspectors has failed", (_what, rights) => {
  const node = new LoneCore({}, undefined, undefined, { app: defineApp({ name: "closed", ...rights }), observe: true });
  node.settle();
  const { answer, failures } = ask(node, "GET", "/tx");
  expect(answer).toMatchObject({ error: { code: "internal" } });
  expect(failures).toMatchObject([{ why: expect.stringMatching(/^SyntaxError/) }]);
});
