/** Writes and reads snapshots that are larger than the memory of the process. */
import { expect, test } from "vitest";
import { runSnapshotProcess } from "./snapshot-run.js";

const MIB = 1024 * 1024;
const timeout = 600_000;

test("a file of 400 MiB needs less than 128 MiB of memory", { timeout }, async () => {
  const { fileBytes, isSame, read, took } = await runSnapshotProcess(400, MIB, 64);
  expect({ isSame, read }).toEqual({ isSame: true, read: 400 });
  expect(fileBytes).toBeGreaterThan(400 * MIB);
  expect(took).toBeLessThan(128 * MIB);
});

test("a map with more than a million keys", { timeout }, async () => {
  const { isSame, read } = await runSnapshotProcess(1_100_000, 1, 1_024);
  expect({ isSame, read }).toEqual({ isSame: true, read: 1_100_000 });
});
