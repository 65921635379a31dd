import { describe, expect, it, test } from "vitest";
import { parseTarget, patternOf, Router } from "./routing.js";

test.each([
  ["/a?b=c", { b: "c" }],
  ["/a?b=c=d&e", { b: "c=d", e: "" }],
  ["/a?b=c?d", { b: "c?d" }],
  ["/a?a%20b=c%26d&a=1&a=2", { "a b": "c&d", a: "2" }],
  ["/a", {}],
])("the query of %s is complete", (target, query) => {
  const { path, query: parsed } = parseTarget(target);
  expect({ path, query: parsed }).toEqual({ path: "/a", query });
});

describe("a router", () => {
  const names = [
    "GET /things/:id",
    "PUT /things/:id",
    "GET /things/latest",
    "GET /things/:id/:part",
    "GET /things/a/b",
  ];
  const router = new Router(names.map((name) => ({ name, ...patternOf(name) })));
  const find = (method: string, path: string): unknown => {
    const { route, params } = router.find(method, path);
    return [route.name, params];
  };

  it.each([
    ["GET", "/things/a%20b", "GET /things/:id", { id: "a b" }],
    ["GET", "/things/latest", "GET /things/latest", {}],
    ["PUT", "/things/latest", "PUT /things/:id", { id: "latest" }],
    ["GET", "/things/a/b", "GET /things/a/b", {}],
    ["GET", "/things/a/c", "GET /things/:id/:part", { id: "a", part: "c" }],
  ])("finds the route for %s %s", (method, path, name, params) => {
    expect(find(method, path)).toEqual([name, params]);
  });

  it.each([
    ["GET", "/things", "not-found"],
    ["GET", "/things/a/b/c", "not-found"],
    ["POST", "/things/a", "method-not-allowed"],
    ["GET", "/things/%", "malformed"],
  ])("refuses %s %s", (method, path, code) => {
    expect(() => find(method, path)).toThrow(expect.objectContaining({ name: "RequestError", code }));
  });
});
