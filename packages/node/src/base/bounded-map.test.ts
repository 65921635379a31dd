import { expect, it } from "vitest";
import { BoundedMap } from "./bounded-map.js";

it.each([
  ["set", ["b", "c"]],
  ["renew", ["a", "c"]],
] as const)("after %s of its oldest key, a full map keeps %j", (method, kept) => {
  const map = new BoundedMap<string, number>(2).set("a", 1).set("b", 2);
  map[method]("a", 3);
  expect(map.get("a")).toBe(3);
  expect([...map.set("c", 4).keys()]).toEqual(kept);
});
