/** Tries each move of an attested node's host on each name in the node's directory. */
import { test } from "vitest";
import { useConsortium } from "../consortium.js";
import { WAYS } from "./trial.js";
import { expectHarmless, trialsOf } from "./trials.js";
import { buildWorld } from "./world.js";

useConsortium();

// A trial may add a node and remove it, so the last nodes catch up with hundreds of such changes.
test.runIf(process.platform === "linux").each(WAYS)(
  "the host can only stop an attested node, with each move on each name: %s",
  async (way) => {
    const world = await buildWorld();
    await expectHarmless(await trialsOf(way, world), world);
    await world.stop();
  },
);
