import { expect, test } from "vitest";
import { omissionWarnings } from "./set-up.js";

test("attach warns if an omitted column still reaches the log as the person", () => {
  const warnings = (person) => omissionWarnings(undefined, { tables: [{ table: "users", omit: ["email"], person }] });
  expect(warnings("email")).toEqual([expect.stringContaining("has the value of email")]);
  expect([warnings("id"), warnings(null)]).toEqual([[], []]);
});
