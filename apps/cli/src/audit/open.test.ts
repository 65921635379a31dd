import { attachSql } from "@sealane/audit";
import { expect, test } from "vitest";
import { usageError } from "../cli-error.js";
import { explained } from "./open.js";

test("a setting that the audit log refuses is wrong usage", async () => {
  const refused: unknown = await Promise.resolve({ name: "no name!", tables: {} })
    .then(attachSql)
    .catch((error: unknown) => error);
  expect(refused).toBeInstanceOf(TypeError);
  expect(explained(refused)).toMatchObject({ exitCode: usageError("").exitCode });
});

test.each([TypeError, RangeError])("any other %o stays a bug", (Kind) => {
  const bug = new Kind("a bug");
  expect(explained(bug)).toBe(bug);
});
