import { expect, test } from "vitest";
import { Repeats } from "./repeats.js";

test("a failure is news when it changes, after a success, and after an hour", () => {
  const lines: string[] = [];
  const repeats = new Repeats({ warnLine: (line) => lines.push(line) });
  for (const atMs of [0, 1_000, 3_600_000]) repeats.warn("full", atMs);
  repeats.warn("gone", 3_600_001);
  repeats.handleSuccess();
  repeats.warn("gone", 3_600_002);
  expect(lines).toEqual(["sealane: full", "sealane: full", "sealane: gone", "sealane: gone"]);
});
