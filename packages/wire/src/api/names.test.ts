import * as fc from "fast-check";
import { expect, test } from "vitest";
import { actionName, parseActionName } from "./governance.js";
import { isName, isRecordKey } from "./names.js";

test("a key is any text that can be shown on one line", () => {
  const good = [
    "ada@example.org",
    "orders/2024/17",
    "Zoë",
    "+49 30 1234",
    "a+/b==",
    "...",
    "שלום",
    "👩‍👧",
    "😀".repeat(256),
  ];
  const bad = [
    "",
    ".",
    "..",
    "%2e",
    " a",
    "a\u00a0",
    "a\nb",
    "a\u009b",
    "a\u202eb",
    "\ufeffa",
    "\ud800",
    "x".repeat(257),
  ];
  expect([good.filter((key) => !isRecordKey(key)), bad.filter(isRecordKey)]).toEqual([[], []]);
});

test("the name of an action gives its user back, so no two users have the same ballot", async () => {
  const unit = fc.constantFrom(":", ",", "%", "%3A", "%2C", "%25", "a", "ë", "@", " ");
  const name = fc.string({ unit, maxLength: 6 }).filter((text) => isName(text, 64));
  await fc.assert(
    fc.property(name, fc.array(name, { maxLength: 3 }), (userId, roles) => {
      const action = { type: "set-user", userId, user: { roles, credentials: [] } } as const;
      expect(parseActionName(actionName(action))).toEqual(action);
    }),
  );
});
