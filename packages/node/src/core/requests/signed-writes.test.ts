import { type View, view } from "@sealane/wire";
import { beforeEach, expect, it } from "vitest";
import type { Answer } from "../../base/request.js";
import { CHECKED_PER_TURN_MAX, SIGNED_BODY_BYTES_MAX, SIGNED_WAITING_MAX, SignedWrites } from "./signed-writes.js";

const V2 = view(2);

let writes: SignedWrites;
let begun: number[];
let refused: Answer[];
beforeEach(() => {
  writes = new SignedWrites();
  begun = [];
  refused = [];
});

function add(count: number, bodyBytes = 100, of: View = V2): void {
  for (let index = 0; index < count; index++) {
    const answer = (given: Answer): void => void refused.push(given);
    writes.add({ view: of, answer, begin: (nowMs) => begun.push(nowMs) }, bodyBytes, 0);
  }
}

it("a few begin in each turn, and the others wait", () => {
  add(2 * CHECKED_PER_TURN_MAX + 1);
  expect([begun.length, writes.waitUntilMs]).toEqual([CHECKED_PER_TURN_MAX, 0]);
  writes.handleFlush(V2, 1);
  expect([begun.length, writes.waitUntilMs]).toEqual([2 * CHECKED_PER_TURN_MAX, 0]);
  writes.handleFlush(V2, 2);
  expect([begun.at(-1), writes.waitUntilMs, refused]).toEqual([2, Number.POSITIVE_INFINITY, []]);
});

it.each([undefined, view(3)])("those that wait have no effect once the view is over: %s", (now) => {
  add(CHECKED_PER_TURN_MAX + 10);
  writes.handleFlush(now, 1);
  expect([begun.length, refused.length, refused[0]?.status]).toEqual([CHECKED_PER_TURN_MAX, 10, 503]);
  expect(writes.waitUntilMs).toBe(Number.POSITIVE_INFINITY);
});

it("too many, and too long ones, are refused", () => {
  expect(() => add(1, SIGNED_BODY_BYTES_MAX + 1)).toThrow(expect.objectContaining({ code: "too-large" }));
  add(CHECKED_PER_TURN_MAX + SIGNED_WAITING_MAX, SIGNED_BODY_BYTES_MAX);
  expect(() => add(1)).toThrow(expect.objectContaining({ code: "overloaded" }));
});
