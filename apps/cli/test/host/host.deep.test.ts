import { test } from "vitest";
import { useConsortium } from "../consortium.js";
import { WAYS } from "./trial.js";
import { expectHarmless, trialsOf } from "./trials.js";
import { buildWorld } from "./world.js";

/** Each trial adds a node and removes it. A node would catch up too slowly with hundreds. */
const TRIALS_PER_WORLD = 100;

useConsortium();

test.runIf(process.platform === "linux").each(WAYS)(
  "the host can only stop an attested node, with each move on each name: %s",
  async (way) => {
    let world = await buildWorld();
    const trials = await trialsOf(way, world);
    for (let first = 0; first < trials.length; first += TRIALS_PER_WORLD) {
      if (first > 0) world = await buildWorld();
      await expectHarmless(trials.slice(first, first + TRIALS_PER_WORLD), world);
    }
  },
);
