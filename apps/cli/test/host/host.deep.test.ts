import { test } from "vitest";
import { useConsortium } from "../consortium.js";
import { namesOf, WAYS } from "./trial.js";
import { expectHarmless, trialsOf } from "./trials.js";
import { buildWorld } from "./world.js";

/** Each trial adds a node and removes it. The next node needs time to catch up with them all. */
const TRIALS_PER_WORLD = 40;

useConsortium();

/** The numbers in the names of chunks and snapshots differ from world to world. */
function counterpart(name, firstNames, names) {
  if (names.includes(name)) return name;
  const isAlike = (other) => other.replace(/\d+/g, "") === name.replace(/\d+/g, "");
  const only = (own, others) => own.filter((each) => isAlike(each) && !others.includes(each));
  const choices = only(names, firstNames);
  return choices[Math.min(only(firstNames, names).indexOf(name), choices.length - 1)] ?? name;
}

test.runIf(process.platform === "linux").each(WAYS)(
  "the host can only stop an attested node, with each move on each name: %s",
  async (way) => {
    let world = await buildWorld();
    const [trials, firstNames] = [await trialsOf(way, world), namesOf(way, world)];
    for (let first = 0; first < trials.length; first += TRIALS_PER_WORLD) {
      if (first > 0) world = await buildWorld();
      const names = namesOf(way, world);
      const here = trials.slice(first, first + TRIALS_PER_WORLD).map((trial) => ({
        ...trial,
        moves: trial.moves.map(([move, name]) => [move, counterpart(name, firstNames, names)]),
      }));
      await expectHarmless(here, world);
      await world.stop();
    }
  },
);
