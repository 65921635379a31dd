import { expect, test } from "vitest";
import { callerParts, isCaller, PROGRAM_SUFFIX, vouchedName } from "./program-caller.js";

const NAMES = ["ada", "ada via", "via web", "ada via web", "a via b  via c", "100%", "%20", "Zoë (program's word)"];

test("a vouched name and its user come back as they were", () => {
  for (const caller of NAMES)
    for (const via of NAMES)
      expect(callerParts(vouchedName(caller, via) + PROGRAM_SUFFIX)).toEqual({ caller, isProgramsWord: true, via });
});

test("no name in a folder looks as if a user had vouched for it", () => {
  for (const caller of NAMES) expect(callerParts(caller + PROGRAM_SUFFIX)).toEqual({ caller, isProgramsWord: true });
});

test("a search finds the name, and never the user who has vouched for it", () => {
  const recorded = vouchedName("ada", "web") + PROGRAM_SUFFIX;
  const asked = ["ada", `ada${PROGRAM_SUFFIX}`, recorded, "web", "ada via web"];
  expect(asked.map((each) => isCaller(recorded, each))).toEqual([true, true, true, false, false]);
  expect(isCaller("ada", `ada${PROGRAM_SUFFIX}`)).toBe(false);
});
