import { expect, test } from "vitest";
import { drawSteps, Folder, runSteps, Service } from "./put-back/put-back.js";

const SEED = Number(process.env.SEALANE_SEED ?? 1);

test("a folder that is put back, killed and restored seals no two texts with one key and nonce", async () => {
  expect(await runSteps(Folder, await drawSteps(SEED, 2))).toEqual(["entry", "other", "page"]);
});

test("neither does a service whose nodes are all put back together", async () => {
  expect(await runSteps(Service, await drawSteps(SEED, 1))).toEqual(["entry", "other", "page", "snapshot"]);
});
