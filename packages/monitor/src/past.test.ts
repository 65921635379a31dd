import { expect, test } from "vitest";
import { eventLine } from "./log-lines.js";
import { PastLines } from "./past.js";

test("the log says once when a node fetches the past, when nobody has it, and when both end", () => {
  const lines = new PastLines(2);
  const look = (own: number, answers: boolean) => {
    const node = (id, first, answers) => ({ id, holds: { first, firstOnDisk: first }, answers });
    return lines.look({ nodes: [node("a", own, true), node("b", 1, answers)] }, "a").map(({ message }) => message);
  };
  expect(look(90, true)).toEqual([expect.stringMatching(/lacks the entries before 90/)]);
  expect([look(40, true), look(40, false), look(40, true), look(40, false)]).toEqual([[], [], [], []]);
  expect(look(40, false)).toEqual([expect.stringMatching(/^No node that answers has the entries before 40/)]);
  expect(look(40, false)).toEqual([]);
  expect(look(1, true)).toEqual([
    "A node with the whole history answers again.",
    "This node now has the whole history.",
  ]);
  expect(look(1, true)).toEqual([]);
});

test("the line about a spare says when the silent node has the last copy of entries", () => {
  const event = { type: "replaced", node: "a", by: "b", silentMs: 9_000, atMs: 0 };
  expect(eventLine(event)?.message).not.toContain("Keep");
  expect(eventLine({ ...event, heldOnly: { first: 1, last: 39 } })?.message).toMatch(/entries 1 to 39\. Keep/);
});
