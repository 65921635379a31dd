import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { firstTarget } from "./witnessing.js";

test("only --force leads around a name that is taken", () => {
  const out = fileURLToPath(import.meta.url);
  expect(firstTarget({ out, force: true }, {}).out).toContain(".unwitnessed-");
  // The file has appeared after the command's first look. The write must refuse this name.
  expect(firstTarget({ out, force: false }, {})).toEqual({ out, force: false });
});
