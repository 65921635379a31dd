import { seqno, view } from "@sealane/wire";
import { expect, it } from "vitest";
import { decideWrite } from "./decide-write.js";

const AT = seqno(17);
const FIRST = { body: {}, status: 200, txId: undefined, writtenIn: { view: view(2), seqno: AT } };
const replay = { type: "replay", first: FIRST };
const refuse = (why: string) => ({ type: "refuse", why });
const undecided = (executedAt?: number) => ({ type: "undecided", executedAt });

it("a new write runs, unless the node has forgotten ids that could show another attempt", () => {
  const fresh = { fate: undefined, first: undefined };
  expect(decideWrite({ ...fresh, hasForgotten: false })).toEqual({ type: "run" });
  expect(decideWrite({ ...fresh, hasForgotten: true })).toEqual(refuse("too-old"));
});

it.each([
  [undefined, FIRST, replay],
  [undefined, "other-request", refuse("key-in-use")],
  [AT, undefined, undecided(AT)],
  [AT, FIRST, replay],
  [AT, "other-request", refuse("key-in-use")],
  ["unknown", undefined, undecided()],
  ["unknown", FIRST, replay],
  ["unknown", "other-request", refuse("key-in-use")],
  ["refused", undefined, refuse("refused-before")],
  ["refused", FIRST, refuse("refused-before")],
  ["refused", "other-request", refuse("refused-before")],
] as const)("a write with the fate %s and the first answer %j never runs", (fate, first, decision) => {
  for (const hasForgotten of [false, true]) expect(decideWrite({ fate, first, hasForgotten })).toEqual(decision);
});
