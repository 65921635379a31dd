import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

test("founding and joining do nothing after which V8 compiles slower code for the whole process", async () => {
  const program = `import { startCluster } from "@sealane/node/testing";
    await (await startCluster({ nodes: 2 })).stop();
    Array.prototype.constructor = Object; // This shows that V8 still reports such things.`;
  const flags = ["--trace-protector-invalidation", "--input-type=module", "--eval", program];
  const { stdout } = await promisify(execFile)(process.execPath, flags, { cwd: import.meta.dirname });
  expect(stdout).toContain("ArraySpecies");
  expect(stdout).not.toMatch(/ArrayBufferDetaching|Iterator|NoElements/);
});
