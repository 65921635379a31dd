import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { meterWith } from "./disk-space.js";

/** As on a shared folder of Docker Desktop. */
const SHARED = { bavail: 10, blocks: 100, bsize: 2 ** 20 };

test("counts blocks in frsize, not in the best size of a transfer", async () => {
  const measure = meterWith(async () => ({ ...SHARED, frsize: 512 }), ".");
  expect(await measure()).toEqual({ freeBytes: 5_120, sizeBytes: 51_200 });
});

test.runIf(process.platform === "linux")("finds that unit where Node.js does not show it", async () => {
  const measure = meterWith(async () => SHARED, ".");
  const unit = Number(execFileSync("stat", ["-f", "-c", "%S", "."]));
  expect(await measure()).toEqual({ freeBytes: 10 * unit, sizeBytes: 100 * unit });
});
