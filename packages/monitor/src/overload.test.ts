import { expect, it } from "vitest";
import { OverloadLines } from "./overload.js";

it("the log counts every refused request, in at most one line a minute", () => {
  const lines = new OverloadLines();
  const counted = [0, 5, 7, 0, 0].map((count, index) => {
    if (count > 0) lines.handleShed(count);
    return lines.look(index * 30_000)?.fields.count;
  });
  expect(counted).toEqual([undefined, 5, undefined, 7, undefined]);
});
