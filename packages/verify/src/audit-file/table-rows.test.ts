import { expect, test } from "vitest";
import { TableRows } from "./table-rows.js";

test("rows keep their order and their last states across several maps", () => {
  const rows = new TableRows<string>(2);
  for (const to of "abcde") rows.play({ to, copies: 1, rank: 1 }, to);
  rows.play({ from: "a", to: "a", copies: 1, rank: 2 }, "changed");
  rows.play({ from: "c", to: "d", copies: 1, rank: -1 }, "overtaken");
  expect([...rows].join(" ")).toBe("changed,1 b,1 d,2 e,1");
  rows.play({ clears: true }, "");
  expect([...rows]).toEqual([]);
});
