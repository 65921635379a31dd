import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

test("the command fails if it has nothing to compare", () => {
  const main = fileURLToPath(new URL("../dist/main.js", import.meta.url));
  const env = { SEALANE_SHARED: import.meta.dirname };
  const { status, stderr } = spawnSync(process.execPath, [main], { env, encoding: "utf8" });
  expect([status, stderr]).toEqual([1, expect.stringContaining("Nothing was compared")]);
});
