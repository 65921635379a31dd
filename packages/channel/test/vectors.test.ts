import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { replay, VECTORS } from "./vectors.js";

test("the channel makes every byte of the published vectors", () => {
  const { inputs, derived, messages } = JSON.parse(readFileSync(VECTORS, "utf8"));
  expect(replay(inputs)).toEqual({ derived, messages });
});
