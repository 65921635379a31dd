/** Puts back old copies of folders and services, which must then repeat no nonce. */
import { expect, test } from "vitest";
import { drawSteps, Folder, runSteps, Service } from "./put-back/put-back.js";

const SEEDS = [1, 2, 3, 4].map((seed) => 1_000 * Number(process.env.SEALANE_SEED ?? 1) + seed);

test.each(SEEDS)("a folder seals no two texts with one key and nonce, seed %i", async (seed) => {
  expect(await runSteps(Folder, await drawSteps(seed, 12))).toContain("page");
});

test("neither does a folder that is large enough for snapshots", async () => {
  expect(await runSteps(Folder, await drawSteps(SEEDS[0], 0), 900_000)).toContain("snapshot");
});

test.each(SEEDS)("neither does a service, seed %i", async (seed) => {
  expect(await runSteps(Service, await drawSteps(seed, 8))).toContain("snapshot");
});
